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
  KNOWN_NODES,
  lastingSplitBrain,
  lastLosses,
  ofPeers,
  THIS_CLUSTER,
  toleratedFailures,
  warningsOf,
} from "./queries.ts";
import { setupSections } from "./setup.ts";
import { highest, IS_LARGE, lowest, ofUninterruptedNodes, rise, SHARED_ROW_EXPLAINED, withSharedRow } from "./steps.ts";
import { table } from "./tables.ts";

export function clusterDashboard(): Dashboard {
  return {
    uid: "votequorum-cluster",
    title: "Corosync cluster",
    description: "Quorum, missing nodes, votes, partitions and early warnings of one cluster.",
    isOfOneCluster: true,
    rows: [
      row(
        3,
        { panel: quorum, width: 8 },
        { panel: votesNow, width: 8 },
        { panel: failuresTolerated, width: 4 },
        { panel: lastLoss, width: 4 },
      ),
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

const QUORATE = current("votequorum_quorate", THIS_CLUSTER);
const PRESENT = current("votequorum_total_votes", THIS_CLUSTER);
const EXPECTED = current("votequorum_expected_votes", THIS_CLUSTER);
const NEEDED = current("votequorum_quorum_votes", THIS_CLUSTER);
const CONFIGURED = current("votequorum_configured_votes", THIS_CLUSTER);

/** The nodes with quorum. In a split brain, only those of the side with the most votes. */
const WITH_QUORUM = `(${QUORATE} == 1 unless ${PRESENT} < scalar(max(${PRESENT} and ${QUORATE} == 1)))`;

/** The nodes with quorum, or else those of the largest partition. */
const MAIN_PARTITION = `(${WITH_QUORUM} or on () ${PRESENT} == scalar(max${PRESENT}))`;

/** Without quorum, wait_for_all requires all expected votes. */
const NEEDED_IN_EFFECT = `(
  ${EXPECTED} and ${QUORATE} == 0 and on (node_name) votequorum_flag{${THIS_CLUSTER}, flag="wait_for_all"} == 1
  or ${NEEDED}
)`;

/** 1, with the main partition's value of `votes` in this label. */
function asLabel(label: string, votes: string): string {
  return `count_values("${label}", max(${votes} and ${MAIN_PARTITION}))`;
}

const VOTE_LABELS = `${asLabel("present", PRESENT)}
  * on () group_left (expected) ${asLabel("expected", EXPECTED)}
  * on () group_left (needed) ${asLabel("needed", NEEDED_IN_EFFECT)}
  * on () group_left (configured) (${asLabel("configured", `(${CONFIGURED} != ${EXPECTED})`)} or on () vector(1))`;

// A panel cannot make one text of several values, so the query makes it in a label.
const votesNow = stat({
  title: "Votes now",
  description:
    "The votes of the partition with quorum, or else of the largest one that responds, out of those that it expects. The configured votes are added if they differ.",
  expr: `
label_replace(label_replace(
  label_join(${VOTE_LABELS}, "votes", "/", "present", "expected", "needed", "configured"),
  "text", "$1 of $2 votes, $3 needed", "votes", "(.+)/(.+)/(.+)/"),
  "text", "$1 of $2 votes, $3 needed ($4 configured)", "votes", "(.+)/(.+)/(.+)/(.+)")
or on () label_replace(vector(1), "text", "Unknown", "", "")`,
  label: "text",
});

const MEMBER = current("votequorum_node_state", `${THIS_CLUSTER}, state="member"`);

/** 1 per node that all nodes with quorum see. If none has quorum, all that respond must see it. */
const IS_PRESENT = `(
  min by (peer_name) (${MEMBER} and on (node_name) ${WITH_QUORUM})
  or on () min by (peer_name) (${MEMBER})
)`;

const LACKS_DEVICE = `group(${current("corosync_qdevice_configured", THIS_CLUSTER)} == 1 and votequorum_qdevice_cast_vote == 0 and ${MAIN_PARTITION})`;

const missingNodes = table({
  title: "Missing nodes",
  description:
    "Nodes that those with quorum do not see: they are down or cut off, or corosync is not running on them. In a split brain, those that the larger side does not see. If no node has quorum, all that any node misses. A shorter time range gives a more exact time.",
  columns: [
    { heading: "Node", label: "peer_name" },
    {
      heading: "Last seen",
      expr: `
max_over_time(timestamp(${IS_PRESENT} == 1)[$__range:$__interval]) * 1000 and ${IS_PRESENT} == 0
or ${IS_PRESENT} == 0
or label_replace(${LACKS_DEVICE} * -2, "peer_name", "Quorum device", "", "")
or label_replace(-absent(${IS_PRESENT}), "peer_name", "Unknown", "", "")`,
      unit: "dateTimeFromNow",
      states: [
        { value: 0, text: "Not in this time range", colour: colours.bad },
        { value: -1, text: "No node responds", colour: colours.unknown },
        { value: -2, text: "Does not vote", colour: colours.bad },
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

const EVER_QUORATE = `${highest("votequorum_quorate")} == 1`;
const LOWERED = highest("votequorum_finding", `${THIS_CLUSTER}, ${warningsOf("expected-votes-lowered")}`);

/** The rule is evaluated every 10 s, so a long step has more than 6 samples if a split brain lasted a minute. */
const SPLIT_BRAIN = `group(
  ${lastingSplitBrain(THIS_CLUSTER)}
  or count_over_time(cluster:votequorum_split_brain_pairs:count{${THIS_CLUSTER}}[$__interval]) > 6
)`;

const FEWEST_VOTES = lowest("votequorum_total_votes");

/** In a large cluster, the shared row stands for the larger side of a split brain. */
const IN_SHARED_ROW = `(${FEWEST_VOTES} == scalar(max${FEWEST_VOTES}) and on () ${IS_LARGE})`;

// The first line that has a node decides its state. What a node says about itself comes before what the others say.
const nodes = timeline({
  title: "Quorum on each node",
  description: `The worst state in each step, including quorum losses between two scrapes. As reported by each node, or by the others if it is unreachable. Services blocked: cluster membership is stuck. Down: the others do not see it as a member. Not monitored: it is a member, but its exporter is not responding. No response: no node reports anything. Forced: expected votes were lowered by hand. ${SHARED_ROW_EXPLAINED}`,
  expr: withSharedRow(
    `
group by (node_name) (${highest("votequorum_sync_blocked_seconds")} > 0) * 6
or group by (node_name) (${EVER_QUORATE} and on () ${SPLIT_BRAIN} unless ${IN_SHARED_ROW}) * 7
or group by (node_name) (${ALWAYS_QUORATE} == 0 or ${LOSSES} > 0) * 0
or group by (node_name) (${lowest("votequorum_up")} == 0) * 2
or group by (node_name) (${LOWERED}) * 8
or group by (node_name) ${ofUninterruptedNodes(ALWAYS_QUORATE)}
or ${ofPeers(`${ALWAYS_MEMBER} == 0 and on (node_name) ${ALWAYS_QUORATE} == 1`)} + 3
or ${ofPeers(ofUninterruptedNodes(ALWAYS_MEMBER))} + 3
or ${KNOWN_NODES} * 5`,
    {
      healthy: 1,
      silent: [5, 4],
      label: "node_name",
      name: "Other nodes",
      expr: `${SPLIT_BRAIN} * 7 or group(${ofUninterruptedNodes(ALWAYS_QUORATE)} == 1 unless on (node_name) ${LOWERED})`,
    },
  ),
  legend: "{{node_name}}",
  states: [
    { value: 1, text: "quorum", colour: colours.good },
    { value: 0, text: "NO QUORUM", colour: colours.bad },
    { value: 2, text: "corosync not responding", colour: colours.unknown },
    { value: 3, text: "down", colour: colours.warning },
    { value: 4, text: "not monitored", colour: colours.unknown },
    { value: 5, text: "no response", colour: colours.unknown },
    { value: 6, text: "SERVICES BLOCKED", colour: colours.bad },
    { value: 7, text: "SPLIT BRAIN", colour: colours.worst },
    { value: 8, text: "FORCED QUORUM", colour: colours.bad },
  ],
});

const votes = chart({
  title: "Votes",
  description:
    "Present: the votes of the largest partition that responds. Needed: the votes for quorum. Expected: the votes of the whole cluster. Where nodes disagree, the highest value is shown. Lowest expected and Configured appear only while they differ from that.",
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
      look: { colour: colours.warning, style: "dashed" },
    },
    {
      expr: `max${CONFIGURED} != max${EXPECTED}`,
      legend: "Configured",
      look: { colour: colours.good, style: "dashed" },
    },
  ],
});
