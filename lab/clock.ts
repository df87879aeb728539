// Gives a machine clocks of its own, which can be stepped and stopped.
import { writeFileSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { Machine } from "./machine.ts";
import { run } from "./process.ts";

export interface Clock {
  /** How far the wall clock is ahead of this host's. */
  readonly aheadMs: () => number;
  /** Steps the wall clock. */
  readonly setAhead: (ms: number) => void;
  /** Restarts the monotonic clock, as a boot does. Nothing may run on the machine. */
  readonly restart: () => void;
  /** Stops both clocks of a paused machine. Resolves with the function that lets them continue. */
  readonly stop: () => Promise<() => void>;
}

const LIBRARY = "build/lab-clock.so";
const UPTIME_AFTER_BOOT_MS = 20_000;
/** A thread that still ran after the clock had stopped would see it go back. */
const SIGNAL_DELIVERY_MS = 100;

export async function compileClock(): Promise<void> {
  await run(`cc -Wall -Werror -O2 -shared -fPIC -o ${LIBRARY}.$$ lab/clock.c
    mv ${LIBRARY}.$$ ${LIBRARY}`);
}

/** After `compileClock()`. It applies to programs that start afterwards. */
export async function installClock(machine: Machine): Promise<Clock> {
  let realtimeMs = 0;
  let monotonicMs = 0;
  function publish(flag = "r+"): void {
    const offsets = BigInt64Array.from([realtimeMs, monotonicMs], (ms) => BigInt(Math.round(ms * 1e6)));
    writeFileSync(machine.path("/etc/clock-offsets"), offsets, { flag });
  }
  publish("w");
  await copyFile(LIBRARY, machine.path("/etc/clock.so"));
  await machine.writeFile("/etc/ld.so.preload", "/etc/clock.so\n");
  return {
    aheadMs: () => realtimeMs,
    setAhead(ms) {
      realtimeMs = ms;
      publish();
    },
    restart() {
      monotonicMs = UPTIME_AFTER_BOOT_MS - Number(process.hrtime.bigint()) / 1e6;
      publish();
    },
    async stop() {
      await sleep(SIGNAL_DELIVERY_MS);
      const stoppedMs = performance.now();
      return () => {
        const lostMs = Math.floor(performance.now() - stoppedMs);
        realtimeMs -= lostMs;
        monotonicMs -= lostMs;
        publish();
      };
    },
  };
}
