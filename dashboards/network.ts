// The collapsed rows on partitions, links and the quorum device, in the dashboard of one cluster.
import { row, type Section } from "./dashboard.ts";
import { latency, packetLoss, tokenHeadroom } from "./early-signs.ts";
import { colours } from "./fields.ts";
import { timeline } from "./panels.ts";
import { count, counted, current, KNOWN_NODES, ofPeers, THIS_CLUSTER } from "./queries.ts";
import { highest, lowest, ofUninterruptedNodes, rise, SHARED_ROW_EXPLAINED, withSharedRow } from "./steps.ts";
import { matrix, table } from "./tables.ts";

const members = matrix({
  title: "Who sees whom",
  description:
    "The members that each node sees now, which shows partitions. Nodes that see the fewest, and are seen by the fewest, come first. Unreachable nodes have no row.",
  expr: `max by (node_name, peer_name) (${current("votequorum_node_state", `${THIS_CLUSTER}, state="member"`)})`,
  rowLabel: "node_name",
  columnLabel: "peer_name",
  heading: "Seen by",
  states: [
    { value: 1, text: "member", colour: colours.transparent },
    { value: 0, text: "missing", colour: colours.bad },
  ],
  noValue: "No node responds",
});

/** 1 for each path that stayed up, and 0 for one that was down, even if only between two scrapes. */
const STAYED_UP = `((${rise("corosync_knet_link_down_total")} > 0) * 0 or ${lowest("corosync_knet_link_connected")})`;

/**
 * The paths from nodes that have quorum and reach some node over that link. A node that is cut off reaches nobody, which
 * says nothing about the others.
 */
const FROM_CONNECTED_NODES = `(
  ${STAYED_UP} and on (node_name, link) ${STAYED_UP} == 1
  unless on (node_name) ${lowest("votequorum_quorate")} == 0
)`;

const links = timeline({
  title: "Links to each node",
  description: `Whether the other nodes can reach a node over each link, at the worst time in each step. A gap in all rows means that no node responded. Needs the knet transport. ${SHARED_ROW_EXPLAINED}`,
  expr: withSharedRow(
    `
max by (peer_name, link) ${STAYED_UP} == 0
or group by (peer_name, link) (${FROM_CONNECTED_NODES} == 0)
or group by (peer_name, link) ${ofUninterruptedNodes(lowest("corosync_knet_link_connected"))} * 2`,
    {
      healthy: 2,
      label: "peer_name",
      name: "Others",
      expr: `group by (link) ${ofUninterruptedNodes(`corosync_knet_link_connected{${THIS_CLUSTER}} == 1`)} * 2`,
    },
  ),
  legend: "{{peer_name}} link {{link}}",
  states: [
    { value: 2, text: "up", colour: colours.good },
    { value: 1, text: "up for some", colour: colours.warning },
    { value: 0, text: "DOWN", colour: colours.bad },
  ],
});

const HAS_DEVICE = highest("corosync_qdevice_configured");

/** From 0 to 3, because a device has to be registered to be alive, and alive to vote. */
const DEVICE_STATE = `min by (node_name) (
  ${lowest("votequorum_qdevice_registered")} + ${lowest("votequorum_qdevice_alive")} + ${lowest("votequorum_qdevice_cast_vote")}
  and ${HAS_DEVICE} == 1
)`;

const quorumDevice = timeline({
  title: "Vote of the quorum device",
  description: `Whether each node has the quorum device's vote, at the worst time in each step. No vote: the device votes for another partition, or cannot reach its server. ${SHARED_ROW_EXPLAINED}`,
  expr: withSharedRow(
    `
${DEVICE_STATE} < 3
or (${ofUninterruptedNodes(DEVICE_STATE)} unless on (node_name) ${lowest("votequorum_up")} == 0)
or group by (node_name) (last_over_time(corosync_qdevice_configured{${THIS_CLUSTER}}[$__range]) == 1) * 5
or label_replace(max${HAS_DEVICE} == 0, "node_name", "All nodes", "", "") + 4`,
    {
      healthy: 3,
      silent: [5],
      label: "node_name",
      name: "Other nodes",
      expr: `max${ofUninterruptedNodes(DEVICE_STATE)} == 3`,
    },
  ),
  legend: "{{node_name}}",
  states: [
    { value: 3, text: "voting", colour: colours.good },
    { value: 2, text: "no vote", colour: colours.warning },
    { value: 1, text: "not responding", colour: colours.bad },
    { value: 0, text: "not running", colour: colours.bad },
    { value: 4, text: "none configured", colour: colours.neutral },
    { value: 5, text: "no response from node", colour: colours.unknown },
  ],
});

const LEAVES = `increase(votequorum_node_leaves_total{${THIS_CLUSTER}}[$__range])`;

/** A node that is cut off sees all the others leave. So each of its own quorum losses is subtracted from what it saw. */
const LEAVES_SEEN_WITH_QUORUM = `round(clamp_min(
  ${LEAVES}
  - ignoring (peer_name, peer_id, to) group_left
  increase(votequorum_quorum_changes_total{${THIS_CLUSTER}, to="inquorate"}[$__range])
  or ${LEAVES},
  0
))`;

const failures = table({
  title: "What happened to each node",
  description:
    "Counted in the selected time range. Left: how often the node left, as seen by nodes with quorum. It can be too low if every node lost quorum. Token lost, no consensus: a node or the network failed, or the network is slow. Not scheduled: corosync got no CPU time for most of a token timeout, because the host was overloaded, swapping or migrated.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    { ...count, heading: "Left", expr: `${ofPeers(LEAVES_SEEN_WITH_QUORUM)}\nor ${KNOWN_NODES} * 0` },
    counted("Quorum lost", "votequorum_quorum_changes_total", ', to="inquorate"'),
    { ...counted("Without quorum", "votequorum_inquorate_seconds_total"), unit: "s" },
    counted("Token lost", "corosync_totem_token_losses_total"),
    counted("No consensus", "corosync_totem_consensus_timeouts_total"),
    counted("Retransmits", "corosync_totem_retransmits_total"),
    counted("Link lost", "corosync_knet_link_down_total"),
    counted("Not scheduled", "corosync_scheduling_pauses_total"),
  ],
  sortBy: "Left",
  isDescending: true,
});

export const networkSections: readonly Section[] = [
  {
    title: "Partitions and failures",
    rows: [row(7, { panel: members, width: 24 }), row(7, { panel: failures, width: 24 })],
  },
  {
    title: "Links and early warnings",
    rows: [
      row(9, { panel: links, width: 24 }),
      row(9, { panel: tokenHeadroom, width: 8 }, { panel: packetLoss, width: 8 }, { panel: latency, width: 8 }),
    ],
  },
  { title: "Quorum device", rows: [row(9, { panel: quorumDevice, width: 24 })] },
];
