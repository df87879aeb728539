// Which node sends which alert to Alertmanager and to webhooks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import type { AlertRoute } from "../../../src/alerting/rules/routes.ts";
import { disconnected } from "../../helpers/events.ts";
import { ABSENT, ALL, LOSS, RESET, scriptedNode, STUCK, VANISHED } from "./scripted-node.ts";

function kindsOf({ toAlertmanagers, toWebhooks }: AlertRoute): string {
  if (toAlertmanagers) return toWebhooks ? "both" : "Alertmanager";
  return toWebhooks ? "webhook" : "none";
}

test("an observed quorum loss goes to Alertmanager and webhooks, but a start without quorum only to webhooks", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  node.restartExporter();
  assert.equal(kindsOf(node.route(LOSS)), "both");
  node.accept(LOSS);
  node.form(ALL);
  node.wait(34);
  assert.equal(kindsOf(node.route(LOSS)), "both");
  node.startCorosync([1]);
  node.wait(130);
  node.restartExporter();
  assert.equal(kindsOf(node.route(LOSS)), "webhook");
  node.form(ALL);
  node.wait(34);
  assert.equal(node.evaluation().missed, 0);
});

test("a start without quorum does go to Alertmanager once membership is stuck or corosync has crashed", () => {
  for (const fault of ["stuck", "crashed", "stopped"] as const) {
    const node = scriptedNode();
    node.startCorosync([1]);
    node.wait(130);
    if (fault === "stuck") node.hangInSync();
    else node.setCorosync(fault);
    assert.equal(kindsOf(node.route(LOSS)), "webhook");
    node.wait(20);
    assert.equal(node.route(LOSS).toAlertmanagers, fault !== "stopped", fault);
  }
});

test("a corosync that starts long after a reset has not crashed, unless it has only a PID file for 10 s", () => {
  const node = scriptedNode();
  node.bootAfter("reset");
  const installation = { conf: "present", hasProgram: true, isContainer: false } as const;
  for (const ms of [0, 130_000]) node.play([{ ...disconnected(ms), hasPidFile: false, installation }]);
  node.setCorosync("crashed");
  node.wait(4);
  assert.equal(kindsOf(node.route(LOSS)), "webhook");
  assert.match(node.description(LOSS), /corosync does not answer/);
  node.wait(8);
  assert.equal(kindsOf(node.route(LOSS)), "both");
  assert.match(node.description(LOSS), /corosync has crashed/);
});

test("a healthy node routes resolved alerts to Alertmanager, in case an earlier process left them firing, but not to webhooks", () => {
  const node = scriptedNode({ flags: flagBits.two_node });
  for (const key of [LOSS, STUCK, VANISHED])
    assert.deepEqual([node.phase(key), kindsOf(node.route(key))], ["resolved", "Alertmanager"], key);
  assert.ok(node.alert(LOSS).beganAt.realtimeMs < node.now().realtimeMs);
  assert.throws(() => node.alert("CorosyncPeerVanished/1"));
});

test("only the two members with the lowest IDs page a webhook", () => {
  const routes = [{ ownId: 1 }, { ownId: 2 }, { ownId: 3 }].map((setup) => {
    const node = scriptedNode(setup);
    node.hangInSync();
    node.wait(20);
    node.restartExporter();
    return kindsOf(node.route(STUCK));
  });
  assert.deepEqual(routes, ["both", "both", "Alertmanager"]);
});

test("every node reports its own crash and its own reset, which no other node knows of", () => {
  const node = scriptedNode({ ownId: 3 });
  node.setCorosync("crashed");
  node.wait(120);
  assert.equal(kindsOf(node.route(LOSS)), "both");
  node.bootAfter("reset");
  assert.equal(kindsOf(node.route(RESET)), "both");
});

test("alerts about other nodes go only to webhooks, except for a node that vanishes with two_node", () => {
  for (const [flags, expected] of [
    [0, "webhook"],
    [flagBits.two_node, "both"],
  ] as const) {
    const node = scriptedNode({ flags });
    node.cutTo([1, 2]);
    assert.equal(kindsOf(node.route(VANISHED)), expected);
    node.form(ALL);
    node.form([1, 2]);
    node.wait(700);
    assert.equal(kindsOf(node.route(ABSENT)), "webhook");
  }
});

test("a quorum loss counts as reported by peers only if both nodes with the lowest IDs are in the other partition", () => {
  const covers = ALL.map((ownId) => {
    const node = scriptedNode({ ownId });
    node.cutTo([ownId]);
    node.restartExporter();
    return node.route(LOSS).coveredBy;
  });
  assert.deepEqual(covers, [undefined, undefined, "peers"]);

  const node = scriptedNode({ ownId: 3 });
  node.cutTo([3]);
  node.form(ALL);
  node.wait(2);
  node.form([3]);
  assert.equal(node.route(LOSS).coveredBy, undefined);
});
