import assert from "node:assert/strict";
import { test } from "node:test";
import { startDispatcher } from "../../../src/alerting/delivery/dispatcher.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { startClock } from "../../helpers/clock.ts";

test("an internal error in the timer of a request is reported, so that a node that cannot page says so", async () => {
  using clock = startClock();
  const target = notifyUrlFormat.parse("ntfy+http://phone/topic") ?? assert.fail();
  const bug = new Error("a bug");
  const errors: unknown[] = [];
  const startMs = clock.nowMs();
  const dispatcher = startDispatcher(
    {
      due() {
        if (clock.nowMs() > startMs) throw bug;
        return [{ key: "page", groupWaitMs: 1_000 }];
      },
      send: () => assert.fail("nothing is due"),
      record: () => undefined,
    },
    { waitMs: () => 0, forgetError: () => undefined, target: () => target, onError: (error) => errors.push(error) },
    clock.nowMs,
  );
  dispatcher.wake();
  await clock.runUntil(startMs + 2_000);
  assert.deepEqual(errors, [bug]);
});

test("the end of an outage clears its delivery error once, so that a later error, as of a test, stays", async (t) => {
  using clock = startClock();
  const target = notifyUrlFormat.parse("ntfy+http://phone/topic") ?? assert.fail();
  const forgetError = t.mock.fn();
  let isWorking = false;
  const dispatcher = startDispatcher(
    {
      due: () => (isWorking ? [] : [{ key: "page" }]),
      send: () => Promise.resolve({ kind: "failed", reason: "no route" } as const),
      record: () => undefined,
      isWorking: () => isWorking,
    },
    { waitMs: () => 0, forgetError, target: () => target, onError: assert.ifError },
    clock.nowMs,
  );
  dispatcher.wake();
  await clock.runUntil(clock.nowMs() + 1_000);
  assert.equal(forgetError.mock.callCount(), 0);
  isWorking = true;
  dispatcher.wake();
  dispatcher.wake();
  assert.equal(forgetError.mock.callCount(), 1);
});
