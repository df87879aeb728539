// The first screen of the dashboard of one cluster: is there quorum, who is missing since when, and how did votes move?
import { firingAlerts } from "./alerts.ts";
import { type Dashboard, row } from "./dashboard.ts";
import { colours, NO_DATA } from "./fields.ts";
import { networkSections } from "./network.ts";
import { chart, stat, timeline } from "./panels.ts";
import { current, knownClusters, lastLosses, THIS_CLUSTER, toleratedFailures } from "./queries.ts";
import { setupSections } from "./setup.ts";
import {
  clusterState,
  clusterStates,
  clusterStatesExplained,
  NODE,
  NODE_RANK,
  NODE_STATE_IN_STEP,
  nodeStates,
  nodeStatesExplained,
  RECORDED_NODE_STATE,
  WORST_RECORDED_IN_STEP,
} from "./states.ts";
import { IN_RANGE, lowest } from "./steps.ts";
import { table, textRow } from "./tables.ts";

export function clusterDashboard(): Dashboard {
  return {
    uid: "votequorum-cluster",
    title: "Corosync cluster",
    description: "Quorum, missing nodes, votes, partitions and early warnings of one cluster.",
    isOfOneCluster: true,
    rows: [
      row(
        3,
        { panel: quorum, width: 7 },
        { panel: votesNow, width: 7 },
        { panel: failuresTolerated, width: 5 },
        { panel: lastLoss, width: 5 },
      ),
      row(
        13,
        { panel: nodes, width: 10 },
        {
          rows: [
            row(7, { panel: missingNodes, width: 7 }, { panel: votes, width: 7 }),
            row(6, { panel: firingAlerts(THIS_CLUSTER), width: 14 }),
          ],
          width: 14,
        },
      ),
    ],
    sections: [...networkSections, ...setupSections],
    unmarked: [votes],
  };
}

const quorum = stat({
  title: "Quorum",
  description: clusterStatesExplained,
  expr: clusterState(THIS_CLUSTER),
  states: clusterStates,
  thresholds: { base: colours.unknown },
  isFilled: true,
  noValue: NO_DATA,
});

const QUORATE = current("votequorum_quorate", THIS_CLUSTER);
const EXPECTED = current("votequorum_expected_votes", THIS_CLUSTER);
const NEEDED = current("votequorum_quorum_votes", THIS_CLUSTER);
const CONFIGURED = current("votequorum_configured_votes", THIS_CLUSTER);

/** Quorum counts for more than any number of votes. */
const WEIGHT = `1e6 * ${QUORATE} + votequorum_total_votes{${THIS_CLUSTER}}`;

/** Keeps what the nodes of the largest partition with quorum say, or else those of the largest one. */
function inMainPartition(expr: string): string {
  return `${expr}\n  and on (job, instance, node_name) ${WEIGHT}\n  == scalar(max(${WEIGHT}))`;
}

/** Without quorum, wait_for_all requires all expected votes. */
const NEEDED_IN_EFFECT = `(
  (${EXPECTED} and ${QUORATE} == 0 and on (node_name) votequorum_flag{${THIS_CLUSTER}, flag="wait_for_all"} == 1)
  or ${NEEDED}
)`;

const votesNow = stat({
  title: "Votes now",
  description:
    "The votes of the partition with quorum, or else of the largest one that responds. The configured votes are added if they differ from the expected ones.",
  expr: [
    { legend: "Present", expr: `votequorum_total_votes{${THIS_CLUSTER}}` },
    { legend: "Needed", expr: NEEDED_IN_EFFECT },
    { legend: "Expected", expr: EXPECTED },
    { legend: "Configured", expr: `${CONFIGURED} != ${EXPECTED}` },
  ].map(({ legend, expr }) => ({ legend, expr: `max(${inMainPartition(expr)})` })),
  noValue: "Unknown",
});

const MEMBER = `votequorum_node_state{${THIS_CLUSTER}, state="member"}`;

/** In seconds, or 0. The steps of a long time range are minutes apart, so the last hour is searched more closely. */
const LAST_SEEN = `(
  max_over_time(timestamp(${MEMBER} == 1)[1h:15s])
  or max_over_time(timestamp(${MEMBER} == 1)[$__range:$__interval])
  or ${MEMBER}
)`;

