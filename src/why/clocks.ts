// Puts the events of all nodes on one clock.
import type { RecordedChange } from "../quorum/change.ts";
import type { ClusterRecords, Journal, NodeId } from "./records.ts";

/** A node's clock minus the caller's. */
export interface MeasuredClock {
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
}

/** Who recorded an event, and when by the cluster's clock. */
export interface Report {
  readonly by: NodeId;
  readonly atMs: number;
  readonly sinceMs: number | undefined;
}

export interface Entry extends Report {
  readonly change: RecordedChange;
}

/** Smaller offsets are left alone, so that synchronized clocks give the same times in every call. */
const NEGLIGIBLE_MS = 250;
/** Events are recorded at most so far out of order, unless the clock was set back. */
const DISORDER_MS = 10_000;

/** The median clock, so that one wrong clock shifts nothing. Of two in the middle, the one closer to the caller's. */
export function clusterClock(clocks: readonly MeasuredClock[]): MeasuredClock {
  const [median = { offsetMs: 0, uncertaintyMs: 0 }] = [...clocks]
    .sort((a, b) => a.offsetMs - b.offsetMs)
    .filter((_, index) => Math.abs(index - (clocks.length - 1) / 2) < 1)
    .sort((a, b) => Math.abs(a.offsetMs) - Math.abs(b.offsetMs));
  return median;
}

/** How far `clock` is ahead of `reference`. 0 if slow answers can explain the difference. */
export function clockOffset(
  clock: MeasuredClock,
  reference: MeasuredClock,
): number {
  const offsetMs = Math.round(clock.offsetMs - reference.offsetMs);
  const noiseMs = clock.uncertaintyMs + reference.uncertaintyMs + NEGLIGIBLE_MS;
  return Math.abs(offsetMs) > noiseMs ? offsetMs : 0;
}

/** The events of all nodes, oldest first. */
export function mergeJournals({ records }: ClusterRecords): readonly Entry[] {
  const entries: Entry[] = [];
  for (const [by, { journal, clockOffsetMs }] of records) {
    // Today's offset says nothing about the time before the clock was set.
    const validFrom = clockOffsetMs === 0 ? 0 : lastStepBack(journal);
    journal.forEach((change, index) => {
      const offsetMs = index >= validFrom ? clockOffsetMs : 0;
      const { time, since } = change;
      const atMs = Date.parse(time) - offsetMs;
      const sinceMs =
        since === undefined ? undefined : Date.parse(since) - offsetMs;
      entries.push({ by, atMs, sinceMs, change });
    });
  }
  return entries.sort((a, b) => a.atMs - b.atMs);
}

/** The index of the first event after the clock was last set back, or -1. */
function lastStepBack(journal: Journal): number {
  return journal.findLastIndex(({ kind, time }, index) => {
    const previous = journal[index - 1];
    const isBackdated = kind === "corosync-paused";
    if (previous === undefined || isBackdated) return false;
    return Date.parse(time) < Date.parse(previous.time) - DISORDER_MS;
  });
}
