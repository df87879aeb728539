// The first screen of the dashboard of one cluster: is there quorum, which node is affected, and what happened when?
import { alertsOfCluster } from "./alerts.ts";
import { clusterState, clusterStates, clusterStatesExplained } from "./cluster-states.ts";
import { type Dashboard, row } from "./dashboard.ts";
import { colours, NO_DATA, withoutGreen, zeroIsGood } from "./fields.ts";
import { networkSections } from "./network.ts";
import {
  NODE_RANK,
  NODE_STATE_IN_STEP,
  NODE_STATE_NOW,
  nodeStates,
  nodeStatesExplained,
  OTHER_NODES,
} from "./node-states.ts";
import { chart, stat, timeline } from "./panels.ts";
import {
  current,
  inMainPartition,
  ofEachNode,
  quorumLosses,
  THIS_CLUSTER,
  timesInRange,
  toleratedFailures,
} from "./queries.ts";
import { setupSections } from "./setup.ts";
import { IN_STEP, lowest } from "./steps.ts";
import { table } from "./tables.ts";

export function clusterDashboard(): Dashboard {
  return {
    uid: "votequorum-cluster",
    title: "Corosync cluster",
    description: "Quorum, votes, nodes, partitions and early warnings of one cluster.",
    isOfOneCluster: true,
    rows: [
      row(
        3,
        { panel: quorum, width: 5 },
        { panel: votesNow, width: 6 },
        { panel: failuresTolerated, width: 4 },
        { panel: losses, width: 4 },
        { panel: expectedVotesChanges, width: 5 },
      ),
      row(7, { panel: quorumOnEachNode, width: 14 }, { panel: nodes, width: 10 }),
      row(6, { panel: votes, width: 14 }, { panel: alertsOfCluster, width: 10 }),
    ],
    sections: [...networkSections, ...setupSections],
  };
}

const quorum = stat({
  id: 1,
  title: "Quorum",
  description: `${clusterStatesExplained} Unknown: there is no data from the nodes, or from Prometheus.`,
  expr: clusterState(THIS_CLUSTER),
  states: clusterStates,
  thresholds: { base: colours.unknown },
  isFilled: true,
  noValue: "Unknown",
});

const QUORATE = current("votequorum_quorate", THIS_CLUSTER);
const EXPECTED = current("votequorum_expected_votes", THIS_CLUSTER);
const CONFIGURED = current("votequorum_configured_votes", THIS_CLUSTER);

/** Without quorum, wait_for_all requires all expected votes. */
const NEEDED = `(
  (${EXPECTED} and ${QUORATE} == 0 and on (node_name) votequorum_flag{${THIS_CLUSTER}, flag="wait_for_all"} == 1)
  or ${current("votequorum_quorum_votes", THIS_CLUSTER)}
)`;

const votesNow = stat({
  id: 2,
  title: "Votes now",
  description:
    "The votes of the partition with quorum, or else of the largest one that responds. The configured votes are added if they differ from the expected ones.",
  expr: [
    { legend: "Present", expr: `votequorum_total_votes{${THIS_CLUSTER}}` },
    { legend: "Needed", expr: NEEDED },
    { legend: "Expected", expr: EXPECTED },
    { legend: "Configured", expr: `${CONFIGURED} != ${EXPECTED}` },
  ].map(({ legend, expr }) => ({ legend, expr: `max(${inMainPartition(expr)})` })),
  noValue: "Unknown",
});

const failuresTolerated = stat({
  id: 3,
  title: "Failures tolerated",
  description:
    "How many nodes can fail at once without a quorum loss, starting with those that have the most votes. With 0, the next failure stops the cluster, or it has stopped already.",
  expr: toleratedFailures(THIS_CLUSTER),
  states: [{ value: 0, text: "0", colour: colours.notable }],
  noValue: "Unknown",
});

const IN_TIME_RANGE = "In this time range";

const losses = stat({
  id: 4,
  title: "Quorum losses",
  description:
    "How often a node lost quorum, also between two scrapes, added up over the nodes. A node that is shut down, loses power or boots without quorum counts no loss.",
  expr: [{ legend: IN_TIME_RANGE, expr: `sum(${quorumLosses(THIS_CLUSTER)})` }],
  thresholds: zeroIsGood,
  noValue: "Unknown",
});

