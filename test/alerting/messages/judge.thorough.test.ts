// The proof that the judge objects to false, late and missing messages.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { History } from "../../robustness/histories/history.ts";
import { historyOf, type Row } from "../../robustness/histories/rows.ts";
import { judgeMessages } from "./judge.ts";
import { HIGH, isAllClear, QUIET, URGENT } from "./reading.ts";
import { type Played, playMessages, type Received } from "./simulation.ts";

type Forge = (message: Received) => readonly Received[];

const cut = historyOf(3, ["cut", [3], 100, 200]);
const longCut = historyOf(3, ["cut", [3], 100, 500]);
const split = historyOf(9, ["split", [6, 7, 8, 9], 100, 200]);
const flaps = historyOf(3, ["cut", [3], 100, 130], ["cut", [3], 160, 190], ["cut", [3], 220, 250]);
const deadForAnHour = historyOf(5, ["power off", [3], 100, 3_700]);
const stoppedForLong = historyOf(3, ["shut down", [3], 100, 1_000]);
const shutdown = historyOf(3, ["shut down", [1], 30, 400], ["shut down", [2], 60, 400], ["shut down", [3], 90, 400]);
const besideDeadNode = historyOf(5, ["power off", [5], 30, 900], ["cut", [3], 100, 200]);
/** Of three boots, one follows a reset, one a shutdown with a killed exporter, and one a shutdown that was recorded. */
const resetAndUnseenShutdown = historyOf(
  2,
  ["power off", [1], 10, 11],
  ["shut down", [1], 40, 50],
  ["kill exporter", [1, 2], 100, 130],
  ["shut down", [1], 105, 115],
);
const deadDevice: History = { ...historyOf(2, ["stop qnetd", [1], 100, 1_000]), mode: "qdevice ffsplit" };
const twoSplits: History = { ...historyOf(2, ["cut", [2], 100, 130], ["cut", [2], 600, 900]), mode: "two_node" };
const hangThenOutage = historyOf(
  3,
  ["hangs", [1], 100, 135],
  ["cut", [1, 2, 3], 100, 130],
  ["kill corosync", [1, 2, 3], 400, 700],
);
const removed = historyOf(3, ["power off", [3], 100, Infinity], ["remove", [3], 160, Infinity]);
const ADDED_AGAIN: readonly Row[] = [
  ["power off", [3], 100, 190],
  ["remove", [3], 160, 190],
  ["stop corosync", [3], 190, 205],
];
const addedAgain = historyOf(3, ...ADDED_AGAIN);
const replaced = historyOf(3, ...ADDED_AGAIN, ["replace", [3], 190, Infinity], ["cut", [3], 900, 960]);
/** node3 runs without its corosync.conf for long enough to know that it has left. */
const cutTwice = historyOf(
  3,
  ["cut", [3], 100, 130],
  ["power off", [3], 110, 130],
  ["cut", [3], 160, 200],
  ["remove", [3], 190, 600],
  ["cut", [3], 700, 730],
);

const played = new Map<History, Played>();

/** What the judge says about the forged messages. It must accept the real ones. */
async function objections(history: History, forge: Forge): Promise<string> {
  const real = played.get(history) ?? (await playMessages(history, "management network"));
  played.set(history, real);
  assert.deepEqual(judgeMessages(real), []);
  const messages = real.messages.flatMap(forge);
  assert.notDeepEqual(messages, real.messages);
  return judgeMessages({ ...real, messages }).join("\n");
}

function replace(right: RegExp | string, wrong: string): Forge {
  return ({ title, body, ...rest }) => [
    { ...rest, title: title.replace(right, wrong), body: body.replace(right, wrong) },
  ];
}

function drop(isDropped: (message: Received) => boolean): Forge {
  return (message) => (isDropped(message) ? [] : [message]);
}

test("the judge rejects bodies that are nonsense or empty", async () => {
  for (const body of ["node1 was reset 99 times and has 77 of 3 votes", ""]) {
    const found = await objections(cut, (each) => [{ ...each, body }]);
    assert.match(found, /a message is true/);
  }
});

