// A node whose last attempt failed lets the others go first.
import assert from "node:assert/strict";
import { test } from "node:test";
import { turnStartMs } from "../../../src/alerting/delivery/turns.ts";
import type { DueMessage } from "../../../src/alerting/messages/due.ts";
import type { ClusterView } from "../../../src/alerting/messages/view.ts";
import { historyOf, type Row } from "../../robustness/histories/rows.ts";
import { judgeMessages } from "./judge.ts";
import { isAllClear, URGENT } from "./reading.ts";
import { playMessages, type Received } from "./simulation.ts";

const isUrgent = ({ priority }: Received) => priority === URGENT;
const deadSwitch: Row = ["cut", [1, 2, 3], 10, 110];

/** The senders of the attempts that were lost, and of those that arrived, until the last fault ends. */
async function sendersOf(isMeant: (message: Received) => boolean, nodes: number, ...rows: readonly Row[]) {
  const played = await playMessages(historyOf(nodes, ...rows), "management network");
  assert.deepEqual(judgeMessages(played), []);
  const endMs = Math.max(...rows.map(([, , , until]) => until * 1_000));
  const senders = (all: readonly Received[]) =>
    all.filter((each) => isMeant(each) && each.ms < endMs).map(({ sender }) => sender);
  return { lost: senders(played.lost), arrived: senders(played.messages) };
}

test("after an urgent message has got no answer, another node sends it", async () => {
  const senders = await sendersOf(isUrgent, 3, ["requests hang", [1], 5, 500], deadSwitch);
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("after an all-clear has got no answer, another node sends it", async () => {
  const senders = await sendersOf(isAllClear, 3, deadSwitch, ["requests hang", [1], 100, 500]);
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("a node whose last attempt failed goes last with the next urgent message too", async () => {
  const senders = await sendersOf(isUrgent, 3, ["requests hang", [1], 5, 600], deadSwitch, [
    "cut",
    [1, 2, 3],
    400,
    500,
  ]);
  assert.deepEqual(senders, { lost: [1], arrived: [2, 2] });
});

test("a node whose last attempt got no answer tries the all-clear once, and then leaves it to another", async () => {
  const senders = await sendersOf(isAllClear, 3, ["requests hang", [1], 5, 500], deadSwitch);
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("two nodes whose requests hang leave the third attempt to the third node", async () => {
  const senders = await sendersOf(isUrgent, 3, ["requests hang", [1, 2], 5, 500], deadSwitch);
  assert.deepEqual(senders, { lost: [1, 2], arrived: [3] });
});

test("nodes that have all failed take turns, and share six attempts", async () => {
  const { lost } = await sendersOf(isAllClear, 3, deadSwitch, ["hangs", [1], 100, 10_000]);
  assert.deepEqual(lost, [1, 2, 3, 1, 2, 3]);
});

test("a node that is alone goes on trying", async () => {
  const senders = await sendersOf(isUrgent, 3, ["requests hang", [1], 5, 100], ["power off", [2, 3], 10, 300]);
  assert.deepEqual(senders, { lost: [1, 1, 1], arrived: [1] });
});

test("a node that loses quorum while another's urgent message hangs sends next", async () => {
  const senders = await sendersOf(
    isUrgent,
    5,
    ["requests hang", [1], 5, 300],
    ["cut", [1], 10, 200],
    ["cut", [2], 17, 200],
  );
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("a node that failed at a message about something else goes before the node that has just failed", async () => {
  const senders = await sendersOf(
    (message) => isUrgent(message) && message.ms > 107_000,
    2,
    ["requests hang", [1], 1, 200],
    ["refuses", [1], 46, 76],
    ["hang in sync", [1], 47, 71],
    ["cut", [1], 107, 200],
  );
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("a node that failed in an earlier incident goes before the node that has just failed", async () => {
  const senders = await sendersOf(
    (message) => isUrgent(message) && message.ms > 1_000_000,
    2,
    ["requests hang", [1, 2], 5, 120],
    ["cut", [1], 10, 110],
    ["requests hang", [1], 990, 1_200],
    ["cut", [1], 1_000, 1_200],
  );
  assert.deepEqual(senders, { lost: [1], arrived: [2] });
});

test("a node does not take its own attempt for another's if a peer with a slower clock reports it back", () => {
  const view = { nodes: [{}, {}] } as unknown as ClusterView;
  const failed = { atMs: 10_000, version: undefined, unconfirmedCount: 1, hasStandIn: true };
  const message = { notBeforeMs: 600_000 } as DueMessage;
  const startMs = (lastUnconfirmedMs: number) =>
    turnStartMs(message, { topic: "outage", view, unconfirmedCount: 1, lastUnconfirmedMs, failed });
  // A drift of 50 ppm makes 30 ms in 10 minutes.
  assert.equal(startMs(10_030), startMs(10_000));
  assert.ok(startMs(19_000) < startMs(10_000));
});
