// Computes how far the clocks of the nodes are apart now, while `why` runs. rings.ts does that for the past.

/** How far a node's clock is ahead of the clock of the host that runs `why`. */
interface MeasuredClock {
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
}

/**
 * Smaller offsets are not corrected, so that on a cluster with synchronized clocks each run of `why` prints the same
 * times.
 */
const NEGLIGIBLE_OFFSET_MS = 250;

/**
 * Returns the median of the nodes' clocks, which serves as the cluster's clock, so that a single wrong clock does not
 * shift any times. Of two middle clocks, it takes the one that is closer to the local clock.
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
