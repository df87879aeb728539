// What the commands say while administrators edit corosync.conf, switch nodes off and force quorum on a real cluster.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { startExporter, startExporters } from "../../../lab/exporter.ts";
import { says } from "../../helpers/says.ts";

async function edit(nodes: readonly ClusterNode[], change: (conf: string) => string): Promise<void> {
  for (const { configFile } of nodes) {
    const conf = await readFile(configFile, "utf8");
    assert.notEqual(change(conf), conf);
    await writeFile(configFile, change(conf));
  }
}

test("a link still has metrics after a refused corosync reload has deleted its address from cmap", async () => {
  await using cluster = await startCluster({ nodes: 2, twoRings: true });
  const [node, peer] = [cluster.node(1), cluster.node(2)];
  await edit(cluster.nodes, (conf) => conf.replace(`ring1_addr: ${peer.ringAddresses[1]}`, ""));
  await node.run("! corosync-cfgtool -R");
  // It has never seen the complete node list.
  const exporter = await startExporter(node);
  await exporter.shows("both links", (scrape) => scrape.all("corosync_knet_link_connected").length === 2);
});

test("status reports a cleanly stopped node and lowered expected votes, and doctor reports an outdated config_version", async () => {
  await using cluster = await startCluster({ nodes: 3, mayFail: true, totem: { config_version: 1 } });
  const [first, second, off] = [cluster.node(1), cluster.node(2), cluster.node(3)];
  await startExporters({ ...cluster, nodes: [first, second] });
  const offExporter = await startExporter(off);
  await says(first, "status --cluster", /^VOTEQUORUM OK: 3 nodes agree/);

  await off.corosync.stop();
  await offExporter.service.stop();
  const report = await says(
    first,
    "status --cluster",
    /^VOTEQUORUM WARNING: quorate, 2 of 3 .*; node3 is missing \| .* - On node1, node2: node3 .*stopped cleanly.*\(left cleanly\) What to do: \S+ runbook CorosyncNodeLost\.md 1$/,
  );
  assert.doesNotMatch(report, /Check|not down/);

  await second.corosync.stop();
  await says(first, "status", /^VOTEQUORUM CRITICAL: no quorum/);
  await first.run("corosync-quorumtool -e 1");
  await says(first, "status", /^VOTEQUORUM WARNING: quorate, 1 of 1 .*quorum is forced/);

  await second.corosync.start();
  await says(second, "status", /Expected votes are 2 instead of the 3/);
  await edit([first, second], (conf) => conf.replace("config_version: 1", "config_version: 2"));
  await first.run("corosync-cfgtool -R");
  await says(first, "status", /^VOTEQUORUM WARNING: quorate, 2 of 3 (?!.*forced)/);

  await offExporter.service.start();
  await says(off, "doctor", /FAIL \S+ has config_version 1, but corosync runs with 2 on node1 and node2/);
});
