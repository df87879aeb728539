import assert from "node:assert/strict";
import { test } from "node:test";
import { buildClusterView } from "../../../src/alerting/messages/view.ts";
import { noPeersAfterReset } from "../../../src/alerting/rules/availability.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { scriptedNode } from "../rules/scripted-node.ts";

test("a node is steady, and so may send an all-clear, only while the cluster works there", () => {
  const node = scriptedNode();
  function isSteady(): boolean | undefined {
    const [state, now] = [node.state(), node.now()];
    const observed = { state, now, quorum: currentQuorumState(state, now), changes: [], externalLabels: {} };
    const peers = { splitBrainSides: undefined, peersAfterReset: noPeersAfterReset };
    return buildClusterView({ ...node.evaluation(), ...observed, ...peers })?.isSteady;
  }
  node.wait(200);
  assert.equal(isSteady(), true);
  node.cutTo([1]);
  assert.equal(isSteady(), false);
});
