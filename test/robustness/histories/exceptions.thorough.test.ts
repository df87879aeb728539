// Each exception excuses its own case, and not another node, receiver or incident close by.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  dropAfterHangMs,
  hasExpired,
  isBehindHangingPage,
  isClearedElsewhere,
  isDownAfterMistakenReset,
  isFiredByClock,
  isForgotten,
  isLeftBehind,
  isLeftToLowerIds,
  isLeftToPrometheus,
  isMistakenForReset,
  isMistakenForShutdown,
  isPageRepeatedSlowly,
  isReturnUnseen,
  isStillSettling,
  isTakingOver,
  isWaitingForReceiver,
} from "./exceptions.ts";
import { play } from "./play.ts";
import type { Word } from "./recording.ts";
import { historyOf, type Row } from "./rows.ts";

const WEBHOOK = [1];

async function record(nodes: number, ...rows: readonly Row[]) {
  const recording = await play(historyOf(nodes, ...rows));
  const [webhook = assert.fail(), alertmanager = assert.fail()] = recording.receivers;
  return { recording, webhook, alertmanager };
}

function pageOf(sender: number, seconds: number): Word {
  const id = `node${sender} CorosyncQuorumLost`;
  const ms = seconds * 1_000;
  return { id, ms, sender, isOpen: true, isCritical: true, peers: [], text: "" };
}

test("the judge allows a page to be late only if its own requests went unanswered, and only until the next retry is due", async () => {
  const { recording, webhook, alertmanager } = await record(
    5,
    ["hangs", WEBHOOK, 5, 250],
    ["cut", [3], 10, 300],
    ["cut", [4], 260, 300],
    ["cut", [3], 600, 700],
  );
  assert.ok(isPageRepeatedSlowly(recording, webhook, 3, 290_000));
  assert.ok(!isPageRepeatedSlowly(recording, webhook, 4, 290_000));
  assert.ok(!isPageRepeatedSlowly(recording, alertmanager, 3, 290_000));
  assert.ok(!isPageRepeatedSlowly(recording, webhook, 3, 650_000));
  const twice = { ...webhook, lost: [pageOf(3, 17), pageOf(3, 27)] };
  assert.ok(isPageRepeatedSlowly(recording, twice, 3, 60_000));
  assert.ok(!isPageRepeatedSlowly(recording, twice, 3, 100_000));
});

test("the judge excuses a delay by Retry-After only on the node that got it, and for 2 minutes", async () => {
  const { recording, webhook, alertmanager } = await record(5, ["answers 429", WEBHOOK, 5, 30], ["cut", [3], 10, 300]);
  assert.ok(isWaitingForReceiver(recording, webhook, 3, 130_000));
  assert.ok(!isWaitingForReceiver(recording, webhook, 5, 130_000));
  assert.ok(!isWaitingForReceiver(recording, alertmanager, 3, 130_000));
  assert.ok(!isWaitingForReceiver(recording, webhook, 3, 140_000));
});

test("the judge lets an alert expire only in Alertmanager, after 4 hours, and if its sender cannot renew it", async () => {
  const { recording, webhook, alertmanager } = await record(
    3,
    ["cut", [2, 3], 10, 15_000],
    ["stop exporter", [3], 60, 15_000],
  );
  assert.ok(hasExpired(recording, alertmanager, pageOf(3, 14_450)));
  assert.ok(!hasExpired(recording, alertmanager, pageOf(2, 14_450)));
  assert.ok(!hasExpired(recording, webhook, pageOf(3, 14_450)));
  assert.ok(!hasExpired(recording, alertmanager, pageOf(3, 10_000)));
});

test("the judge excuses a false page from a wrong clock only in Alertmanager, and only for a node that had failed before", async () => {
  const { recording, webhook, alertmanager } = await record(3, ["clock ahead", [3], 5, 300], ["cut", [3], 100, 130]);
  assert.ok(isFiredByClock(recording, alertmanager, pageOf(3, 200)));
  assert.ok(!isFiredByClock(recording, alertmanager, pageOf(3, 50)));
  assert.ok(!isFiredByClock(recording, alertmanager, pageOf(2, 200)));
  assert.ok(!isFiredByClock(recording, webhook, pageOf(3, 200)));
});

