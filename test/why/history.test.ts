// It never lies and misses nothing when faults follow each other: each is told once, in order.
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
  faultLines,
  hung,
  type Lines,
  merged,
  type Nodes,
  shortName,
  stall,
  START_MS,
  totemOf,
} from "../helpers/journals.ts";

const incidentsOf = (nodes: Nodes, totem = totemOf(3)) => findIncidents(clusterOf(nodes, totem));
const faultsOf = (nodes: Nodes) => incidentsOf(nodes).flatMap(({ faults }) => faults);
/** By what n3 recorded, and what the other two did. */
const told = (n3: Lines, seen: Lines) => faultLines(incidentsOf({ n1: seen, n2: seen, n3 }));

const left = absence(100, "n3");
const gone = before(150, left);
const out = before(150, cutOff(100, "n1", "n2"));
const watching: Lines = [
  [0, "exporter-started"],
  [1, "observation-started", { quorate: true, members: [1, 2, 3] }],
];
const boot = (since: number, seconds: number, wasStopped = false): Lines => [
  [seconds, "host-booted", { since, wasStopped }],
  [seconds, "exporter-started", { since }],
];
const startsAlone = (seconds: number): Lines => [[seconds, "observation-started", { quorate: false, members: [3] }]];

test("a stop of corosync soon after a host reset is reported as a stop, not as a second reset", () => {
  const n3 = merged(boot(92, 150), [[168, "corosync-lost", ended]]);
  assert.deepEqual(told(n3, merged(left, absence(168, "n3", "up"))), ["reset: n3", "stopped: n3"]);
});

const reached: Lines = [[100, "observation-started", { since: 50, quorate: true, members: [1, 2, 3] }]];
/** corosync starts to measure pauses before it sets up its network, so it reports a slow start as a pause. */
const startsSlowly = (seconds: number): Lines => [[99.7, "corosync-paused", { seconds }], ...reached];

test("a slow first start of corosync is not reported as a pause", () => {
  assert.deepEqual(told(merged([[50, "exporter-started"]], startsSlowly(2.5)), watching), []);
});

test("a slow start of corosync is not reported as a pause after a clean stop on all nodes at once", () => {
  const restarted = merged(watching, [
    [50, "corosync-lost", ended],
    [50, "corosync-exited", { hasCrashed: false }],
    [100, "corosync-back"],
  ]);
  assert.deepEqual(told(merged(restarted, startsSlowly(2.5)), merged(restarted, reached)), ["stopped: n1 n2 n3"]);
});

test("a pause is reported if it ends just after the start of corosync, or holds up that start for long", () => {
  const waiting: Lines = [[50, "exporter-started"]];
  const pausedSoon = merged(waiting, reached, [[102, "corosync-paused", { seconds: 2.5 }]]);
  assert.deepEqual(told(pausedSoon, watching), ["paused: n3"]);
  assert.deepEqual(told(merged(waiting, startsSlowly(20)), watching), ["paused: n3"]);
});

test("a pause of the whole host is reported, although the exporter reaches corosync anew after it", () => {
  const resumed = merged(watching, [
    [99.7, "corosync-paused", { seconds: 2.8 }],
    [100, "observation-started", { since: 96.5, quorate: true, members: [1, 2, 3] }],
  ]);
  assert.deepEqual(told(resumed, watching), ["paused: n3"]);
});

test("an exit of corosync on a node that is cut off is reported, with its cause if the node knows it", () => {
  for (const [known, cause] of [
    [{}, "ended"],
    [{ hasCrashed: true }, "crashed"],
    [{ hasCrashed: false }, "stopped"],
  ] as const) {
    const n3 = merged(out, [
      [130, "corosync-lost", ended],
      [141, "corosync-exited", known],
    ]);
    assert.deepEqual(told(n3, gone), ["isolated: n3", `${cause}: n3`]);
  }
});

test("a corosync that is killed while it hangs is reported with both the hang and the exit", () => {
  assert.deepEqual(
    told(
      [
        [96, "corosync-lost", hung],
        [130, "corosync-lost", ended],
      ],
      gone,
    ),
    ["hung: n3", "ended: n3"],
  );
});

test("both resets are reported if a cut-off node is reset twice without rejoining", () => {
  assert.deepEqual(told(merged(out, boot(110, 130), boot(140, 170)), gone), ["isolated: n3, reset: n3", "reset: n3"]);
});

