// A host runs the default cluster of its package, and then joins a real one.
// @needs lab
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { corosyncConf } from "../../../lab/corosync.ts";
import { type Exporter, startExporter } from "../../../lab/exporter.ts";

const DEFAULT_CONF = corosyncConf({ clusterName: "debian" }, [["127.0.0.1"]], "");
/** votequorum and cmap answer within moments of each other, so one restart can pass without a scrape between them. */
const ROUNDS = 4;

/** Scrapes until `names` has quorum, and returns each pair of names that a sample had meanwhile. */
async function namesUntilQuorate(exporter: Exporter, names: string): Promise<ReadonlySet<string>> {
  const seen = new Set<string>();
  await exporter.shows(`quorum as ${names}`, ({ samples, value }) => {
    for (const { labels } of samples) seen.add(`${labels["cluster_name"] ?? ""}/${labels["node_name"] ?? ""}`);
    return seen.has(names) && value("votequorum_quorate") === 1;
  });
  return seen;
}

for (const flags of [[], ["--no-collector.cmap"]]) {
  const title =
    "through a restart with another cluster name, node ID and node name, each sample has the old names or the new";
  test([title, ...flags].join(", with "), async () => {
    await using cluster = await startCluster({ nodes: 3, clusterName: "shop" });
    const node = cluster.node(3);
    const shopConf = await readFile(node.configFile, "utf8");
    const exporter = await startExporter(node, flags);
    await namesUntilQuorate(exporter, "shop/node3");

    async function restartWith(conf: string, from: string, to: string): Promise<void> {
      await node.corosync.stop();
      await writeFile(node.configFile, conf);
      const [seen] = await Promise.all([namesUntilQuorate(exporter, to), node.corosync.start()]);
      assert.deepEqual([...new Set([from, ...seen])], [from, to]);
    }
    for (let round = 0; round < ROUNDS; round += 1) {
      await restartWith(DEFAULT_CONF, "shop/node3", "debian/node1");
      await restartWith(shopConf, "debian/node1", "shop/node3");
    }
  });
}
