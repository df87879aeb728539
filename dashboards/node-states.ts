// The state of each node of one cluster, of which a higher one is worse. What a node says comes before what the others say
// about it. It is the same with any rule file or none, and the rules add only what no node can report.
import { FORCED, SPLIT_BRAIN, splitBrain } from "./cluster-states.ts";
import { colours, type State } from "./fields.ts";
import { current, ofPeers, THIS_CLUSTER, when } from "./queries.ts";
import { highestInStep, IN_ALL_STEPS, IN_STEP, lowestInStep, rose } from "./steps.ts";

/** The values of node:votequorum_state:code. */
export const NODE = {
  quorum: 1,
  unmonitored: 2,
  noData: 3,
  forced: 4,
  down: 5,
  corosyncDown: 6,
  noQuorum: 7,
  blocked: 8,
  splitBrain: 9,
} as const;

export const nodeStates: readonly State[] = [
  { value: NODE.quorum, text: "Quorum", colour: colours.good },
  { value: NODE.unmonitored, text: "Not monitored", colour: colours.warning },
  { value: NODE.noData, text: "No data", colour: colours.noData },
  { value: NODE.forced, text: "Forced quorum", colour: colours.forced },
  { value: NODE.down, text: "Down", colour: colours.down },
  { value: NODE.corosyncDown, text: "Corosync down", colour: colours.unresponsive },
  { value: NODE.noQuorum, text: "No quorum", colour: colours.urgent },
  { value: NODE.blocked, text: "Blocked services", colour: colours.blocked },
  { value: NODE.splitBrain, text: "Split brain", colour: colours.splitBrain },
];

export const nodeStatesExplained =
  "Blocked: cluster membership is stuck. Corosync down: its exporter responds, but corosync is stopped, hangs or refuses it. Down: it reports nothing, and the others do not see it as a member. Not monitored: it reports nothing, but is a member. No data: no node reports its state, because the cluster is down or unreachable, or because Prometheus was down. Forced: votes were changed by hand.";

/** The name of the row that nodes share in a timeline. Its first character puts it after the others. */
export const OTHER_NODES = "…other nodes";

export const RECORDED_NODE_STATE = "node:votequorum_state:code";

const QUORATE = `votequorum_quorate{${THIS_CLUSTER}}`;
const EXPORTERS = `votequorum_up{${THIS_CLUSTER}}`;
const MEMBERS = `votequorum_node_state{${THIS_CLUSTER}, state="member"}`;
const REPORTING = current("votequorum_quorate", THIS_CLUSTER);

/** Of lines with the same labels, the first one counts. */
const OWN_WORD = `max by (node_name) ((
  ${NODE.splitBrain} * ${current("votequorum_finding", `${THIS_CLUSTER}, ${SPLIT_BRAIN}`)}
  or ${when(NODE.splitBrain, `votequorum_missing_voters{${THIS_CLUSTER}} > 0 and ${QUORATE} == 1 and on () ${splitBrain(THIS_CLUSTER)}`)}
  or ${when(NODE.blocked, `votequorum_sync_blocked_seconds{${THIS_CLUSTER}} > 0`)}
  or ${when(NODE.noQuorum, `${QUORATE} == 0`)}
  or ${when(NODE.corosyncDown, `${EXPORTERS} == 0`)}
  or ${NODE.forced} * ${current("votequorum_finding", `${THIS_CLUSTER}, ${FORCED}`)}
  or ${NODE.quorum} * ${QUORATE}
) and on (job, instance, node_name) present_over_time(${EXPORTERS}[2m]))`;

/** The nodes are scraped at different times, so what one says is compared with a window that reaches to both sides. */
const AROUND_NOW = "[2m] offset -1m";

/** 1 if another node sees it as a member, and otherwise 0. */
const IS_MEMBER = ofPeers(`min_over_time(${MEMBERS}${AROUND_NOW}) and on (node_name) ${REPORTING}`);

