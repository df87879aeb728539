// The names of nodes, including those that are no longer configured.
import { displayName } from "../state/quorum/names.ts";
import { isUsed } from "./events.ts";
import { corosyncId, separateFormerNodes } from "./former-nodes.ts";
import type { ClusterRecords, NameOf, NodeId } from "./records.ts";

interface NodeWithName {
  readonly nodeId: NodeId;
  readonly name: string;
}

/**
 * The labels of nodes, as in metrics and alerts. A node that is no longer configured keeps the label that it has in the
 * journals.
 */
export function nodeLabels(
  configured: readonly NodeWithName[],
  cluster: ClusterRecords,
): NameOf {
  const labels = new Map<NodeId, string>();
  for (const { journal } of separateFormerNodes(cluster).records.values()) {
    for (const event of journal) {
      if ("nodeName" in event && isUsed(event))
        labels.set(event.nodeId, event.nodeName);
    }
  }
  for (const { nodeId, name } of configured) labels.set(nodeId, name);
  return (nodeId) => labels.get(nodeId) ?? displayName(undefined, nodeId);
}

/**
 * Returns a lookup of node names for sentences. An unnamed node becomes "node 3", because a bare ID reads like a count.
 */
export function nodeNames(
  configured: readonly NodeWithName[],
  cluster: ClusterRecords,
): NameOf {
  const labelOf = nodeLabels(configured, cluster);
  return (nodeId) => {
    const label = labelOf(nodeId);
    const id = corosyncId(nodeId);
    return label === String(id) ? displayName(undefined, id) : label;
  };
}
