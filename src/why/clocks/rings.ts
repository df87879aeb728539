// Finds how far the clocks were apart in the past, from the fact that all members record a new ring at the same moment.
import { RING_TIMESTAMP_TOLERANCE_MS } from "../../state/quorum/change.ts";
import { getOrAdd } from "../periods.ts";
import { ringIdOf } from "./clues.ts";
import { type AdjustableEntry, shiftEntryTime, shiftSegmentTimes, type JournalSegment } from "./segments.ts";

/**
 * A node's clock fell behind the others between two points at which the clocks could be compared, as in a paused
 * virtual machine. All of `entries` are dated with the offset from the later point.
 */
export interface ClockOffsetChange {
  /**
   * The node's journal entries between the two clock comparisons. The entry at which the earlier comparison was made is
   * included, and the entry of the later comparison is not.
   */
  readonly entries: readonly AdjustableEntry[];
  readonly untilMs: number;
  /** How far the clock fell behind; negative if it ran ahead. */
  readonly lostMs: number;
  /**
   * Which of the two comparisons is only an assumption. With "nothing", both were made against other nodes' clocks.
   * With "beginning", the earlier one is the assumption that the node's wall clock was right at the beginning of the
   * segment. With "end", the later one is the same assumption for the end of the segment.
   */
  readonly assumes: "nothing" | "beginning" | "end";
  readonly segment: JournalSegment;
  /** The preceding segment of the same node's journal. */
  readonly previous: JournalSegment | undefined;
}

/** The progress of correcting the times in one journal segment, which is done from the newest entry to the oldest. */
interface AlignmentCursor {
  readonly segment: JournalSegment;
  readonly previous: JournalSegment | undefined;
  /** The first entry of the next segment of the node's journal. */
  readonly next: AdjustableEntry | undefined;
  /** The entries from this index on are already corrected. */
  index: number;
  /** What has to be added to the times of the entries before `index`, which are not corrected yet. */
  moveMs: number;
  /** The time of the ring on which this segment was last aligned; initially the present. */
  atMs: number;
}

/** The entry in which one member recorded a ring. */
interface RingEntry {
  readonly cursor: AlignmentCursor;
  readonly index: number;
  readonly entry: AdjustableEntry;
}

/**
 * Shifts each node's entries so that all members record a new ring at the same time. Returns the intervals in which a
 * clock's offset changed; the caller works out where in the interval that happened.
 */
export function alignClocksByRingIds(
  journals: readonly (readonly JournalSegment[])[],
  nowMs: number,
): readonly ClockOffsetChange[] {
  const cursors = journals.flatMap((segments) =>
    segments.map((segment, index) => ({
      segment,
      previous: segments[index - 1],
      next: segments[index + 1]?.first,
      index: segment.entries.length,
      moveMs: 0,
      atMs: nowMs,
    })),
  );
  const offsetChanges: ClockOffsetChange[] = [];
  const rings = sharedRings(cursors);
  const onceRight = segmentsWithAgreeingClocks(rings);
  for (const ring of rings) {
    const members = ring.filter(({ cursor, index }) => index < cursor.index);
    const formedMs = majorityRingTimeMs(members, onceRight);
    for (const member of members) {
      const offsetChange = alignMemberToRingTime(member, formedMs);
      if (offsetChange) offsetChanges.push(offsetChange);
    }
  }
  // The entries before a segment's first shared ring are still uncorrected. Give them the offset that was found at that
  // ring. If the first entry then lies later than the wall time recorded in it, the node may have been paused before
  // the ring, so report an offset change.
  for (const cursor of cursors) {
    const entries = correctEntriesBackTo(cursor, 0);
    const { first, isPlaced } = cursor.segment;
    const lostMs = first.atMs - first.wallMs;
    if (isPlaced && lostMs > RING_TIMESTAMP_TOLERANCE_MS)
      offsetChanges.push({
        entries,
        untilMs: cursor.atMs,
        lostMs,
        assumes: "beginning",
        segment: cursor.segment,
        previous: cursor.previous,
      });
  }
  return offsetChanges;
}

function alignMemberToRingTime(member: RingEntry, formedMs: number): ClockOffsetChange | undefined {
  const { cursor, index, entry } = member;
  const { segment, next } = cursor;
  const wasPlaced = segment.isPlaced;
  if (!wasPlaced) {
    // Suppose that the wall clock was right at this ring, and was stepped forward later in the same boot. The clock
    // then probably fell behind in a pause, and the step corrected it, so a `ClockOffsetChange` is returned below. But
    // if the clock is ahead by the size of the step in the next boot, the step was a mistake and shows no pause.
    const stepMs = segment.wallEndMs - segment.endMs + entry.atMs - entry.wallMs;
    const isLeftAhead = next !== undefined && areTimesClose(next.wallMs - next.atMs, stepMs);
    const isSetForward = stepMs > RING_TIMESTAMP_TOLERANCE_MS && areTimesClose(entry.wallMs, formedMs) && !isLeftAhead;
    const targetMs = isSetForward ? entry.wallMs + stepMs : formedMs;
    if (!areTimesClose(entry.atMs, targetMs)) shiftSegmentTimes(segment, targetMs - entry.atMs);
    segment.isPlaced = true;
  }
  const lostMs = correctedTimeMs(member) - formedMs;
  const untilMs = wasPlaced ? cursor.atMs : segment.endMs;
  const entries = correctEntriesBackTo(cursor, index);
  cursor.atMs = formedMs;
  if (areTimesClose(lostMs, 0)) return undefined;
  cursor.moveMs -= lostMs;
  return { entries, untilMs, lostMs, segment, previous: cursor.previous, assumes: wasPlaced ? "nothing" : "end" };
}

