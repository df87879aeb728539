// A node that is reinstalled, moved, cloned or added again starts afresh, and so do the others.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterConfig } from "../../../src/state/cmap/cluster-config.ts";
import { clusterOf, type ConfiguredNode, startConfiguredNode, stockCluster } from "./configured-node.ts";

const THREE = { 1: "a", 2: "b", 3: "c" };
const PAIR = { 1: "a", 2: "b" };
const shop = clusterOf("shop", THREE, "c");
const PAGE = "CorosyncQuorumLost shop/c";

async function startPagedNode(cluster: ClusterConfig = shop): Promise<ConfiguredNode> {
  const node = await startConfiguredNode(cluster);
  await node.form([cluster.ownNodeId ?? assert.fail()]);
  await node.wait(10);
  return node;
}

function titles({ phone }: ConfiguredNode): readonly string[] {
  return phone.map((message) => message.replace(/ \|.*/s, ""));
}

function findings(node: ConfiguredNode): readonly string[] {
  return node
    .pager()
    .findings()
    .map(({ code, subject = "" }) => `${code} ${subject}`);
}

function pages(lines: readonly string[]): readonly string[] {
  return lines.filter((line) => line.includes("CorosyncQuorumLost"));
}

for (const [clusterName, own] of [
  ["shop", "c"],
  ["shop", "a"],
  ["debian", "a"],
] as const) {
  test(`the stock cluster is no recovery for the fenced node ${own} of ${clusterName}, and its next loss pages`, async () => {
    const cluster = clusterOf(clusterName, THREE, own);
    const page = `CorosyncQuorumLost ${clusterName}/${own}`;
    using node = await startPagedNode(cluster);
    await node.reset();
    await node.wait(20);
    await node.start(stockCluster);
    const heartbeats = node.heartbeats();
    await node.wait(200);
    assert.deepEqual(node.openInAlertmanager(), [page], "Prometheus' own alert has to stay inhibited for 3 minutes");
    await node.wait(20);
    assert.deepEqual(node.openInAlertmanager(), []);
    assert.equal(
      node.descriptions.at(-1),
      `Node ${own} of cluster ${clusterName} was started with Debian's default corosync.conf, as a cluster of its own. So its alerts end, which says nothing about the other nodes.`,
    );
    await node.reset();
    await node.start(stockCluster);
    await node.wait(600);
    assert.deepEqual(node.webhook, [`firing ${page}`, `resolved ${page}`]);
    assert.deepEqual(titles(node), [`${clusterName}: ${own} has lost quorum`]);
    assert.equal(node.heartbeats(), heartbeats);

    await node.end("stop");
    await node.start(cluster);
    await node.wait(200);
    assert.deepEqual(node.phone.slice(1), [`${clusterName}: all 3 nodes are back | ${own} had no quorum.`]);
    assert.deepEqual(node.openInAlertmanager(), []);
    await node.form([cluster.ownNodeId ?? assert.fail()]);
    await node.wait(4);
    assert.deepEqual(node.openInAlertmanager(), [page]);
    assert.equal(titles(node).at(-1), `${clusterName}: ${own} has lost quorum`);
  });
}

test("a node that gets its right file soon after the stock cluster keeps its page until it has quorum", async () => {
  using node = await startPagedNode();
  await node.end("stop");
  await node.start(stockCluster);
  await node.wait(60);
  await node.end("stop");
  await node.restartExporter();
  await node.start(shop, [3]);
  await node.wait(600);
  assert.deepEqual([node.webhook, node.openInAlertmanager()], [[`firing ${PAGE}`], [PAGE]]);
  await node.form([1, 2, 3]);
  await node.wait(200);
  assert.deepEqual([node.webhook.at(-1), node.openInAlertmanager()], [`resolved ${PAGE}`, []]);
  assert.equal(titles(node).at(-1), "shop: all 3 nodes are back");
});

test("a host that has only ever run the stock cluster pages for it", async () => {
  using node = await startConfiguredNode(stockCluster);
  await node.restartExporter();
  await node.end("crash");
  await node.wait(130);
  assert.deepEqual(node.openInAlertmanager(), ["CorosyncQuorumLost debian/node1"]);
});

