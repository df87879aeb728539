// The headline of `why` agrees with the phone where no journal has a loss of quorum.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { mainIncident } from "../../src/why/incidents/selection.ts";
import { incidentHeadline } from "../../src/why/text/headline.ts";
import {
  absence,
  before,
  clusterOf,
  cutOff,
  ended,
  type Lines,
  merged,
  type Nodes,
  shortName,
  totemOf,
} from "../helpers/journals.ts";

function headlineOf(nodes: Nodes, notStarted: readonly number[] = []): string {
  const cluster = clusterOf(nodes, totemOf(3), true);
  const records = new Map(
    [...cluster.records].map(([node, record]) => [node, { ...record, isNotStarted: notStarted.includes(node) }]),
  );
  const main = mainIncident(findIncidents({ ...cluster, records }), { sinceMs: 0, nodes: [] });
  return main ? incidentHeadline(main, shortName) : "";
}

const together: Lines = [
  [0, "exporter-started"],
  [1, "observation-started", { since: 0, quorate: true, members: [1, 2] }],
];
const resetUntil = (seconds: number): Lines => [
  ...together,
  [seconds, "host-booted", { since: 100, wasStopped: false }],
  [seconds, "exporter-started", { since: 100 }],
];
const alone: Lines = [[202, "observation-started", { since: 100, quorate: false, members: [1] }]];

test("a split brain that a node has recorded is still named when the other side is off", () => {
  const cut = [...together, ...before(150, absence(100, "n2"))];
  assert.doesNotMatch(headlineOf({ n1: cut, n2: null }), /Split brain/);
  assert.match(
    headlineOf({ n1: [...cut, [165, "split-brain-seen", { sides: [[1], [2]] }]], n2: null }),
    /^Split brain: n1 and n2 were separated, and both sides had quorum \(not everything/,
  );
});

test("a node that boots alone has had no quorum since its start, and waits for the other", () => {
  assert.equal(
    headlineOf({ n1: [...resetUntil(200), ...alone], n2: null }),
    "n1 has had no quorum since corosync started, and waits for n2 (still going on)",
  );
});

test("a node does not wait once it has quorum or is stopped, nor is a new journal proof of a start", () => {
  const journals: readonly Lines[] = [
    [...resetUntil(200), ...alone, [300, "quorum-gained"]],
    [...resetUntil(200), ...alone, [300, "corosync-lost", ended]],
    [[200, "exporter-started"], ...alone],
  ];
  for (const n1 of journals) assert.doesNotMatch(headlineOf({ n1, n2: null }), /waits/);
});

test("a cluster is down while no node has started corosync since a reset, however quickly they booted", () => {
  for (const seconds of [103, 200]) {
    const nodes = { n1: resetUntil(seconds), n2: resetUntil(seconds + 1) };
    assert.match(headlineOf(nodes, [1, 2]), /^All nodes are down/);
    assert.doesNotMatch(headlineOf(nodes, [2]), /^All nodes are down/);
  }
});

test("a node that starts alone with quorum is a side of a split brain only if it does not join in time", () => {
  const joiningAt = (seconds: number) =>
    headlineOf({
      n1: [...together, ...before(150, absence(107, "n2")), [seconds, "node-joined", { nodeName: "n2" }]],
      n2: [
        ...resetUntil(200),
        [202, "observation-started", { since: 100, quorate: true, members: [2] }],
        [seconds, "node-joined", { nodeName: "n1" }],
      ],
    });
  assert.doesNotMatch(joiningAt(209), /Split brain/);
  assert.match(joiningAt(230), /^Split brain/);
});

test("quorum that is forced on both sides is a split brain from 5 seconds on, as in the all-clear", () => {
  const impactIfForcedAt = (seconds: number) => {
    const side = (peer: string) =>
      merged(together, absence(100, peer), [
        [100, "quorum-lost"],
        [seconds, "quorum-gained"],
        [seconds, "expected-votes-changed", { from: 2, to: 1 }],
      ]);
    return findIncidents(clusterOf({ n1: side("n2"), n2: side("n1") }, totemOf(3)))[0]?.impact.kind;
  };
  assert.equal(impactIfForcedAt(150), "split-brain");
  assert.equal(impactIfForcedAt(157), "quorum-lost");
});

test("a node that was restarted twice is no side in between, although the end of its quorum loss is not recorded", () => {
  const restart = (seconds: number, quorate: boolean, members: readonly number[]): Lines => [
    [seconds, "corosync-lost", ended],
    [seconds + 2, "corosync-back"],
    [seconds + 2, "observation-started", { since: seconds, quorate, members }],
  ];
  const headline = headlineOf({
    n1: [...together, ...before(150, absence(100, "n2")), [401, "node-joined", { nodeName: "n2" }]],
    n2: merged(together, before(150, cutOff(100, "n1")), restart(200, false, [2]), restart(400, true, [1, 2])),
  });
  assert.doesNotMatch(headline, /Split brain/);
});