const EXPECTED_VOTES_CHANGES = timesInRange(`votequorum_expected_votes_changes_total{${THIS_CLUSTER}}`);

const expectedVotesChanges = stat({
  id: 25,
  title: "Expected votes changed",
  description:
    "How often expected votes went up or down, also between two scrapes. All members see the same change, so this is the count of the node that saw the most.",
  expr: [{ legend: IN_TIME_RANGE, expr: `max(sum without (direction) (${EXPECTED_VOTES_CHANGES}))` }],
  thresholds: zeroIsGood,
  noValue: "Unknown",
});

/** The same for both charts. It has room for the 15 characters to which the timeline shortens a name. */
const AXIS_WIDTH = 135;

/** With the row of the other nodes, 12 rows fit the panel. */
const MAX_NODES = 11;

const quorumOnEachNode = timeline({
  id: 5,
  title: "Quorum on each node",
  description: `The worst state in each step, including quorum losses between two scrapes. ${nodeStatesExplained} The ${MAX_NODES} nodes with the most faults have a row of their own.`,
  expr: NODE_STATE_IN_STEP,
  by: "node_name",
  states: nodeStates,
  maxRows: MAX_NODES,
  rank: NODE_RANK,
  others: { name: OTHER_NODES, worst: "max" },
  axisWidth: AXIS_WIDTH,
  noValue: NO_DATA,
});

/** These sort among the states of nodes. */
const DEVICE = { voting: 0.5, noVote: 1.5 } as const;

const DEVICE_VOTE = inMainPartition(
  `votequorum_qdevice_cast_vote{${THIS_CLUSTER}} and corosync_qdevice_configured{${THIS_CLUSTER}} == 1`,
);

/** For a node that has been removed in the time range. Its losses are part of the total. */
const GONE = 0;

const LOSSES = `max by (node_name) (${quorumLosses(THIS_CLUSTER)})`;

const nodes = table({
  id: 6,
  title: "Nodes",
  description: `The state of each node now, worst first, the votes of its partition, and its quorum losses in the time range. ${nodeStatesExplained} Gone: the cluster no longer lists it.`,
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    {
      heading: "State",
      expr: `${NODE_STATE_NOW}
or ${GONE} * ${LOSSES}
or label_replace(${DEVICE.noVote} - min(${DEVICE_VOTE}), "node_name", "Quorum device", "", "")`,
      states: withoutGreen([
        ...nodeStates,
        { value: GONE, text: "Gone", colour: colours.transparent },
        { value: DEVICE.voting, text: "Voting", colour: colours.good },
        { value: DEVICE.noVote, text: "No vote", colour: colours.warning },
      ]),
      width: 135,
    },
    { ...ofEachNode("Sees votes", "votequorum_total_votes"), width: 95 },
    { heading: "Losses", expr: LOSSES, thresholds: zeroIsGood, width: 75 },
  ],
  sortBy: "State",
  isDescending: true,
});

const SCRAPES = `count_over_time(votequorum_total_votes{${THIS_CLUSTER}}${IN_STEP})`;

const votes = chart({
  id: 7,
  title: "Votes",
  description:
    "Present: the votes of the largest partition that responds, at their lowest in each step. Needed: the votes for quorum. Expected: the votes of the whole cluster. Where nodes disagree, the highest value is shown. A gap means that no node reported its votes.",
  unit: "count",
  softMax: 4,
  axisWidth: AXIS_WIDTH,
  lines: [
    {
      // A node that was off for a part of the step has fewer samples, and never saw the votes without its own.
      expr: `max(${lowest("votequorum_total_votes")}\nunless ${SCRAPES} < scalar(max(${SCRAPES})) - 1)`,
      legend: "Present",
      look: { colour: colours.neutral, style: "filled" },
    },
    {
      // A node that is cut off can need more votes than the partition with quorum does.
      expr: `max(votequorum_quorum_votes{${THIS_CLUSTER}} and ${QUORATE} == 1)\nor max${NEEDED}`,
      legend: "Needed",
      look: { colour: colours.notable, style: "dashed" },
    },
    { expr: `max${EXPECTED}`, legend: "Expected", look: { colour: colours.text, style: "thin" } },
  ],
});
