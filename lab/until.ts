import { delimiter } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const SHORT_TIMEOUT_MS = 15_000;
const LONG_TIMEOUT_MS = 120_000;

/** The test runner lists the unit tests here. Other tests and the demo wait for clusters, which can take much longer. */
const shortWaits = process.env["TEST_SHORT_WAITS"]?.split(delimiter) ?? [];
let defaultTimeoutMs = shortWaits.some((file) => file === process.argv[1]) ? SHORT_TIMEOUT_MS : LONG_TIMEOUT_MS;

/** Gives a file of unit tests the long timeout, because one of its tests waits for another program. */
export function allowLongWaits(): void {
  defaultTimeoutMs = LONG_TIMEOUT_MS;
}

/**
 * Calls `probe` until it returns something other than `undefined` and `false`, and resolves with that. A probe that
 * throws is called again. The timeout is for hangs, not a limit on speed.
 */
export async function until<T>(
  what: string,
  probe: () => T | Promise<T>,
  timeoutMs = defaultTimeoutMs,
): Promise<Exclude<T, undefined | false>> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    let why = "";
    try {
      const value = await probe();
      if (value !== undefined && value !== false) {
        return value as Exclude<T, undefined | false>;
      }
    } catch (error) {
      why = `: ${String(error)}`;
    }
    if (performance.now() > deadline) {
      throw new Error(`Not within ${timeoutMs / 1000} s: ${what}${why}`);
    }
    await sleep(50);
  }
}
