// Simulated time that jumps from one timer to the next. node:test's mock timers cannot tell when the next one is due.
import { setImmediate as settled } from "node:timers/promises";

/** The true date at 0 ms. */
export const EPOCH_MS = 1_800_000_000_000;

export interface Clock extends Disposable {
  readonly nowMs: () => number;
  readonly runUntil: (ms: number) => Promise<void>;
}

class Timer {
  readonly dueMs: number;
  readonly run: () => void;

  constructor(dueMs: number, run: () => void) {
    this.dueMs = dueMs;
    this.run = run;
  }

  unref(): this {
    return this;
  }
}

/** Replaces `setTimeout` and `clearTimeout` until it is disposed of. */
export function startClock(): Clock {
  const real = { setTimeout, clearTimeout };
  /** The next one last. */
  const timers: Timer[] = [];
  let nowMs = 0;
  Object.assign(globalThis, {
    setTimeout(run: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) {
      const timer = new Timer(nowMs + Math.max(1, ms), () => run(...args));
      const later = timers.findLastIndex(({ dueMs }) => dueMs > timer.dueMs);
      timers.splice(later + 1, 0, timer);
      return timer;
    },
    clearTimeout(timer: Timer) {
      const index = timers.indexOf(timer);
      if (index >= 0) timers.splice(index, 1);
    },
  });
  return {
    nowMs: () => nowMs,
    async runUntil(ms) {
      await settled();
      while (nowMs < ms) {
        nowMs = Math.min(ms, timers.at(-1)?.dueMs ?? ms);
        while (timers.at(-1)?.dueMs === nowMs) timers.pop()?.run();
        await settled();
      }
    },
    [Symbol.dispose]: () => void Object.assign(globalThis, real),
  };
}
