// What resembles planned work, but has to count. Both programs run as in containers, where the exporter sees least.
// @needs lab root
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { type Cluster, type ClusterOptions, startCluster } from "../../../lab/cluster.ts";
import { AS_IN_IMAGE, IN_PID_NAMESPACE } from "../../../lab/container.ts";
import { corosyncConf } from "../../../lab/corosync.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { countsOf } from "../../robustness/planned-work/table.ts";

async function configure(cluster: Cluster, options: ClusterOptions): Promise<void> {
  const addresses = cluster.nodes.slice(0, options.nodes).map(({ ringAddresses }) => ringAddresses);
  for (const { configFile } of cluster.nodes)
    await writeFile(configFile, corosyncConf(options, addresses, cluster.hubAddress));
}

async function untilVotes({ shows }: Exporter, total: number, expected: number): Promise<void> {
  await shows(
    `${total} of ${expected} votes`,
    ({ value }) => value("votequorum_total_votes") === total && value("votequorum_expected_votes") === expected,
  );
}

test("a node and a quorum device that are added count once each, and so does a loss while the exporter restarts", async () => {
  await using cluster = await startCluster({ nodes: 3, start: false, corosyncWrapper: IN_PID_NAMESPACE });
  const node = cluster.node(1);
  await configure(cluster, { nodes: 2 });
  await Promise.all([node.boot(), cluster.node(2).boot()]);
  const exporter = await startExporter(node, [], { wrapper: AS_IN_IMAGE });
  await untilVotes(exporter, 2, 2);

  await configure(cluster, { nodes: 3 });
  await node.run("corosync-cfgtool -R");
  await cluster.node(3).boot();
  await untilVotes(exporter, 3, 3);
  assert.deepEqual(await countsOf(exporter), { losses: 0, expectedVotesChanges: 1 });

  await configure(cluster, { nodes: 3, qdevice: true });
  await node.run("corosync-cfgtool -R");
  await untilVotes(exporter, 3, 4);
  assert.deepEqual(await countsOf(exporter), { losses: 0, expectedVotesChanges: 2 });

  await exporter.service.stop();
  await node.cut();
  await until("quorum is lost", async () => !(await node.quorumtool()).quorate);
  await exporter.service.start();
  await untilVotes(exporter, 1, 4);
  assert.deepEqual(await countsOf(exporter), { losses: 1, expectedVotesChanges: 2 });
});

for (const qdevice of [false, true]) {
  test(`votes that are forced on a node that has booted alone count once, ${qdevice ? "with" : "without"} a quorum device`, async () => {
    await using cluster = await startCluster({ nodes: 4, qdevice, start: false, corosyncWrapper: IN_PID_NAMESPACE });
    const node = cluster.node(4);
    await node.boot();
    const exporter = await startExporter(node, [], { wrapper: AS_IN_IMAGE });
    await untilConfigured(exporter);
    await untilVotes(exporter, 1, 4);
    await node.run("corosync-quorumtool -e 1");
    await untilVotes(exporter, 1, qdevice ? 2 : 1);
    assert.deepEqual(await countsOf(exporter), { losses: 0, expectedVotesChanges: 1 });
  });
}
