// Queries of both dashboards. `clusters` is a label matcher, such as cluster_name="shop".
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

/** States of a cluster, worst first. All except the last two page someone. */
export const clusterStates: readonly State[] = [
  { value: 0, text: "Split brain", colour: colours.bad },
  { value: 1, text: "No response", colour: colours.unknown },
  { value: 2, text: "No quorum", colour: colours.bad },
  { value: 3, text: "Services blocked", colour: colours.bad },
  { value: 4, text: "Some nodes lack quorum", colour: colours.bad },
  { value: 5, text: "At risk", colour: colours.warning },
  { value: 6, text: "Voter missing", colour: colours.warning },
  { value: 7, text: "Yes", colour: colours.good },
];

/** For panel descriptions. */
export const clusterStatesExplained =
  "No response: no node reports its state, or one of several clusters with this name is down. Services blocked: cluster membership is stuck, even if corosync reports quorum. Some nodes lack quorum: their services are stopped, while other nodes have quorum. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster.";

/** One of `clusterStates` per cluster. A split brain has to last a minute, as for its alert. */
export function clusterState(clusters: string): string {
  const splitBrain = `cluster:votequorum_split_brain_pairs:count{${clusters}}`;
  return `
max by (cluster_name) (${splitBrain} and ${splitBrain} offset 1m) * 0
or group by (cluster_name) (cluster:votequorum_namesakes_down:count{${clusters}})
or (max by (cluster_name) (${current("votequorum_quorate", clusters)}) == 0) + 2
or ${zeroIfBlocked(clusters)} + 3
or (min by (cluster_name) (${current("votequorum_quorate", clusters)}) == 0) + 4
or (
  min by (cluster_name) (${current("votequorum_missing_voters", clusters)}) >= 2
  and max by (cluster_name) (${current("votequorum_node_failures_tolerated", clusters)}) == 0
) * 0 + 5
or (min by (cluster_name) (${current("votequorum_missing_voters", clusters)}) > 0) * 0 + 6
or max by (cluster_name) (${current("votequorum_quorate", clusters)}) * 0 + 7
or ${knownClusters(clusters)}`;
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
