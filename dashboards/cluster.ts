// The dashboard of one cluster, in the order of the questions during an incident.
import { firingAlerts } from "./alerts.ts";
import { type Dashboard, row } from "./dashboard.ts";
import { details } from "./details.ts";
import { latency, packetLoss, tokenHeadroom } from "./early-signs.ts";
import { colours, zeroIsBad } from "./fields.ts";
import { stat, timeline } from "./panels.ts";
import {
  clusterState,
  clusterStates,
  clusterStatesExplained,
  count,
  counted,
  lastLosses,
  THIS_CLUSTER,
  ofPeers,
} from "./queries.ts";
import { matrix, table } from "./tables.ts";

export function clusterDashboard(): Dashboard {
  return {
    uid: "votequorum-cluster",
    title: "Corosync cluster",
    description:
      "Quorum, missing nodes, partitions, early warnings and probable causes for one cluster.",
    isOfOneCluster: true,
    rows: [
      row(
        4,
        { panel: quorum, width: 7 },
        { panel: missingNodes, width: 7 },
        { panel: failuresTolerated, width: 5 },
        { panel: lastLoss, width: 5 },
      ),
      row(9, { panel: nodes, width: 14 }, { panel: members, width: 10 }),
      row(6, { panel: firingAlerts(THIS_CLUSTER), width: 24 }),
      row(9, { panel: links, width: 14 }, { panel: quorumDevice, width: 10 }),
      row(
        8,
        { panel: tokenHeadroom, width: 8 },
        { panel: packetLoss, width: 8 },
        { panel: latency, width: 8 },
      ),
      row(8, { panel: causes, width: 24 }),
      ...details,
    ],
  };
}

const quorum = stat({
  title: "Quorum",
  description: clusterStatesExplained,
  expr: clusterState(THIS_CLUSTER),
  states: clusterStates,
  thresholds: { base: colours.unknown },
  isFilled: true,
  noValue: "Unknown",
});

const missingNodes = stat({
  title: "Missing nodes",
  description:
    "Nodes that are not members of the partition with quorum: they are down or cut off, or corosync is not running on them.",
  expr: `
(
  max by (peer_name) (votequorum_node_state{${THIS_CLUSTER}, state="member"} and on (node_name) votequorum_quorate{${THIS_CLUSTER}} == 1)
  or max by (peer_name) (votequorum_node_state{${THIS_CLUSTER}, state="member"})
) == 0
or on () label_replace(max(votequorum_quorate{${THIS_CLUSTER}}) * 0 + 1, "peer_name", "None", "", "")
or on () label_replace(vector(1), "peer_name", "Unknown", "", "")`,
  names: "{{peer_name}}",
  thresholds: zeroIsBad,
});

const failuresTolerated = stat({
  title: "Failures tolerated",
  description:
    "How many nodes can fail at once without a quorum loss, starting with those that have the most votes. With 0, the next failure stops the cluster.",
  expr: `max(votequorum_node_failures_tolerated{${THIS_CLUSTER}})`,
  states: [{ value: 0, text: "0", colour: colours.bad }],
  noValue: "Unknown",
});

const lastLoss = stat({
  title: "Last quorum loss",
  description:
    "The last time that any node lost quorum. Booting without quorum is not a loss.",
  expr: lastLosses(THIS_CLUSTER),
  unit: "dateTimeFromNow",
  states: [{ value: 0, text: "None known", colour: colours.text }],
  noValue: "Unknown",
});

const BLOCKED = `votequorum_sync_blocked_seconds{${THIS_CLUSTER}}`;