test("a former member names its cluster in a finding and sends no test, until corosync starts in that cluster", async () => {
  using node = await startConfiguredNode(shop);
  await node.end("stop");
  await node.start(stockCluster);
  for (const step of [() => node.wait(10), () => node.wait(300), node.restartExporter, () => node.end("stop")]) {
    await step();
    assert.deepEqual(findings(node), ["default-cluster shop"]);
  }
  const results = await node.pager().test("critical");
  assert.deepEqual(
    results.map(({ error }) => error),
    Array<string>(4).fill("not sent, because this node raises no alerts"),
  );
  assert.match(results[0]?.warning ?? "", /was in another cluster, named "shop"/);
  assert.deepEqual([node.descriptions, node.phone], [[], []]);
  await node.start(shop);
  assert.deepEqual(findings(node), []);
});

test("a heartbeat that is due is not sent in the moment before the stock cluster has told its name", async () => {
  using node = await startPagedNode();
  await node.end("stop");
  await node.wait(120);
  const heartbeats = node.heartbeats();
  await node.start(stockCluster);
  await node.wait(120);
  assert.equal(node.heartbeats(), heartbeats);
});

test("a member whose interface was down, so that corosync was bound to loopback, is a former member too", async () => {
  const nodes = shop.nodes.map((each) => ({ ...each, addresses: [`10.0.0.${each.nodeId}`] }));
  using node = await startPagedNode({ ...shop, nodes, boundAddresses: ["127.0.0.1"] });
  await node.end("stop");
  await node.start(stockCluster);
  assert.deepEqual(findings(node), ["default-cluster shop"]);
});

for (const [what, next] of [
  ['a real cluster "debian"', clusterOf("debian", THREE, "c")],
  ["a cluster on 127.0.0.1 that has a name of its own", { ...stockCluster, clusterName: "solo" }],
] as const) {
  test(`a former member gets no finding in ${what}, and pages there`, async () => {
    using node = await startConfiguredNode(shop);
    await node.end("stop");
    await node.start(next);
    await node.wait(300);
    assert.deepEqual(findings(node), []);
    await node.end("crash");
    await node.wait(130);
    assert.match(node.openInAlertmanager().join(), new RegExp(`^CorosyncQuorumLost ${next.clusterName}/`));
  });
}

/** The default file with two further nodes, which costs quorum. */
function trialOn(address: string, changes: Partial<ClusterConfig> = {}): ClusterConfig {
  const nodes = [address, "10.0.0.2", "10.0.0.3"].map((each, index) => ({
    nodeId: index + 1,
    name: `node${index + 1}`,
    votes: 1,
    addresses: [each],
  }));
  return { ...stockCluster, nodes, ...changes };
}

for (const [what, trial] of [
  ["further nodes", trialOn("127.0.0.1")],
  ["another name", trialOn("127.0.0.1", { clusterName: "test" })],
  ["its host name for the address", trialOn("laptop", { boundAddresses: ["127.0.1.1"] })],
] as const) {
  test(`a host on loopback that undoes an edit with ${what} sends its all-clear and heartbeats, and pages again`, async () => {
    const page = `CorosyncQuorumLost ${trial.clusterName}/node1`;
    using node = await startConfiguredNode(stockCluster);
    await node.end("stop");
    await node.start(trial, [1]);
    await node.wait(130);
    assert.deepEqual(pages(node.webhook), [`firing ${page}`]);
    await node.end("stop");
    await node.start(stockCluster);
    await node.wait(200);
    assert.deepEqual(pages(node.webhook), [`firing ${page}`, `resolved ${page}`]);
    assert.match(node.phone.at(-1) ?? "", /node1 had no quorum/);

    await node.restartExporter();
    const heartbeats = node.heartbeats();
    await node.wait(130);
    assert.ok(node.heartbeats() > heartbeats);
    assert.deepEqual(findings(node), []);
    await node.end("crash");
    await node.wait(130);
    assert.deepEqual(node.openInAlertmanager(), ["CorosyncQuorumLost debian/node1"]);
  });
}

