// It never lies and misses nothing when faults follow each other: each is told once, in order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { mainIncident } from "../../src/why/incidents/selection.ts";
import { headline } from "../../src/why/text/headline.ts";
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
} from "./journals.ts";

const incidentsOf = (nodes: Nodes, totem = totemOf(3)) =>
  findIncidents(clusterOf(nodes, totem));
const faultsOf = (nodes: Nodes) =>
  incidentsOf(nodes).flatMap(({ faults }) => faults);
/** By what n3 recorded, and what the other two did. */
const told = (n3: Lines, seen: Lines) =>
  faultLines(incidentsOf({ n1: seen, n2: seen, n3 }));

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
const startsAlone = (seconds: number): Lines => [
  [seconds, "observation-started", { quorate: false, members: [3] }],
];

test("a stop soon after a reset is not a second reset", () => {
  const n3 = merged(boot(92, 150), [[168, "corosync-lost", ended]]);
  assert.deepEqual(told(n3, merged(left, absence(168, "n3", "up"))), [
    "reset: n3",
    "stopped: n3",
  ]);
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

test("each boot of a node that stays out is reported", () => {
  assert.deepEqual(told(merged(out, boot(110, 130), boot(140, 170)), gone), [
    "isolated: n3, reset: n3",
    "reset: n3",
  ]);
});

test("a node that saw its links fail before it froze was cut off first", () => {
  const n3 = merged(before(99, out), [
    [130, "corosync-paused", { seconds: 31 }],
  ]);
  assert.deepEqual(told(n3, left), ["isolated: n3", "paused: n3"]);
});

test("a node is not said to have gone down while others still saw it", () => {
  const [fault, another] = faultsOf({ n1: left, n2: left, n3: boot(10, 150) });
  assert.equal(fault?.cause, "vanished");
  assert.equal(fault.startMs, START_MS + 93_400);
  assert.equal(another, undefined);
});

test("an exporter that was stopped while corosync ran proves no clean shutdown", () => {
  const [fault] = faultsOf({
    n1: gone,
    n2: gone,
    n3: merged(out, boot(110, 150, true)),
  });
  assert.deepEqual(
    fault?.boots.map(({ kind }) => kind),
    ["rebooted"],
  );
});

test("a node is back when it has quorum, not when it has booted or met another", () => {
  const lines = (peer: string) =>
    merged(boot(90, 150), [
      [160, "node-joined", { nodeName: peer }],
      [400, "quorum-gained"],
    ]);
  assert.equal(
    faultsOf({ n1: lines("n2"), n2: lines("n1") })[0]?.endMs,
    START_MS + 400_000,
  );
});

test("a node that boots and does not reach the others has a second fault", () => {
  assert.deepEqual(
    told(
      merged(watching, boot(92, 150), startsAlone(151)),
      merged(watching, gone),
    ),
    ["reset: n3", "isolated: n3"],
  );
});

test("two nodes that lost each other do not explain why a third reaches neither after its boot", () => {
  const cutFrom = (peer: string) =>
    merged(watching, gone, before(250, cutOff(200, peer)));
  const n3 = merged(watching, boot(92, 300), startsAlone(301));
  const meets = (nodeName: string): Lines => [
    [303, "node-joined", { nodeName }],
    [303, "link-up", { nodeName, link: 0 }],
  ];
  assert.deepEqual(
    faultLines(incidentsOf({ n1: cutFrom("n2"), n2: cutFrom("n1"), n3 })),
    ["reset: n3", "apart: n1 n2", "apart: n1 n2 n3"],
  );
  assert.deepEqual(
    faultLines(
      incidentsOf({
        n1: merged(cutFrom("n2"), meets("n3")),
        n2: cutFrom("n1"),
        n3: merged(n3, meets("n1")),
      }),
    ),
    ["reset: n3", "apart: n1 n2"],
  );
});

test("nodes that take some seconds to meet after a start are not blamed for one that stays apart", () => {
  const starts = (id: number): Lines => [
    [100, "observation-started", { quorate: false, members: [id] }],
  ];
  const meets = (nodeName: string): Lines => [
    [107, "node-joined", { nodeName }],
  ];
  const nodes = {
    n1: merged(starts(1), meets("n2")),
    n2: merged(starts(2), meets("n1")),
    n3: starts(3),
  };
  assert.deepEqual(faultLines(incidentsOf(nodes, totemOf(3, "udpu"))), [
    "isolated: n3",
  ]);
});

test("a node that nobody saw leave is reported while it is missing", () => {
  const seen: Lines = [
    [100, "observation-started", { quorate: true, members: [1, 2] }],
  ];
  assert.deepEqual(faultLines(incidentsOf({ n1: seen, n2: seen, n3: null })), [
    "vanished: n3",
  ]);
});

test("a link that does not come back with its node is a fault of its own", () => {
  const seen = merged(left, [[98, "link-down", { nodeName: "n3", link: 1 }]]);
  assert.deepEqual(
    faultLines(
      incidentsOf(
        { n1: seen, n2: seen, n3: boot(92, 150) },
        totemOf(3, "knet", [0, 1]),
      ),
    ),
    ["reset: n3", "link: n3"],
  );
});

test("if links fail between a few nodes and the rest, the few are named", () => {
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

test("journals that contradict each other leave the cause open", () => {
  const doubts = (n3: Lines, seen: Lines) =>
    faultsOf({ n1: seen, n2: seen, n3 }).map(({ cause, uncertainty }) => [
      cause,
      uncertainty,
    ]);
  assert.deepEqual(doubts(watching, merged(watching, left)), [
    ["vanished", "not-noticed"],
  ]);
  assert.deepEqual(doubts(merged(watching, boot(100, 400)), watching), [
    ["vanished", "not-missed"],
  ]);
});

test("a stall during which a node left is not reported as one in which no node left", () => {
  const n1 = merged(stall(100, 166), [[166, "node-left", { nodeName: "n2" }]]);
  const [incident] = incidentsOf(
    { n1, n2: [[125, "corosync-lost", ended]] },
    totemOf(30, "udpu"),
  );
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
  const main = mainIncident(incidentsOf({ n1: seen, n2: seen, n3 }), {
    sinceMs: 0,
    nodes: [],
  });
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

test("if a cut heals while corosync forms a membership, the node without links is named, even if another ended up alone", () => {
  const cut = merged(stall(92, 100), briefLinkLoss("n1", "n2"));
  for (const seconds of [0.1, 5])
    assert.deepEqual(toldIfAlone(seconds, briefLinkLoss("n3"), cut), [
      "isolated: n3",
    ]);
  const path = merged(stall(92, 100), briefLinkLoss("n1"));
  assert.deepEqual(toldIfAlone(5, [], path), ["path: n1 n3"]);
});

test("nodes that part for a moment when the fault of a third ends are not blamed", () => {
  const paused: Lines = [[100, "corosync-paused", { seconds: 8.5 }]];
  assert.deepEqual(toldIfAlone(0.1, briefLinkLoss("n3"), paused), [
    "paused: n3",
  ]);
  assert.deepEqual(toldIfAlone(0.1, briefLinkLoss("n3"), null), [
    "vanished: n3",
  ]);
});

test("the last link to a silent node may have gone down with that node", () => {
  const n1 = merged(watching, briefLinkLoss("n2"));
  const toldWith = (links: readonly number[], n2: Lines | null) =>
    faultLines(incidentsOf({ n1, n2 }, totemOf(30, "knet", links)));
  assert.deepEqual(toldWith([0], null), ["interrupted: n1 n2"]);
  assert.deepEqual(toldWith([0], watching), ["link: n1 n2"]);
  assert.deepEqual(toldWith([0, 1], null), ["link: n1 n2"]);
});

test("the links to a silent node are not blamed if all of them fail soon after another fault", () => {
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
  assert.deepEqual(faultLines(incidentsOf({ n1, n2: null, n3: null }, totem)), [
    "reset: n1",
  ]);
});

test("a node that has rejoined after a pause still recognizes the clean stop of another", () => {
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
  assert.deepEqual(faultLines(incidentsOf({ n1, n2 })), [
    "paused: n1",
    "stopped: n2",
  ]);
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
  return Object.fromEntries(
    [1, 2, 3, 4, 5].map((id) => [`n${id}`, merged(linesOf(id))]),
  );
}

test("a node that reaches others, but has not joined them yet, is not cut off", () => {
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
  assert.deepEqual(faultLines(incidentsOf(nodes)), [
    "split: n3 n4",
    "split: n1 n2",
  ]);
});

test("a silent node whose link was never read is put on neither side of a split", () => {
  const n1 = merged(
    [[1, "observation-started", { quorate: true, members: [1, 2] }]],
    absence(100, "n2"),
  );
  const n2 = merged(before(50, absence(10, "n3")), absence(100, "n1"));
  assert.deepEqual(faultLines(incidentsOf({ n1, n2, n3: null })), [
    "vanished: n3",
    "apart: n1 n2",
  ]);
});

test("a boot is not attached to a fault if another fault came in between", () => {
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
  assert.deepEqual(told(n3, absence(100, "n3", "up")), [
    "stopped: n3",
    "hung: n3",
    "reset: n3",
  ]);
});

test("a node that is cut off, and then loses one that rejoins the others, is cut off once", () => {
  const nodes = fiveNodes(
    { sides: [[3], [1, 4, 5]], links: [97, 155], members: [100, 170] },
    { sides: [[3], [2]], links: [97, 148], members: [100, 149] },
    { sides: [[2], [1, 4, 5]], links: [144, 220], members: [150, 221] },
    { sides: [[3], [2]], links: [160, 220], members: [165, 221] },
  );
  assert.deepEqual(faultLines(incidentsOf(nodes)), [
    "isolated: n3",
    "isolated: n2",
  ]);
});

test("a cut is dated by the last sign of its links at either end, if the token had stopped for an earlier fault", () => {
  const linksDown = (since: number, ...peers: readonly string[]): Lines =>
    peers.map((nodeName) => [
      since + 5,
      "link-down",
      { nodeName, link: 0, since },
    ]);
  const drops = (...peers: readonly string[]): Lines =>
    peers.map((nodeName) => [
      166,
      "node-left",
      { nodeName, isTokenLost: true },
    ]);
  const seen = merged(stall(100, 166), linksDown(138, "n3"), drops("n3", "n4"));
  const n3 = merged(
    stall(100, 166),
    linksDown(128, "n1", "n2"),
    drops("n1", "n2", "n4"),
  );
  const n4: Lines = [[100, "corosync-lost", ended]];
  const cut = incidentsOf({ n1: seen, n2: seen, n3, n4 }, totemOf(30))
    .flatMap(({ faults }) => faults)
    .find(({ cause }) => cause === "isolated");
  // The others read its links as up at 138 s, and knet notices a failure within 15 s: this is the middle of that time.
  assert.equal(cut?.startMs, START_MS + 130_500);
});

test("a fault is not dated by a link that its node still read as up after it had been dropped", () => {
  const seen = merged(stall(100, 166), [
    [115, "link-down", { nodeName: "n3", link: 0, since: 110 }],
    [166, "node-left", { nodeName: "n3", isTokenLost: true }],
  ]);
  const n3 = ["n1", "n2"].map<Lines[number]>((nodeName) => [
    205,
    "link-down",
    { nodeName, link: 0, since: 200 },
  ]);
  const faults = incidentsOf({ n1: seen, n2: seen, n3 }, totemOf(30))
    .flatMap(({ faults }) => faults)
    .map(({ cause, startMs }) => [cause, startMs]);
  assert.deepEqual(faults, [["vanished", START_MS + 100_000]]);
});

test("a clean shutdown that the others noticed only by their timeouts is no crash", () => {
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

test("an exit that cost the token is a crash although a shutdown follows some seconds later", () => {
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
  const drop = merged(stall(100, 204), [
    [204, "node-left", { nodeName: "n3", isTokenLost: true }],
  ]);
  const causeWith = (links: Lines) => {
    const seen = merged(drop, links);
    return faultLines(
      incidentsOf({ n1: seen, n2: seen, n3: null }, totemOf(30)),
    );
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

test("a node that stops during a stall was not cut off if links failed between others", () => {
  const flap = (nodeName: string): Lines => [
    [98, "link-down", { nodeName, link: 0 }],
    [99, "link-up", { nodeName, link: 0 }],
  ];
  const seen = merged(stall(93, 105), [
    [105, "node-left", { nodeName: "n3", isTokenLost: true }],
  ]);
  const n3: Lines = [
    [97, "token-lost", { since: 93 }],
    [100, "corosync-lost", ended],
    [101, "corosync-exited", { hasCrashed: false }],
  ];
  const withLinks = merged(seen, [
    [103, "link-down", { nodeName: "n3", link: 0 }],
  ]);
  assert.deepEqual(told(n3, withLinks), ["isolated: n3", "stopped: n3"]);
  const faults = faultLines(
    incidentsOf({
      n1: merged(withLinks, flap("n2")),
      n2: merged(withLinks, flap("n1")),
      n3,
    }),
  );
  assert.deepEqual(
    faults.filter((line) => line.endsWith(": n3")),
    ["stopped: n3"],
  );
});

test("other nodes have not kept quorum if they lose it before the first is back", () => {
  const forGood = (seconds: number, peer: string) =>
    before(seconds + 1, cutOff(seconds, peer));
  const [first] = incidentsOf({
    n1: merged(gone, forGood(300, "n2")),
    n2: merged(gone, forGood(300, "n1")),
    n3: out,
  });
  assert.deepEqual([first?.quorumLost, first?.isKept], [[3], false]);
});

test("a reset is not dated before the time at which others last saw the node join", () => {
  const n3: Lines = [
    [
      250,
      "host-booted",
      { since: 90, wasStopped: false, monotonicSeconds: 20 },
    ],
  ];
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
  assert.deepEqual(faultLines(incidentsOf({ n1: left, n2: left, n3, n4 })), [
    "isolated: n3",
  ]);
});

test("a node that is cut off is not put on the side of a peer that it merely drops late", () => {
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
  assert.deepEqual(faultLines(incidentsOf(nodes, totemOf(30))).toSorted(), [
    "isolated: n5",
    "vanished: n4",
  ]);
});

/** n2 is reset, and is not a member yet 100 s after its boot. Both read their link at these times. */
function toldWhileJoining(
  links: readonly (readonly [number, "link-up" | "link-down"])[],
) {
  const linkTo = (nodeName: string): Lines =>
    links.map(([seconds, kind]) => [
      seconds,
      kind,
      { nodeName, link: 0, since: seconds - 5 },
    ]);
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

test("a link that never comes up after a boot is dated to the middle of the time that knet needs to bring it up", () => {
  assert.deepEqual(toldWhileJoining([]), [
    "reset at 100",
    `apart at ${171 + (3 * 7.5) / 2}`,
  ]);
});

test("the network is blamed for a slow join only from when the link is down again", () => {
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

test("nodes that are cut off in turn have not all been without quorum", () => {
  const names = ["n1", "n2", "n3"];
  const inTurn = (own: string) =>
    merged(
      ...names.map((victim, index) => {
        const seconds = 100 + 25 * index;
        const lines =
          victim === own
            ? cutOff(seconds, ...names.filter((name) => name !== own))
            : absence(seconds, victim);
        return lines.map(([at, ...rest]): Lines[number] => [
          Math.min(at, seconds + 5),
          ...rest,
        ]);
      }),
    );
  const [incident = assert.fail()] = incidentsOf({
    n1: inTurn("n1"),
    n2: inTurn("n2"),
    n3: inTurn("n3"),
  });
  assert.equal(incident.isKept, true);
  assert.match(
    headline(incident, shortName),
    /^n1, n2 and n3 lost quorum in turn for up to 5 s; other nodes kept it/,
  );
});

test("a node that boots and reaches nobody does not blame the others", () => {
  const n3 = merged(
    watching,
    [[100, "corosync-lost", ended]],
    boot(101, 150, true),
    [[151, "corosync-back"]],
    startsAlone(151),
  );
  assert.deepEqual(faultLines(incidentsOf({ n1: null, n2: null, n3 })), [
    "shut-down: n3",
    "alone: n3",
  ]);
  const withPeer = merged(n3, [[155, "node-joined", { nodeName: "n2" }]]);
  assert.deepEqual(
    faultLines(incidentsOf({ n1: null, n2: null, n3: withPeer })),
    ["shut-down: n3", "vanished: n1"],
  );
});

const DAY_SECONDS = 86_400;
const spareStopped = before(150, absence(100, "n4", "up"));

test("a spare that has been off for days does not hide a later reboot", () => {
  const later = 3 * DAY_SECONDS;
  const seen = merged(spareStopped, absence(later, "n3", "up"));
  const n3 = merged(
    spareStopped,
    [[later, "corosync-lost", ended]],
    boot(later + 1, later + 55, true),
    [[later + 56, "corosync-back"]],
  );
  const incidents = findIncidents({
    ...clusterOf({ n1: seen, n2: seen, n3, n4: null }, totemOf(3)),
    nowMs: START_MS + (later + 600) * 1000,
  });
  const main = mainIncident(incidents, {
    sinceMs: START_MS + 2 * DAY_SECONDS * 1000,
    nodes: [],
  });
  assert.deepEqual(faultLines(main ? [main] : []), ["shut-down: n3"]);
});

test("a spare that is first found missing after a reboot does not make that reboot an ongoing incident", () => {
  const n3 = merged(boot(101, 130), [
    [131, "observation-started", { quorate: true, members: [1, 2, 3] }],
  ]);
  const incidents = incidentsOf({ n1: null, n2: null, n3, n4: null });
  assert.deepEqual(
    incidents.map((each) => [...faultLines([each]), each.endMs === Infinity]),
    [
      ["reset: n3", false],
      ["vanished: n4", true],
    ],
  );
});

test("a node that loses all others is alone, also if a spare was off before", () => {
  const n3 = merged(spareStopped, before(950, cutOff(900, "n1", "n2")));
  assert.deepEqual(
    faultLines(incidentsOf({ n1: null, n2: null, n3, n4: null })),
    ["seems-stopped: n4", "alone: n3"],
  );
});
