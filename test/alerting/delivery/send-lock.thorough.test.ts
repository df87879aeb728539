// When the first of 32 nodes without quorum sends, while their exporters are slow or dead, in simulated time.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { createSendLock, type SendLock, staggeredSendDelayMs } from "../../../src/alerting/delivery/send-lock.ts";
import { startClock } from "../../helpers/clock.ts";
import { lost } from "./views.ts";

/** How long a question to an exporter takes, there and back. */
type Delay = number | "dead";

const NODES = 32;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Returns the times of all pages. */
async function pageTimes(delays: readonly Delay[]): Promise<readonly number[]> {
  using clock = startClock();
  const nodes = delays.map((_, nodeId) => ({ ...lost.self, nodeId }));
  const exporters = new Map<number, SendLock>();
  const knowOfPage = new Set<number>();
  const timesMs: number[] = [];

  async function ask(from: number, to: number): Promise<readonly string[]> {
    const delay = delays[to] ?? "dead";
    if (delay === "dead") return new Promise(() => undefined);
    await sleep(delay / 2);
    const sending = exporters.get(to)?.sending() ?? [];
    const knows = knowOfPage.has(to);
    await sleep(delay / 2);
    if (knows) knowOfPage.add(from);
    return sending;
  }

  for (const self of nodes.filter(({ nodeId }) => delays[nodeId] !== "dead")) {
    const view = { ...lost, self, nodes };
    const isDue = () => !knowOfPage.has(self.nodeId);
    const sendLock = createSendLock({ ask: (to) => ask(self.nodeId, to), isDue, nowMs: clock.nowMs });
    exporters.set(self.nodeId, sendLock);
    const send = () => {
      if (isDue()) timesMs.push(clock.nowMs());
      knowOfPage.add(self.nodeId);
      return Promise.resolve();
    };
    setTimeout(() => void sendLock.take("outage", view, send), staggeredSendDelayMs("outage", view));
  }
  await clock.runUntil(60_000);
  return timesMs;
}

function clusters(slowestMs: number): fc.Arbitrary<Delay[]> {
  const delay = fc.oneof(fc.constant("dead" as const), fc.nat(slowestMs));
  return fc
    .array(delay, { minLength: NODES, maxLength: NODES })
    .filter((delays) => delays.some((each) => each !== "dead"));
}

test("if all other exporters are dead, the node with the highest ID sends the page after 1.4 s", async () => {
  const others = Array<Delay>(NODES - 1).fill("dead");
  assert.deepEqual(await pageTimes([...others, 1]), [1_400]);
});

test("the first page is sent within 1.8 s, however many exporters are slow or dead", () =>
  fc.assert(
    fc.asyncProperty(clusters(1_500), async (delays) => {
      const [firstMs = Infinity] = await pageTimes(delays);
      assert.ok(firstMs <= 1_801, `after ${firstMs} ms`);
    }),
    { seed: 1, numRuns: 50 },
  ));

test("exactly one page is sent if all running exporters answer each other within 0.4 s, however many are dead", () =>
  fc.assert(
    fc.asyncProperty(clusters(399), async (delays) => {
      assert.equal((await pageTimes(delays)).length, 1);
    }),
    { seed: 1, numRuns: 50 },
  ));
