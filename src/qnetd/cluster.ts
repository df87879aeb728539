// A cluster as the quorum device sees it, and as the journal remembers it.
import * as v from "valibot";

export interface Cluster {
  readonly name: string;
  /** The configured nodes, connected or not. */
  readonly nodes: readonly ClusterNode[];
}

export interface ClusterNode {
  readonly nodeId: number;
  readonly isConnected: boolean;
  /**
   * Whether the node has the device's vote, or undefined if corosync-qnetd reports no vote, or one that this version does
   * not know.
   */
  readonly hasVote: boolean | undefined;
}

interface SavedClusters {
  readonly clusters: readonly Cluster[];
  /** Number of entries that could not be read. */
  readonly skipped: number;
}

/**
 * Limits the estimated size of the metrics for restored clusters, where each node's series repeats the cluster name. It
 * is enough for 1,000 clusters of 32 nodes.
 */
const MAX_SERIES_BYTES = 3 * 1024 * 1024;
const BYTES_PER_SERIES = 64;
const SERIES_PER_CLUSTER = 2;

const savedClusterSchema = v.object({
  name: v.string(),
  nodes: v.array(v.object({ nodeId: v.pipe(v.number(), v.integer()) })),
});

/**
 * Parses the clusters saved in the journal, and skips damaged or oversized entries. All clusters count as disconnected
 * until corosync-qnetd lists them.
 */
export function parseSavedClusters(saved: unknown = []): SavedClusters {
  if (!Array.isArray(saved)) return { clusters: [], skipped: 1 };
  const clusters: Cluster[] = [];
  let totalBytes = 0;
  for (const entry of saved) {
    if (!v.is(savedClusterSchema, entry)) continue;
    const { name, nodes } = entry;
    const bytes = (SERIES_PER_CLUSTER + nodes.length) * (BYTES_PER_SERIES + name.length);
    if (totalBytes + bytes > MAX_SERIES_BYTES) continue;
    totalBytes += bytes;
    clusters.push({ name, nodes: nodes.map(({ nodeId }) => disconnectedNode(nodeId)) });
  }
  return { clusters, skipped: saved.length - clusters.length };
}

export function disconnectedNode(nodeId: number): ClusterNode {
  return { nodeId, isConnected: false, hasVote: false };
}