const falsehoods: readonly [History, right: RegExp | string, wrong: string][] = [
  [cut, "node3 has lost", "node2 has lost"],
  [resetAndUnseenShutdown, "reset 2 times", "reset 3 times"],
  [cut, "reach node1 and node2", "reach node1"],
  [cut, "1 of 3 votes", "2 of 3 votes"],
  [cut, "1 of 3 votes", "1 of 4 votes"],
  [cut, "all 3 nodes", "all 4 nodes"],
  [cut, "node3 was away", "node2 was away"],
  [cut, "was away", "had no working corosync"],
  [cut, /for \d+ s/, "for 80 s"],
  [cut, /for \d+ s/, "for 110 s"],
  [cut, / s\.$/, " s and was reset."],
  [split, "2 more nodes", "3 more nodes"],
  [split, "node8 and node9.", "node8 and node1."],
  [flaps, "3 times", "4 times"],
  [deadForAnHour, "4 of 5 votes.", "4 of 5 votes. The next failure stops it."],
  [deadForAnHour, "Missing: node3", "Missing: node3, node4"],
  [deadForAnHour, "No notice of a clean stop arrived", "node3 was stopped cleanly"],
  [deadForAnHour, "60 min", "58 min"],
  [stoppedForLong, "at least 10 min", "at least 12 min"],
  [stoppedForLong, /This has lasted.*? min/, "No notice of a clean stop arrived"],
  [besideDeadNode, "Still missing: node5.", "Still missing: node5. This is already over."],
  [deadDevice, "for 15 min", "for 5 min"],
  [twoSplits, "Do not stop any node yet", "Power its nodes off"],
  [twoSplits, "No notice of a clean stop arrived", "Do not reconnect the partitions yet"],
  [cut, "all 3 nodes are back", "node3 was removed"],
  [cut, / s\.$/, " s and left the configuration."],
  [removed, "node3 was removed", "node3 is back"],
  [removed, "node3 was removed", "all 3 nodes are back"],
  [removed, " and left the configuration", ""],
  [removed, /away.* and left/, "away for 3 min and left"],
  [removed, "1 of 2 votes", "1 of 3 votes"],
  [addedAgain, "was away", "was away 2 times"],
  [addedAgain, "was away", "was away for 16 s"],
  [addedAgain, "was away", "was away for 100 s"],
  [replaced, "node3b has lost", "node3 has lost"],
  [replaced, "node3 is down", "node3b is down"],
  [replaced, /(?<=node3b was away for \d+ s)/, " and was reset"],
  [cutTwice, /^node3 had no quorum.*/, "node3 had no quorum 3 times."],
  [cutTwice, /^node3 had no quorum.*/, "node3 had no quorum and was reset."],
];

for (const [history, right, wrong] of falsehoods) {
  test(`the judge rejects "${wrong}" instead of "${String(right)}"`, async () => {
    assert.match(await objections(history, replace(right, wrong)), /a message is true/);
  });
}

test("the judge does not take an earlier split as proof that this one has lasted a minute", async () => {
  const found = await objections(twoSplits, (each) => [each.priority === URGENT ? { ...each, ms: 620_000 } : each]);
  assert.match(found, /not "the cluster has a split brain"/);
});

const omissions: Readonly<Record<string, readonly [History, Forge]>> = {
  "a node vanishes": [deadForAnHour, drop(({ priority }) => priority !== URGENT)],
  "a node that vanished stays away": [longCut, drop(({ priority }) => priority === HIGH)],
  "a node is away for 10 minutes": [stoppedForLong, drop(({ priority }) => priority !== URGENT)],
  "the quorum device is away for 10 minutes": [deadDevice, drop(({ title }) => title.includes("device"))],
  "the all-clear names and counts the losses": [flaps, replace("3 times", "2 times")],
  "the all-clear says that the node was reset": [deadForAnHour, replace(" and was reset", "")],
  "a page says that the node was stopped": [
    shutdown,
    replace(/It has.*cleanly/, "It cannot reach node1 and node2, has 1 of 3 votes, and may be fenced"),
  ],
  "a member's exporter is dead": [
    historyOf(3, ["stop exporter", [2], 600, 3_000]),
    drop(({ priority }) => priority === QUIET),
  ],
};

