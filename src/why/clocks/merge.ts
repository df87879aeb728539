// Puts the events of all nodes on one clock. The order and spacing of one node's events come from its journal and its
// monotonic clock. Its wall clock may have been wrong, and is used only where nothing better is known.
import type { ClusterRecords } from "../records.ts";
import { guessEarlierClockOffsets, dateBootsWithoutSharedRing } from "./lone-boots.ts";
import { hasMonotonicTime } from "./clues.ts";
import { markMisdatedShutdowns } from "./outlived.ts";
import { alignClocksByRingIds } from "./rings.ts";
import { correctForClockPauses, type ClockPause } from "./pauses.ts";
import { findJournalSegments, type JournalEntry, shiftSegmentTimes } from "./segments.ts";
import { createTimersLookup, type TotemTimersLookup } from "./timers.ts";

export interface MergedJournals {
  /** The entries of all nodes, oldest first. */
  readonly entries: readonly JournalEntry[];
  readonly clockPauses: readonly ClockPause[];
  readonly timersAt: TotemTimersLookup;
}

export function mergeJournals(cluster: ClusterRecords): MergedJournals {
  const { records, nowMs } = cluster;
  const journals = [...records].map(([by, record]) => {
    const segments = findJournalSegments(by, record);
    const current = segments.at(-1);
    if (current) {
      shiftSegmentTimes(current, -record.clockOffsetMs);
      current.isPlaced = hasMonotonicTime(current.first);
    }
    return segments;
  });
  const all = journals.flat();
  for (const segments of journals) guessEarlierClockOffsets(segments, all);
  const offsetChanges = alignClocksByRingIds(journals, nowMs);
  const entries: JournalEntry[] = [];
  for (const segment of all) {
    for (const entry of segment.entries) entries.push(entry);
  }
  const timersAt = createTimersLookup(entries, cluster);
  const clockPauses = correctForClockPauses(offsetChanges, journals, timersAt);
  for (const segments of journals) {
    // Guess the offsets of the earlier boots again. The guess for a boot depends on the clock error of the following
    // boot, and `correctForClockPauses` may just have changed that error.
    if (offsetChanges.length > 0) guessEarlierClockOffsets(segments, all);
    dateBootsWithoutSharedRing(segments, all, nowMs);
  }
  markMisdatedShutdowns(journals);
  return { entries: entries.sort((a, b) => a.atMs - b.atMs), clockPauses, timersAt };
}

/** The time of the oldest event of any node; 0 if there is none. */
export function oldestEventTimeMs(cluster: ClusterRecords): number {
  return mergeJournals(cluster).entries[0]?.atMs ?? 0;
}
