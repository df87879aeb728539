// It never lies, whatever a clock did. Journals are written in true time, and then read from the clocks of n2.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import type { IncidentDocument } from "../../src/api/incidents.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import type { NodeRecord } from "../../src/why/records.ts";
import {
  clusterOf,
  ended,
  type Lines,
  merged,
  recorded,
  shortName,
  stall,
  START_MS,
  totemOf,
} from "../helpers/journals.ts";

/** By true time, in seconds. */
interface Clocks {
  readonly wall: (at: number) => number;
  /** Missing in old journals. */
  readonly monotonic?: (at: number) => number;
}

const NOW = 1000;
const right = (at: number) => at;

function recordOf(lines: Lines, { wall, monotonic }: Clocks): NodeRecord {
  const read = lines.map(([at, kind, { since, ringId, ...fields } = {}]): Lines[number] => {
    const isBoot = kind === "host-booted";
    return [
      wall(at),
      kind,
      {
        ...fields,
        ...(typeof since === "number" && { since: isBoot ? wall(since) : wall(at) - at + since }),
        ...(monotonic && { monotonicSeconds: monotonic(at) }),
        ...(monotonic && ringId !== undefined && { ringId }),
        ...(monotonic && isBoot && { sinceMonotonicSeconds: monotonic(Number(since)) }),
      },
    ];
  });
  return {
    journal: recorded(read),
    isTruncated: false,
    clockOffsetMs: (wall(NOW) - NOW) * 1000,
    ...(monotonic && { monotonicZeroMs: START_MS + (wall(NOW) - monotonic(NOW)) * 1000 }),
    view: undefined,
  };
}

function incidentsOf(
  n1: Lines,
  n2: Lines,
  clocks: Clocks,
  clocksOfN1: Clocks = { wall: right, monotonic: right },
  transport = "udpu",
  isTwoNode = false,
): readonly IncidentDocument[] {
  const records = new Map([
    [1, recordOf(n1, clocksOfN1)],
    [2, recordOf(n2, clocks)],
  ]);
  const cluster = {
    ...clusterOf({ n1: null, n2: null }, totemOf(3, transport), isTwoNode),
    records,
    nowMs: START_MS + NOW * 1000,
  };
  return findIncidents(cluster).map((incident) => incidentDocument(incident, shortName));
}

function told(...cluster: Parameters<typeof incidentsOf>): readonly string[] {
  const seconds = (ms: number | null) => (ms === null ? "" : Math.round((ms - START_MS) / 1000));
  return incidentsOf(...cluster)
    .flatMap(({ faults }) => faults)
    .map(({ cause, startMs, endMs, undated = [] }) =>
      [`${cause} ${seconds(startMs)}-${seconds(endMs)}`, ...undated.map((part) => `undated ${part.cause}`)].join(", "),
    );
}

const meets = (at: number, nodeName: string): Lines => [[at, "node-joined", { nodeName, ringId: `1.${at}` }]];
const begins = (peer: string): Lines => [
  [5, "observation-started", { quorate: true, members: [] }],
  ...meets(10, peer),
];
const misses = (peer: string, from: number, until: number) =>
  merged(
    stall(from, from + 7),
    [[from + 7, "node-left", { nodeName: peer, isTokenLost: true, ringId: `${peer}.${from}` }]],
    meets(until, peer),
  );
/** n2 leaves cleanly at 90 s. */
const seesStopUntil = (until: number) =>
  merged(begins("n2"), [[90, "node-left", { nodeName: "n2", isTokenLost: false }]], meets(until, "n2"));

const seen = merged(begins("n2"), misses("n2", 100, 160));
const reset = merged(begins("n1"), [[155, "host-booted", { since: 95, wasStopped: false }]], meets(160, "n1"));

