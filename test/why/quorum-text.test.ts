// The text says which running nodes lost quorum and for how long, whatever else was worse.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { explainIncident } from "../../src/why/text/text.ts";
import {
  absence,
  before,
  clusterOf,
  cutOff,
  ended,
  type Lines,
  merged,
  shortName,
  totemOf,
} from "../helpers/journals.ts";
import { play, recordsOf, reportOf, type Step } from "./simulated-cluster.ts";

const ALL = [1, 2, 3];

const prose = (text: string) => text.replace(/\s+/g, " ");
const said = (size: number, ...steps: readonly Step[]) => reportOf(recordsOf(play(size, steps)));

/** What is said if n3 is cut off for good at 100 s, and records this afterwards. */
function saidOfCut(later: Lines): string {
  const gone = before(150, absence(100, "n3"));
  const n3 = merged(before(150, cutOff(100, "n1", "n2")), later);
  return prose(reportOf(clusterOf({ n1: gone, n2: gone, n3 }, totemOf(3))));
}

// In this file, a reset comes up to 10 s after the last record, so a loss of 57 s may have lasted 63 s.
const deadSwitch = (all: readonly number[]): readonly Step[] => [
  [0, "cut", all],
  [57, "reset", all],
  [60, "start", all],
];

test("if the switch dies and watchdogs reset all nodes, the loss of quorum is told beside the outage", () => {
  assert.match(
    prose(said(3, ...deadSwitch(ALL), [1, "heal", ALL])),
    /UTC No node had quorum for 125 s\. All nodes were down for a part of that time .* All nodes lost quorum for up to 63 s, until they/,
  );
});

test("nodes that boot while the switch is still dead are reported as without quorum, for as long as they are", () => {
  assert.match(
    prose(said(3, ...deadSwitch(ALL))),
    /12:01:47 All nodes lost quorum .* 12:03:51 All nodes have been without quorum since .* \(still going on\)\.$/,
  );
  assert.match(
    prose(said(3, ...deadSwitch(ALL), [300, "heal", ALL])),
    /12:03:51 All nodes were without quorum for up to 5 min 0 s after corosync started again, and then regained it\.$/,
  );
});

test("a reset for lack of quorum is told after the loss, however long the watchdog takes", () => {
  const afterSeconds = (seconds: number) =>
    prose(said(3, [0, "shut down", [1, 2]], [seconds, "reset", [3]], [30, "start", ALL]));
  assert.match(
    afterSeconds(55),
    /12:01:40 n3 lost quorum for up to 60 s, until it went down\..* 12:02:30 n3 went down/,
  );
  assert.match(
    afterSeconds(75),
    /12:01:40 n3 lost quorum for up to 80 s, until it went down\..* 12:02:50 n3 went down/,
  );
});

test("if the switch is back for all ports but one, only that node is said to be still without quorum", () => {
  const text = prose(said(3, [0, "cut", ALL], [20, "heal", [1, 2]]));
  assert.match(text, /UTC No node had quorum for 20 s\. n3 lost quorum \(still going on\)/);
  assert.match(text, /n1 and n2 lost quorum for up to 20 s, and then regained it\./);
});

test("a loss of quorum ends when corosync stops, although the node has quorum again only after the next start", () => {
  // This is what "pcs cluster destroy --all" and a new setup leave in the journals.
  const { journals } = play(3, [
    [0, "stop", [1, 2]],
    [0.1, "stop", [3]],
    [240, "start", [3]],
    [60, "start", [1, 2]],
  ]);
  assert.doesNotMatch(reportOf(recordsOf({ nodeIds: ALL, journals })), /(lost|without) quorum/);
  // Without the journal of n1, as after its replacement, nothing shows that all nodes were down.
  const { n2 = [], n3 = [] } = journals;
  assert.match(
    reportOf(recordsOf({ nodeIds: ALL, journals: { n2, n3 } })),
    /^ {2}n2 and n3 had no quorum for 5 min 0 s; no data from n1$.* n3 lost quorum, until corosync stopped there/ms,
  );
});

test("a short loss before a clean stop is told if a failure caused it", () => {
  assert.match(
    said(3, [0, "cut", ALL], [5, "stop", ALL]),
    /All nodes lost quorum for up to 5 s, until corosync stopped/,
  );
});

test("a node whose corosync was stopped is not said to be still without quorum", () => {
  const text = saidOfCut([[130, "corosync-lost", ended]]);
  assert.match(text, /n3 lost quorum for 30 s \(until corosync stopped there\).*not everything is back yet/);
  assert.doesNotMatch(text, /still going on/);
});

