// Puts the events of all nodes on one clock. A node's own order comes from its journal and its monotonic clock; what its
// wall clock showed counts only where nothing better is known.
import type { ClusterRecords } from "../records.ts";
import { guessEarlierClocks, placeLoneBoots } from "./lone-boots.ts";
import { isMonotonic } from "./clues.ts";
import { undateOutlivedShutdowns } from "./outlived.ts";
import { alignByRings } from "./rings.ts";
import { resolveSlips, type ClockPause } from "./standstills.ts";
import { findStretches, type JournalEntry, moveStretch } from "./stretches.ts";
import { readTimers, type TimersAt } from "./timers.ts";

export interface MergedJournals {
  /** The entries of all nodes, oldest first. */
  readonly entries: readonly JournalEntry[];
  readonly standstills: readonly ClockPause[];
  readonly timersAt: TimersAt;
}

export function mergeJournals(cluster: ClusterRecords): MergedJournals {
  const { records, nowMs } = cluster;
  const journals = [...records].map(([by, record]) => {
    const stretches = findStretches(by, record);
    const current = stretches.at(-1);
    if (current) {
      moveStretch(current, -record.clockOffsetMs);
      current.isPlaced = isMonotonic(current.first);
    }
    return stretches;
  });
  const all = journals.flat();
  for (const stretches of journals) guessEarlierClocks(stretches, all);
  const slips = alignByRings(journals, nowMs);
  const entries: JournalEntry[] = [];
  for (const stretch of all) {
    for (const entry of stretch.entries) entries.push(entry);
  }
  const timersAt = readTimers(entries, cluster);
  const standstills = resolveSlips(slips, journals, timersAt);
  for (const stretches of journals) {
    // Guess again, because each guess starts from the clock error of the next boot, which has just been corrected for
    // pauses.
    if (slips.length > 0) guessEarlierClocks(stretches, all);
    placeLoneBoots(stretches, all, nowMs);
  }
  undateOutlivedShutdowns(journals);
  return {
    entries: entries.sort((a, b) => a.atMs - b.atMs),
    standstills,
    timersAt,
  };
}

/** The time of the oldest event of any node; 0 if there is none. */
export function recordedSince(cluster: ClusterRecords): number {
  return mergeJournals(cluster).entries[0]?.atMs ?? 0;
}
