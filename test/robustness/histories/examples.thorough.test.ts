// Histories that a short random run may not contain, and the proof that the judge objects to wrong notifications.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { History } from "./history.ts";
import { judge, type Violation } from "./judge.ts";
import { play } from "./play.ts";
import { assertRules } from "./property.ts";
import type { Word } from "./recording.ts";
import { historyOf, RECEIVERS, type Row } from "./rows.ts";

type Forge = (word: Word) => readonly Word[];

const ALERTMANAGER = [2];

const flapping = historyOf(3, ...[1, 2, 3, 4, 5, 6].map((n): Row => ["cut", [3], n * 100, n * 100 + 20]));

const ADDED_AGAIN: readonly Row[] = [
  ["remove", [3], 160, 190],
  ["stop corosync", [3], 190, 205],
];
const replaced = historyOf(3, ["cut", [3], 80, 190], ["power off", [3], 100, 190], ...ADDED_AGAIN, [
  "replace",
  [3],
  190,
  Infinity,
]);
const cutAndRemoved = historyOf(3, ["cut", [3], 100, 200], ["remove", [3], 160, Infinity]);
const deadAndRemoved = historyOf(3, ["power off", [3], 100, Infinity], ["remove", [3], 160, Infinity]);

const examples: Readonly<Record<string, History>> = {
  "a node that boots without quorum pages, and its reset does not resolve meanwhile": historyOf(
    3,
    ["power off", [1], 10, 20],
    ["power off", [2, 3], 10, 4_000],
  ),
  "a fenced node that returns cut off sends the page that it could not send before": historyOf(
    3,
    ["refuses", RECEIVERS, 5, 60],
    ["cut", [3], 10, 400],
    ["power off", [3], 30, 90],
  ),
  "an exporter that restarts and cannot read corosync does not send an old page about a node that works again":
    historyOf(3, ["refuses", RECEIVERS, 5, 150], ["cut", [3], 10, 40], ["blind exporter", [3], 30, 300]),
  "an Alertmanager that ends before it has passed on a recovery gets it again, however long it was down": historyOf(
    3,
    ["cut", [3], 10, 100],
    ["refuses", ALERTMANAGER, 90, 300],
    ["restarts", ALERTMANAGER, 305, 1_500],
  ),
  "a corosync that crashes or hangs on all nodes pages": historyOf(
    3,
    ["kill corosync", [1, 2], 10, 300],
    ["freeze corosync", [3], 10, 300],
  ),
  "a new page is retried at once, although the requests before it have failed for long": historyOf(
    3,
    ["power off", [2], 30, 1_600],
    ["refuses", RECEIVERS, 487, 563],
    ["stop corosync", [1], 497, 512],
    ["stop corosync", [1], 562, 577],
  ),
  "an Alertmanager that has lost a page in a restart does not get it again once the node works": historyOf(
    3,
    ["cut", [3], 10, 80],
    ["restarts", RECEIVERS, 20, 85],
  ),
  "a page about stuck membership is still retried if a node joins before the members have settled": {
    ...historyOf(2, ["hang in sync", [1], 197, 320], ["unplug", [1], 214, 332]),
    mode: "qdevice ffsplit",
  },
  "a page does not expire early if its node loses power while its clock is behind": historyOf(
    3,
    ["clock behind", [3], 5, 100],
    ["cut", [3], 10, 60],
    ["power off", [3], 60, 9_000],
  ),
  "a rejected page is sent again": historyOf(3, ["answers 404", RECEIVERS, 5, 30], ["cut", [3], 10, 300]),
  "a page that was rejected during a stuck sync is sent at once when corosync declares the loss": historyOf(
    2,
    ["answers 404", RECEIVERS, 5, 123],
    ["hang in sync", [1], 10, 125],
    ["cut", [1], 70, 400],
  ),
  "nothing resolves while the token is lost": historyOf(3, ["cut", [3], 10, 30], ["cut", [3], 59, 90]),
  "an undelivered resolved message is held back while the node is down again": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["refuses", RECEIVERS, 40, 130],
    ["kill corosync", [3], 110, 200],
  ),
  "an alert whose resolved message is held back does not expire in Alertmanager": historyOf(
    3,
    ["hang in sync", [3], 10, 100],
    ["refuses", RECEIVERS, 110, 400],
    ["shut down", [1, 2], 300, 16_000],
    ["shut down", [3], 300, 12_000],
  ),
  "an alert whose resolved message is held back is renewed while its exporter keeps running": historyOf(
    3,
    ["hang in sync", [3], 10, 100],
    ["refuses", RECEIVERS, 110, 400],
    ["cut", [3], 300, 16_000],
  ),
  "a page without an answer is resolved, although the outage ended while the configuration was broken": historyOf(
    3,
    ["swallows", [1], 5, 40],
    ["cut", [3], 10, 25],
    ["broken file", [3], 17, 300],
  ),
  "a node pages a webhook in place of two exporters that cannot read corosync": historyOf(
    7,
    ["blind exporter", [5, 6], 5, 900],
    ["split", [5, 6, 7], 200, 800],
  ),
  "a node that still has no quorum pages when the reporting nodes have recovered": historyOf(
    7,
    ["split", [5, 6], 10, 60],
    ["split", [7], 10, 400],
  ),
  "a node that flaps slowly opens at most three incidents": flapping,
  "an exporter that starts while the token is lost holds back a resolved alert of the previous one": historyOf(
    2,
    ["cut", [1], 49, 59],
    ["freeze corosync", [1, 2], 95, 167],
    ["stop exporter", [1, 2], 134, 172],
  ),
  "the alert about a reset ends in time, although the clock was ahead at that boot and the host is rebooted": historyOf(
    2,
    ["power off", [1], 5, 288],
    ["clock ahead", [1], 76, 847],
    ["shut down", [1], 893, 4_486],
  ),
  "an alert resolves if the clock is corrected just after quorum is back": historyOf(
    3,
    ["cut", [3], 10, 60],
    ["power off", [3], 30, 60],
    ["clock ahead", [3], 40, 66],
  ),
  "an alert resolves if the clock is corrected after a future endsAt was sent": historyOf(
    3,
    ["clock ahead", [3], 5, 200],
    ["cut", [3], 10, 60],
  ),
  "a corrected endsAt is sent to an Alertmanager that was down when the node's clock was corrected": historyOf(
    3,
    ["clock ahead", [3], 5, 250],
    ["cut", [3], 10, 60],
    ["restarts", RECEIVERS, 200, 1_200],
  ),
  "a resolved alert that is resent just after the clock was corrected does not page": historyOf(
    2,
    ["clock ahead", [1, 2], 1, 106],
    ["cut", [1], 16, 23],
    ["stop exporter", [1], 53, 54],
    ["stop exporter", [1], 113, 114],
    ["clock ahead", [1, 2], 166, 271],
    ["shut down", [1], 213, 215],
    ["restarts", RECEIVERS, 255, 256],
  ),
  "an exporter that starts with its clock ahead does not page for a quorum loss that is long over": historyOf(
    2,
    ["cut", [1], 10, 30],
    ["stop exporter", [2], 450, 550],
    ["clock ahead", [2], 460, 700],
  ),
  "after the clock was set back, a quorum loss that is already over does not page": historyOf(
    3,
    ["refuses", RECEIVERS, 20, 638],
    ["clock behind", [3], 188, 276],
    ["cut", [3], 543, 615],
  ),
  "a clock step and an exporter restart do not make a rebooting node be reported early": historyOf(
    3,
    ["shut down", [1], 5, 230],
    ["clock ahead", [2], 20, 250],
    ["stop exporter", [2], 80, 100],
  ),
  "a restarted Alertmanager gets the resolved alert, although it missed a second quorum loss": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["restarts", RECEIVERS, 40, 200],
    ["cut", [3], 110, 130],
    ["stop exporter", [3], 135, 140],
  ),
  "a restarted Alertmanager gets the resolved alert, however long it was down": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["restarts", RECEIVERS, 40, 900],
    ["stop exporter", [3], 120, 130],
  ),
  "an undelivered resolved message is held back while the node starts without quorum": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["refuses", RECEIVERS, 40, 400],
    ["stop corosync", [3], 110, 130],
    ["cut", [3], 120, 600],
  ),
  "a hang that turns into a stuck membership pages": historyOf(
    3,
    ["freeze corosync", [1, 2, 3], 10, 136],
    ["hang in sync", [2], 20, 220],
  ),
  "a new quorum loss pages although a stale journal shows its alert as sent": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["disk full", [3], 25, 500],
    ["kill exporter", [3], 120, 150],
    ["cut", [3], 130, 400],
  ),
  "an unsent resolved message is delivered after a restart with a stale journal": historyOf(
    3,
    ["cut", [3], 10, 30],
    ["refuses", RECEIVERS, 40, 200],
    ["disk full", [3], 120, 300],
    ["kill exporter", [3], 150, 160],
  ),
  "Alertmanager may pass on a page about stuck membership with the text of the recovery": historyOf(
    3,
    ["power off", [2], 30, 1_724],
    ["answers 429", ALERTMANAGER, 31, 420],
    ["stop corosync", [1], 121, 122],
    ["cut", [1], 151, 152],
    ["hang in sync", [1], 166, 431],
    ["stop exporter", [1], 167, 168],
  ),
  "a dead node is removed and added again": historyOf(3, ["power off", [3], 100, 190], ...ADDED_AGAIN),
  "another machine takes the ID of a fenced node": replaced,
  "a node that is cut off and removed ends its page": cutAndRemoved,
};

