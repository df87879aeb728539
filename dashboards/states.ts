// The states of clusters and nodes. votequorum.rules.yml works them out, and a higher one is worse. Where it has recorded
// none, the queries show what the metrics say by themselves, and never call that healthy.
import { colours, type State } from "./fields.ts";
import { knownClusters, THIS_CLUSTER } from "./queries.ts";
import { highestInStep, IN_ALL_STEPS, lowestInStep, rose } from "./steps.ts";

/**
 * The values of cluster:votequorum_state:code. The dashboards add two: `quorate` is for a cluster without that series, and
 * `corosyncDown` is the case of `unresponsive` in which all exporters answer.
 */
export const CLUSTER = {
  quorate: 0,
  healthy: 1,
  voterMissing: 2,
  misconfigured: 3,
  atRisk: 4,
  partial: 5,
  forced: 6,
  blocked: 7,
  noQuorum: 8,
  corosyncDown: 8.5,
  unresponsive: 9,
  splitBrain: 10,
} as const;

/** Whatever pages is red. So is forced quorum, because it is shown in place of a node that has no quorum. */
export const clusterStates: readonly State[] = [
  { value: CLUSTER.quorate, text: "Quorate (no detail)", colour: colours.neutral },
  { value: CLUSTER.healthy, text: "Yes", colour: colours.good },
  { value: CLUSTER.voterMissing, text: "Voter missing", colour: colours.warning },
  { value: CLUSTER.misconfigured, text: "Misconfigured votes", colour: colours.warning },
  { value: CLUSTER.atRisk, text: "At risk", colour: colours.urgent },
  { value: CLUSTER.partial, text: "Lost on some nodes", colour: colours.urgent },
  { value: CLUSTER.forced, text: "Forced quorum", colour: colours.urgent },
  { value: CLUSTER.blocked, text: "Blocked services", colour: colours.urgent },
  { value: CLUSTER.noQuorum, text: "No quorum", colour: colours.urgent },
  { value: CLUSTER.corosyncDown, text: "Corosync down", colour: colours.urgent },
  { value: CLUSTER.unresponsive, text: "Unresponsive", colour: colours.urgent },
  { value: CLUSTER.splitBrain, text: "Split brain", colour: colours.urgent },
];

export const clusterStatesExplained =
  "Red needs attention now, and yellow can wait. Unresponsive: no node reports its state, or one of several clusters with this name is down. Corosync down: all exporters respond, but corosync is stopped, hangs or refuses them. No quorum: on any node that responds. Blocked: cluster membership is stuck, even if corosync reports quorum. Forced: votes were changed by hand, so the missing nodes could form a second partition with quorum. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster. Misconfigured: expected votes are too high, or corosync.conf allows a split brain. Quorate: corosync reports quorum, and the full votequorum.rules.yml is needed to say more.";

const FORCED = 'code="expected-votes-lowered"';

export function recordedClusterState(clusters: string): string {
  return `cluster:votequorum_state:code{${clusters}}`;
}

/**
 * One of `clusterStates` per cluster. A node without quorum shows at once, without waiting for the rule. The recorded state
 * needs a recent sample, because without push.rules.yml it stays healthy for 5 minutes after nodes have stopped pushing.
 */
export function clusterState(clusters: string): string {
  // Only the nodes that have a recent sample, and whose series has not ended since.
  const quorate = `(last_over_time(votequorum_quorate{${clusters}}[2m]) and votequorum_quorate)`;
  return `max by (cluster_name) (
  ${CLUSTER.corosyncDown} * cluster:corosync_down:group{${clusters}}
  or (${recordedClusterState(clusters)} and on (cluster_name) present_over_time(votequorum_quorate{${clusters}}[2m]))
  or on (cluster_name) (
    ${CLUSTER.splitBrain} * ALERTS{${clusters}, alertname="CorosyncSplitBrain", alertstate="firing"}
    or ${CLUSTER.blocked} * sgn(votequorum_sync_blocked_seconds{${clusters}} > 0)
    or ${CLUSTER.forced} * votequorum_finding{${clusters}, ${FORCED}}
    or ${CLUSTER.noQuorum} * (1 - max by (cluster_name) (${quorate}))
    or ${CLUSTER.unresponsive} * ${knownClusters(clusters)}
  )
  or ${CLUSTER.partial} * (1 - ${quorate})
)`;
}

/** The values of node:votequorum_state:code, `quorate` for a node without it, and `noData` for an empty time range. */
export const NODE = {
  noData: -1,
  quorate: 0,
  quorum: 1,
  unmonitored: 2,
  unreachable: 3,
  forced: 4,
  down: 5,
  unresponsive: 6,
  noQuorum: 7,
  blocked: 8,
  splitBrain: 9,
} as const;

/** Grafana cuts a label that is longer than its bar, so the first letters have to tell the states apart. */
export const nodeStates: readonly State[] = [
  { value: NODE.noData, text: "unknown: no data", colour: colours.noData },
  { value: NODE.quorate, text: "had quorum (no detail)", colour: colours.neutral },
  { value: NODE.quorum, text: "quorum", colour: colours.good },
  { value: NODE.unmonitored, text: "exporter missing", colour: colours.unknown },
  { value: NODE.unreachable, text: "unreachable", colour: colours.unreachable },
  { value: NODE.forced, text: "FORCED QUORUM", colour: colours.forced },
  { value: NODE.down, text: "down", colour: colours.warning },
  { value: NODE.unresponsive, text: "stopped or hung corosync", colour: colours.unresponsive },
  { value: NODE.noQuorum, text: "NO QUORUM", colour: colours.bad },
  { value: NODE.blocked, text: "BLOCKED SERVICES", colour: colours.blocked },
  { value: NODE.splitBrain, text: "SPLIT BRAIN", colour: colours.worst },
];

export const nodeStatesExplained =
  "Blocked: cluster membership is stuck. Stopped or hung: its exporter responds, but corosync is stopped, hangs or refuses it. Down: the others do not see it as a member. Exporter missing: it is a member, but its exporter does not respond. Unreachable: no node reports anything. Forced: votes were changed by hand. Had quorum: corosync reported quorum, and the full votequorum.rules.yml was not loaded to say more.";

export const RECORDED_NODE_STATE = `node:votequorum_state:code{${THIS_CLUSTER}}`;

export const WORST_RECORDED_IN_STEP = highestInStep("node:votequorum_state:code");

/** The worst of `nodeStates` in a step. The rule is evaluated less often than a node is scraped, or counts a loss. */
export const NODE_STATE_IN_STEP = `max by (node_name) (
  ${WORST_RECORDED_IN_STEP}
  or ${RECORDED_NODE_STATE}
  or ${NODE.noQuorum} * (1 - ${lowestInStep("votequorum_quorate")})
  or ${NODE.noQuorum} * sgn(${rose("votequorum_quorum_changes_total", `${THIS_CLUSTER}, to="inquorate"`)})
  or ${NODE.forced} * ${highestInStep("votequorum_finding", `${THIS_CLUSTER}, ${FORCED}`)}
)`;

/** Higher for a node with longer or worse faults in the time range. */
export const NODE_RANK = `max by (node_name) (
  avg_over_time(${RECORDED_NODE_STATE}${IN_ALL_STEPS})
  or -avg_over_time(votequorum_quorate{${THIS_CLUSTER}}${IN_ALL_STEPS})
)`;
