// The all-clear tells of a split brain that had no message of its own, and of none where there was none.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findPastSplitBrain, noPeriodsApart, updatePeriodsApart } from "../../../src/alerting/messages/apart.ts";
import { emptyMessageLog } from "../../../src/alerting/messages/log.ts";
import { buildClusterView } from "../../../src/alerting/messages/view.ts";
import { noPeersAfterReset } from "../../../src/alerting/rules/availability.ts";
import { emptyEvaluation } from "../../../src/alerting/rules/evaluation.ts";
import type { PeriodApart } from "../../../src/api/messages.ts";
import type { Mode } from "../../robustness/histories/history.ts";
import { historyOf, type Row } from "../../robustness/histories/rows.ts";
import { at, config, healthy } from "../../helpers/events.ts";
import { working } from "../delivery/views.ts";
import { judgeMessages } from "./judge.ts";
import { isAllClear } from "./reading.ts";
import { playMessages } from "./simulation.ts";

const POLLS_AFTER_SECONDS = Array.from({ length: 32 }, (_, index) => 5 * (index + 1));

interface Incident {
  readonly nodes?: number;
  readonly mode: Mode;
  readonly rows: readonly Row[];
  /** How many all-clears say to check the data. */
  readonly told: number;
}

const cut: Row = ["cut", [2], 30, 80];

const incidents: Readonly<Record<string, Incident>> = {
  "a two_node cut that nobody settles": { mode: "two_node", rows: [cut], told: 1 },
  "that cut, and soon after its all-clear a crash": {
    mode: "two_node",
    rows: [cut, ["kill corosync", [2], 240, 270]],
    told: 1,
  },
  "that cut, which ends with a clean reboot of one side": {
    mode: "two_node",
    rows: [cut, ["shut down", [2], 60, 90]],
    told: 1,
  },
  "that cut twice, each with its all-clear": { mode: "two_node", rows: [cut, ["cut", [2], 300, 350]], told: 2 },
  "quorum that is forced on both sides": { mode: "majority", rows: [cut, ["force quorum", [1, 2], 45, 80]], told: 1 },
  "quorum that is forced beside a majority": {
    nodes: 3,
    mode: "majority",
    rows: [cut, ["force quorum", [2], 45, 80]],
    told: 1,
  },
  "a two_node cut that fencing settles": { mode: "two_node", rows: [cut, ["power off", [2], 60, 80]], told: 0 },
  "a cut that a quorum device settles": { mode: "qdevice ffsplit", rows: [cut], told: 0 },
  "a power loss": { mode: "two_node", rows: [["power off", [2], 30, 80]], told: 0 },
  "a crash of corosync on each node in turn": {
    mode: "two_node",
    rows: [
      ["kill corosync", [1], 30, 80],
      ["kill corosync", [2], 85, 130],
    ],
    told: 0,
  },
  "a rolling reboot": {
    mode: "two_node",
    rows: [
      ["shut down", [1], 30, 80],
      ["shut down", [2], 85, 130],
    ],
    told: 0,
  },
};

for (const [what, { nodes = 2, mode, rows, told }] of Object.entries(incidents)) {
  test(`${what} ${told > 0 ? "is told as a split brain when it is over" : "is no split brain"}`, async () => {
    const played = await playMessages({ ...historyOf(nodes, ...rows), mode }, "ring", POLLS_AFTER_SECONDS);
    const telling = played.messages.filter(({ title, body }) => /split brain|Check the data/.test(title + body));
    assert.equal(telling.length, told, JSON.stringify(played.messages));
    assert.ok(telling.every((message) => isAllClear(message) && message.body.includes("Check the data")));
    assert.deepEqual(judgeMessages(played), []);
  });
}

