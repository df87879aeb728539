// The all-clear tells of a split brain that had no message of its own, and of none where there was none.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findPastSplitBrain } from "../../../src/alerting/messages/apart.ts";
import { emptyMessageLog } from "../../../src/alerting/messages/log.ts";
import type { PeriodApart } from "../../../src/api/messages.ts";
import type { Mode } from "../../histories/history.ts";
import { historyOf, type Row } from "../../histories/rows.ts";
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
    rows: [cut, ["crash corosync", [2], 240, 270]],
    told: 1,
  },
  "that cut, which ends with a clean reboot of one side": {
    mode: "two_node",
    rows: [cut, ["reboot", [2], 60, 90]],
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
  "a two_node cut that fencing settles": { mode: "two_node", rows: [cut, ["reset", [2], 60, 80]], told: 0 },
  "a cut that a quorum device settles": { mode: "qdevice ffsplit", rows: [cut], told: 0 },
  "a power loss": { mode: "two_node", rows: [["reset", [2], 30, 80]], told: 0 },
  "a crash of corosync on each node in turn": {
    mode: "two_node",
    rows: [
      ["crash corosync", [1], 30, 80],
      ["crash corosync", [2], 85, 130],
    ],
    told: 0,
  },
  "a rolling reboot": {
    mode: "two_node",
    rows: [
      ["reboot", [1], 30, 80],
      ["reboot", [2], 85, 130],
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
  const own: PeriodApart = { members: [1], fromMs: 0, untilMs: 60_000, followsFailure: false, isRestored: false };
  const isSplitWith = (peer: Partial<PeriodApart>, view = working) =>
    findPastSplitBrain([own, { ...own, members: [2], ...peer }], view, emptyMessageLog) !== undefined;
  assert.equal(isSplitWith({}), true);
  assert.equal(isSplitWith({ fromMs: 57_000, untilMs: 120_000 }), false);
  assert.equal(isSplitWith({ isRestored: true }), false);
  assert.equal(isSplitWith({}, { ...working, absent: ["node/2"] }), false, "it is not over while a side is away");
});
