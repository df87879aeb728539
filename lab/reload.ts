// Changes the configuration of a running cluster.
import { rename, writeFile } from "node:fs/promises";
import type { Cluster } from "./cluster.ts";
import { corosyncConf } from "./corosync.ts";

export interface Layout {
  /** Nodes without votes after the real ones. They never run. */
  readonly extraNodes: number;
  /** How many of the cluster's rings corosync uses. */
  readonly links: number;
}

/** Writes corosync.conf, with default options, on all nodes. It takes effect with `corosync-cfgtool -R` or a restart. */
export async function writeLayout(cluster: Cluster, { extraNodes, links }: Layout): Promise<void> {
  const { nodes, hubAddress } = cluster;
  const rings = cluster.node(1).ringAddresses.slice(0, links);
  const addresses = Array.from({ length: nodes.length + extraNodes }, (_, index) =>
    rings.map((address) => address.replace(/\d+$/, String(index + 1))),
  );
  const votes = addresses.map((_, index) => Number(index < nodes.length));
  const conf = corosyncConf({ votes }, addresses, hubAddress);
  for (const { configFile } of nodes) {
    // corosync may read it at any time.
    await writeFile(`${configFile}.new`, conf);
    await rename(`${configFile}.new`, configFile);
  }
}
