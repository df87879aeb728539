// Finds pauses of virtual machines whose clocks stopped with them. Such a node records nothing about the pause. After a
// pause of 40 seconds, the only evidence is that its clock is 40 seconds behind, and that no other node saw it for 40
// seconds.
import { RING_TIMESTAMP_TOLERANCE_MS } from "../../state/quorum/change.ts";
import {
  earliestStartMs,
  getOrAdd,
  latestEndMs,
  periodLengthMs,
  type Period,
  type PeriodIndex,
  indexPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { isBootEntry, isSignOfLife, showsOtherMembers } from "./clues.ts";
import type { ClockOffsetChange } from "./rings.ts";
import { periodsUnseenByPeers } from "./sightings.ts";
import { type AdjustableEntry, shiftEntryTime, type JournalSegment } from "./segments.ts";
import { pingTimeoutMs, maxRejoinDelayMs, type TotemTimers, type TotemTimersLookup, tokenHoldMs } from "./timers.ts";

export interface ClockPause extends Period {
  readonly node: NodeId;
  /** Whether it is known when the pause began. If not, the pause lies somewhere between `startMs` and `endMs`. */
  readonly isDated: boolean;
  /** Whether the pause is certain. If not, somebody may just have set the clock forward. */
  readonly isProven: boolean;
  /** How far the node's clock fell behind, which is the length of the pause. */
  readonly lostMs: number;
  /** When the pause is assumed to have begun, for the purpose of dating the node's journal entries. */
  readonly assumedAtMs: number;
}

type ClockPauseEstimate = Omit<ClockPause, "lostMs" | "assumedAtMs">;

/** A clock without NTP drifts by less than this fraction of the elapsed time, which is 1.8 s per hour. */
const MAX_CLOCK_DRIFT_RATIO = 0.0005;

/**
 * A node is assumed to need at least this long to rejoin the ring after a pause. So the events that it recorded this
 * shortly before rejoining are dated after the pause.
 */
const RESUME_TO_REJOIN_MS = 500;

/**
 * Finds the pauses that explain why clocks fell behind, and moves the entries from before each pause to their true
 * times.
 */
export function correctForClockPauses(
  offsetChanges: readonly ClockOffsetChange[],
  journals: readonly (readonly JournalSegment[])[],
  timersAt: TotemTimersLookup,
): readonly ClockPause[] {
  const unseen = new Map<NodeId, PeriodIndex<Period>>();
  const misdated = indexPeriods(offsetChanges.filter(isCertainlyPause).map(periodBetweenComparisons));
  const unseenOf = (node: NodeId) =>
    getOrAdd(unseen, node, () => indexPeriods(periodsUnseenByPeers(node, journals, misdated, timersAt)));
  return offsetChanges.flatMap((offsetChange) => {
    const { segment, lostMs, assumes } = offsetChange;
    const clockPause =
      lostMs < 0 ? undefined : findClockPause(offsetChange, unseenOf(segment.by), timersAt(offsetChange.untilMs));
    const before = entriesBeforeClockPause(offsetChange, clockPause);
    for (const entry of before) shiftEntryTime(entry, -lostMs);
    if (assumes === "end" && !clockPause) segment.endMs -= lostMs;
    if (!clockPause) return [];
    const assumedAtMs = before.at(-1)?.atMs ?? clockPause.startMs;
    return { ...clockPause, lostMs, assumedAtMs };
  });
}

/** Returns the period that the pause was assumed to cover when the node's journal entries were dated. */
export function assumedPausePeriod({ nodes, assumedAtMs, lostMs }: ClockPause): Period {
  return { nodes, startMs: assumedAtMs, endMs: assumedAtMs + lostMs };
}

/** Returns the period in which the clock fell behind: from one comparison with other clocks to the next. */
function periodBetweenComparisons({ entries, lostMs, untilMs, segment }: ClockOffsetChange): Period {
  const startMs = (entries[0]?.atMs ?? untilMs) - lostMs;
  return { nodes: [segment.by], startMs, endMs: untilMs };
}

/**
 * Whether the node was certainly paused. That is the case if, between two comparisons with other nodes' clocks, its
 * clock fell behind by more than drift and measurement error can explain.
 */
function isCertainlyPause(offsetChange: ClockOffsetChange): boolean {
  // Each of the two clock comparisons has its own margin of error.
  const noiseMs =
    2 * RING_TIMESTAMP_TOLERANCE_MS + MAX_CLOCK_DRIFT_RATIO * periodLengthMs(periodBetweenComparisons(offsetChange));
  return offsetChange.assumes === "nothing" && offsetChange.lostMs > noiseMs;
}

function findClockPause(
  offsetChange: ClockOffsetChange,
  unseen: PeriodIndex<Period>,
  timers: TotemTimers,
): ClockPauseEstimate | undefined {
  const { lostMs, assumes, segment } = offsetChange;
  const { startMs: fromMs, endMs: untilMs } = periodBetweenComparisons(offsetChange);
  const isProven = isCertainlyPause(offsetChange) || isPauseProvenByPeers(offsetChange, unseen);
  if (wasClockWrongSinceBoot(offsetChange, unseen, isProven)) return undefined;
  // The clock fell behind by `lostMs`. A pause explains that only if no peer saw this node for about `lostMs` or more.
  // If the pause would lie between the last shared ring and the end of the boot (`assumes` is "end"), require a
  // slightly longer absence, because the peers also stop seeing a node that simply goes down.
  const shortestMs = assumes === "end" ? lostMs + tokenHoldMs(timers) : lostMs - RECORDING_LAG_MS;
  const longEnough = unseen
    .during(fromMs, untilMs)
    .filter((time) => isProven || recordedNothingWhileUnseen(time, offsetChange, timers))
    .map(({ nodes, startMs, endMs }) => ({
      nodes,
      startMs: Math.max(startMs, fromMs + 1),
      endMs: Math.min(endMs, untilMs),
    }))
    .filter((time) => periodLengthMs(time) > shortestMs);
  const fitting = longEnough.filter((time) => doesPauseCoverAbsence(offsetChange, time, timers));
  const ofNode = { node: segment.by, nodes: [segment.by], isProven };
  const [only, another] = fitting;
  if (only && !another) {
    const latestMs = Math.max(fromMs + 1, untilMs - lostMs - RESUME_TO_REJOIN_MS);
    const startMs = Math.min(only.startMs, latestMs);
    return { ...ofNode, startMs, endMs: startMs + lostMs, isDated: true };
  }
  // No absence fits the pause, or several do, so its start is unknown. Report an undated pause if some absence is long
  // enough and there is further evidence. Either the pause is proven, or the clock was right at the last shared ring
  // and had to be stepped forward afterwards (`assumes` is "end").
  if (longEnough.length === 0 || (!isProven && assumes !== "end")) return undefined;
  const possible = fitting.length > 0 ? fitting : longEnough;
  return { ...ofNode, startMs: earliestStartMs(possible), endMs: latestEndMs(possible), isDated: false };
}

/**
 * A node's clock is `lostMs` behind at its first shared ring. Either the clock was wrong since the boot, or the node
 * was paused. Returns whether the other journals prove the pause.
 *
 * The test uses the node's first entry that shows other members, because those members must have seen the node then.
 * The entry was written at its `atMs` if the clock was wrong all along, or `lostMs` earlier if a pause followed. The
 * pause is proven if the other nodes can have seen this node only at the earlier time.
 */
function isPauseProvenByPeers({ assumes, entries, lostMs }: ClockOffsetChange, unseen: PeriodIndex<Period>): boolean {
  const together = entries.find(showsOtherMembers);
  const wasUnseen = (atMs: number) =>
    unseen.during(atMs, atMs).some(({ startMs, endMs }) => startMs < atMs && endMs > atMs + RECORDING_LAG_MS);
  return (
    assumes === "beginning" && together !== undefined && wasUnseen(together.atMs) && !wasUnseen(together.atMs - lostMs)
  );
}

/**
 * A node's clock is behind at its first shared ring. Returns whether the clock was wrong since the boot, rather than
 * stopped by a pause. The clock must have been wrong if the boot time that it recorded is impossible: either the
 * previous boot was still running then, or the other nodes saw the node throughout the supposed reboot.
 */
function wasClockWrongSinceBoot(
  { assumes, segment: { first }, previous, lostMs }: ClockOffsetChange,
  unseen: PeriodIndex<Period>,
  isPauseProven: boolean,
): boolean {
  if (assumes !== "beginning" || !isBootEntry(first)) return false;
  if (previous?.isPlaced === true && first.wallMs <= previous.endMs + RING_TIMESTAMP_TOLERANCE_MS) return true;
  // The check below looks in `unseen` for evidence against a pause. Skip it if `unseen` has already proven the pause.
  if (isPauseProven) return false;
  const { atMs, sinceMs = atMs } = first;
  const lastSignMs = Math.min(sinceMs, atMs) - lostMs;
  return unseen.during(lastSignMs, atMs - lostMs).length === 0;
}

/**
 * Whether the node recorded no sign of life during a supposed pause, which begins when the peers stopped seeing the
 * node and lasts for `lostMs`. The caller requires this evidence if the pause is not proven, because the clock could
 * also have drifted or been set wrongly.
 */
function recordedNothingWhileUnseen(
  { startMs }: Period,
  offsetChange: ClockOffsetChange,
  { tokenMs }: TotemTimers,
): boolean {
  const untilMs = startMs + offsetChange.lostMs - RECORDING_LAG_MS;
  // A node that is running but cut off also records nothing until its token times out. So silence is evidence of a
  // pause only if it lasts longer than the token timeout.
  const wouldHaveNoticed = untilMs > startMs + tokenMs + RECORDING_LAG_MS;
  return (
    startMs > periodBetweenComparisons(offsetChange).startMs &&
    wouldHaveNoticed &&
    hasNoSignOfLifeBetween(offsetChange, startMs - CROSS_NODE_SKEW_MS, untilMs)
  );
}

/**
 * The node's clock fell behind by `lostMs`. Returns whether a pause of that length, plus the time needed to rejoin,
 * explains all of `time`, the period in which no other node saw this one.
 */
function doesPauseCoverAbsence(offsetChange: ClockOffsetChange, time: Period, timers: TotemTimers): boolean {
  const restMs = periodLengthMs(time) - offsetChange.lostMs;
  // `restMs` is the part of the absence that the pause does not explain. It may normally be as long as a node needs to
  // rejoin. But if the node recorded a sign of life in that part, it was running but cut off, so allow only the time
  // that links need to come up.
  const limitMs = hasNoSignOfLifeBetween(offsetChange, time.endMs - restMs, time.endMs)
    ? maxRejoinDelayMs(timers)
    : pingTimeoutMs(timers) + CROSS_NODE_SKEW_MS;
  return restMs < limitMs;
}

function hasNoSignOfLifeBetween({ entries }: ClockOffsetChange, fromMs: number, untilMs: number): boolean {
  return !entries.some((entry) => entry.atMs > fromMs && entry.atMs < untilMs && isSignOfLife(entry));
}

/**
 * Returns the entries that were recorded before the clock fell behind, and that therefore have to be moved back.
 *
 * If `assumes` is "beginning" or "end", the wall clock was only assumed to be right at that end of the segment. Without
 * a pause that fits, the assumption was wrong, and all entries need the offset that was measured at the shared ring.
 * With "beginning" they already have that offset, and none is returned. With "end" all are returned.
 */
function entriesBeforeClockPause(
  { entries, untilMs, lostMs, assumes }: ClockOffsetChange,
  clockPause: ClockPauseEstimate | undefined,
): readonly AdjustableEntry[] {
  if (!clockPause && assumes !== "nothing") return assumes === "end" ? entries : [];
  const surely = entries.filter(({ atMs }) => clockPause && atMs - lostMs < clockPause.startMs);
  if (clockPause?.isDated === true) return surely;
  // It is not known between which two entries the clock fell behind. The two that are chosen end up `lostMs` further
  // apart, so they should not be related events. Related events follow each other closely, so choose the longest
  // interval between two entries.
  const silences = entries.map(({ atMs }, index) =>
    index < surely.length - 1 ? 0 : (entries[index + 1]?.atMs ?? untilMs) - atMs,
  );
  return entries.slice(0, silences.indexOf(Math.max(...silences)) + 1);
}