// The ranges keep a short outage visible in a view of a week, whose points are minutes apart.
const nodes = timeline({
  title: "Quorum on each node",
  description:
    "As reported by each node, or by the others if it is unreachable. Services blocked: cluster membership is stuck. Down: no node sees it as a member. Not monitored: it is a member, but its exporter is not responding. No response: no node reports anything.",
  expr: `
(max by (node_name) (max_over_time(${BLOCKED}[$__interval]) or ${BLOCKED}) > 0) * 0 + 6
or min by (node_name) (min_over_time(votequorum_quorate{${THIS_CLUSTER}}[$__interval])) == 0
or max by (node_name) (votequorum_quorate{${THIS_CLUSTER}})
or max by (node_name) (votequorum_up{${THIS_CLUSTER}}) + 2
or ${ofPeers(`votequorum_node_state{${THIS_CLUSTER}, state="member"}`)} + 3
or group by (node_name) (last_over_time(votequorum_up{${THIS_CLUSTER}}[$__range])) * 5`,
  legend: "{{node_name}}",
  states: [
    { value: 1, text: "quorum", colour: colours.good },
    { value: 0, text: "NO QUORUM", colour: colours.bad },
    { value: 2, text: "corosync not responding", colour: colours.unknown },
    { value: 3, text: "down", colour: colours.warning },
    { value: 4, text: "not monitored", colour: colours.unknown },
    { value: 5, text: "no response", colour: colours.unknown },
    { value: 6, text: "SERVICES BLOCKED", colour: colours.bad },
  ],
});

const members = matrix({
  title: "Who sees whom",
  description:
    "The members that each node sees now, which shows partitions. Unreachable nodes have no row.",
  expr: `max by (node_name, peer_name) (votequorum_node_state{${THIS_CLUSTER}, state="member"})`,
  rowLabel: "node_name",
  columnLabel: "peer_name",
  heading: "Seen by",
  states: [
    { value: 1, text: "member", colour: colours.transparent },
    { value: 0, text: "missing", colour: colours.bad },
  ],
  noValue: "No node responds",
});

const links = timeline({
  title: "Links to each node",
  description:
    "Whether the other nodes can reach a node over each link. Needs the knet transport.",
  expr: `
min by (peer_name, link) (corosync_knet_link_connected{${THIS_CLUSTER}})
+ max by (peer_name, link) (corosync_knet_link_connected{${THIS_CLUSTER}})`,
  legend: "{{peer_name}} link {{link}}",
  states: [
    { value: 2, text: "up", colour: colours.good },
    { value: 1, text: "up for some", colour: colours.warning },
    { value: 0, text: "DOWN", colour: colours.bad },
  ],
});

const quorumDevice = timeline({
  title: "Quorum device, if configured",
  description:
    "Whether each node has the quorum device's vote. No vote: the device votes for another partition, or cannot reach its server. Empty if the cluster has no quorum device.",
  expr: `
max by (node_name) (
  votequorum_qdevice_registered{${THIS_CLUSTER}} + votequorum_qdevice_alive{${THIS_CLUSTER}} + votequorum_qdevice_cast_vote{${THIS_CLUSTER}}
) and on (node_name) corosync_qdevice_configured{${THIS_CLUSTER}} == 1`,
  legend: "{{node_name}}",
  states: [
    { value: 3, text: "voting", colour: colours.good },
    { value: 2, text: "no vote", colour: colours.warning },
    { value: 1, text: "not responding", colour: colours.bad },
    { value: 0, text: "not running", colour: colours.bad },
  ],
});

const causes = table({
  title: "What happened to each node",
  description:
    "Probable causes of a quorum loss in the selected time range. Left: how often the node left, as seen by nodes with quorum. Token lost, no consensus: a node or the network failed, or the network is slow. Not scheduled: corosync got no CPU time for most of a token timeout, because the host was overloaded, swapping or migrated.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    {
      ...count,
      heading: "Left",
      expr: ofPeers(`
  increase(votequorum_node_leaves_total{${THIS_CLUSTER}}[$__range])
  and on (node_name) min_over_time(votequorum_quorate{${THIS_CLUSTER}}[$__range]) == 1`),
    },
    counted(
      "Quorum lost",
      "votequorum_quorum_changes_total",
      ', to="inquorate"',
    ),
    {
      ...counted("Without quorum", "votequorum_inquorate_seconds_total"),
      unit: "s",
    },
    counted("Token lost", "corosync_totem_token_losses_total"),
    counted("No consensus", "corosync_totem_consensus_timeouts_total"),
    counted("Retransmits", "corosync_totem_retransmits_total"),
    counted("Link lost", "corosync_knet_link_down_total"),
    counted("Not scheduled", "corosync_scheduling_pauses_total"),
  ],
  sortBy: "Node",
});
