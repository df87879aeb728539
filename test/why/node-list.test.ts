// An incident is judged by the nodes that the cluster had at that time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { buildTimeline } from "../../src/why/timeline/build.ts";
import { configuredNodesAt } from "../../src/why/timeline/lookups.ts";
import {
  absence,
  before,
  clusterOf,
  ended,
  type Lines,
  merged,
  type Nodes,
  START_MS,
  totemOf,
} from "../helpers/journals.ts";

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
  assert.equal(impactOf({ n1: [...down, ...removed], n2: [...down, ...removed] }), "quorum-lost");
});

test("if two nodes fail together and one is removed, the incident ends when the other is back", () => {
  const endOf = (lines: Lines, others: Nodes) =>
    findIncidents(clusterOf({ n1: lines, n2: lines, n5: lines, ...others }, totemOf(3)))[0]?.endMs;
  const n3Left = before(150, absence(100, "n3"));
  const n4Back = merged(n3Left, absence(100, "n4"));
  assert.equal(endOf(merged(n4Back, removed), { n4: null }), START_MS + 160_000);
  assert.equal(endOf(n4Back, { n3: null, n4: null }), Infinity);
  assert.equal(endOf(merged(before(150, n4Back), removed), { n4: null }), Infinity);
});

const observing = (seconds: number, ...members: readonly number[]): Lines => [
  [seconds, "observation-started", { quorate: true, members }],
];

test("a node that starts with a list of only itself does not take its own downtime for that of all nodes", () => {
  const lines = merged(observing(10, 1, 2), down, observing(160, 1));
  assert.equal(impactOf({ n1: lines }), "quorum-lost");
  assert.equal(impactOf({ n1: merged(observing(10, 1), down) }), "all-down");
});

test("all nodes were down while another was removed, even if that one has returned since", () => {
  const later: Lines = [
    [2000, "corosync-lost", ended],
    [2060, "corosync-back"],
  ];
  const lines = merged(observing(10, 1, 2, 3), removed, later, added(3000));
  const incidents = findIncidents(clusterOf({ n1: lines, n2: lines, n3: observing(10, 1, 2, 3) }, totemOf(3)));
  assert.equal(incidents.at(-1)?.impact.kind, "all-down");
});

test("a new machine with the ID and name of a removed node is another node, even if its clock was behind", () => {
  const joined = (seconds: number, nodeName: string): Lines => [[seconds, "node-joined", { nodeName, ringId: "1.20" }]];
  const left = before(150, absence(100, "n3"));
  const lines = merged(observing(10, 1, 2, 3), left, removed, joined(3000, "n3"), added(3003));
  const clockSetLater: Lines = [
    [20, "observation-started", { quorate: true, members: [1, 2, 3], monotonicSeconds: 600 }],
    [3600, "observation-started", { quorate: true, members: [1, 2, 3], monotonicSeconds: 700 }],
  ];
  for (const n3 of [joined(3000, "n1"), joined(5, "n1"), observing(3500, 1, 2, 3), observing(5, 3), clockSetLater]) {
    const [fault] = findIncidents(clusterOf({ n1: lines, n2: lines, n3 }, totemOf(3)))[0]?.faults ?? [];
    assert.deepEqual([fault?.cause, fault?.nodes.includes(3), fault?.endMs], ["vanished", false, Infinity]);
  }
});

test("all nodes were down although one of them has a new journal, and was added again to one list", () => {
  const later: Lines = [
    [5000, "corosync-lost", ended],
    [5060, "corosync-back"],
  ];
  const n1 = merged(observing(10, 1, 2, 3), absence(500, "n3"), later);
  const nodes = { n1, n2: merged(n1, added(3000)), n3: merged(observing(4000, 1, 2, 3), later) };
  assert.equal(findIncidents(clusterOf(nodes, totemOf(3))).at(-1)?.impact.kind, "all-down");
});

test("a node that is off while one list is repaired is not reported as missing a second time", () => {
  const n1 = merged(observing(10, 1, 2, 3), before(550, absence(500, "n3")));
  const repaired = merged(n1, [[3000, "node-added", { nodeName: "n3", isMember: false }]]);
  const faults = findIncidents(clusterOf({ n1, n2: repaired, n3: null }, totemOf(3))).flatMap((each) => each.faults);
  assert.deepEqual(
    faults.map(({ cause }) => cause),
    ["vanished"],
  );
});

test("the changes of expected votes are not searched again for each pair of nodes", (t) => {
  const lines = observing(10, 1, 2, 3);
  const timeline = buildTimeline(clusterOf({ n1: lines, n2: lines, n3: lines }, totemOf(3)));
  const search = t.mock.method(timeline.expectedVotes, "during");
  assert.deepEqual(new Set(configuredNodesAt(timeline, timeline.nowMs)), new Set([1, 2, 3]));
  assert.equal(search.mock.callCount(), 1);
});
