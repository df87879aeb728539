// A node says that it lost quorum unnoticed only if its page did not get out, and then long enough for a ticket.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ALL, LOSS, scriptedNode } from "./scripted-node.ts";

function lossesOf(node: ReturnType<typeof scriptedNode>): number | undefined {
  return node.evaluation().unnoticed?.losses;
}

test("a loss whose page an Alertmanager has accepted is not unnoticed, even if that took until quorum was back", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  node.wait(20);
  assert.equal(lossesOf(node), undefined);
  node.form(ALL);
  node.accept(LOSS);
  for (const seconds of [2, 60]) {
    node.wait(seconds);
    assert.equal(lossesOf(node), undefined);
  }
});

test("a loss whose page did not get out is unnoticed from its end until 15 minutes after its alert has resolved", () => {
  for (const hasAlertmanagers of [true, false]) {
    const node = scriptedNode({ facts: { hasAlertmanagers } });
    node.cutTo([1]);
    node.form(ALL);
    assert.equal(lossesOf(node), 1);
    node.wait(30);
    node.wait(890);
    assert.equal(lossesOf(node), 1);
    node.wait(20);
    assert.equal(lossesOf(node), undefined);
  }
});

test("a flapping node keeps the count of its first loss, and a loss after a quiet time has a new count", () => {
  const node = scriptedNode();
  const pauses = [10, 10, 90, 600, 10];
  for (const seconds of pauses) {
    node.cutTo([1]);
    node.wait(10);
    node.form(ALL);
    node.wait(seconds);
    assert.equal(lossesOf(node), 1);
  }
  node.wait(60);
  node.wait(1_200);
  node.cutTo([1]);
  node.form(ALL);
  assert.equal(lossesOf(node), pauses.length + 1);
});

test("a node that was fenced says so at its return a day later, unless its page got out", () => {
  for (const isAccepted of [false, true]) {
    const node = scriptedNode();
    node.cutTo([1]);
    if (isAccepted) node.accept(LOSS);
    node.bootAfter("reset");
    node.wait(86_400);
    node.startCorosync(ALL);
    node.wait(60);
    assert.equal(lossesOf(node), isAccepted ? undefined : 1);
  }
});

test("a restart of the exporter neither ends nor prolongs an unnoticed loss", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  node.form(ALL);
  node.wait(30);
  node.wait(600);
  node.restartExporter();
  node.wait(60);
  assert.equal(lossesOf(node), 1);
  node.wait(250);
  assert.equal(lossesOf(node), undefined);
});

test("a boot, in which a node has no quorum at first, is no unnoticed loss", () => {
  const node = scriptedNode();
  node.bootAfter("shutdown");
  node.startCorosync([1]);
  node.wait(200);
  node.form(ALL);
  node.wait(10);
  assert.equal(lossesOf(node), undefined);
});
