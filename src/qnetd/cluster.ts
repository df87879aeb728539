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
  /** undefined if corosync-qnetd reports no vote, or one that this version does not know. */
  readonly hasVote: boolean | undefined;
}

export interface SavedClusters {
  readonly clusters: readonly Cluster[];
  /** Number of entries that could not be read. */
  readonly skipped: number;
}

const savedCluster = v.object({
  name: v.string(),
  nodes: v.array(v.object({ nodeId: v.pipe(v.number(), v.integer()) })),
});

/** A damaged entry does not affect the others. All clusters count as disconnected until corosync-qnetd lists them. */
export function parseSavedClusters(saved: unknown = []): SavedClusters {
  if (!Array.isArray(saved)) return { clusters: [], skipped: 1 };
  const clusters = saved
    .filter((entry) => v.is(savedCluster, entry))
    .map(({ name, nodes }) => ({
      name,
      nodes: nodes.map(({ nodeId }) => disconnectedNode(nodeId)),
    }));
  return { clusters, skipped: saved.length - clusters.length };
}

export function disconnectedNode(nodeId: number): ClusterNode {
  return { nodeId, isConnected: false, hasVote: false };
}
