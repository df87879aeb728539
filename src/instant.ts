/** A time on two clocks: CLOCK_REALTIME for people, CLOCK_MONOTONIC for durations. */
export interface Instant {
  readonly realtimeMs: number;
  readonly monotonicMs: number;
}

export interface ObservationTime {
  /** When the change was observed. */
  readonly at: Instant;
  /** Set if the change was not observed directly: it happened between `since` and `at`. */
  readonly since?: Instant;
}

/** The instant at `realtimeMs` on both clocks, counted back from `now`. */
export function instantAt(realtimeMs: number, now: Instant): Instant {
  const monotonicMs = now.monotonicMs - (now.realtimeMs - realtimeMs);
  return { realtimeMs, monotonicMs };
}

export function subtractMs({ realtimeMs, monotonicMs }: Instant, ms: number): Instant {
  return { realtimeMs: realtimeMs - ms, monotonicMs: monotonicMs - ms };
}
