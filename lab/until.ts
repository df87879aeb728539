import { delimiter } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** The test runner lists the unit tests here. Other tests and the demo wait for clusters, which can take much longer. */
const shortWaits = process.env["TEST_SHORT_WAITS"]?.split(delimiter) ?? [];
const TIMEOUT_MS = shortWaits.some((file) => file === process.argv[1]) ? 15_000 : 120_000;

/**
 * Calls `probe` until it returns something other than `undefined` and `false`, and resolves with that. A probe that
 * throws is called again. The timeout is for hangs, not a limit on speed.
 */
export async function until<T>(
  what: string,
  probe: () => T | Promise<T>,
  timeoutMs = TIMEOUT_MS,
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
