// Queries of both dashboards. `clusters` is a label matcher, such as cluster_name="shop".
import type { FindingCode } from "../src/state/health/table.ts";
import { colours, type State, zeroIsGood } from "./fields.ts";
import type { Column } from "./tables.ts";

export const THIS_CLUSTER = 'cluster_name="$cluster_name"';
export const ALL_CLUSTERS = 'cluster_name!=""';

/**
 * The series that have a recent sample. A node that pushes gets no stale markers when it dies, so its last samples would
 * pass for its state for 5 minutes. 2 minutes leave room for samples that arrive a minute late.
 */
export function current(metric: string, matchers: string): string {
  const series = `${metric}{${matchers}}`;
  return `(${series} and present_over_time(${series}[2m]))`;
}

/** The states of a cluster, worst first. */
const STATE = {
  splitBrain: 0,
  noResponse: 1,
  noQuorum: 2,
  blocked: 3,
  forced: 4,
  partial: 5,
  atRisk: 6,
  misconfigured: 7,
  voterMissing: 8,
  healthy: 9,
} as const;

/** The states up to this one need a person now. */
export const LAST_URGENT_STATE = STATE.atRisk;
export const HEALTHY_STATE = STATE.healthy;

export const clusterStates: readonly State[] = [
  { value: STATE.splitBrain, text: "Split brain", colour: colours.bad },
  { value: STATE.noResponse, text: "No response", colour: colours.unknown },
  { value: STATE.noQuorum, text: "No quorum", colour: colours.bad },
  { value: STATE.blocked, text: "Services blocked", colour: colours.bad },
  { value: STATE.forced, text: "Yes, but forced", colour: colours.bad },
  { value: STATE.partial, text: "Yes, but not on all nodes", colour: colours.bad },
  { value: STATE.atRisk, text: "Yes, but at risk", colour: colours.warning },
  { value: STATE.misconfigured, text: "Yes, but votes are misconfigured", colour: colours.warning },
  { value: STATE.voterMissing, text: "Yes, but a voter is missing", colour: colours.warning },
  { value: STATE.healthy, text: "Yes", colour: colours.good },
];

/** For panel descriptions. */
export const clusterStatesExplained =
  "No response: no node reports its state, or one of several clusters with this name is down. No quorum: on any node that responds. Services blocked: cluster membership is stuck, even if corosync reports quorum. Forced: expected votes were lowered by hand, so the missing nodes must stay off. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster. Misconfigured: expected votes are too high, or corosync.conf allows a split brain.";

/** A label matcher for the series of these findings, where they need a person. */
export function warningsOf(...codes: readonly FindingCode[]): string {
  return `code=~"${codes.join("|")}", severity="warning"`;
}

/** Holds once a split brain has lasted a minute, as for its alert, because nodes are scraped at different times. */
export function lastingSplitBrain(clusters: string): string {
  const pairs = `cluster:votequorum_split_brain_pairs:count{${clusters}}`;
  return `(${pairs} and ${pairs} offset 1m)`;
}

/** One of `clusterStates` per cluster. The first line that has a cluster decides its state. */
export function clusterState(clusters: string): string {
  const quorate = current("votequorum_quorate", clusters);
  const missingVoters = `min by (cluster_name) (${current("votequorum_missing_voters", clusters)})`;
  const tolerated = `max by (cluster_name) (${current("votequorum_node_failures_tolerated", clusters)})`;
  const findings = (...codes: readonly FindingCode[]) =>
    current("votequorum_finding", `${clusters}, ${warningsOf(...codes)}`);
  const conditions = [
    { state: STATE.splitBrain, holds: lastingSplitBrain(clusters) },
    { state: STATE.noResponse, holds: `cluster:votequorum_namesakes_down:count{${clusters}}` },
    { state: STATE.noQuorum, holds: `max by (cluster_name) (${quorate}) == 0` },
    { state: STATE.blocked, holds: zeroIfBlocked(clusters) },
    {
      state: STATE.forced,
      holds: `${findings("expected-votes-lowered")} and on (cluster_name, node_name) ${quorate} == 1`,
    },
    { state: STATE.partial, holds: `${quorate} == 0` },
    { state: STATE.atRisk, holds: `${missingVoters} >= 2 and ${tolerated} == 0` },
    {
      state: STATE.misconfigured,
      holds: findings("expected-votes-raised", "quorum-raised", "expected-votes-overridden", "two-node-misused"),
    },
    { state: STATE.voterMissing, holds: `${missingVoters} > 0` },
    { state: STATE.healthy, holds: quorate },
    { state: STATE.noResponse, holds: knownTargets(clusters) },
  ];
  return conditions.map(({ state, holds }) => `group by (cluster_name) (${holds}) * ${state}`).join("\nor ");
}

/** 1 per target. An unreachable one is known from the last hour, or from the recording rule. */
export function knownTargets(clusters: string): string {
  return `group by (cluster_name, job, instance) (
  last_over_time(votequorum_up{${clusters}}[1h]) and on (job, instance) up
  or instance:votequorum_cluster:last{${clusters}}
)`;
}

export function knownClusters(clusters: string): string {
  return `group by (cluster_name) (${knownTargets(clusters)})`;
}

/** 0 per cluster whose membership is stuck. */
function zeroIfBlocked(clusters: string): string {
  return `(max by (cluster_name) (${current("votequorum_sync_blocked_seconds", clusters)}) > 0) * 0`;
}

/** A blocked cluster has stopped already, whatever its votes say. */
export function toleratedFailures(clusters: string): string {
  return `${zeroIfBlocked(clusters)}
or max by (cluster_name) (${current("votequorum_node_failures_tolerated", clusters)})`;
}

/** Per cluster, in milliseconds; 0 if none. Includes the last value of unreachable nodes. */
export function lastLosses(clusters: string): string {
  return `max by (cluster_name) (last_over_time(votequorum_last_quorum_loss_timestamp_seconds{${clusters}}[$__range])) * 1000`;
}

/** 1 per node of this cluster that responded in the time range. */
export const KNOWN_NODES = `group by (node_name) (last_over_time(votequorum_up{${THIS_CLUSTER}}[$__range]))`;

export function ofEachNode(heading: string, metric: string): Column {
  return { heading, expr: `max by (node_name) (${current(metric, THIS_CLUSTER)})` };
}

/** What other nodes report about each node. */
export function ofPeers(expr: string): string {
  return `max by (node_name) (label_replace(max by (peer_name) (${expr}), "node_name", "$1", "peer_name", "(.+)"))`;
}

/** The increase of a counter per node in the selected time range. */
export function counted(heading: string, metric: string, more = ""): Column {
  const series = `${metric}{${THIS_CLUSTER}${more}}`;
  return { ...count, heading, expr: `max by (node_name) (increase(${series}[$__range]))` };
}

/** Without decimals, because `increase()` extrapolates and 1 can become 1.02. */
export const count = { decimals: 0, thresholds: zeroIsGood };