test("a loss of quorum is told beside a split brain, and beside a move of quorum", () => {
  const forced = saidOfCut([
    [160, "expected-votes-changed", { from: 3, to: 1 }],
    [160, "quorum-gained"],
  ]);
  assert.match(forced, /Split brain.* 12:01:40 n3 lost quorum for 60 s, and then regained it\./);
  const loses = (peer: string, seconds: number) =>
    merged(before(150, absence(100, peer)), [
      [seconds, "qdevice-vote-lost"],
      [seconds, "quorum-lost"],
    ]);
  const n2 = merged(loses("n1", 100), [
    [125, "qdevice-vote-gained"],
    [125, "quorum-gained"],
  ]);
  assert.match(
    prose(reportOf(clusterOf({ n1: loses("n2", 120), n2 }, totemOf(3)))),
    /Quorum moved.* n2 lost quorum for 25 s, and then regained it\. 12:02:00 n1 lost quorum \(still going on\)/,
  );
});

test("nothing is claimed about the time in which the journal of a node has a gap", () => {
  const restart = [200, "exporter-started", { since: 130 }] as const;
  assert.match(saidOfCut([restart, [200, "quorum-gained", { since: 130 }]]), /n3 lost quorum for up to 100 s,/);
  const refused = saidOfCut([[130, "corosync-lost", { ...ended, code: "CS_ERR_ACCESS" }]]);
  assert.match(refused, /n3 lost quorum for at least 30 s;/);
  assert.doesNotMatch(refused, /still going on/);
  assert.match(saidOfCut([[200, "host-booted", { since: 130, wasStopped: true }]]), /n3 lost quorum for at least 30 s/);
  const n3 = merged([[100, "exporter-started", { since: 40 }]], cutOff(100, "n1", "n2"));
  assert.match(reportOf(clusterOf({ n1: null, n2: null, n3 }, totemOf(3))), /n3 lost quorum for at least 60 s/);
});

test("nothing is claimed about a node whose journal is missing", () => {
  const { n1 = [], n2 = [] } = play(3, [...deadSwitch(ALL), [1, "heal", ALL]]).journals;
  const text = prose(reportOf(recordsOf({ nodeIds: ALL, journals: { n1, n2 } })));
  assert.match(text, /UTC n1 and n2 had no quorum for 125 s; no data from n3.* n1 and n2 lost quorum for up to 63 s/);
  assert.doesNotMatch(text, /all nodes/i);
});

test("a sentence about quorum on another day than the incident has its date", () => {
  assert.match(
    saidOfCut([
      [130, "corosync-lost", ended],
      [50_000, "corosync-back"],
    ]),
    /2026-02-01 01:53:20 n3 has been without quorum since corosync started again/,
  );
});

test("with 32 nodes, the text stays short and still says which nodes have quorum again", () => {
  const all = Array.from({ length: 32 }, (_, index) => index + 1);
  const onePort = said(32, [0, "cut", all], [20, "heal", all.slice(1)]);
  assert.match(
    prose(onePort),
    /n1 lost quorum \(still going on\).* All nodes except n1 lost quorum for up to 20 s, and then/,
  );
  for (const text of [onePort, said(32, ...deadSwitch(all))]) assert.ok(text.split("\n").length <= 12, text);
});

test("a node that loses quorum again and again gets one sentence for all losses that are over", () => {
  const flap: readonly Step[] = [
    [5, "cut", [3]],
    [5, "heal", [3]],
  ];
  const text = prose(said(3, ...flap, ...flap, ...flap, [5, "cut", [3]]));
  assert.deepEqual(text.match(/\d n3 lost quorum.*?\./g), [
    "2 n3 lost quorum 3 times, for up to 5 s at a time, and then regained it.",
    "3 n3 lost quorum (still going on).",
  ]);
});

const restart = (afterSeconds: number, ...nodeIds: readonly number[]): Step => [afterSeconds, "restart", nodeIds];

test("the headline counts the parts of a loss together, without the time in which corosync did not run", () => {
  const steps: readonly Step[] = [[0, "cut", [3]], restart(30, 3), [30, "stop", [3]], [500, "start", [3]]];
  const cluster = recordsOf(play(3, [...steps, [30, "heal", [3]]]));
  assert.match(prose(reportOf(cluster)), /UTC n3 lost quorum for up to 90 s; other nodes kept it/);
  assert.equal(findIncidents(cluster)[0]?.lostMs, 90_000);
});

test("restarts in quick succession do not hide how long a node was without quorum", () => {
  const restarts = Array.from({ length: 8 }, () => restart(10, 3));
  assert.match(said(3, [0, "cut", [3]], ...restarts, [20, "heal", [3]]), /n3 lost quorum for up to 100 s/);
});

test("waits that are each as short as a start are told if together they are longer", () => {
  const cut: readonly Step[] = [[0, "cut", [3]], restart(10, 3), restart(12, 3), [12, "heal", [3]]];
  assert.match(said(3, ...cut), /n3 lost quorum for up to 34 s; other/);
  const coldStart: readonly Step[] = [[0, "reset", ALL], [600, "start", [1]], restart(55, 1), [50, "start", ALL]];
  const incidents = findIncidents(recordsOf(play(3, coldStart)));
  assert.equal(Math.max(...incidents.map(({ lostMs }) => lostMs)), 105_000);
});

