// Cuts a journal into segments in which the time between events is known: usually one for each boot.
import { createEventUpgrader } from "../../api/upgrade-journal.ts";
import { CLOCK_STEP_THRESHOLD_MS } from "../../state/quorum/recorded-event.ts";
import { isAnalyzedEvent, type AnalyzedEvent } from "../events.ts";
import type { NodeId, NodeRecord } from "../records.ts";
import {
  isBackdated,
  isBootEntry,
  hasMonotonicTime,
  isStartWithoutSavedState,
  previousUptimeSeconds,
} from "./clues.ts";

/** An event with the node that recorded it, and its time on the cluster's clock. */
export interface JournalEntry {
  readonly by: NodeId;
  readonly atMs: number;
  readonly sinceMs: number | undefined;
  readonly event: AnalyzedEvent;
  /**
   * Set if the time is only a guess, because the clock was wrong by an unknown amount. On a boot event, it means that
   * the end of the previous boot is a guess.
   */
  readonly isUndated?: boolean;
}

/** An entry whose times are still being corrected. */
export interface AdjustableEntry extends JournalEntry {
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
export interface JournalSegment {
  readonly by: NodeId;
  readonly first: AdjustableEntry;
  readonly entries: AdjustableEntry[];
  /** The last time at which the node is known to have run in this segment. */
  endMs: number;
  /** `endMs` by the node's own wall clock, without any correction. */
  wallEndMs: number;
  /** Whether the offset between this segment's clock and the cluster's clock is known. */
  isPlaced: boolean;
}

/**
 * An event's timestamp can be up to this much earlier than that of the event before it in the journal. A larger
 * difference means that the clock was set back.
 */
const MAX_OUT_OF_ORDER_MS = 10_000;

/**
 * Splits a node's journal into segments, usually one per boot, and undoes the steps of the wall clock within each.
 * Returns the oldest segment first.
 */
export function findJournalSegments(by: NodeId, record: NodeRecord): readonly JournalSegment[] {
  const segments = splitIntoSegments(by, record.journal.map(createEventUpgrader()).filter(isAnalyzedEvent));
  segments.forEach((segment, index) => {
    const next = segments[index + 1]?.first;
    undoClockSteps(segment, next ? previousBootStartMs(next) : record.monotonicZeroMs);
    const lastSignMs = next && isBootEntry(next) ? next.sinceMs : undefined;
    segment.endMs = lastSignMs ?? (segment.entries.at(-1) ?? segment.first).atMs;
    segment.wallEndMs = segment.endMs;
  });
  return segments;
}

function splitIntoSegments(by: NodeId, journal: readonly AnalyzedEvent[]): readonly JournalSegment[] {
  const segments: JournalSegment[] = [];
  let segment: JournalSegment | undefined;
  let wallMs = 0;
  let wallText = "";
  for (const event of journal) {
    // Parse a timestamp only if it differs from the previous one, since all events of a membership change share theirs.
    if (event.time !== wallText) wallMs = Date.parse(event.time);
    wallText = event.time;
    const sinceMs = event.since === undefined ? undefined : Date.parse(event.since);
    const entry = { by, atMs: wallMs, sinceMs, wallMs, event };
    if (segment === undefined || !belongsToSegment(segment, entry)) {
      segment = { by, first: entry, entries: [], endMs: 0, wallEndMs: 0, isPlaced: false };
      segments.push(segment);
    }
    segment.entries.push(entry);
  }
  return segments;
}

function belongsToSegment({ first, entries }: JournalSegment, entry: AdjustableEntry): boolean {
  if (isBootEntry(entry) || hasMonotonicTime(entry) !== hasMonotonicTime(first)) return false;
  if (hasMonotonicTime(entry)) return !isStartWithoutSavedState(entry);
  // Without monotonic timestamps, start a new segment wherever the wall clock has visibly been stepped. A step back
  // shows as time running backwards. A step forward is assumed when a clock that was behind at the boot passes the end
  // of the previous boot. For example, the previous boot ended at 10:00, this one began at 08:00, and the entry says
  // 10:05.
  const { wallMs } = entry;
  const isSetBack = !isBackdated(entry) && wallMs < (entries.at(-1) ?? first).wallMs - MAX_OUT_OF_ORDER_MS;
  const { sinceMs: lastSignMs = 0 } = first;
  const hasCaughtUp = first.wallMs < lastSignMs && wallMs > lastSignMs;
  return !isSetBack && !hasCaughtUp;
}

/**
 * Recomputes the times of entries from CLOCK_MONOTONIC wherever the wall clock was stepped afterwards. `endZeroMs` is
 * the time at which CLOCK_MONOTONIC was 0, according to the wall clock as it was set at the end of the segment.
 */
function undoClockSteps({ first, entries }: JournalSegment, endZeroMs: number | undefined): void {
  if (!hasMonotonicTime(first)) return;
  const zeroOf = ({ wallMs, event }: AdjustableEntry) => wallMs - (event.monotonicSeconds ?? 0) * 1000;
  const zeroMs = endZeroMs ?? zeroOf(entries.at(-1) ?? first);
  for (const entry of entries) {
    const stepMs = Math.round(zeroMs - zeroOf(entry));
    if (Math.abs(stepMs) > CLOCK_STEP_THRESHOLD_MS) shiftEntryTime(entry, stepMs);
  }
}

function previousBootStartMs(boot: AdjustableEntry): number | undefined {
  const { sinceMs } = boot;
  const seconds = previousUptimeSeconds(boot);
  return sinceMs === undefined || seconds === undefined ? undefined : sinceMs - seconds * 1000;
}

export function shiftEntryTime(entry: AdjustableEntry, ms: number): void {
  entry.atMs += ms;
  if (entry.sinceMs !== undefined) entry.sinceMs += ms;
}

export function shiftSegmentTimes(segment: JournalSegment, ms: number): void {
  if (ms === 0) return;
  for (const entry of segment.entries) shiftEntryTime(entry, ms);
  segment.endMs += ms;
}

export function markUndated(entries: readonly AdjustableEntry[]): void {
  for (const entry of entries) entry.isUndated = true;
}