test("a node that recorded link failures before it was paused is reported as cut off, then paused", () => {
  const n3 = merged(before(99, out), [[130, "corosync-paused", { seconds: 31 }]]);
  assert.deepEqual(told(n3, left), ["isolated: n3", "paused: n3"]);
});

test("if a reset node's journal ends long before its peers lost it, the fault gets the peers' time and no definite cause", () => {
  const [fault, another] = faultsOf({ n1: left, n2: left, n3: boot(10, 150) });
  assert.equal(fault?.cause, "vanished");
  assert.equal(fault.startMs, START_MS + 93_400);
  assert.equal(another, undefined);
});

test("a reboot is not reported as a clean shutdown if the exporter was stopped while corosync still ran", () => {
  const [fault] = faultsOf({ n1: gone, n2: gone, n3: merged(out, boot(110, 150, true)) });
  assert.deepEqual(
    fault?.boots.map(({ kind }) => kind),
    ["rebooted"],
  );
});

test("a fault ends when its nodes have quorum again, not when they boot or join each other", () => {
  const lines = (peer: string) =>
    merged(boot(90, 150), [
      [160, "node-joined", { nodeName: peer }],
      [400, "quorum-gained"],
    ]);
  assert.equal(faultsOf({ n1: lines("n2"), n2: lines("n1") })[0]?.endMs, START_MS + 400_000);
});

test("a node that reaches no other node after a reset is reported as reset, then cut off", () => {
  assert.deepEqual(told(merged(watching, boot(92, 150), startsAlone(151)), merged(watching, gone)), [
    "reset: n3",
    "isolated: n3",
  ]);
});

test("a node that boots and reaches neither of two separated nodes gets another network fault, but not if it joins one of them", () => {
  const cutFrom = (peer: string) => merged(watching, gone, before(250, cutOff(200, peer)));
  const n3 = merged(watching, boot(92, 300), startsAlone(301));
  const meets = (nodeName: string): Lines => [
    [303, "node-joined", { nodeName }],
    [303, "link-up", { nodeName, link: 0 }],
  ];
  assert.deepEqual(faultLines(incidentsOf({ n1: cutFrom("n2"), n2: cutFrom("n1"), n3 })), [
    "reset: n3",
    "apart: n1 n2",
    "apart: n1 n2 n3",
  ]);
  assert.deepEqual(
    faultLines(incidentsOf({ n1: merged(cutFrom("n2"), meets("n3")), n2: cutFrom("n1"), n3: merged(n3, meets("n1")) })),
    // The reset is listed by the time from which n3 waited for quorum.
    ["apart: n1 n2", "reset: n3"],
  );
});

test("if two nodes join 7 s after starting and a third never does, only the third is reported as cut off", () => {
  const starts = (id: number): Lines => [[100, "observation-started", { quorate: false, members: [id] }]];
  const meets = (nodeName: string): Lines => [[107, "node-joined", { nodeName }]];
  const nodes = { n1: merged(starts(1), meets("n2")), n2: merged(starts(2), meets("n1")), n3: starts(3) };
  assert.deepEqual(faultLines(incidentsOf(nodes, totemOf(3, "udpu"))), ["isolated: n3"]);
});

test("a node that nobody saw leave is reported while it is missing", () => {
  const seen: Lines = [[100, "observation-started", { quorate: true, members: [1, 2] }]];
  assert.deepEqual(faultLines(incidentsOf({ n1: seen, n2: seen, n3: null })), ["vanished: n3"]);
});

test("a link that stays down after its node has rejoined is reported as a separate fault", () => {
  const seen = merged(left, [[98, "link-down", { nodeName: "n3", link: 1 }]]);
  assert.deepEqual(faultLines(incidentsOf({ n1: seen, n2: seen, n3: boot(92, 150) }, totemOf(3, "knet", [0, 1]))), [
    "reset: n3",
    "link: n3",
  ]);
});

test("if a link fails between a minority of nodes and the rest, the minority is blamed, and in an even split all nodes are", () => {
  function toldOf(ids: readonly number[], few: readonly number[]) {
    const linesOf = (id: number): Lines =>
      ids
        .filter((peer) => few.includes(peer) !== few.includes(id))
        .map((peer) => [100, "link-down", { nodeName: `n${peer}`, link: 1 }]);
    const nodes = Object.fromEntries(ids.map((id) => [`n${id}`, linesOf(id)]));
    return faultLines(incidentsOf(nodes, totemOf(3, "knet", [0, 1])));
  }
  assert.deepEqual(toldOf([1, 2, 3, 4, 5], [2, 3]), ["link: n2 n3"]);
  assert.deepEqual(toldOf([1, 2, 3, 4], [2, 3]), ["link: n1 n2 n3 n4"]);
});

