// What a `--notify.url` gets while its service is slow or unreachable, in simulated time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startNotifyReceiver } from "../../../src/alerting/delivery/notify.ts";
import type { ClusterView } from "../../../src/alerting/messages/view.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import type { HttpSender } from "../../../src/net/client.ts";
import { type Clock, startClock } from "../../helpers/clock.ts";
import { at } from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { respond } from "../../robustness/histories/receivers.ts";
import { lost, working } from "./views.ts";

const LOST = "shop: node1 has lost quorum";
const BACK = "shop: node1 is back";

const target = notifyUrlFormat.parse("ntfy+http://phone/old") ?? assert.fail();

function start(clock: Clock, send: HttpSender, config = target) {
  const receiver = startNotifyReceiver(config, { ...realDeps, now: () => at(clock.nowMs()), createClient: () => send });
  async function stay(view: ClusterView, seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      receiver.update(view, []);
      await clock.runUntil(clock.nowMs() + 1_000);
    }
  }
  return { receiver, stay };
}

/** Takes five minutes over the message with this title, and stores it only then. */
function slowFor(slowTitle: string, stored: string[]): HttpSender {
  return async ({ headers, onSent }) => {
    const title = headers?.["Title"] ?? "";
    onSent?.();
    if (title === slowTitle) await new Promise((resolve) => setTimeout(resolve, 300_000));
    stored.push(title);
    return respond();
  };
}

test("a new quorum loss is sent without waiting for a slow all-clear, and again if that all-clear arrives after it", async () => {
  using clock = startClock();
  const stored: string[] = [];
  const { stay } = start(clock, slowFor(BACK, stored));
  await stay(lost, 5);
  await stay(working, 130);
  await stay(lost, 1);
  assert.deepEqual(stored, [LOST, LOST]);
  await stay(lost, 400);
  assert.deepEqual(stored, [LOST, LOST, BACK, LOST]);
});

test("an outage message whose request takes minutes is sent once, and the all-clear is sent only after it", async () => {
  using clock = startClock();
  const stored: string[] = [];
  const { stay } = start(clock, slowFor(LOST, stored));
  await stay(lost, 5);
  await stay(working, 400);
  assert.deepEqual(stored, [LOST, BACK]);
});

test("a new quorum loss is sent at once, although the previous message was rejected", async () => {
  using clock = startClock();
  let status = 404;
  const { receiver, stay } = start(clock, () => respond({ status }));
  await stay(lost, 5);
  status = 200;
  await stay(working, 5);
  await stay(lost, 1);
  assert.equal(receiver.status().sent, 1);
});

for (const [failure, send, isKept] of [
  ["no route", () => Promise.reject(new Error("no route")), false],
  ["a refused login", () => respond({ status: 401 }), true],
] as const) {
  test(`${failure} during the node's outage is ${isKept ? "still" : "no longer"} an error after it`, async () => {
    using clock = startClock();
    const { receiver, stay } = start(clock, send);
    await stay(lost, 5);
    assert.notEqual(receiver.status().error, null);
    await stay(working, 1);
    assert.equal(receiver.status().error !== null, isKept);
  });
}

test("after url_file changes, peers are shown the receiver's new ID even before a message is delivered", async () => {
  using clock = startClock();
  const renewed = notifyUrlFormat.parse("ntfy+http://phone/new") ?? assert.fail();
  const reloading = { ...target, reload: () => Promise.resolve(renewed) };
  const { receiver } = start(clock, () => respond(), reloading);
  receiver.update(lost, []);
  await clock.runUntil(1);
  assert.equal(receiver.report().receiver, start(clock, () => respond(), renewed).receiver.id());
});

for (const { title, views, expected } of [
  { title: "tries an urgent message once more", views: [lost], expected: [LOST] },
  { title: "leaves an all-clear to the peers or the next process", views: [lost, working], expected: [] },
]) {
  test(`a shutdown ${title}`, async () => {
    using clock = startClock();
    const titles: string[] = [];
    const { receiver, stay } = start(clock, ({ headers }) => {
      titles.push(headers?.["Title"] ?? "");
      return respond({ status: 503 });
    });
    for (const view of views) await stay(view, 200);
    assert.notDeepEqual(titles.splice(0), []);
    assert.equal(receiver.status().pending, 1);
    const closed = receiver.close();
    await clock.runUntil(clock.nowMs() + 2_000);
    await closed;
    assert.deepEqual(titles, expected);
  });
}
