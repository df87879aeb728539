import assert from "node:assert/strict";
import { test } from "node:test";
import { addUnconfirmedAttempt, nextResendTimeMs, type MessageUrgency } from "../../../src/alerting/rules/repeats.ts";

/** The pauses in seconds between up to eight attempts, none of which is confirmed. */
function pausesOf(urgency: MessageUrgency): readonly number[] {
  assert.ok(nextResendTimeMs(undefined, urgency) <= 0);
  const pauses: number[] = [];
  let last = addUnconfirmedAttempt(undefined, urgency, 0);
  while (last !== undefined && pauses.length < 7) {
    const nextMs = nextResendTimeMs(last, urgency);
    pauses.push((nextMs - last.atMs) / 1_000);
    last = addUnconfirmedAttempt(last, urgency, nextMs);
  }
  return pauses;
}

test("a message that gets no answer is resent after 1 s, 30 s, 2 min, 15 min and 2 h", () => {
  assert.deepEqual(pausesOf({ isUrgent: false }), [1, 30, 120, 900, 7_200]);
});

test("an unconfirmed urgent message is repeated every 10 minutes, including the timeout of 9 s", () => {
  assert.deepEqual(pausesOf({ isUrgent: true }), [1, 30, 120, 591, 591, 591, 591]);
});