test("if a node's journal contradicts those of its peers, the fault is reported as uncertain", () => {
  const doubts = (n3: Lines, seen: Lines) =>
    faultsOf({ n1: seen, n2: seen, n3 }).map(({ cause, uncertainty }) => [cause, uncertainty]);
  assert.deepEqual(doubts(watching, merged(watching, left)), [["vanished", "not-noticed"]]);
  assert.deepEqual(doubts(merged(watching, boot(100, 400)), watching), [["vanished", "not-missed"]]);
});

test("a token stall during which a node left is marked with the uncertainty may-have-left", () => {
  const n1 = merged(stall(100, 166), [[166, "node-left", { nodeName: "n2" }]]);
  const [incident] = incidentsOf({ n1, n2: [[125, "corosync-lost", ended]] }, totemOf(30, "udpu"));
  assert.equal(incident?.faults[0].uncertainty, "may-have-left");
});

test("a quorum device that registers is not reported as a change of expected votes", () => {
  const n1: Lines = [
    [100, "expected-votes-changed", { from: 2, to: 3 }],
    [101, "qdevice-vote-gained"],
  ];
  assert.deepEqual(faultsOf({ n1, n2: n1 }), []);
});

test("an ongoing incident is explained in preference to an earlier loss of quorum", () => {
  const seen = merged(left, before(950, absence(900, "n3", "up")));
  const n3 = merged(cutOff(100, "n1", "n2"), [[900, "corosync-lost", ended]]);
  const main = mainIncident(incidentsOf({ n1: seen, n2: seen, n3 }), { sinceMs: 0, nodes: [] });
  assert.equal(main?.faults[0].cause, "stopped");
});

/** A fault at 92 s ends while corosync decides, which leaves n1 alone for a while. */
function toldIfAlone(seconds: number, n2: Lines, n3: Lines | null) {
  const alone: Lines = ["n2", "n3"].flatMap((nodeName) => [
    [100, "node-left", { nodeName, isTokenLost: true }],
    [100 + seconds, "node-joined", { nodeName }],
  ]);
  return faultLines(
    incidentsOf({
      n1: merged(watching, stall(92, 100), briefLinkLoss("n3"), alone),
      n2: merged(watching, stall(92, 100), n2),
      n3: n3 && merged(watching, n3),
    }),
  );
}

function briefLinkLoss(...peers: readonly string[]): Lines {
  return peers.flatMap((nodeName): Lines => [
    [97, "link-down", { nodeName, link: 0, since: 92 }],
    [100.1, "link-up", { nodeName, link: 0 }],
  ]);
}

test("if the network recovers while a membership forms, the node whose links failed is blamed, not the one that was briefly alone", () => {
  const cut = merged(stall(92, 100), briefLinkLoss("n1", "n2"));
  for (const seconds of [0.1, 5]) assert.deepEqual(toldIfAlone(seconds, briefLinkLoss("n3"), cut), ["isolated: n3"]);
  const path = merged(stall(92, 100), briefLinkLoss("n1"));
  assert.deepEqual(toldIfAlone(5, [], path), ["path: n1 n3"]);
});

test("healthy nodes that lose contact for 0.1 s as a third node's fault ends are not reported", () => {
  const paused: Lines = [[100, "corosync-paused", { seconds: 8.5 }]];
  assert.deepEqual(toldIfAlone(0.1, briefLinkLoss("n3"), paused), ["paused: n3"]);
  assert.deepEqual(toldIfAlone(0.1, briefLinkLoss("n3"), null), ["vanished: n3"]);
});

test("a brief failure of the only link to a node without a readable journal is reported as an interruption, not as a link fault", () => {
  const n1 = merged(watching, briefLinkLoss("n2"));
  const toldWith = (links: readonly number[], n2: Lines | null) =>
    faultLines(incidentsOf({ n1, n2 }, totemOf(30, "knet", links)));
  assert.deepEqual(toldWith([0], null), ["interrupted: n1 n2"]);
  assert.deepEqual(toldWith([0], watching), ["link: n1 n2"]);
  assert.deepEqual(toldWith([0, 1], null), ["link: n1 n2"]);
});