for (const [row, [history, forge]] of Object.entries(omissions)) {
  test(`the judge objects if the message for "${row}" is missing`, async () => {
    assert.ok((await objections(history, forge)).includes(`is owed: "${row}"`));
  });
}

test("the judge objects if the phone does not hear that a dead node was removed", async () => {
  assert.match(await objections(removed, drop(isAllClear)), /everything ends/);
});

test("the judge objects if the next loss of a node that was added again does not page", async () => {
  const withoutPage = drop(({ ms, priority }) => priority === URGENT && ms > 700_000 && ms < 730_000);
  assert.match(await objections(cutTwice, withoutPage), /urgent means now/);
});

test("the judge objects if a node is reported as down after its removal", async () => {
  const found = await objections(removed, (each) => [each.ms < 160_000 ? { ...each, ms: 170_000 } : each]);
  assert.match(found, /a removed node starts afresh/);
});

test("the judge objects if a phone that was unreachable throughout an incident gets no report afterwards", async () => {
  const history = historyOf(3, ["refuses", [1], 50, 500], ["cut", [3], 100, 200]);
  assert.match(await objections(history, drop(isAllClear)), /is owed/);
});

test("the judge still demands the pages of a later outage after a phone has hung for 35 s", async () => {
  const found = await objections(
    hangThenOutage,
    drop(({ ms }) => ms > 400_000 && ms < 1_000_000),
  );
  assert.match(found, /nobody is left untold/);
});

for (const [situation, history] of Object.entries({
  "a loss that lasts 5 s": historyOf(3, ["cut", [3], 100, 111]),
  "a loss just after the phone refused connections": historyOf(3, ["refuses", [1], 50, 105], ["cut", [3], 100, 200]),
  "a loss beside a node that is dead": besideDeadNode,
})) {
  test(`the judge objects if the page for ${situation} takes more than 2 s`, async () => {
    const found = await objections(history, (each) => [{ ...each, ms: each.ms + 2_000 }]);
    assert.match(found, /urgent means now: .* node3 at 106.6 s/);
  });
}

test("the judge allows an all-clear after a mistaken reset only if that message has called a node missing", async () => {
  const history = historyOf(
    5,
    ["kill exporter", [1], 100, 200],
    ["shut down", [1], 110, 150],
    ["shut down", [3], 120, 500],
  );
  assert.match(await objections(history, replace("Still missing: node3.\n", "")), /planned work is silent/);
});

test("the judge allows an all-clear during planned work only if it ends something that was reported", async () => {
  const history = historyOf(
    3,
    ["shut down", [3], 10, 300],
    ["stop exporter", [1], 290, 350],
    ["shut down", [3], 330, 700],
  );
  const withoutTicket = drop(({ title }) => title.endsWith("has not come back"));
  assert.match(await objections(history, withoutTicket), /planned work is silent/);
});

test("an urgent message without an answer comes 9 times in an hour, and the judge rejects as many from each node", async () => {
  const everyTwentySeconds = Array.from({ length: 180 }, (_, index) => 20 * (index + 1));
  for (const nodeIds of [
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ]) {
    const history = historyOf(nodeIds.length, ["swallows", [1], 90, 4_000], ["cut", nodeIds, 100, 3_700]);
    const real = await playMessages(history, "management network", everyTwentySeconds);
    assert.deepEqual(judgeMessages(real), []);
    // Four within three minutes, and then one every 10 minutes.
    assert.equal(real.messages.filter(({ priority, ms }) => priority === URGENT && ms < 3_700_000).length, 4 + 5);
    const messages = real.messages.flatMap((each) =>
      each.priority === URGENT ? nodeIds.map((sender) => ({ ...each, sender })) : each,
    );
    assert.match(judgeMessages({ ...real, messages }).join("\n"), /no flood, with the copies of all nodes/);
  }
});
