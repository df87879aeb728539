// The names of nodes, including those that are no longer configured.
import { displayName } from "../state/quorum/names.ts";
import { isAnalyzedEvent } from "./events.ts";
import { originalNodeId, renumberReplacedNodes } from "./former-nodes.ts";
import type { ClusterRecords, NodeNameLookup, NodeId } from "./records.ts";

interface NodeWithName {
  readonly nodeId: NodeId;
  readonly name: string;
}

/**
 * Returns a lookup of node names in the form that the labels of metrics and alerts use. A node that is no longer
 * configured keeps the name under which the journals recorded it.
 */
export function createNodeLabelLookup(configured: readonly NodeWithName[], cluster: ClusterRecords): NodeNameLookup {
  const labels = new Map<NodeId, string>();
  for (const { journal } of renumberReplacedNodes(cluster).records.values()) {
    for (const event of journal) {
      if ("nodeName" in event && isAnalyzedEvent(event)) labels.set(event.nodeId, event.nodeName);
      if (event.kind === "config-changed" && event.subject === "node" && event.nodeId !== undefined)
        labels.set(event.nodeId, event.name);
    }
  }
  for (const { nodeId, name } of configured) labels.set(nodeId, name);
  return (nodeId) => labels.get(nodeId) ?? displayName(undefined, nodeId);
}

/**
 * Returns a lookup of node names for sentences. An unnamed node becomes "node 3", because a bare ID reads like a count.
 */
export function createNodeNameLookup(configured: readonly NodeWithName[], cluster: ClusterRecords): NodeNameLookup {
  const labelOf = createNodeLabelLookup(configured, cluster);
  return (nodeId) => {
    const label = labelOf(nodeId);
    const id = originalNodeId(nodeId);
    return label === String(id) ? displayName(undefined, id) : label;
  };
}