test("no link fault is reported if, soon after a reset, all links fail to a node whose journal cannot be read", () => {
  const n1 = merged(
    watching,
    boot(50, 90),
    [[91, "observation-started", { quorate: false, members: [1] }]],
    ...[0, 1].map((link): Lines => [
      [95, "link-up", { nodeName: "n2", link }],
      [100, "link-down", { nodeName: "n2", link }],
      [150, "link-up", { nodeName: "n2", link }],
    ]),
    [[92, "node-joined", { nodeName: "n3" }]],
    [[92, "quorum-gained"]],
    [[150, "node-joined", { nodeName: "n2" }]],
  );
  const totem = totemOf(3, "knet", [0, 1]);
  assert.deepEqual(faultLines(incidentsOf({ n1, n2: null, n3: null }, totem)), ["reset: n1"]);
});

test("a peer's clean stop is reported as such although the observing node was paused 10 s earlier", () => {
  const n1 = merged(watching, [
    [80, "corosync-paused", { seconds: 20 }],
    [80.1, "node-left", { nodeName: "n2", isTokenLost: true }],
    [81, "node-joined", { nodeName: "n2" }],
    [90, "node-left", { nodeName: "n2", isTokenLost: false }],
    [120, "node-joined", { nodeName: "n2" }],
  ]);
  const n2 = merged(watching, stall(60, 67), [
    [67, "node-left", { nodeName: "n1", isTokenLost: true }],
    [81, "node-joined", { nodeName: "n1" }],
    [90, "corosync-lost", ended],
    [118, "corosync-back"],
    [120, "node-joined", { nodeName: "n1" }],
  ]);
  assert.deepEqual(faultLines(incidentsOf({ n1, n2 })), ["paused: n1", "stopped: n2"]);
});

/** The journals of five nodes that each run all the time, and record these times apart. */
function fiveNodes(
  ...partings: readonly {
    readonly sides: readonly [readonly number[], readonly number[]];
    readonly links: readonly [down: number, up: number];
    readonly members: readonly [left: number, joined: number];
  }[]
): Nodes {
  const linesOf = (id: number): Lines =>
    partings.flatMap(({ sides: [one, other], links, members }) =>
      [...(one.includes(id) ? other : []), ...(other.includes(id) ? one : [])]
        .map((peer) => `n${peer}`)
        .flatMap<Lines[number]>((nodeName) => [
          [links[0], "link-down", { nodeName, link: 0 }],
          [members[0], "node-left", { nodeName, isTokenLost: true }],
          [links[1], "link-up", { nodeName, link: 0 }],
          [members[1], "node-joined", { nodeName }],
        ]),
    );
  return Object.fromEntries([1, 2, 3, 4, 5].map((id) => [`n${id}`, merged(linesOf(id))]));
}

test("a node that has working links to a partition but has not joined it yet is not reported as cut off", () => {
  const nodes = fiveNodes(
    {
      sides: [
        [3, 4],
        [1, 2],
      ],
      links: [97, 200],
      members: [100, 201],
    },
    { sides: [[3, 4], [5]], links: [97, 140], members: [100, 158] },
    { sides: [[1, 2], [5]], links: [144, 200], members: [150, 201] },
  );
  assert.deepEqual(faultLines(incidentsOf(nodes)), ["split: n3 n4", "split: n1 n2"]);
});

test("a node with no readable journal and no recorded link state is not counted into either partition of a split", () => {
  const n1 = merged([[1, "observation-started", { quorate: true, members: [1, 2] }]], absence(100, "n2"));
  const n2 = merged(before(50, absence(10, "n3")), absence(100, "n1"));
  assert.deepEqual(faultLines(incidentsOf({ n1, n2, n3: null })), ["vanished: n3", "apart: n1 n2"]);
});

test("a stop, a hang and a reset of one node are reported as three faults, without attaching the reset to the stop", () => {
  const n3 = merged(
    watching,
    [
      [100, "corosync-lost", ended],
      [101, "corosync-exited", { hasCrashed: false }],
      [110, "corosync-back"],
      [115, "corosync-lost", hung],
      [125, "corosync-back"],
    ],
    boot(135, 155),
  );
  assert.deepEqual(told(n3, absence(100, "n3", "up")), ["stopped: n3", "hung: n3", "reset: n3"]);
});

