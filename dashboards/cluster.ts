// The first screen of the dashboard of one cluster: is there quorum, who is missing since when, and how did votes move?
import { firingAlerts } from "./alerts.ts";
import { type Dashboard, row } from "./dashboard.ts";
import { colours } from "./fields.ts";
import { networkSections } from "./network.ts";
import { chart, stat, timeline } from "./panels.ts";
import {
  clusterState,
  clusterStates,
  clusterStatesExplained,
  current,
  lastLosses,
  ofPeers,
  THIS_CLUSTER,
  toleratedFailures,
} from "./queries.ts";
import { setupSections } from "./setup.ts";
import { highest, lowest, ofUninterruptedNodes, rise } from "./steps.ts";
import { table } from "./tables.ts";

export function clusterDashboard(): Dashboard {
  return {
    uid: "votequorum-cluster",
    title: "Corosync cluster",
    description: "Quorum, missing nodes, votes, partitions and early warnings of one cluster.",
    isOfOneCluster: true,
    rows: [
      row(3, { panel: quorum, width: 10 }, { panel: failuresTolerated, width: 7 }, { panel: lastLoss, width: 7 }),
      row(9, { panel: nodes, width: 17 }, { panel: missingNodes, width: 7 }),
      row(7, { panel: votes, width: 10 }, { panel: firingAlerts(THIS_CLUSTER), width: 14 }),
    ],
    sections: [...networkSections, ...setupSections],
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

const MEMBER = current("votequorum_node_state", `${THIS_CLUSTER}, state="member"`);

/** 1 per node that all nodes with quorum see. If none has quorum, all that respond must see it. */
const IS_PRESENT = `(
  min by (peer_name) (${MEMBER} and on (node_name) ${current("votequorum_quorate", THIS_CLUSTER)} == 1)
  or on () min by (peer_name) (${MEMBER})
)`;

const missingNodes = table({
  title: "Missing nodes",
  description:
    "Nodes that those with quorum do not see: they are down or cut off, or corosync is not running on them. If no node has quorum, all that any node misses. A shorter time range gives a more exact time.",
  columns: [
    { heading: "Node", label: "peer_name" },
    {
      heading: "Last seen",
      expr: `
max_over_time(timestamp(${IS_PRESENT} == 1)[$__range:$__interval]) * 1000 and ${IS_PRESENT} == 0
or ${IS_PRESENT} == 0
or label_replace(-absent(${IS_PRESENT}), "peer_name", "Unknown", "", "")`,
      unit: "dateTimeFromNow",
      states: [
        { value: 0, text: "Not in this time range", colour: colours.bad },
        { value: -1, text: "No node responds", colour: colours.unknown },
      ],
      thresholds: { base: colours.bad },
    },
  ],
  sortBy: "Node",
  noValue: "None",
});

const failuresTolerated = stat({
  title: "Failures tolerated",
  description:
    "How many nodes can fail at once without a quorum loss, starting with those that have the most votes. With 0, the next failure stops the cluster, or it has stopped already.",
  expr: toleratedFailures(THIS_CLUSTER),
  states: [{ value: 0, text: "0", colour: colours.bad }],
  noValue: "Unknown",
});

const lastLoss = stat({
  title: "Last quorum loss",
  description: "The last time that any node lost quorum. Booting without quorum is not a loss.",
  expr: lastLosses(THIS_CLUSTER),
  unit: "dateTimeFromNow",
  states: [{ value: 0, text: "None known", colour: colours.text }],
  noValue: "Unknown",
});

const ALWAYS_QUORATE = lowest("votequorum_quorate");
const ALWAYS_MEMBER = lowest("votequorum_node_state", `${THIS_CLUSTER}, state="member"`);
const LOSSES = rise("votequorum_quorum_changes_total", `${THIS_CLUSTER}, to="inquorate"`);

// The first line that has a node decides its state. What a node says about itself comes before what the others say.
const nodes = timeline({
  title: "Quorum on each node",
  description:
    "The worst state in each step, including quorum losses between two scrapes. As reported by each node, or by the others if it is unreachable. Services blocked: cluster membership is stuck. Down: the others do not see it as a member. Not monitored: it is a member, but its exporter is not responding. No response: no node reports anything.",
  expr: `
group by (node_name) (${highest("votequorum_sync_blocked_seconds")} > 0) * 6
or group by (node_name) (${ALWAYS_QUORATE} == 0 or ${LOSSES} > 0) * 0
or group by (node_name) (${lowest("votequorum_up")} == 0) * 2
or group by (node_name) ${ofUninterruptedNodes(ALWAYS_QUORATE)}
or ${ofPeers(`${ALWAYS_MEMBER} == 0 and on (node_name) ${ALWAYS_QUORATE} == 1`)} + 3
or ${ofPeers(ofUninterruptedNodes(ALWAYS_MEMBER))} + 3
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

const FEWEST_VOTES = lowest("votequorum_total_votes");

const votes = chart({
  title: "Votes",
  description:
    "Present: the votes of the largest partition that responds. Needed: the votes for quorum. Expected: the votes of the whole cluster. Where nodes disagree, the highest value is shown.",
  unit: "count",
  softMax: 3,
  lines: [
    {
      // A node that was off for a while never saw the votes without its own.
      expr: `max${ofUninterruptedNodes(FEWEST_VOTES)} or max${FEWEST_VOTES}`,
      legend: "Present",
      look: { colour: colours.neutral, style: "filled" },
    },
    {
      expr: `max(${current("votequorum_quorum_votes", THIS_CLUSTER)})`,
      legend: "Needed",
      look: { colour: colours.bad, style: "dashed" },
    },
    {
      expr: `max(${current("votequorum_expected_votes", THIS_CLUSTER)})`,
      legend: "Expected",
      look: { colour: colours.text, style: "dashed" },
    },
  ],
});
