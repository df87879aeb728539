// With each option of votequorum(5), /metrics agrees with corosync-quorumtool.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { agree } from "../agree.ts";

test("two_node: metrics show one tolerated failure, and still show quorum after one node has failed", async () => {
  const quorum = { two_node: 1 };
  await using cluster = await startCluster({ nodes: 2, quorum });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const both = await agree(node, exporter, "2 nodes", (status) => {
    return status.members.length === 2;
  });
  assert.equal(both.value("votequorum_flag", { flag: "two_node" }), 1);
  assert.equal(both.value("votequorum_node_failures_tolerated"), 1);
  await cluster.node(2).powerOff();
  const alone = await agree(node, exporter, "1 node with quorum", (status) => {
    return status.members.length === 1 && status.quorate;
  });
  assert.equal(alone.value("votequorum_node_failures_tolerated"), 0);
});

test("wait_for_all: metrics show no quorum and corosync_wait_for_all_status 1 until all nodes have joined", async () => {
  await using cluster = await startCluster({ nodes: 3, quorum: { wait_for_all: 1 }, start: false });
  const node = cluster.node(1);
  await node.corosync.start();
  await cluster.node(2).corosync.start();
  const exporter = await startExporter(node);
  await agree(node, exporter, "2 nodes without quorum", (status) => {
    return status.members.length === 2 && !status.quorate;
  });
  await exporter.shows("why", (scrape) => {
    return scrape.value("corosync_wait_for_all_status") === 1;
  });
  await cluster.node(3).corosync.start();
  await agree(node, exporter, "quorum", (status) => status.quorate);
});

test("last_man_standing: reduced expected votes are shown and counted, although corosync sends no callback", async () => {
  await using cluster = await startCluster({
    nodes: 4,
    quorum: { last_man_standing: 1, last_man_standing_window: 2000, wait_for_all: 1 },
  });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  await agree(node, exporter, "4 expected votes", (status) => {
    return status.expectedVotes === 4;
  });
  await cluster.node(4).powerOff();
  const fewer = await agree(node, exporter, "3 expected votes", (status) => {
    return status.expectedVotes === 3;
  });
  const down = { direction: "down" };
  assert.equal(fewer.value("votequorum_expected_votes_changes_total", down), 1);
});

test("auto_tie_breaker: after an even split, metrics show quorum only in the half with the lowest node ID", async () => {
  const quorum = { auto_tie_breaker: 1 };
  await using cluster = await startCluster({ nodes: 4, quorum });
  const [winner, loser] = [cluster.node(1), cluster.node(3)];
  const exporters = [await startExporter(winner), await startExporter(loser)] as const;
  await loser.separate();
  await cluster.node(4).separate();
  await agree(winner, exporters[0], "half with quorum", (status) => {
    return status.members.length === 2 && status.quorate;
  });
  await agree(loser, exporters[1], "half without quorum", (status) => {
    return status.members.length === 2 && !status.quorate;
  });
});

test("two rings: a failed network is shown as links that are down, without a quorum loss", async () => {
  await using cluster = await startCluster({ nodes: 2, twoRings: true });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const isConnected = (link: string, value: number) =>
    exporter.shows(`link ${link}: ${value}`, (scrape) => {
      const labels = { peer_name: "node2", link };
      return scrape.value("corosync_knet_link_connected", labels) === value;
    });
  await isConnected("1", 1);
  await node.cut(["ring1"]);
  await isConnected("1", 0);
  const scrape = await isConnected("0", 1);
  const lost = { to: "inquorate" };
  assert.equal(scrape.value("votequorum_quorum_changes_total", lost), 0);
});