const KNOWN = knownClusters(THIS_CLUSTER);
const EXPORTERS = current("votequorum_up", THIS_CLUSTER);

const LACKS_DEVICE = `corosync_qdevice_configured{${THIS_CLUSTER}} == 1 and votequorum_qdevice_cast_vote{${THIS_CLUSTER}} == 0`;

const missingNodes = table({
  title: "Missing nodes",
  description:
    "Nodes that the partition with quorum does not see, or else the largest one: they are down or cut off, or corosync is not running on them. The quorum device is listed while it does not vote.",
  columns: [
    { heading: "Node", label: "peer_name", minWidth: 150 },
    {
      heading: "Last seen",
      expr: `1000 * max by (peer_name) (${inMainPartition(`${LAST_SEEN} and ${MEMBER} == 0`)})`,
      unit: "dateTimeFromNow",
      states: [{ value: 0, text: "Not in this time range", colour: colours.bad }],
      thresholds: { base: colours.bad },
    },
  ],
  moreRows: [
    textRow("peer_name", "Quorum device", `group(${inMainPartition(LACKS_DEVICE)})`),
    textRow("peer_name", "None", `max(${inMainPartition(`votequorum_missing_voters{${THIS_CLUSTER}}`)}) == 0`),
    textRow("peer_name", "No corosync responds", `absent${QUORATE} and on () ${EXPORTERS}`),
    textRow("peer_name", "No node responds", `absent${QUORATE} and on () (${KNOWN} unless on () ${EXPORTERS})`),
    textRow("peer_name", "Unknown: no data", `absent${QUORATE} unless on () (${KNOWN} or ${EXPORTERS})`),
  ],
  sortBy: "Node",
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

/** With the row of the other nodes, 32 rows fit the panel. */
const MAX_NODES = 31;

const nodes = timeline({
  title: "Quorum on each node",
  description: `The worst state in each step, including quorum losses between two scrapes. As reported by each node, or by the others if it does not respond. ${nodeStatesExplained} The ${MAX_NODES} nodes with the most faults have a row of their own.`,
  expr: NODE_STATE_IN_STEP,
  legend: "{{node_name}}",
  states: nodeStates,
  by: "node_name",
  maxRows: MAX_NODES,
  rank: NODE_RANK,
  others: { legend: "Other nodes", worst: "max" },
  whyEmpty: {
    legend: "All nodes",
    expr: `${NODE.noData} * absent(
  present_over_time(${RECORDED_NODE_STATE}${IN_RANGE})
  or present_over_time(votequorum_quorate{${THIS_CLUSTER}}${IN_RANGE})
)`,
  },
});

const FEWEST_VOTES = lowest("votequorum_total_votes");

const votes = chart({
  title: "Votes",
  description:
    "Present: the votes of the largest partition that responds. Needed: the votes for quorum. Expected: the votes of the whole cluster. Where nodes disagree, the highest value is shown. Lowest expected and Configured appear only while they differ from that.",
  unit: "count",
  softMax: 3,
  lines: [
    {
      // A node that was off for a while never saw the votes without its own.
      expr: `max(${FEWEST_VOTES} unless on (node_name) ${WORST_RECORDED_IN_STEP} > ${NODE.quorum})\nor max${FEWEST_VOTES}`,
      legend: "Present",
      look: { colour: colours.neutral, style: "filled" },
    },
    {
      expr: `max${NEEDED}`,
      legend: "Needed",
      look: { colour: colours.bad, style: "dashed" },
    },
    {
      expr: `max${EXPECTED}`,
      legend: "Expected",
      look: { colour: colours.text, style: "dashed" },
    },
    {
      expr: `min${lowest("votequorum_expected_votes")} < max${EXPECTED}`,
      legend: "Lowest expected",
      look: { colour: colours.forced, style: "dashed" },
    },
    {
      expr: `max${CONFIGURED} != max${EXPECTED}`,
      legend: "Configured",
      look: { colour: colours.good, style: "dashed" },
    },
  ],
});
