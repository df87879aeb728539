// A node whose last attempt failed lets the others go first.
import assert from "node:assert/strict";
import { test } from "node:test";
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
    ["refuses", [1], 46, 77],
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

for (const working of [1, 2, 3]) {
  test(`of three nodes that failed in an earlier incident, none tries twice before node${working} has tried`, async () => {
    const hanging = [1, 2, 3].filter((nodeId) => nodeId !== working);
    for (const cutAt of [400, 5_000]) {
      const { lost, arrived } = await sendersOf(
        (message) => isUrgent(message) && message.ms > cutAt * 1_000,
        3,
        ["requests hang", [1, 2, 3], 5, 120],
        deadSwitch,
        ["requests hang", hanging, cutAt - 10, cutAt + 1_500],
        ["cut", [1, 2, 3], cutAt, cutAt + 1_500],
      );
      assert.deepEqual({ lost, arrived }, { lost: [...new Set(lost)], arrived: [working] });
    }
  });
}