for (const names of [
  { 1: "c", 2: "x", 3: "y" },
  { 1: "x", 2: "y", 3: "c" },
]) {
  const lab = clusterOf("lab", names, "c");
  test(`quorum as node ${lab.ownNodeId} of another cluster is no recovery, and a loss there pages`, async () => {
    using node = await startPagedNode();
    await node.end("stop");
    await node.start(lab);
    await node.wait(300);
    assert.deepEqual([node.webhook, node.openInAlertmanager()], [[`firing ${PAGE}`, `resolved ${PAGE}`], []]);
    assert.match(node.descriptions.at(-1) ?? "", /^Node c of cluster shop now belongs to another cluster\. So its/);
    await node.form([lab.ownNodeId ?? assert.fail()]);
    await node.wait(4);
    assert.deepEqual(node.openInAlertmanager(), ["CorosyncQuorumLost lab/c"]);
    assert.deepEqual(titles(node), ["shop: c has lost quorum", "lab: c has lost quorum"]);
  });
}

for (const [what, next] of [
  ["whose cluster has a new name", clusterOf("store", THREE, "c")],
  ["that has a new name", clusterOf("shop", { ...PAIR, 3: "d" }, "d")],
  ["that has a new ID", clusterOf("shop", { ...PAIR, 4: "c" }, "c")],
] as const) {
  test(`a fenced node ${what} keeps its page until it has quorum`, async () => {
    using node = await startPagedNode();
    await node.reset();
    await node.start(next, [next.ownNodeId ?? assert.fail()]);
    await node.wait(60);
    assert.deepEqual([pages(node.webhook), pages(node.openInAlertmanager())], [[`firing ${PAGE}`], [PAGE]]);
    assert.match(node.openInAlertmanager().join(), /CorosyncNodeReset/);
    await node.form(next.nodes.map(({ nodeId }) => nodeId));
    await node.wait(200);
    assert.deepEqual([pages(node.webhook).at(-1), pages(node.openInAlertmanager())], [`resolved ${PAGE}`, []]);
    assert.match(node.phone.at(-1) ?? "", /c had no quorum/);
  });
}

test("a node that restarts in another cluster while cmap does not answer pages at once, under its last names", async () => {
  using node = await startConfiguredNode(shop);
  await node.end("stop");
  node.silenceCmap();
  await node.start(clusterOf("lab", { 7: "x", 8: "y", 9: "z" }, "z"));
  await node.wait(10);
  await node.form([9]);
  await node.wait(2);
  assert.deepEqual(pages(node.openInAlertmanager()), [PAGE]);
  assert.deepEqual(titles(node), ["shop: c has lost quorum"]);
});

test("a clone resolves no alert of its original, and pages under its own name", async () => {
  using node = await startPagedNode();
  await node.reset();
  await node.start(clusterOf("shop", { ...THREE, 4: "d" }, "d"));
  await node.wait(400);
  assert.deepEqual([node.webhook, node.openInAlertmanager()], [[`firing ${PAGE}`], [PAGE]]);
  await node.form([4]);
  await node.wait(4);
  assert.deepEqual(node.openInAlertmanager(), [PAGE, "CorosyncQuorumLost shop/d"]);
  assert.deepEqual(titles(node), ["shop: c has lost quorum", "shop: d has lost quorum"]);
});

test("a clone that starts in another cluster resolves no alert of its original, even with its name and ID", async () => {
  using node = await startPagedNode();
  await node.reset();
  await node.start(clusterOf("lab", { 1: "x", 2: "y", 3: "c" }, "c"));
  await node.wait(400);
  assert.deepEqual([node.webhook, node.openInAlertmanager()], [[`firing ${PAGE}`], [PAGE]]);
});

test("a node that has left tells nobody of its crashed corosync or of a reset, whenever its exporter starts", async () => {
  using node = await startConfiguredNode(shop);
  await node.end("crash");
  await node.wait(130);
  await node.deleteConf();
  await node.wait(220);
  for (const restart of [node.restartExporter, node.reset]) {
    await restart();
    await node.wait(400);
  }
  assert.deepEqual([node.webhook, node.openInAlertmanager()], [[`firing ${PAGE}`, `resolved ${PAGE}`], []]);
  assert.deepEqual(titles(node), ["shop: c has no working corosync"]);
});

