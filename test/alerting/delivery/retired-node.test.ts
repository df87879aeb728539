// Node 3 is cut off and pages. It is then taken out of its cluster, or only seems to be.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ScriptedCluster, startScriptedCluster } from "../../robustness/histories/scripted-cluster.ts";
import { startPhoneCluster } from "./phone-cluster.ts";

const PAGED = ["cut 3", "wait 10"];
const FENCED = [...PAGED, "off 3", "wait 10", "boot-host 3", "wait 70"];
const PAGE = "node3: firing CorosyncQuorumLost";
const ITS_END = "node3: resolved CorosyncQuorumLost";

function ofNode3({ lines }: ScriptedCluster): readonly string[] {
  return lines.filter((line) => line.startsWith("node3:")).sort();
}

/** The node sends an open alert to Alertmanager with an end that lies hours after its start. */
function isOpenInAlertmanager({ alertmanagerPosts }: ScriptedCluster): boolean {
  const last =
    alertmanagerPosts.findLast(({ labels }) => labels["alertname"] === "CorosyncQuorumLost") ?? assert.fail();
  return Date.parse(last.endsAt) - Date.parse(last.startsAt) > 3_600_000;
}

test("a fenced node whose corosync.conf is deleted ends all its alerts once, and says nothing of the others", async () => {
  using cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play(...FENCED, "delete-conf 3", "wait 200");
  assert.ok(isOpenInAlertmanager(cluster), "Prometheus' own alert has to stay inhibited for 3 minutes");
  await cluster.play("wait 20");
  assert.ok(!isOpenInAlertmanager(cluster));
  await cluster.play("restart 3", "wait 300");
  assert.deepEqual(ofNode3(cluster), [
    "node3: firing CorosyncNodeReset",
    PAGE,
    "node3: resolved CorosyncNodeReset",
    ITS_END,
  ]);
  assert.deepEqual(cluster.pager(3).openAlerts(), []);
  assert.match(
    cluster.messages[cluster.lines.indexOf(ITS_END)]?.alerts[0]?.annotations["description"] ?? "",
    /^Node node3 of cluster \w+ no longer has a corosync\.conf, .* says nothing about the other nodes\.$/,
  );
});

for (const [what, ...steps] of [
  ["its exporter restarts", "delete-conf 3", "wait 100", "restart 3"],
  ["its host reboots", "delete-conf 3", "wait 100", "shutdown 3", "wait 30", "boot-host 3"],
  ["corosync had crashed", "kill 3", "wait 150", "delete-conf 3"],
] as const) {
  test(`the page of a removed node also ends if ${what}`, async () => {
    using cluster = await startScriptedCluster({ nodes: 3 });
    await cluster.play(...PAGED, ...steps, "wait 600");
    assert.deepEqual(ofNode3(cluster), [PAGE, ITS_END]);
    assert.ok(!isOpenInAlertmanager(cluster));
  });
}

const BRIEFLY_MISSING = ["delete-conf 3", "wait 170", "restore-conf 3", "wait 5"];

for (const [what, ...steps] of [
  ["is only fenced", ...FENCED],
  ["is only stopped", ...PAGED, "stop 3"],
  ["lacks its file twice for almost 3 minutes", ...FENCED, ...BRIEFLY_MISSING, ...BRIEFLY_MISSING],
] as const) {
  test(`the page of a node that ${what} stays open, also through a restart of its exporter`, async () => {
    using cluster = await startScriptedCluster({ nodes: 3 });
    await cluster.play(...steps, "wait 400", "restart 3", "wait 400");
    assert.ok(cluster.lines.includes(PAGE));
    assert.ok(!cluster.lines.includes(ITS_END));
    assert.ok(isOpenInAlertmanager(cluster));
  });
}

test("a node that gets its file back and rejoins pages for its next loss", async () => {
  using cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play(...PAGED, "delete-conf 3", "wait 300", "heal 3", "restore-conf 3", "wait 60", ...PAGED);
  assert.deepEqual(ofNode3(cluster), [PAGE, PAGE, ITS_END]);
  assert.ok(isOpenInAlertmanager(cluster));
});

test("a removed node tells no phone that it is back, and raises no ticket that says it has quorum again", async () => {
  using cluster = startPhoneCluster(3);
  await cluster.pass(1);
  await cluster.pass(1, { cut: [3] });
  await cluster.pass(10, { "delete corosync.conf": [3] });
  assert.deepEqual(
    cluster.titles().map((title) => title.replace(/.*: /, "")),
    ["node3 has lost quorum", "node3 is down or cut off"],
  );
  assert.equal(cluster.pager(3).unnoticedLosses(), undefined);
});

test("a phone gets its all-clear when nodes that had lost their files work again", async () => {
  using cluster = startPhoneCluster(3);
  await cluster.pass(1);
  await cluster.pass(1, { cut: [1, 2, 3] });
  await cluster.pass(10, { "delete corosync.conf": [1, 2, 3] });
  await cluster.pass(5);
  assert.match(cluster.titles().at(-1) ?? "", /all 3 nodes are back$/);
});