test("random steps of a node's wall clock change neither the causes nor the times that are reported", () => {
  const n1 = merged(seen, misses("n2", 300, 340), misses("n2", 500, 560));
  const n2 = merged(
    reset,
    misses("n1", 300, 340),
    [
      [500, "corosync-lost", ended],
      [558, "corosync-back"],
    ],
    meets(560, "n1"),
  );
  const step = fc.record({ from: fc.nat(600), by: fc.constantFrom(-18_000, -90, -5, 40, 60, 7200) });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 4 }), (steps) => {
      const wall = (at: number) => steps.reduce((sum, { from, by }) => sum + (at >= from ? by : 0), at);
      const monotonic = (at: number) => (at < 150 ? at : at - 150);
      assert.deepEqual(told(n1, n2, { wall, monotonic }), ["reset 100-160", "apart 300-340", "crashed 500-560"]);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test("a reset is dated correctly if the host boots with its clock five hours behind, even without monotonic timestamps", () => {
  const wall = (at: number) => (at > 150 && at < 200 ? at - 18_000 : at);
  assert.deepEqual(told(seen, reset, { wall }), ["reset 100-160"]);
});

test("a clock that is 70 s behind only since the last boot does not shift the reset before that boot", () => {
  const n1 = merged(seen, misses("n2", 163, 200));
  const n2 = merged(
    [
      [5, "observation-started", { quorate: true, members: [1, 2] }],
      [155, "host-booted", { since: 95, wasStopped: false }],
      [163, "corosync-lost", ended],
      [198, "corosync-back"],
    ],
    meets(160, "n1"),
    meets(200, "n1"),
  );
  const wall = (at: number) => (at > 150 ? at - 70 : at);
  assert.deepEqual(told(n1, n2, { wall, monotonic: right }), ["reset 100-160", "crashed 163-200"]);
});

/** It stands still from 100 s to 158 s. */
const stopping = (at: number) => (at < 100 ? at : at - 58);
const corrected = (at: number) => (at < 200 ? stopping(at) : at);

test("a pause is reported if a node's clock fell behind by as long as the node was absent, even if the clock was corrected later", () => {
  for (const wall of [stopping, corrected]) {
    assert.deepEqual(told(seen, begins("n1"), { wall, monotonic: stopping }), ["paused 100-160"]);
  }
});

test("a pause that stopped a node's clock is still reported after that node has rebooted", () => {
  const n2 = merged(begins("n1"), [[355, "host-booted", { since: 295, wasStopped: false }]], meets(360, "n1"));
  const monotonic = (at: number) => (at < 350 ? stopping(at) : at - 350);
  assert.deepEqual(told(merged(seen, misses("n2", 300, 360)), n2, { wall: corrected, monotonic }), [
    "paused 100-160",
    "reset 300-360",
  ]);
});

test("a power failure of all nodes is reported as one fault, although one node's clock was behind from an earlier pause", () => {
  const boots = (peer: string) => merged([[355, "host-booted", { since: 295, wasStopped: false }]], meets(360, peer));
  const n2 = merged(begins("n1"), [[160, "ring-renewed", { ringId: "1.160" }]], boots("n1"));
  const untilBoot = (clock: typeof right): Clocks => ({
    wall: (at) => (at < 350 ? clock(at) : at),
    monotonic: (at) => (at < 350 ? clock(at) : at - 350),
  });
  assert.deepEqual(told(merged(seen, boots("n2")), n2, untilBoot(stopping), untilBoot(right)), [
    "paused 100-160",
    "power-failure 295-360",
  ]);
});

test("a node's pause is reported although its only peer's exporter was down when the pause began", () => {
  const n1 = merged(
    begins("n2"),
    [
      [130, "exporter-started", { since: 101 }],
      [130, "node-left", { since: 101, nodeName: "n2" }],
      [130, "observation-started", { since: 101, quorate: true, members: [1] }],
    ],
    meets(160, "n2"),
  );
  assert.match(told(n1, begins("n1"), { wall: stopping, monotonic: stopping }).join(), /^paused (9\d|100)-160$/);
});

test("an exit of corosync near a pause of the host is reported without a time, unless a peer's link events show which came first", () => {
  const n2 = merged(
    begins("n1"),
    [
      [159, "corosync-lost", ended],
      [298, "corosync-back"],
    ],
    meets(300, "n1"),
  );
  const link = { nodeName: "n2", link: 0 };
  const n1 = merged(begins("n2"), misses("n2", 100, 300), [
    [104, "link-down", { ...link, since: 99 }],
    [300, "link-up", { ...link, since: 295 }],
  ]);
  const clocks = { wall: stopping, monotonic: stopping };
  const toldWith = (more: Lines) => told(merged(n1, more), n2, clocks, undefined, "knet");
  assert.deepEqual(toldWith([]), ["vanished 100-300, undated ended"]);
  assert.deepEqual(
    toldWith([
      [162, "link-up", { ...link, since: 157 }],
      [162, "link-down", { ...link, since: 157 }],
    ]),
    ["paused 100-300", "ended 159-300"],
  );
});

test("if a pause covers only a part of a node's absence, no definite cause is given for the absence", () => {
  const n1 = merged(begins("n2"), misses("n2", 100, 400));
  const n2 = merged(begins("n1"), misses("n1", 158, 400));
  assert.deepEqual(told(n1, n2, { wall: stopping, monotonic: stopping }), ["vanished 100-400"]);
});

test("a quorum loss that a pause may have prolonged is reported with its shortest and its longest possible duration", () => {
  function lengths(lostAt: number) {
    const n1 = merged(begins("n2"), misses("n2", 100, 400));
    const n2 = merged(begins("n1"), misses("n1", 158, 400), [
      [lostAt, "quorum-lost"],
      [400, "quorum-gained"],
    ]);
    const [incident] = incidentsOf(n1, n2, { wall: stopping, monotonic: stopping });
    return [incident?.lostMs, incident?.maxLostMs];
  }
  assert.deepEqual(lengths(165), [235_000, 293_000]);
  assert.deepEqual(lengths(390), [10_000, 68_000]);
});

test("an exit of corosync at an unknown time does not lead to a report that all nodes were down", () => {
  const down = (from: number, until: number): Lines => [
    [from, "corosync-lost", ended],
    [until, "corosync-back"],
  ];
  const n1 = merged(begins("n2"), misses("n2", 100, 400), down(110, 150));
  const n2 = merged(begins("n1"), down(159, 398), meets(400, "n1"));
  const incidents = incidentsOf(n1, n2, { wall: stopping, monotonic: stopping });
  assert.deepEqual(
    incidents.map(({ impact, outageMs, headline }) => [impact, outageMs, headline]),
    [["quorum-lost", null, "n1 had no quorum for 40 s; no data from n2; the cluster was also blocked for 7 s"]],
  );
});

test("a pause while corosync was stopped is reported without a time", () => {
  const n1 = seesStopUntil(400);
  const n2 = merged(
    begins("n1"),
    [
      [90, "corosync-lost", ended],
      [398, "corosync-back"],
    ],
    meets(400, "n1"),
  );
  assert.deepEqual(told(n1, n2, { wall: stopping, monotonic: stopping }), ["stopped 90-400, undated paused"]);
});

test("a shutdown is reported without a time if a peer saw the node running after the recorded time", () => {
  const n2 = merged(
    begins("n1"),
    [
      [159, "corosync-lost", ended],
      [295, "host-booted", { since: 160, wasStopped: true }],
      [298, "corosync-back"],
    ],
    meets(300, "n1"),
  );
  const link = { nodeName: "n2", link: 0 };
  const n1 = merged(begins("n2"), misses("n2", 100, 300), [
    [104, "link-down", { ...link, since: 99 }],
    [162, "link-up", { ...link, since: 157 }],
    [162, "link-down", { ...link, since: 157 }],
    [300, "link-up", { ...link, since: 295 }],
  ]);
  const clocks: Clocks = {
    wall: (at) => (at < 290 ? stopping(at) : at),
    monotonic: (at) => (at < 290 ? stopping(at) : at - 290),
  };
  assert.deepEqual(told(n1, n2, clocks, undefined, "knet"), ["vanished 100-300, undated shut-down"]);
});

test("a shutdown keeps its time if a link comes up just before the exporter records the next boot", () => {
  const n2 = merged(
    begins("n1"),
    [
      [100, "corosync-lost", ended],
      [295, "host-booted", { since: 101, wasStopped: true }],
      [295, "corosync-back"],
    ],
    meets(300, "n1"),
  );
  const link = { nodeName: "n2", link: 0 };
  const n1 = merged(begins("n2"), meets(300, "n2"), [
    [100, "node-left", { nodeName: "n2", isTokenLost: false }],
    [104, "link-down", { ...link, since: 99 }],
    [290, "link-up", { ...link, since: 285 }],
    [600, "link-down", { ...link, since: 595 }],
  ]);
  const clocks: Clocks = { wall: right, monotonic: (at) => (at < 280 ? at : at - 280) };
  assert.equal(told(n1, n2, clocks, undefined, "knet")[0], "shut-down 100-300");
});

test("a node is not said to have kept quorum while it may have been paused", () => {
  const n1 = merged(begins("n2"), misses("n2", 100, 400), [
    [107, "quorum-lost"],
    [400, "quorum-gained"],
  ]);
  const n2 = merged(begins("n1"), misses("n1", 158, 400));
  const [incident] = incidentsOf(n1, n2, { wall: stopping, monotonic: stopping });
  assert.equal(incident?.isKept, false);
});

test("no split brain is reported for a time in which a node may have been paused", () => {
  function impactIfApartFor(seconds: number) {
    const n1 = merged(begins("n2"), misses("n2", 100, 400), [
      [107 + seconds, "corosync-lost", ended],
      [398, "corosync-back"],
    ]);
    const n2 = merged(begins("n1"), misses("n1", 158, 400));
    const clocks = { wall: stopping, monotonic: stopping };
    return incidentsOf(n1, n2, clocks, undefined, "udpu", true)[0]?.impact;
  }
  assert.notEqual(impactIfApartFor(50), "split-brain");
  assert.equal(impactIfApartFor(70), "split-brain");
});

test("the network is not blamed for a time in which a node may have been paused", () => {
  const n1 = merged(begins("n2"), [[91, "node-left", { nodeName: "n2", isTokenLost: false }]], meets(168, "n2"));
  const restart = (at: number): Lines => [
    [at, "corosync-back"],
    [at, "observation-started", { quorate: false, members: [2] }],
  ];
  const n2 = merged(
    begins("n1"),
    [[91, "corosync-lost", ended]],
    restart(95),
    [[162, "corosync-lost", ended]],
    restart(166),
    meets(168, "n1"),
  );
  assert.doesNotMatch(told(n1, n2, { wall: stopping, monotonic: stopping }).join(), /apart/);
});

test("a clock that is set forward while corosync is stopped is not reported as a pause", () => {
  const n1 = seesStopUntil(300);
  const n2 = merged(
    begins("n1"),
    [
      [90, "corosync-lost", ended],
      [120, "corosync-back"],
      [200, "corosync-lost", ended],
      [295, "host-booted", { since: 201, wasStopped: true }],
      [298, "corosync-back"],
    ],
    meets(300, "n1"),
  );
  const clocks: Clocks = {
    wall: (at) => (at > 150 && at < 290 ? at + 40 : at),
    monotonic: (at) => (at < 290 ? at : at - 290),
  };
  assert.doesNotMatch(told(n1, n2, clocks).join(), /paused/);
});

test("clock drift is not reported as a pause, even if it is corrected in one step", () => {
  // Each difference is within the margin of a busy host, but not their sum.
  const clock = (at: number) => at + (at < 150 ? 3.4 : at < 500 ? 1.9 : 0);
  const parts = (peer: string) => merged(begins(peer), misses(peer, 100, 160));
  const clocks = { wall: clock, monotonic: clock };
  assert.match(told(parts("n2"), parts("n1"), clocks).join(), /^apart [\d-]+$/);
});

test("clocks that are all set forward are not reported as a pause", () => {
  const wall = (at: number) => (at < 900 ? at - 58 : at);
  const n2 = merged(begins("n1"), misses("n1", 100, 160));
  const clocks = { wall, monotonic: right };
  assert.deepEqual(told(seen, n2, clocks, clocks), ["apart 100-160"]);
});

test("a reset is reported without a time if the node's clock was wrong and it joined no ring in that boot", () => {
  const n1 = merged(begins("n2"), [[100, "node-left", { nodeName: "n2", isTokenLost: false }]], meets(360, "n2"));
  const n2 = merged(
    begins("n1"),
    [
      [100, "corosync-lost", ended],
      [155, "host-booted", { since: 101, wasStopped: true }],
      [156, "corosync-back"],
      [355, "host-booted", { since: 160, wasStopped: false }],
    ],
    meets(360, "n1"),
  );
  const wall = (at: number) => (at > 150 && at < 300 ? at + 7200 : at);
  assert.deepEqual(told(n1, n2, { wall, monotonic: (at) => at % 150 }), ["shut-down 100-360, undated reset"]);
});
