// Recognizes the cluster of one node that Debian's package starts when corosync is installed, and tells a reinstalled
// member from a host that has never had another cluster.
import type { ClusterConfig } from "../cmap/cluster-config.ts";
import { isHostName } from "./names.ts";
import type { State } from "./state.ts";

/** Returns the configuration of the real cluster, if corosync last ran as the stock cluster in its place. */
export function replacedByStockCluster({ config, formerConfig }: State): ClusterConfig | undefined {
  return formerConfig !== undefined && isStockConfig(config) && !runsOnLoopback(formerConfig)
    ? formerConfig
    : undefined;
}

/** What the configuration and the status of the API have in common. */
interface NamedNodeList {
  readonly clusterName: string | null;
  readonly nodes: readonly { readonly addresses: readonly string[] }[];
}

export function isStockConfig(config: NamedNodeList | undefined): boolean {
  return config?.clusterName === "debian" && config.nodes.flatMap(({ addresses }) => addresses).join() === "127.0.0.1";
}

/** A node that no other host can reach is no member of a real cluster, whichever nodes its corosync.conf lists. */
export function runsOnLoopback({ nodes, ownNodeId, boundAddresses = [] }: ClusterConfig): boolean {
  const listed = nodes.find(({ nodeId }) => nodeId === ownNodeId)?.addresses ?? [];
  // corosync can also bind a real member to loopback, while its interface is down. So the bound address only stands in
  // for a host name.
  const addresses = listed.some(isHostName) ? boundAddresses : listed;
  return addresses.length > 0 && addresses.every(isLoopbackAddress);
}

export function isLoopbackAddress(address: string): boolean {
  return address.startsWith("127.") || address === "::1";
}
