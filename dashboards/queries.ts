// Queries of both dashboards. `clusters` is a label matcher, such as cluster_name="shop".
import { zeroIsGood } from "./fields.ts";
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

/** The series of the targets. An unreachable one is known from the recording rule, or from the last hour. */
function targets(clusters: string): string {
  return `instance:votequorum_cluster:last{${clusters}} or (last_over_time(votequorum_up{${clusters}}[1h]) and on (job, instance) up)`;
}

/** 1 per target. */
export function knownTargets(clusters: string): string {
  return `group by (cluster_name, job, instance) (${targets(clusters)})`;
}

/** 1 per cluster. */
export function knownClusters(clusters: string): string {
  return `group by (cluster_name) (${targets(clusters)})`;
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