/**
 * The same, without the members that report within a minute. Otherwise a timeline would draw a node as not monitored at
 * both ends of each outage, until all nodes have been scraped. `min` lets 0.5 replace a 1, but not a 0.
 */
const IS_SILENT_MEMBER = `(min by (node_name) (
  ${IS_MEMBER}
  or ${when(0.5, `present_over_time(${QUORATE}${AROUND_NOW})`)}
) != 0.5)`;

/**
 * One of `nodeStates` per node.
 * @param isMember what the others say about a node that says nothing
 * @param memory for how long the nodes of a cluster that reports nothing are remembered without the full rules
 */
function nodeState(isMember: string, memory: string): string {
  return `${OWN_WORD}
or ${NODE.down} - ${NODE.down - NODE.unmonitored} * ${isMember}
or ${NODE.noData} * group by (node_name) (last_over_time(${EXPORTERS}[${memory}]) or ${RECORDED_NODE_STATE}{${THIS_CLUSTER}})
  unless on () ${REPORTING}`;
}

export const NODE_STATE_NOW = nodeState(IS_MEMBER, "$__range");

/**
 * The nodes that left and returned within a step, as a node with quorum saw. If the first sample of the step shows only the
 * return, the node's own count of the time in which it did not run stands in for the departure.
 */
const WAS_AWAY = `sum by (node_name) (
  ${ofPeers(`changes(${MEMBERS}${IN_STEP}) and on (node_name) ${lowestInStep("votequorum_quorate")} == 1`)}
  or ${when(1, rose("votequorum_unobserved_seconds_total"))}
) >= 2`;

/** The nodes of a cluster that fell silent within a step. The future has no samples either, so they must be back at its end. */
const WAS_SILENT = `${QUORATE} and present_over_time(${QUORATE}[2m] offset -$__interval)
  and on () present_over_time(absent(${QUORATE})[$__interval:] offset -$__interval)`;

/**
 * The worst of `nodeStates` in a step: the state at its start, or what happened before the next one. The label `when`
 * keeps `or` from dropping the lines that have only a node's name.
 */
export const NODE_STATE_IN_STEP = `max by (node_name) (
label_replace(${nodeState(IS_SILENT_MEMBER, "1h")}, "when", "start", "", "")
or (${highestInStep(RECORDED_NODE_STATE)} == ${NODE.splitBrain})
or ${NODE.splitBrain} * ${highestInStep("votequorum_finding", `${THIS_CLUSTER}, ${SPLIT_BRAIN}`)}
or ${when(NODE.blocked, `${highestInStep("votequorum_sync_blocked_seconds")} > 0`)}
or ${when(NODE.noQuorum, rose("votequorum_quorum_changes_total", `${THIS_CLUSTER}, to="inquorate"`))}
or ${when(NODE.noQuorum, `${lowestInStep("votequorum_quorate")} == 0`)}
or ${when(NODE.corosyncDown, `${lowestInStep("votequorum_up")} == 0`)}
or ${when(NODE.down, WAS_AWAY)}
or ${NODE.forced} * ${highestInStep("votequorum_finding", `${THIS_CLUSTER}, ${FORCED}`)}
or ${when(NODE.noData, WAS_SILENT)}
or ${NODE.quorum} * ${lowestInStep("votequorum_quorate")}
)`;

/**
 * Puts the nodes that have lost quorum in the time range first. Those that never reported follow, and then the others by how
 * seldom they reported quorum.
 */
export const NODE_RANK = `(max by (node_name) (
  increase(votequorum_quorum_changes_total{${THIS_CLUSTER}, to="inquorate"}${IN_ALL_STEPS}) > 0
  or -sum_over_time(${QUORATE}${IN_ALL_STEPS})
)
or 0 * ${ofPeers(`${MEMBERS} @ end()`)}
or 0 * group by (node_name) (present_over_time(${EXPORTERS}${IN_ALL_STEPS}) or ${RECORDED_NODE_STATE}{${THIS_CLUSTER}} @ end()))`;
