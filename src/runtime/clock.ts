import type { Instant } from "../instant.ts";

/** Reads the same clocks as the native threads, so their times can be compared. */
export function now(): Instant {
  return { realtimeMs: Date.now(), monotonicMs: Number(process.hrtime.bigint()) / 1e6 };
}