test("the judge lets a third member be late for a webhook only while the first two cannot report", async () => {
  const { recording, webhook, alertmanager } = await record(
    7,
    ["stop exporter", [5, 6], 5, 400],
    ["split", [5, 6, 7], 10, 900],
  );
  assert.ok(isLeftToLowerIds(recording, webhook, 7, 19_000));
  assert.ok(!isLeftToLowerIds(recording, webhook, 6, 19_000));
  for (const isExcused of [isLeftToLowerIds, isTakingOver]) {
    assert.ok(isExcused(recording, webhook, 7, 410_000));
    assert.ok(!isExcused(recording, webhook, 6, 410_000));
    assert.ok(!isExcused(recording, alertmanager, 7, 410_000));
    assert.ok(!isExcused(recording, webhook, 7, 800_000));
  }
  // By then it has to stand in.
  assert.ok(!isTakingOver(recording, webhook, 7, 300_000));
});

test("the judge leaves a quorum loss to Prometheus' rule only if the exporter did not see it happen", async () => {
  const { recording, webhook, alertmanager } = await record(
    5,
    ["stop exporter", [3], 5, 60],
    ["cut", [3, 4], 10, 300],
    ["cut", [3], 400, 700],
  );
  assert.ok(isLeftToPrometheus(recording, alertmanager, 3, 250_000));
  assert.ok(!isLeftToPrometheus(recording, alertmanager, 4, 250_000));
  assert.ok(!isLeftToPrometheus(recording, webhook, 3, 250_000));
  assert.ok(!isLeftToPrometheus(recording, alertmanager, 3, 650_000));
});

test("the judge lets an exporter forget only the messages that it sent while its disk was full", async () => {
  const { recording, webhook, alertmanager } = await record(
    3,
    ["disk full", [3], 50, 200],
    ["kill exporter", [2, 3], 150, 160],
  );
  assert.ok(isForgotten(recording, webhook, pageOf(3, 100)));
  assert.ok(!isForgotten(recording, webhook, pageOf(3, 40)));
  assert.ok(!isForgotten(recording, webhook, pageOf(2, 100)));
  assert.ok(!isForgotten(recording, alertmanager, pageOf(3, 100)));
});

test("the judge lets an exporter forget in a restart without a pause, but not if only its disk was full", async () => {
  const { recording, webhook } = await record(3, ["disk full", [2, 3], 50, 200], ["broken file", [3], 150, 160]);
  assert.deepEqual(
    [2, 3].map((sender) => isForgotten(recording, webhook, pageOf(sender, 100))),
    [false, true],
  );
});

test("the judge lets a reboot be reported as a reset only if the exporter was killed before it", async () => {
  const { recording } = await record(
    5,
    ["kill exporter", [1, 3], 10, 60],
    ["shut down", [2, 3], 30, 90],
    ["shut down", [3], 1_000, 1_060],
  );
  assert.ok(isMistakenForReset(recording, 3, 100_000));
  assert.ok(!isMistakenForReset(recording, 1, 100_000));
  assert.ok(!isMistakenForReset(recording, 2, 100_000));
  assert.ok(!isMistakenForReset(recording, 3, 1_070_000));
});

test("the judge lets a node page after a mistaken reset only until corosync has been started there", async () => {
  const { recording } = await record(
    5,
    ["kill exporter", [3], 10, 60],
    ["stop corosync", [2, 3], 20, 300],
    ["shut down", [2, 3], 30, 90],
    ["stop corosync", [3], 330, 500],
  );
  assert.ok(isDownAfterMistakenReset(recording, pageOf(3, 220)));
  assert.ok(!isDownAfterMistakenReset(recording, pageOf(2, 220)));
  assert.ok(!isDownAfterMistakenReset(recording, { ...pageOf(2, 220), sender: 3 }));
  assert.ok(!isDownAfterMistakenReset(recording, pageOf(3, 460)));
});

test("the judge lets a reset be reported as a shutdown only if the exporter was stopped before it", async () => {
  const { recording } = await record(
    5,
    ["stop exporter", [1, 3], 10, 60],
    ["power off", [2, 3], 30, 90],
    ["power off", [3], 1_000, 1_060],
  );
  assert.ok(isMistakenForShutdown(recording, 3, 100_000));
  assert.ok(!isMistakenForShutdown(recording, 1, 100_000));
  assert.ok(!isMistakenForShutdown(recording, 2, 100_000));
  assert.ok(!isMistakenForShutdown(recording, 3, 1_070_000));
});

