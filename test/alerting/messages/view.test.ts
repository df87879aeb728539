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

test("a node forgets its messages when it moves to another cluster, but not when only its name or its ID is new", () => {
  const node = scriptedNode();
  const [state, now] = [node.state(), node.now()];
  function isLogObsoleteAs(clusterName: string, nodeId: number): boolean | undefined {
    const identities = { previous: { clusterName: "shop", nodeId: 3 }, current: { clusterName, nodeId } };
    const change = { kind: "identity-changed", ...identities, isFromJournal: false, at: now, since: now } as const;
    const observed = { state, now, quorum: currentQuorumState(state, now), changes: [change], externalLabels: {} };
    const peers = { splitBrainSides: undefined, peersAfterReset: noPeersAfterReset };
    return buildClusterView({ ...node.evaluation(), ...observed, ...peers })?.isLogObsolete;
  }
  assert.deepEqual(
    [isLogObsoleteAs("lab", 1), isLogObsoleteAs("lab", 3), isLogObsoleteAs("shop", 1)],
    [true, false, false],
  );
});
