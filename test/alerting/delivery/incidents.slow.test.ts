// What a cluster without Prometheus reports, and which of its nodes do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { webhookIncidents } from "../../robustness/incidents/webhook-incidents.ts";
import { type ScriptedCluster, startScriptedCluster } from "../../robustness/histories/scripted-cluster.ts";

const RELEASED = ["CorosyncQuorumLost", "CorosyncMembershipStuck", "CorosyncNodeReset"];

for (const incident of webhookIncidents) {
  test(`${incident.what}: ${incident.expected.length} messages, and a new alert for Alertmanager only with two_node`, async () => {
    using cluster = await startScriptedCluster(incident);
    await cluster.play(...incident.steps);
    assert.deepEqual([...cluster.lines].sort(), [...incident.expected].sort());
    const others = cluster.alertmanagerPosts
      .filter(({ labels }) => !RELEASED.includes(labels["alertname"] ?? ""))
      .map(({ labels }) => `${labels["alertname"]} ${labels["severity"]}`);
    assert.deepEqual([...new Set(others)], incident.mode === "two_node" ? ["CorosyncPeerVanished warning"] : []);
  });
}

function descriptionOf({ messages }: ScriptedCluster, index: number): string {
  return messages.at(index)?.alerts[0]?.annotations["description"] ?? "";
}

test("a split of 32 nodes sends two messages from each side within a second, with the votes and who is missing", async () => {
  using cluster = await startScriptedCluster({ nodes: 32 });
  await cluster.play("split 23 24 25 26 27 28 29 30 31 32", "wait 7");
  assert.equal(cluster.messages.length, 4);
  const loss = cluster.lines.indexOf("node23: firing CorosyncQuorumLost");
  assert.match(descriptionOf(cluster, loss), /no quorum, 10 of 32 votes.*Missing: node1, /);
});

test("after a dead switch, only two nodes send the resolved message, whatever the size of the cluster", async () => {
  using cluster = await startScriptedCluster({ nodes: 8 });
  await cluster.play("unplug", "wait 100", "heal", "wait 100");
  assert.deepEqual([...cluster.lines].sort(), [
    "node1: resolved CorosyncQuorumLost",
    "node2: resolved CorosyncQuorumLost",
  ]);
  assert.match(descriptionOf(cluster, 0), /already over.*quorate, 8 of 8/);
});

test("a quorum loss that only one node saw is reported when the webhook is back, even if that node was reset meanwhile", async () => {
  using cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play(
    "receiver down",
    "shutdown 1 2",
    "wait 20",
    "boot 1 2",
    "wait 40",
    "off 3",
    "boot 3",
    "kill-exporter 1 2",
    "receiver up",
    "wait 60",
  );
  assert.deepEqual([...cluster.lines].sort(), [
    "node3: firing CorosyncNodeReset",
    "node3: resolved CorosyncQuorumLost",
  ]);
});

test("a quorum loss is reported when the webhook is back, even if corosync was restarted meanwhile", async () => {
  using cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play("receiver down", "shutdown 1 2", "wait 5", "stop 3", "start 3", "receiver up", "wait 110");
  // Like any node that starts without quorum, it has 2 minutes to join the others.
  assert.deepEqual(cluster.lines, []);
  await cluster.play("wait 20");
  assert.deepEqual(cluster.lines, ["node3: firing CorosyncQuorumLost"]);
});

test("a stopped node and a silent quorum device are not reported before 10 minutes", async () => {
  using cluster = await startScriptedCluster({ nodes: 4, mode: "qdevice" });
  await cluster.play("shutdown 4", "kill qnetd", "wait 300", "restart 1", "wait 295");
  assert.equal(cluster.messages.length, 0);
  await cluster.play("wait 10");
  assert.equal(cluster.messages.length, 4);
});

test("time in which a node was off itself does not count towards the 10 minutes after which it reports a missing peer", async () => {
  using cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play("shutdown 3", "wait 5", "shutdown 1 2", "wait 900", "boot 1 2", "wait 60", "boot 3", "wait 60");
  assert.deepEqual(cluster.lines, []);
});

test("a dead node is reported once, through reboots of the others, and does not hide the next failure", async () => {
  using cluster = await startScriptedCluster({ nodes: 5 });
  await cluster.play("off 5", "wait 10", "shutdown 1", "wait 60", "restart 3", "boot 1", "wait 700");
  assert.equal(cluster.messages.length, 2);
  await cluster.play("kill-exporter 2 4", "cut 4", "wait 10", "heal 4", "wait 40", "remove 5", "wait 40");
  assert.deepEqual(cluster.lines.slice(2), [
    "node1: firing CorosyncPeerVanished node4",
    "node1: resolved CorosyncPeerVanished node4",
    "node1: resolved CorosyncPeerVanished node5",
  ]);
  assert.match(descriptionOf(cluster, -2), /sees node4 again/);
  assert.match(descriptionOf(cluster, -1), /no longer waiting for node5/);
});

test("each reset of a host sends a firing message, and the alert resolves an hour after the last one", async () => {
  using cluster = await startScriptedCluster({ nodes: 1 });
  await cluster.play("off", "boot", "wait 60", "restart", "wait 60", "off", "boot", "wait 3640");
  assert.deepEqual(
    cluster.messages.map(({ status }) => status),
    ["firing", "firing", "resolved"],
  );
});

test("with two_node, a clean stop of one node sends nothing to Alertmanager", async () => {
  using cluster = await startScriptedCluster({ nodes: 2, mode: "two_node" });
  await cluster.play("shutdown 2", "wait 700", "boot 2", "wait 60");
  assert.deepEqual(cluster.alertmanagerPosts, []);
});

test("after a start with an outdated journal, delivered alerts resolve and unsent ones do not fire", async () => {
  using cluster = await startScriptedCluster({ nodes: 5 });
  await cluster.play(
    "kill-exporter 2 5",
    "cut 5",
    "wait 10",
    "shutdown 4",
    "wait 5",
    "fill 1",
    "kill-exporter 1",
    "heal 5",
    "wait 700",
  );
  await cluster.play("restart 1", "wait 60");
  assert.deepEqual(cluster.lines, [
    "node1: firing CorosyncPeerVanished node5",
    "node1: resolved CorosyncPeerVanished node5",
  ]);
});
