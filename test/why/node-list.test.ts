// An incident is judged by the nodes that the cluster had at that time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { clusterOf, ended, type Lines, type Nodes, totemOf } from "../helpers/journals.ts";

const down: Lines = [
  [100, "corosync-lost", ended],
  [160, "corosync-back"],
];
const added = (seconds: number): Lines => [[seconds, "node-added", { nodeName: "n3", isMember: true }]];
const removed: Lines = [
  [900, "config-changed", { subject: "node", action: "removed", name: "n3", nodeId: 3, since: 895 }],
];

function impactOf(nodes: Nodes): string | undefined {
  return findIncidents(clusterOf(nodes, totemOf(3)))[0]?.impact.kind;
}

test("all nodes were down even if another was added afterwards, but not if it was added before", () => {
  const after = [...down, ...added(900)];
  assert.equal(impactOf({ n1: after, n2: after, n3: [] }), "all-down");
  assert.equal(impactOf({ n1: after, n2: after, n3: null }), "all-down");
  assert.notEqual(impactOf({ n1: [...added(10), ...down], n2: after, n3: [] }), "all-down");
});

test("a node that was removed afterwards may have run while the others were down", () => {
  assert.equal(impactOf({ n1: down, n2: down }), "all-down");
  assert.equal(impactOf({ n1: [...down, ...removed], n2: [...down, ...removed] }), "unknown");
});
