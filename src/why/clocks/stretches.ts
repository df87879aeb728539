// Cuts a journal into segments, called stretches, in which the time between events is known: usually one for each boot.
import { journalUpgrade } from "../../api/upgrade-journal.ts";
import { CLOCK_STEP_MS } from "../../state/quorum/change.ts";
import { isUsed, type UsedEvent } from "../events.ts";
import type { NodeId, NodeRecord } from "../records.ts";
import {
  isBackdated,
  isBootEntry,
  isMonotonic,
  mayFollowBoot,
  previousUptimeSeconds,
} from "./clues.ts";

/** An event, who recorded it, and when by the cluster's clock. */
export interface JournalEntry {
  readonly by: NodeId;
  readonly atMs: number;
  readonly sinceMs: number | undefined;
  readonly event: UsedEvent;
  /** Set if the clock was wrong by an unknown amount. For a boot event, this is about the end of the previous boot. */
  readonly isUndated?: boolean;
}

/** An entry whose times are still being corrected. */
export interface DraftEntry extends JournalEntry {
  atMs: number;
  sinceMs: number | undefined;
  isUndated?: boolean;
  /** The time as it was recorded. */
  readonly wallMs: number;
}

/**
 * A segment of a journal, usually one boot, in which the time between events is known. Before correction, its times
 * follow the node's wall clock as it was set at the end of the segment.
 */
export interface Stretch {
  readonly by: NodeId;
  readonly first: DraftEntry;
  readonly entries: DraftEntry[];
  /** The last time at which the node is known to have run in this segment. */
  endMs: number;
  /** `endMs` by the node's own wall clock, without any correction. */
  wallEndMs: number;
  /** Whether the offset between this segment's clock and the cluster's clock is known. */
  isPlaced: boolean;
}

/** Events are recorded out of order by at most this time, unless the clock was set back. */
const MAX_OUT_OF_ORDER_MS = 10_000;

/** Splits a node's journal into segments, usually one per boot, and undoes wall clock steps within each. Oldest first. */
export function findStretches(
  by: NodeId,
  record: NodeRecord,
): readonly Stretch[] {
  const stretches = cutJournal(
    by,
    record.journal.map(journalUpgrade()).filter(isUsed),
  );
  stretches.forEach((stretch, index) => {
    const next = stretches[index + 1]?.first;
    undoClockSteps(
      stretch,
      next ? previousBootZeroMs(next) : record.monotonicZeroMs,
    );
    const lastSignMs = next && isBootEntry(next) ? next.sinceMs : undefined;
    stretch.endMs =
      lastSignMs ?? (stretch.entries.at(-1) ?? stretch.first).atMs;
    stretch.wallEndMs = stretch.endMs;
  });
  return stretches;
}

function cutJournal(
  by: NodeId,
  journal: readonly UsedEvent[],
): readonly Stretch[] {
  const stretches: Stretch[] = [];
  let stretch: Stretch | undefined;
  let wallMs = 0;
  let wallText = "";
  for (const event of journal) {
    // Parse a timestamp only if it differs from the previous one, since all events of a membership change share theirs.
    if (event.time !== wallText) wallMs = Date.parse(event.time);
    wallText = event.time;
    const sinceMs =
      event.since === undefined ? undefined : Date.parse(event.since);
    const entry = { by, atMs: wallMs, sinceMs, wallMs, event };
    if (stretch === undefined || !belongsToStretch(stretch, entry)) {
      stretch = {
        by,
        first: entry,
        entries: [],
        endMs: 0,
        wallEndMs: 0,
        isPlaced: false,
      };
      stretches.push(stretch);
    }
    stretch.entries.push(entry);
  }
  return stretches;
}

function belongsToStretch(
  { first, entries }: Stretch,
  entry: DraftEntry,
): boolean {
  if (isBootEntry(entry) || isMonotonic(entry) !== isMonotonic(first))
    return false;
  if (isMonotonic(entry)) return !mayFollowBoot(entry);
  // Without monotonic timestamps, start a new segment at each visible step of the wall clock: time runs backwards, or a
  // clock that booted behind the end of the previous boot passes that time again.
  const { wallMs } = entry;
  const isSetBack =
    !isBackdated(entry) &&
    wallMs < (entries.at(-1) ?? first).wallMs - MAX_OUT_OF_ORDER_MS;
  const { sinceMs: lastSignMs = 0 } = first;
  const hasCaughtUp = first.wallMs < lastSignMs && wallMs > lastSignMs;
  return !isSetBack && !hasCaughtUp;
}

/**
 * Recomputes the times of entries from CLOCK_MONOTONIC wherever the wall clock was stepped afterwards.
 * @param endZeroMs when CLOCK_MONOTONIC was 0, by the node's wall clock at the end of the segment
 */
function undoClockSteps(
  { first, entries }: Stretch,
  endZeroMs: number | undefined,
): void {
  if (!isMonotonic(first)) return;
  const zeroOf = ({ wallMs, event }: DraftEntry) =>
    wallMs - (event.monotonicSeconds ?? 0) * 1000;
  const zeroMs = endZeroMs ?? zeroOf(entries.at(-1) ?? first);
  for (const entry of entries) {
    const stepMs = Math.round(zeroMs - zeroOf(entry));
    if (Math.abs(stepMs) > CLOCK_STEP_MS) moveEntry(entry, stepMs);
  }
}

function previousBootZeroMs(boot: DraftEntry): number | undefined {
  const { sinceMs } = boot;
  const seconds = previousUptimeSeconds(boot);
  return sinceMs === undefined || seconds === undefined
    ? undefined
    : sinceMs - seconds * 1000;
}

export function moveEntry(entry: DraftEntry, ms: number): void {
  entry.atMs += ms;
  if (entry.sinceMs !== undefined) entry.sinceMs += ms;
}

export function moveStretch(stretch: Stretch, ms: number): void {
  if (ms === 0) return;
  for (const entry of stretch.entries) moveEntry(entry, ms);
  stretch.endMs += ms;
}

export function markUndated(entries: readonly DraftEntry[]): void {
  for (const entry of entries) entry.isUndated = true;
}
