// Names of nodes and the cluster, the same in metrics, alerts, log and journal.
import type { ClusterConfig, ConfiguredNode } from "../cmap/cluster-config.ts";
import type { State } from "./state.ts";

/** `nodelist.node.N.name`, or the node ID if not set. */
export function nodeName(config: ClusterConfig | undefined, nodeId: number): string {
  const node = config?.nodes.find((each) => each.nodeId === nodeId);
  return node?.name ?? String(nodeId);
}

/** The name of a node, with the ID if two nodes have the same name. */
export function nameWithIdIfAmbiguous(
  { name, nodeId }: { readonly name: string; readonly nodeId: number },
  nodes: readonly { readonly name: string }[],
): string {
  const isShared = nodes.filter((node) => node.name === name).length > 1;
  return isShared ? `${name} (ID ${nodeId})` : name;
}

type ListedNode = Pick<ConfiguredNode, "nodeId" | "name" | "addresses">;

/** Returns the name of a node for messages and pages, with its ID appended if several nodes have that name. */
export function displayName(config: { readonly nodes: readonly ListedNode[] } | undefined, nodeId: number): string {
  const nodes = config?.nodes ?? [];
  const node = nodes.find((each) => each.nodeId === nodeId) ?? { nodeId, name: String(nodeId), addresses: [] };
  return nameWithIdIfAmbiguous({ nodeId, name: readableName(node) }, nodes);
}

/**
 * Returns the node's configured name. The fallbacks are a ring address that is a host name, `hostname`, and "node 3".
 * @param hostname the host name that the node's exporter reports
 */
export function readableName({ nodeId, name, addresses }: ListedNode, hostname = ""): string {
  if (name !== String(nodeId)) return name;
  return [...addresses, hostname].find(isHostName) ?? `node ${nodeId}`;
}

/** Whether the text is a host name, as opposed to an IP address or a node ID. */
export function isHostName(text: string): boolean {
  return /^[\w.-]{1,253}$/.test(text) && /[a-z]/i.test(text);
}

interface ClusterAndNodeName {
  readonly clusterName: string;
  readonly nodeName: string;
}

/**
 * Names of this cluster and node. "" until corosync was read once. Kept while corosync is unavailable.
 *
 * After a restart of corosync, votequorum and cmap do not answer at the same moment. So the node ID comes from the same
 * configuration as the cluster name, or the two could name a node that has never existed.
 */
export function ownClusterAndNodeName({ config, infos }: State): ClusterAndNodeName {
  const ownNodeId = config === undefined ? infos[0]?.nodeId : config.ownNodeId;
  return {
    clusterName: config?.clusterName ?? "",
    nodeName: ownNodeId === undefined ? "" : nodeName(config, ownNodeId),
  };
}