for (const [title, history] of Object.entries(examples)) test(title, () => assertRules(history));

test("when three nodes become a pair, Alertmanager gets CorosyncPeerVanished only for a later cut", async () => {
  const recording = await play(deadAndRemoved);
  assert.deepEqual(judge(recording), []);
  const { words } = recording.receivers.find(({ kind }) => kind === "alertmanager") ?? assert.fail();
  assert.deepEqual(
    words.map(({ id }) => id),
    ["node1 CorosyncPeerVanished node2", "node2 CorosyncPeerVanished node1"],
  );
});

const longCut = historyOf(3, ["cut", [3], 100, 400]);
const forgeries: Readonly<Record<Violation["rule"], readonly [History, Forge]>> = {
  "nobody is left untold": [longCut, (word) => [{ ...word, isCritical: false }]],
  "no false all-clear": [longCut, (word) => [word, { ...word, isOpen: false }]],
  "what comes back stays one incident": [flapping, (word) => [word, word]],
  "everything ends": [longCut, (word) => (word.isOpen ? [word] : [])],
  "the next loss pages again": [longCut, (word) => (word.ms < 500_000 ? [word] : [])],
  "a removed node starts afresh": [deadAndRemoved, (word) => [{ ...word, ms: word.ms + 60_000 }]],
  "planned work is silent": [historyOf(3, ["shut down", [3], 10, 700]), (word) => [{ ...word, ms: word.ms - 60_000 }]],
  "urgent means now": [longCut, (word) => [{ ...word, ms: word.ms + 3_000 }]],
  "nothing urgent about a node that works": [longCut, (word) => [{ ...word, isOpen: true }]],
  "no flood": [longCut, (word) => Array.from({ length: 7 }, () => word)],
};

