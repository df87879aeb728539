// How far the clocks of the nodes are apart now.

/** A node's clock minus the caller's. */
interface MeasuredClock {
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
}

/** Smaller offsets are left alone, so that synchronized clocks give the same times in every call. */
const NEGLIGIBLE_OFFSET_MS = 250;

/**
 * Returns the median of the nodes' clocks, so that one wrong clock shifts nothing. A tie goes to the clock that is closer
 * to the caller's.
 */
export function medianClock(clocks: readonly MeasuredClock[]): MeasuredClock {
  const [median = { offsetMs: 0, uncertaintyMs: 0 }] = [...clocks]
    .sort((a, b) => a.offsetMs - b.offsetMs)
    .filter((_, index) => Math.abs(index - (clocks.length - 1) / 2) < 1)
    .sort((a, b) => Math.abs(a.offsetMs) - Math.abs(b.offsetMs));
  return median;
}

/** How far `clock` is ahead of `reference`. Returns 0 if the latency of the requests can explain the difference. */
export function significantClockOffsetMs(clock: MeasuredClock, reference: MeasuredClock): number {
  const offsetMs = Math.round(clock.offsetMs - reference.offsetMs);
  const noiseMs = clock.uncertaintyMs + reference.uncertaintyMs + NEGLIGIBLE_OFFSET_MS;
  return Math.abs(offsetMs) > noiseMs ? offsetMs : 0;
}