test("periods that overlap only by the delay of an answer, or by the clock after a planned reboot, are no split brain", () => {
  const own: PeriodApart = {
    members: [1],
    ringSequence: 8,
    fromMs: 0,
    untilMs: 60_000,
    followsFailure: false,
    isRestored: false,
  };
  const isSplitWith = (peer: Partial<PeriodApart>, view = working) =>
    findPastSplitBrain([own, { ...own, members: [2], ...peer }], view, emptyMessageLog) !== undefined;
  assert.equal(isSplitWith({}), true);
  assert.equal(isSplitWith({ fromMs: 57_000, untilMs: 120_000 }), false);
  assert.equal(isSplitWith({ isRestored: true }), false);
  assert.equal(isSplitWith({}, { ...working, absent: ["node/2"] }), false, "it is not over while a side is away");
});

test("a period from before a restart makes a split brain only if both sides have followed a failure", () => {
  const period = { ringSequence: 8, fromMs: 0, untilMs: 60_000, isRestored: true };
  const isSplit = (...followFailure: readonly boolean[]) => {
    const periods = followFailure.map((followsFailure, index) => ({ ...period, members: [index + 1], followsFailure }));
    return findPastSplitBrain(periods, working, emptyMessageLog) !== undefined;
  };
  assert.deepEqual([isSplit(true, true), isSplit(true, false), isSplit(false, true)], [true, false, false]);
});

type Sight = readonly [seconds: number, ringSequence: number, members: readonly number[]];

/** What a node with quorum remembers of these rings. Its corosync has started at 0 s, with a token timeout of 10 s. */
function periodsOf(...sights: readonly Sight[]): readonly PeriodApart[] {
  const whole = working.quorum ?? assert.fail();
  const settings = { ...config([1, 2]), tokenTimeoutSeconds: 10, consensusTimeoutSeconds: 12 };
  const met = new Set<number>();
  let apart = noPeriodsApart;
  for (const [seconds, ringSequence, members] of sights) {
    for (const nodeId of members) met.add(nodeId);
    const nodes = whole.nodes.slice(0, 2).map((node) => ({
      ...node,
      isMember: members.includes(node.nodeId),
      votes: met.has(node.nodeId) ? 1 : undefined,
    }));
    const view = buildClusterView({
      ...emptyEvaluation,
      changes: [],
      state: { ...healthy, config: settings, ringSequence, known: { ...healthy.known, members } },
      quorum: { ...whole, nodes, observedSeconds: seconds },
      now: at(seconds * 1_000),
      externalLabels: {},
      splitBrainSides: undefined,
      peersAfterReset: noPeersAfterReset,
    });
    apart = updatePeriodsApart(apart, view ?? assert.fail(), emptyMessageLog, seconds * 1_000);
  }
  return apart.periods;
}

function isSplitBesideNode1(peer: readonly PeriodApart[]): boolean {
  const own = periodsOf([0, 4, [1, 2]], [1, 8, [1]], [60, 8, [1]], [61, 16, [1, 2]]);
  return findPastSplitBrain([...own, ...peer], working, emptyMessageLog) !== undefined;
}

test("periods with a common ring between them are no split brain, even if a paused clock makes them overlap", () => {
  assert.equal(isSplitBesideNode1(periodsOf([0, 4, [1, 2]], [20, 12, [2]], [50, 12, [2]])), true);
  assert.equal(isSplitBesideNode1(periodsOf([0, 16, [1, 2]], [20, 20, [2]], [50, 20, [2]])), false);
});

test("a corosync that starts with quorum is a side only if it stays alone for longer than joining takes", () => {
  assert.equal(isSplitBesideNode1(periodsOf([1, 9, [2]], [8, 9, [2]], [9, 16, [1, 2]])), false);
  assert.equal(isSplitBesideNode1(periodsOf([1, 9, [2]], [10, 9, [2]], [16, 9, [2]])), true);
});

test("a period from a journal of 0.9.0, which has no ring sequence, makes no split brain", () => {
  const period = { members: [2], fromMs: 0, untilMs: 60_000, followsFailure: true, isRestored: false };
  assert.equal(isSplitBesideNode1([period]), false);
});