async function assertBreach(rule: string, history: History, forge: Forge): Promise<void> {
  const recording = await play(history);
  const receivers = recording.receivers.map((told) => ({ ...told, words: told.words.flatMap(forge) }));
  assert.deepEqual(judge(recording), []);
  assert.ok(judge({ ...recording, receivers }).some((each) => each.rule === rule));
}

for (const [rule, [history, forge]] of Object.entries(forgeries))
  test(`the judge notices a breach of "${rule}"`, () => assertBreach(rule, history, forge));

const isOwnEnd = ({ isOpen, sender }: Word) => !isOpen && sender === 3;
const afterRemoval: Readonly<Record<string, readonly [Violation["rule"], History, Forge]>> = {
  "a removed node pages again": [
    "a removed node starts afresh",
    cutAndRemoved,
    (word) => (isOwnEnd(word) ? [word, { ...word, isOpen: true, ms: 500_000 }] : [word]),
  ],
  "a new machine reports the reset of the old one": [
    "a removed node starts afresh",
    replaced,
    (word) => (word.sender === 3 ? [word, { ...word, id: "node3b CorosyncNodeReset", ms: 210_000 }] : [word]),
  ],
  "an alert begins under the name of a replaced machine": [
    "a removed node starts afresh",
    replaced,
    (word) => (word.peers.includes(3) ? [{ ...word, ms: word.ms + 120_000 }] : [word]),
  ],
  "a node ends its page as soon as its file is missing": [
    "no false all-clear",
    cutAndRemoved,
    (word) => [isOwnEnd(word) ? { ...word, ms: 170_000 } : word],
  ],
  "a removed node says that it has quorum again": [
    "no false all-clear",
    cutAndRemoved,
    (word) => [isOwnEnd(word) ? { ...word, text: "Node node3 was without quorum, and has it again" } : word],
  ],
  "the others say that they see a removed node again": [
    "no false all-clear",
    deadAndRemoved,
    (word) => [{ ...word, text: word.text.replace(/is no longer waiting for .* changed/, "sees node3 again") }],
  ],
  "the page of a removed node that runs stays open": [
    "everything ends",
    cutAndRemoved,
    (word) => (isOwnEnd(word) ? [] : [word]),
  ],
  "the ticket about a removed node stays open": [
    "everything ends",
    deadAndRemoved,
    (word) => (word.isOpen ? [word] : []),
  ],
  "the page of a node that is added again with its journal stays open": [
    "everything ends",
    historyOf(3, ["cut", [3], 80, 190], ["power off", [3], 100, 190], ...ADDED_AGAIN),
    (word) => (isOwnEnd(word) ? [] : [word]),
  ],
  "a cut of the remaining pair gets no ticket": [
    "the next loss pages again",
    deadAndRemoved,
    (word) => (word.ms < 500_000 ? [word] : []),
  ],
};

for (const [title, forgery] of Object.entries(afterRemoval))
  test(`the judge objects if ${title}`, () => assertBreach(...forgery));

test("the judge allows a page for the time in which membership settles only if it was stuck", async () => {
  const recording = await play(longCut);
  const receivers = recording.receivers.map((told) => {
    const page = told.words.find(({ id }) => id === "node3 CorosyncQuorumLost") ?? assert.fail();
    const late = { ...page, ms: 423_000, text: "Node node3 was without quorum, and has it again" };
    return told.kind === "alertmanager" ? { ...told, words: [...told.words, late].sort((a, b) => a.ms - b.ms) } : told;
  });
  assert.ok(judge({ ...recording, receivers }).some(({ rule }) => rule === "nothing urgent about a node that works"));
});