test("only a resolved alert says that it ends", async () => {
  using node = await startPagedNode();
  await node.reset();
  await node.wait(70);
  await node.deleteConf();
  await node.wait(208);
  assert.deepEqual(node.openInAlertmanager(), [PAGE, "CorosyncNodeReset shop/c"]);
  assert.doesNotMatch(node.descriptions.join(), /alerts end/);
});

test("a page that a node could not send before it left is no missed loss", async () => {
  using node = await startConfiguredNode(shop);
  node.setAlertmanagerDown(true);
  await node.form([3]);
  await node.end("stop");
  await node.deleteConf();
  await node.wait(220);
  assert.deepEqual([node.pager().openAlerts(), node.pager().missed()], [[], 0]);
});

test("a node of a pair that was removed and added again reports the death of its peer", async () => {
  const pair = clusterOf("shop", PAIR, "b");
  using node = await startPagedNode(pair);
  await node.end("stop");
  await node.deleteConf();
  await node.wait(220);
  await node.start(pair);
  await node.wait(60);
  await node.form([2]);
  await node.wait(20);
  assert.deepEqual(titles(node), ["shop: a is down or cut off", "shop: a is down or cut off"]);
});

for (const [name, allClear] of [
  ["b", "shop: both nodes are back | b was away."],
  ["x", "shop: b was removed | b was away and left the configuration."],
] as const) {
  test(`the others count nothing from before the removal of a dead node whose ID is then given to ${name}`, async () => {
    using node = await startPagedNode(clusterOf("shop", PAIR, "a"));
    await node.reload(clusterOf("shop", { 1: "a" }, "a"));
    await node.wait(10);
    await node.reload(clusterOf("shop", { 1: "a", 2: name }, "a"));
    await node.wait(60);
    assert.deepEqual(node.openInAlertmanager(), []);
    assert.match(node.descriptions.at(-1) ?? "", /is no longer waiting for b: the node list has changed/);
    await node.form([1, 2]);
    await node.wait(200);
    assert.deepEqual(node.phone.slice(1), [allClear]);
  });
}

test("the message about a dead node does not hold back that about the machine that has taken its ID", async () => {
  using node = await startConfiguredNode(clusterOf("shop", THREE, "a"));
  await node.form([1, 2]);
  await node.wait(60);
  await node.reload(clusterOf("shop", { ...PAIR, 3: "x" }, "a"));
  await node.wait(40);
  await node.form([1, 2, 3]);
  await node.wait(20);
  await node.form([1, 2]);
  await node.wait(20);
  assert.deepEqual(titles(node), ["shop: c is down or cut off", "shop: x is down or cut off"]);
});

test("the ticket about a stopped node ends with its removal, and a node that is added gets 10 minutes of its own", async () => {
  const [three, lost] = [clusterOf("shop", THREE, "a"), "CorosyncNodeLost shop/a"];
  using node = await startConfiguredNode(three);
  await node.form([1, 2], "stopped");
  await node.wait(620);
  await node.reload(clusterOf("shop", PAIR, "a"));
  await node.reload(three);
  await node.wait(590);
  assert.deepEqual(node.webhook, [`firing ${lost}`, `resolved ${lost}`]);
  await node.wait(60);
  assert.equal(node.webhook.at(-1), `firing ${lost}`);
});

test("three nodes that become a pair raise no ticket for the dead one, but do at once when the pair is cut", async () => {
  using node = await startConfiguredNode(clusterOf("shop", THREE, "a"));
  await node.form([1, 2]);
  await node.wait(60);
  await node.reload(clusterOf("shop", PAIR, "a"));
  assert.deepEqual(node.openInAlertmanager(), []);
  await node.wait(100);
  await node.form([1]);
  assert.deepEqual(node.openInAlertmanager(), ["CorosyncPeerVanished shop/a"]);
});

test("a page does not call a clean stop a crash while corosync still has its PID file, but does name a real one", async () => {
  using node = await startPagedNode();
  // Until corosync removes its PID file, a stop looks like a crash.
  await node.end("crash");
  await node.wait(2);
  assert.doesNotMatch(node.descriptions.join(), /crashed/);
  await node.wait(130);
  assert.match(node.descriptions.at(-1) ?? "", /corosync has crashed/);
});