test("a cut-off node is reported once, even if the only peer that it had joined then leaves it for the rest of the cluster", () => {
  const nodes = fiveNodes(
    { sides: [[3], [1, 4, 5]], links: [97, 155], members: [100, 170] },
    { sides: [[3], [2]], links: [97, 148], members: [100, 149] },
    { sides: [[2], [1, 4, 5]], links: [144, 220], members: [150, 221] },
    { sides: [[3], [2]], links: [160, 220], members: [165, 221] },
  );
  assert.deepEqual(faultLines(incidentsOf(nodes)), ["isolated: n3", "isolated: n2"]);
});

test("a network cut during another fault's token loss is dated from when its links were last read as up", () => {
  const linksDown = (since: number, ...peers: readonly string[]): Lines =>
    peers.map((nodeName) => [since + 5, "link-down", { nodeName, link: 0, since }]);
  const drops = (...peers: readonly string[]): Lines =>
    peers.map((nodeName) => [166, "node-left", { nodeName, isTokenLost: true }]);
  const seen = merged(stall(100, 166), linksDown(138, "n3"), drops("n3", "n4"));
  const n3 = merged(stall(100, 166), linksDown(128, "n1", "n2"), drops("n1", "n2", "n4"));
  const n4: Lines = [[100, "corosync-lost", ended]];
  const cut = incidentsOf({ n1: seen, n2: seen, n3, n4 }, totemOf(30))
    .flatMap(({ faults }) => faults)
    .find(({ cause }) => cause === "isolated");
  // The others read its links as up at 138 s, and knet notices a failure within 15 s: this is the middle of that time.
  assert.equal(cut?.startMs, START_MS + 130_500);
});

test("a stale reading of a link as up, after the node was dropped, does not change the reported start of the fault", () => {
  const seen = merged(stall(100, 166), [
    [115, "link-down", { nodeName: "n3", link: 0, since: 110 }],
    [166, "node-left", { nodeName: "n3", isTokenLost: true }],
  ]);
  const n3 = ["n1", "n2"].map<Lines[number]>((nodeName) => [205, "link-down", { nodeName, link: 0, since: 200 }]);
  const faults = incidentsOf({ n1: seen, n2: seen, n3 }, totemOf(30))
    .flatMap(({ faults }) => faults)
    .map(({ cause, startMs }) => [cause, startMs]);
  assert.deepEqual(faults, [["vanished", START_MS + 100_000]]);
});

test("a clean shutdown that peers noticed only by timeout is reported as lost contact followed by a shutdown, not as a crash", () => {
  const n3 = merged([[93, "corosync-lost", ended]], boot(94, 150, true));
  const seen = merged(stall(93, 100), [
    [98, "link-down", { nodeName: "n3", link: 0 }],
    [100, "node-left", { nodeName: "n3", isTokenLost: true }],
    [160, "node-joined", { nodeName: "n3" }],
    [160, "link-up", { nodeName: "n3", link: 0 }],
  ]);
  const [fault, another] = faultsOf({ n1: seen, n2: seen, n3 });
  assert.deepEqual(
    [fault?.cause, fault?.boots.map(({ kind }) => kind), another],
    ["vanished", ["shut-down"], undefined],
  );
});

test("an exit of corosync with a token loss is reported as a crash, although the host shuts down 6 s later", () => {
  const n3 = merged([[93, "corosync-lost", ended]], boot(99, 150, true));
  const seen = merged(stall(93, 100), [
    [100, "node-left", { nodeName: "n3", isTokenLost: true }],
    [160, "node-joined", { nodeName: "n3" }],
  ]);
  const [fault, another] = faultsOf({ n1: seen, n2: seen, n3 });
  assert.deepEqual(
    [fault?.cause, fault?.boots.map(({ kind }) => kind), another],
    ["crashed", ["shut-down"], undefined],
  );
});

test("a node whose link came back during a long stall is not reported as leaving with its links up", () => {
  const link = { nodeName: "n3", link: 0 };
  const drop = merged(stall(100, 204), [[204, "node-left", { nodeName: "n3", isTokenLost: true }]]);
  const causeWith = (links: Lines) => {
    const seen = merged(drop, links);
    return faultLines(incidentsOf({ n1: seen, n2: seen, n3: null }, totemOf(30)));
  };
  assert.deepEqual(causeWith([]), ["seems-hung: n3"]);
  assert.deepEqual(
    causeWith([
      [115, "link-down", link],
      [150, "link-up", link],
    ]),
    ["vanished: n3"],
  );
});