test("the judge lets two absences count as one only if the exporter was down when the node returned", async () => {
  const { recording } = await record(
    3,
    ["shut down", [3], 10, 300],
    ["stop exporter", [1], 290, 350],
    ["shut down", [3], 330, 700],
    ["shut down", [3], 800, 900],
    ["shut down", [3], 1_400, 1_500],
  );
  const absence = (sender: number, seconds: number) => ({
    ...pageOf(sender, seconds),
    id: "CorosyncNodeLost",
    peers: [3],
  });
  assert.ok(isReturnUnseen(recording, absence(1, 620)));
  assert.ok(!isReturnUnseen(recording, absence(2, 620)));
  assert.ok(!isReturnUnseen(recording, absence(1, 850)));
  const lateAllClear = { isOpen: false, text: "node3 was away and is back" };
  assert.ok(isReturnUnseen(recording, { ...absence(1, 750), ...lateAllClear }));
  assert.ok(!isReturnUnseen(recording, { ...absence(2, 750), ...lateAllClear }));
  assert.ok(!isReturnUnseen(recording, { ...absence(1, 1_630), ...lateAllClear }));
});

test("the judge lets membership count as stuck for longer only if the members change before they have settled", async () => {
  const { recording } = await record(3, ["hang in sync", [1], 10, 100], ["stop corosync", [3], 110, 200]);
  assert.ok(isStillSettling(recording, 1, 125_000));
  assert.ok(!isStillSettling(recording, 1, 135_000));
  assert.ok(!isStillSettling(recording, 1, 205_000));
});

test("the judge lets an absence begin late only if another corosync hung before the node was dropped", async () => {
  const { recording } = await record(
    3,
    ["freeze corosync", [1], 60, 64],
    ["power off", [3], 61, 130],
    ["freeze corosync", [3], 300, 400],
  );
  assert.equal(dropAfterHangMs(recording, 2, 3, 61_000), 70_600);
  assert.equal(dropAfterHangMs(recording, 2, 3, 300_000), 300_000);
});

test("the judge lets a page wait for another node's only on the phone, and only while that request hangs", () => {
  const phone = { name: "phone", kind: "phone", words: [], lost: [pageOf(1, 17)] } as const;
  assert.ok(isBehindHangingPage(phone, 2, 24_000));
  assert.ok(!isBehindHangingPage(phone, 1, 24_000));
  assert.ok(!isBehindHangingPage(phone, 2, 30_000));
  assert.ok(!isBehindHangingPage({ ...phone, kind: "webhook" }, 2, 24_000));
});

test("the judge lets a node keep an absence to itself only after the other side's all-clear, and while a page is open", async () => {
  const { recording } = await record(3, ["cut", [2], 10, 900]);
  const reported = { ...pageOf(1, 20), id: "node2 CorosyncNodeLost" };
  const clearedBy = (sender: number) => ({ ...reported, ms: 200_000, sender, isOpen: false });
  const isExcused = (...words: readonly Word[]) =>
    isClearedElsewhere(
      recording,
      { name: "phone", kind: "phone", words, lost: [] },
      { witness: 1, nodeId: 2 },
      800_000,
    );
  assert.ok(isExcused(reported, clearedBy(2), pageOf(2, 400)));
  assert.ok(!isExcused(reported, clearedBy(3), pageOf(2, 400)));
  assert.ok(!isExcused(reported, clearedBy(2)));
  assert.ok(!isExcused(clearedBy(2), pageOf(2, 400)));
});

test("the judge lets an alert stay open only if its machine is replaced, or is removed and cannot send", async () => {
  const { recording, webhook } = await record(
    5,
    ["power off", [3, 4], 10, 2_000],
    ["remove", [2, 3], 100, 2_000],
    ["replace", [3], 2_000, Infinity],
  );
  const isExcused = (word: Word, seconds: number, told = webhook) =>
    isLeftBehind(recording, told, word, seconds * 1_000, 360_000);
  assert.ok(isExcused(pageOf(3, 5), 1_000));
  assert.ok(isExcused(pageOf(3, 5), 3_000));
  assert.ok(!isExcused({ ...pageOf(3, 2_100), id: "node3b CorosyncQuorumLost" }, 3_000));
  assert.ok(!isExcused(pageOf(2, 5), 1_000));
  assert.ok(!isExcused(pageOf(4, 5), 1_000));
  assert.ok(!isExcused(pageOf(3, 5), 1_000, { ...webhook, kind: "phone" }));
});

test("the judge lets Alertmanager end the page of a replaced machine only after four hours", async () => {
  const { recording, alertmanager } = await record(
    3,
    ["cut", [3], 10, 200],
    ["power off", [3], 30, 200],
    ["remove", [3], 100, 200],
    ["replace", [3], 200, Infinity],
  );
  const endAfter = (hours: number) => ({ ...pageOf(3, hours * 3_600), isOpen: false });
  assert.ok(hasExpired(recording, alertmanager, endAfter(4)));
  assert.ok(!hasExpired(recording, alertmanager, endAfter(3)));
});
