// Nobody is left untold, although nothing is delivered while there are no receivers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../lab/until.ts";
import { type Recorder, startRecorder } from "../../helpers/recorder.ts";
import { at, cmap, connected, membership, poll } from "../../helpers/events.ts";
import { type InProcessService, startInProcess } from "../in-process.ts";

function connect(service: InProcessService, ms: number, members: readonly number[]): void {
  service.apply(at(ms), [connected(ms), ...membership(ms, members), cmap(ms)]);
}

function loseQuorum(service: InProcessService): void {
  connect(service, 1_000, [1, 2, 3]);
  service.apply(at(2_000), [...membership(2_000, [1]), cmap(2_000)]);
}

/** Lets the clock run for up to 2 s, because webhooks and messages for people wait a moment for related alerts. */
async function pollUntilSent(
  service: InProcessService,
  receiver: Recorder,
  { fromMs, members }: { readonly fromMs: number; readonly members: readonly number[] },
  expected: RegExp,
): Promise<void> {
  let ms = fromMs;
  await until(`the receiver has ${String(expected)}`, () => {
    ms = Math.min(ms + 100, fromMs + 2_000);
    service.apply(at(ms), [poll(ms, members)]);
    return receiver.requests.some(({ body }) => expected.test(body));
  });
}

for (const [flag, urlOf, page] of [
  ["alertmanager.url", (url: string) => url, /CorosyncQuorumLost/],
  ["webhook.url", (url: string) => url, /"firing".*CorosyncQuorumLost/],
  ["notify.url", (url: string) => `ntfy+${url}/topic`, /has 1 of 3 votes, and may be fenced/],
] as const) {
  test(`the first receiver hears of an outage that is under way, if a reload adds --${flag}`, async (t) => {
    using receiver = await startRecorder();
    const service = await startInProcess(t);
    loseQuorum(service);
    assert.equal(await service.reload([`--${flag}=${urlOf(receiver.url)}`]), undefined);
    await pollUntilSent(service, receiver, { fromMs: 2_000, members: [1] }, page);
  });
}

test("the first receiver hears of an outage that is under way, if a restart adds it", async (t) => {
  using receiver = await startRecorder();
  const first = await startInProcess(t);
  loseQuorum(first);
  await first.close();
  const flags = [`--alertmanager.url=${receiver.url}`];
  connect(await startInProcess(t, { folder: first.folder, startsAt: at(3_000), flags }), 3_000, [1]);
  await until("the page is sent", () => receiver.requests.find(({ body }) => body.includes("CorosyncQuorumLost")));
});

test('a webhook gets its "resolved", even if the outage ended in a process that had no receivers', async (t) => {
  using receiver = await startRecorder();
  const flags = [`--webhook.url=${receiver.url}`];
  const first = await startInProcess(t, { flags });
  loseQuorum(first);
  await pollUntilSent(first, receiver, { fromMs: 2_000, members: [1] }, /CorosyncQuorumLost/);
  await first.close();

  const second = await startInProcess(t, { folder: first.folder, startsAt: at(5_000) });
  connect(second, 5_000, [1, 2, 3]);
  for (let ms = 6_000; ms <= 300_000; ms += 1_000) second.apply(at(ms), [poll(ms, [1, 2, 3])]);
  await second.reload(flags);
  await pollUntilSent(second, receiver, { fromMs: 300_000, members: [1, 2, 3] }, /"resolved".*CorosyncQuorumLost/);
});

test("votequorum_alerts_missed_total counts without receivers, and keeps its value when the first is added", async (t) => {
  using receiver = await startRecorder();
  const service = await startInProcess(t);
  loseQuorum(service);
  service.apply(at(3_000), membership(3_000, [1, 2, 3]));
  for (let ms = 4_000; ms <= 300_000; ms += 1_000) service.apply(at(ms), [poll(ms, [1, 2, 3])]);
  assert.equal((await service.scrape()).value("votequorum_alerts_missed_total"), 1);
  await service.reload([`--alertmanager.url=${receiver.url}`]);
  assert.equal((await service.scrape()).value("votequorum_alerts_missed_total"), 1);
});