test("a node that stops during a token loss is not reported as cut off if a link failure between other nodes explains the loss", () => {
  const flap = (nodeName: string): Lines => [
    [98, "link-down", { nodeName, link: 0 }],
    [99, "link-up", { nodeName, link: 0 }],
  ];
  const seen = merged(stall(93, 105), [[105, "node-left", { nodeName: "n3", isTokenLost: true }]]);
  const n3: Lines = [
    [97, "token-lost", { since: 93 }],
    [100, "corosync-lost", ended],
    [101, "corosync-exited", { hasCrashed: false }],
  ];
  const withLinks = merged(seen, [[103, "link-down", { nodeName: "n3", link: 0 }]]);
  assert.deepEqual(told(n3, withLinks), ["isolated: n3", "stopped: n3"]);
  const faults = faultLines(incidentsOf({ n1: merged(withLinks, flap("n2")), n2: merged(withLinks, flap("n1")), n3 }));
  assert.deepEqual(
    faults.filter((line) => line.endsWith(": n3")),
    ["stopped: n3"],
  );
});

test("quorum is not reported as kept if the remaining nodes lose it too before the cut-off node is back", () => {
  const forGood = (seconds: number, peer: string) => before(seconds + 1, cutOff(seconds, peer));
  const [first] = incidentsOf({ n1: merged(gone, forGood(300, "n2")), n2: merged(gone, forGood(300, "n1")), n3: out });
  assert.deepEqual([first?.quorumLost, first?.isKept], [[3], false]);
});

test("a reset is not dated before the time at which others last saw the node join", () => {
  const n3: Lines = [[250, "host-booted", { since: 90, wasStopped: false, monotonicSeconds: 20 }]];
  const reset = faultsOf({ n1: left, n2: left, n3 }).find(({ downtimes }) =>
    downtimes.some(({ kind }) => kind === "reset"),
  );
  assert.equal(reset?.startMs, START_MS + 160_000);
});

test("expected votes that are lowered to get quorum back do not mean that a node was removed", () => {
  const byHand = merged(out, [
    [101, "quorum-gained"],
    [101, "expected-votes-changed", { from: 3, to: 1 }],
  ]);
  assert.deepEqual(told(byHand, gone), ["isolated: n3"]);
});

test("expected votes that fall on a node that has dropped nobody do not mean that a node was removed", () => {
  const n3 = cutOff(100, "n1", "n2");
  const n4: Lines = [[100, "expected-votes-changed", { from: 5, to: 4 }]];
  assert.deepEqual(faultLines(incidentsOf({ n1: left, n2: left, n3, n4 })), ["isolated: n3"]);
});

test("a cut-off node and an unreachable node get separate faults, even if the first drops the second later than the others do", () => {
  const lose = (seconds: number, ...peers: readonly string[]): Lines =>
    merged(
      ...peers.map((nodeName): Lines => [
        [115, "link-down", { nodeName, link: 0 }],
        [seconds, "node-left", { nodeName, isTokenLost: true }],
      ]),
    );
  const n1 = lose(150, "n4", "n5");
  const n5 = lose(166, "n1", "n2", "n3", "n4");
  const nodes = { n1, n2: n1, n3: n1, n4: null, n5 };
  assert.deepEqual(faultLines(incidentsOf(nodes, totemOf(30))).toSorted(), ["isolated: n5", "vanished: n4"]);
});

/** n2 is reset, and is not a member yet 100 s after its boot. Both read their link at these times. */
function toldWhileJoining(links: readonly (readonly [number, "link-up" | "link-down"])[]) {
  const linkTo = (nodeName: string): Lines =>
    links.map(([seconds, kind]) => [seconds, kind, { nodeName, link: 0, since: seconds - 5 }]);
  const n1 = merged(
    watching,
    [
      [115, "link-down", { nodeName: "n2", link: 0 }],
      [166, "node-left", { nodeName: "n2", isTokenLost: true }],
    ],
    linkTo("n2"),
  );
  const n2 = merged(
    watching,
    boot(100, 170),
    [[171, "observation-started", { quorate: false, members: [2] }]],
    linkTo("n1"),
  );
  const cluster = clusterOf({ n1, n2 }, totemOf(30));
  return findIncidents({ ...cluster, nowMs: START_MS + 270_000 })
    .flatMap(({ faults }) => faults)
    .map(({ cause, startMs }) => `${cause} at ${(startMs - START_MS) / 1000}`);
}