function areTimesClose(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) <= RING_TIMESTAMP_TOLERANCE_MS;
}

function correctEntriesBackTo(cursor: AlignmentCursor, index: number): readonly AdjustableEntry[] {
  const entries = cursor.segment.entries.slice(index, cursor.index);
  for (const entry of entries) shiftEntryTime(entry, cursor.moveMs);
  cursor.index = index;
  return entries;
}

/** The rings that several nodes recorded, newest first. */
function sharedRings(cursors: readonly AlignmentCursor[]): readonly (readonly RingEntry[])[] {
  const rings = new Map<string, RingEntry[]>();
  for (const cursor of cursors) {
    let previousId: string | undefined;
    cursor.segment.entries.forEach((entry, index) => {
      const ringId = ringIdOf(entry);
      if (ringId === undefined || ringId === previousId) return;
      previousId = ringId;
      getOrAdd(rings, ringId, () => []).push({ cursor, index, entry });
    });
  }
  // Skip a ring ID that one node recorded on two separate occasions, because it then stands for two different rings.
  // That happens if all nodes lose the file in which corosync stores its latest ring ID.
  const isUnique = (ring: readonly RingEntry[]) =>
    ring.every(({ entry }, index) => entry.by !== ring[index + 1]?.entry.by);
  return [...rings]
    .filter(([, ring]) => ring.length > 1 && isUnique(ring))
    .map(([id, ring]) => ({ ring, sequence: parseInt(id.slice(id.indexOf(".") + 1), 16) }))
    .sort((a, b) => b.sequence - a.sequence)
    .map(({ ring }) => ring);
}

/**
 * Returns the journal segments whose clock can be trusted, because it agreed with another node's clock on the time of
 * at least one ring. Only members that are next to each other in a ring's list are compared.
 */
function segmentsWithAgreeingClocks(rings: readonly (readonly RingEntry[])[]): ReadonlySet<JournalSegment> {
  const segments = new Set<JournalSegment>();
  for (const ring of rings) {
    let previous: RingEntry | undefined;
    for (const member of ring) {
      if (previous && areTimesClose(previous.entry.atMs, member.entry.atMs))
        segments.add(previous.cursor.segment).add(member.cursor.segment);
      previous = member;
    }
  }
  return segments;
}

/**
 * Returns when a ring formed, which is the time on which most readings agree. Each member contributes two readings: the
 * wall time that it recorded, and the time that results from counting its monotonic clock back from now.
 */
function majorityRingTimeMs(members: readonly RingEntry[], onceRight: ReadonlySet<JournalSegment>): number {
  const placed = members.filter(({ cursor }) => cursor.segment.isPlaced);
  const counted = placed.length > 0 ? ringTimesEarliestFirst(placed) : ringTimesFromEarlierBoots(members, onceRight);
  const readings = [...counted, ...members.map(({ entry }) => entry.wallMs)];
  // If the times derived from two monotonic clocks agree, the recorded wall times are not candidates. A wall time that
  // differs from them comes from a wall clock that has been stepped since.
  const isConfirmed = counted.some((ms, index) => areTimesClose(ms, counted[index + 1] ?? Infinity));
  const read = isConfirmed ? [] : placed.map(({ entry }) => entry.wallMs);
  let best = { atMs: 0, support: 0 };
  for (const atMs of [...counted, ...read]) {
    const support = readings.filter((ms) => areTimesClose(ms, atMs)).length;
    if (support > best.support) best = { atMs, support };
    if (2 * support > readings.length) break;
  }
  return best.atMs;
}

/**
 * Returns the members' times for a ring, earliest first. Each time is found by counting the member's monotonic clock
 * back. If that clock stood still in a later pause, too little is subtracted, and the result is too late. The earliest
 * time is therefore the most likely one.
 */
function ringTimesEarliestFirst(members: readonly RingEntry[]): readonly number[] {
  return members.map(correctedTimeMs).sort((a, b) => a - b);
}

/**
 * Returns the candidate times of a ring whose members have all rebooted since, most likely first. A reboot restarts the
 * monotonic clock, so the ring's time cannot be found by counting back from now.
 */
function ringTimesFromEarlierBoots(
  members: readonly RingEntry[],
  onceRight: ReadonlySet<JournalSegment>,
): readonly number[] {
  const trusted = members.filter(({ cursor }) => onceRight.has(cursor.segment));
  // Prefer the latest time. A clock that once agreed with another node's clock may have fallen behind in a pause, and
  // then gives too early a time, but no pause can put it ahead.
  if (trusted.length > 0) return trusted.map(correctedTimeMs).sort((a, b) => b - a);
  const inOrder = members.filter(({ cursor }) => !hasBootedWithClockBehind(cursor.segment));
  return ringTimesEarliestFirst(inOrder.length > 0 ? inOrder : members);
}

/**
 * Whether the wall clock was evidently behind when the host booted: the boot event has an earlier time than the last
 * sign of life of the previous boot.
 */
function hasBootedWithClockBehind({ first: { atMs, sinceMs = atMs } }: JournalSegment): boolean {
  return atMs < sinceMs;
}

function correctedTimeMs({ cursor, entry }: RingEntry): number {
  return entry.atMs + cursor.moveMs;
}