test("a survivor that is restarted twice while it waits for its peer has both waits in the headline", () => {
  const restarted = (seconds: number): Lines => [
    [seconds, "corosync-lost", ended],
    [seconds + 1, "corosync-back"],
    [seconds + 1, "observation-started", { quorate: false, members: [1] }],
  ];
  const n1 = merged(before(150, absence(100, "n2")), restarted(200), restarted(226), [
    [275, "node-joined", { nodeName: "n2" }],
    [275, "quorum-gained"],
  ]);
  assert.match(
    prose(reportOf(clusterOf({ n1, n2: null }, totemOf(3), true))),
    /UTC n1 had no quorum for 75 s; no data from n2 /,
  );
});

test("a wait for quorum is told afterwards, also if the node had quorum until corosync was stopped", () => {
  const steps: readonly Step[] = [
    [0, "stop", [3]],
    [100, "cut", [3]],
    [100, "start", [3]],
  ];
  const cluster = recordsOf(play(3, [...steps, [45, "heal", [3]]]));
  assert.match(prose(reportOf(cluster)), /UTC n3 was without quorum for 45 s after corosync started; other nodes kept/);
  const { impact, quorumLost, lostMs } = findIncidents(cluster).at(-1) ?? assert.fail();
  assert.deepEqual([impact.kind, quorumLost, lostMs], ["quorum-lost", [3], 45_000]);
  assert.match(prose(said(3, ...steps)), /UTC n3 has had no quorum since corosync started, and waits for n1 and n2 /);
});

test("a survivor whose forced quorum ends with a restart is told as without quorum until it is forced again", () => {
  const forced = (seconds: number): Lines => [
    [seconds, "quorum-gained"],
    [seconds, "expected-votes-changed", { from: 3, to: 1 }],
  ];
  const n3 = merged(before(150, cutOff(100, "n1", "n2")), forced(110), forced(246), [
    [200, "corosync-lost", ended],
    [201, "corosync-back"],
    [201, "observation-started", { quorate: false, members: [3] }],
  ]);
  const text = prose(reportOf(clusterOf({ n1: null, n2: null, n3 }, totemOf(3))));
  assert.match(text, /n3 was without quorum for 45 s after corosync started/);
  assert.match(text, /n3 lost quorum for 10 s/);
});

test("a restart or a cold start is told only if it takes longer than usual", () => {
  assert.doesNotMatch(said(3, restart(0, 1), restart(20, 2), restart(20, 3)), /(lost|without|no) quorum/);
  for (const end of ["shut down", "reset"] as const) {
    const coldStart = (seconds: number) => prose(said(3, [0, end, ALL], [600, "start", [1]], [seconds, "start", ALL]));
    assert.doesNotMatch(coldStart(55), /(lost|without|no) quorum/);
    assert.match(coldStart(150), /n1 was without quorum for 150 s after corosync started again, and then regained it/);
  }
});

test("a wait that is older than the journal is told from when the exporter saw it, without a cause", () => {
  const n1: Lines = [
    [100, "exporter-started"],
    [101, "observation-started", { since: 100, quorate: false, members: [1] }],
    [401, "node-joined", { nodeName: "n2" }],
    [401, "quorum-gained"],
  ];
  const n2: Lines = [
    [402, "exporter-started"],
    [403, "observation-started", { quorate: true, members: [1, 2] }],
  ];
  assert.match(
    prose(reportOf(clusterOf({ n1, n2 }, totemOf(3)))),
    /UTC n1 was without quorum for at least 5 min .* n1 was found without quorum\. /,
  );
});

test("the list of other incidents states each loss once", () => {
  const earlier: readonly Step[] = [[0, "cut", [3]], restart(30, 3), [30, "heal", [3]]];
  const text = prose(said(3, ...earlier, [600, "cut", [2]], [20, "heal", [2]]));
  assert.deepEqual(text.match(/n3 (lost|was without) quorum for \d+ s/g), ["n3 lost quorum for 60 s"]);
});

test("a moment without quorum gets no line beside a real loss", () => {
  const gone = absence(100, "n3");
  const n2 = merged(gone, [
    [100, "quorum-lost"],
    [100.036, "quorum-gained"],
  ]);
  const text = prose(reportOf(clusterOf({ n1: gone, n2, n3: cutOff(100, "n1", "n2") }, totemOf(3))));
  assert.match(text, /UTC n3 lost quorum for 60 s; other nodes kept it/);
  assert.doesNotMatch(text, /36 ms/);
});

test("after all nodes were reset, the reader is sent to Pacemaker's log, because its history of fencing is empty", () => {
  function stepsAfter(cutIds: readonly number[]): string {
    const { journals } = play(3, [...deadSwitch(cutIds), [1, "heal", ALL]]);
    return findIncidents(recordsOf({ nodeIds: ALL, journals }))
      .flatMap((incident) => explainIncident(incident, shortName, { facts: [], manager: "pacemaker" }).faults)
      .flatMap(({ nextSteps }) => nextSteps)
      .join();
  }
  assert.match(stepsAfter(ALL), /^(?!.*stonith_admin).*journalctl -t pacemaker-fenced/);
  assert.match(stepsAfter([3]), /stonith_admin --history/);
});
