import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatInStep } from "../../src/runtime/background.ts";
import { at } from "../helpers/events.ts";

test("a task that repeats in step runs once at each multiple of its interval, whether its timer is early or late", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let nowMs = 1_234;
  const runs: number[] = [];
  const stop = repeatInStep(
    5_000,
    () => at(nowMs),
    () => runs.push(nowMs),
  );
  /** The clock moves by `driftMs` more than the timers do. */
  function pass(ms: number, driftMs = 0): void {
    nowMs += driftMs;
    for (let passedMs = 0; passedMs < ms; passedMs += 1) {
      nowMs += 1;
      t.mock.timers.tick(1);
    }
  }
  pass(5_000, -1);
  pass(5_000, 700);
  pass(5_000);
  stop();
  pass(10_000);
  assert.deepEqual(runs, [4_999, 10_700, 15_000]);
});
