// @needs lab
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { startExporter } from "../../lab/exporter.ts";
import { agree } from "./agree.ts";

test("a quorum device that stops and returns is shown, although corosync sends no callback", async () => {
  await using cluster = await startCluster({ nodes: 2, qdevice: true });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const voting = await agree(node, exporter, "3 votes", (status) => {
    return status.totalVotes === 3;
  });
  assert.equal(voting.value("votequorum_qdevice_cast_vote"), 1);
  assert.equal(voting.value("votequorum_node_failures_tolerated"), 1);

  cluster.qnetd.freeze();
  const silent = await agree(node, exporter, "2 votes", (status) => {
    return status.totalVotes === 2;
  });
  assert.equal(silent.value("votequorum_qdevice_cast_vote"), 0);
  assert.equal(silent.value("votequorum_node_failures_tolerated"), 0);
  assert.equal(silent.value("votequorum_quorate"), 1);

  cluster.qnetd.thaw();
  await agree(node, exporter, "3 votes", (status) => status.totalVotes === 3);
});
