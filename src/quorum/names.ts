// Names of nodes and the cluster, the same in metrics, alerts, log and journal.
import type { ClusterConfig } from "../cmap/cluster-config.ts";
import type { State } from "./state.ts";

/** `nodelist.node.N.name`, or the node ID if not set. */
export function nodeName(
  config: ClusterConfig | undefined,
  nodeId: number,
): string {
  const node = config?.nodes.find((each) => each.nodeId === nodeId);
  return node?.name ?? String(nodeId);
}

/** With the ID if two nodes have the same name. */
export function distinctName(
  { name, nodeId }: { readonly name: string; readonly nodeId: number },
  nodes: readonly { readonly name: string }[],
): string {
  const isShared = nodes.filter((node) => node.name === name).length > 1;
  return isShared ? `${name} (ID ${nodeId})` : name;
}

/** For sentences: a node without a name is called by its first address if that is a host name. */
export function displayName(
  config: ClusterConfig | undefined,
  nodeId: number,
): string {
  const nodes = config?.nodes ?? [];
  const node = nodes.find((each) => each.nodeId === nodeId);
  if (node !== undefined && node.name !== String(nodeId))
    return distinctName(node, nodes);
  const [address = ""] = node?.addresses ?? [];
  const isHostName = /[a-z]/i.test(address) && !address.includes(":");
  return isHostName ? address : `node ${nodeId}`;
}

export interface Identity {
  readonly clusterName: string;
  readonly nodeName: string;
}

/** Names of this cluster and node. "" until corosync was read once. Kept while corosync is unavailable. */
export function identity({ config, infos }: State): Identity {
  const ownNodeId = infos[0]?.nodeId ?? config?.ownNodeId;
  return {
    clusterName: config?.clusterName ?? "",
    nodeName: ownNodeId === undefined ? "" : nodeName(config, ownNodeId),
  };
}