test("if a link never comes up after a boot, the network fault is dated halfway through knet's time to bring a link up", () => {
  assert.deepEqual(toldWhileJoining([]), ["reset at 100", `apart at ${171 + (3 * 7.5) / 2}`]);
});

test("a slow join with the link up is not reported as a network fault, and a later link failure gets its own time", () => {
  assert.deepEqual(toldWhileJoining([[190, "link-up"]]), ["reset at 100"]);
  // Before and after the time that a link may take to come up. It is last read as up 5 s before, and knet takes up to 15 s.
  for (const downAt of [205, 225]) {
    assert.deepEqual(
      toldWhileJoining([
        [190, "link-up"],
        [downAt, "link-down"],
      ]),
      ["reset at 100", `apart at ${downAt - 5 - 7.5}`],
    );
  }
});

test("if all nodes are cut off one after another, the headline says that they lost quorum in turn and others kept it", () => {
  const names = ["n1", "n2", "n3"];
  const inTurn = (own: string) =>
    merged(
      ...names.map((victim, index) => {
        const seconds = 100 + 25 * index;
        const lines =
          victim === own ? cutOff(seconds, ...names.filter((name) => name !== own)) : absence(seconds, victim);
        return lines.map(([at, ...rest]): Lines[number] => [Math.min(at, seconds + 5), ...rest]);
      }),
    );
  const [incident = assert.fail()] = incidentsOf({ n1: inTurn("n1"), n2: inTurn("n2"), n3: inTurn("n3") });
  assert.equal(incident.isKept, true);
  assert.match(
    incidentHeadline(incident, shortName),
    /^n1, n2 and n3 lost quorum in turn for up to 5 s; other nodes kept it/,
  );
});

test("from its own journal, a node that boots and reaches nobody is reported as alone, not the other nodes as failed", () => {
  const n3 = merged(
    watching,
    [[100, "corosync-lost", ended]],
    boot(101, 150, true),
    [[151, "corosync-back"]],
    startsAlone(151),
  );
  assert.deepEqual(faultLines(incidentsOf({ n1: null, n2: null, n3 })), ["shut-down: n3", "alone: n3"]);
  const withPeer = merged(n3, [[155, "node-joined", { nodeName: "n2" }]]);
  assert.deepEqual(faultLines(incidentsOf({ n1: null, n2: null, n3: withPeer })), ["shut-down: n3", "vanished: n1"]);
});

const DAY_SECONDS = 86_400;
const spareStopped = before(150, absence(100, "n4", "up"));

test("a recent reboot is chosen as the main incident, not a spare node that has been off for days", () => {
  const later = 3 * DAY_SECONDS;
  const seen = merged(spareStopped, absence(later, "n3", "up"));
  const n3 = merged(spareStopped, [[later, "corosync-lost", ended]], boot(later + 1, later + 55, true), [
    [later + 56, "corosync-back"],
  ]);
  const incidents = findIncidents({
    ...clusterOf({ n1: seen, n2: seen, n3, n4: null }, totemOf(3)),
    nowMs: START_MS + (later + 600) * 1000,
  });
  const main = mainIncident(incidents, { sinceMs: START_MS + 2 * DAY_SECONDS * 1000, nodes: [] });
  assert.deepEqual(faultLines(main ? [main] : []), ["shut-down: n3"]);
});

test("a spare that is first found missing after a reboot does not make that reboot an ongoing incident", () => {
  const n3 = merged(boot(101, 130), [[131, "observation-started", { quorate: true, members: [1, 2, 3] }]]);
  const incidents = incidentsOf({ n1: null, n2: null, n3, n4: null });
  assert.deepEqual(
    incidents.map((each) => [...faultLines([each]), each.endMs === Infinity]),
    [
      ["reset: n3", false],
      ["vanished: n4", true],
    ],
  );
});

test("a node that loses all remaining peers is reported as alone, even if a spare node was already off", () => {
  const n3 = merged(spareStopped, before(950, cutOff(900, "n1", "n2")));
  assert.deepEqual(faultLines(incidentsOf({ n1: null, n2: null, n3, n4: null })), ["seems-stopped: n4", "alone: n3"]);
});
