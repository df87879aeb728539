// A healthy cluster of two nodes with the name of another one. Its nodes are called node1 and node2 as well.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { startExporters, untilConfigured } from "../../../lab/exporter.ts";

/** Of every cluster that is played in other setups: the default of crmsh. */
export const SHARED_NAME = "hacluster";

let scrapes: Promise<readonly string[]> | undefined;

/** Nothing happens in it, so it runs only once, for one scrape of each node. */
async function scrapeNamesake(): Promise<readonly string[]> {
  await using cluster = await startCluster({
    nodes: 2,
    clusterName: SHARED_NAME,
    quorum: { two_node: 1 },
    // All clusters of the lab have the same addresses, so two pairs would have the same configuration.
    totem: { config_version: 7 },
  });
  const texts: string[] = [];
  for (const exporter of await startExporters(cluster)) {
    await untilConfigured(exporter);
    texts.push((await exporter.scrape()).text);
  }
  return texts;
}

/** Resolves with its targets, which the hub of `cluster` can reach. */
export async function serveNamesake({ hostAddress }: Cluster): Promise<readonly string[]> {
  scrapes ??= scrapeNamesake();
  const targets = (await scrapes).map(async (text) => {
    const server = createServer((_, response) => {
      response.setHeader("Content-Type", "text/plain; version=0.0.4");
      response.end(text);
    }).listen(0, hostAddress);
    await once(server, "listening");
    server.unref();
    return `${hostAddress}:${(server.address() as AddressInfo).port}`;
  });
  return Promise.all(targets);
}
