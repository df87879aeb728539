// Finds how far the clocks were apart in the past, from the fact that all members record a new ring at the same moment.
import { RING_AGREEMENT_MS } from "../../state/quorum/change.ts";
import { getOrAdd } from "../periods.ts";
import { ringIdOf } from "./clues.ts";
import {
  type DraftEntry,
  moveEntry,
  moveStretch,
  type Stretch,
} from "./stretches.ts";

/**
 * A node's clock fell behind the others between two points at which the clocks could be compared, as in a paused virtual
 * machine. All of `entries` are dated with the offset from the later point.
 */
export interface ClockSlip {
  /** The journal entries between the two clock comparisons, including the earlier one and excluding the later one. */
  readonly entries: readonly DraftEntry[];
  readonly untilMs: number;
  /** How far the clock fell behind; negative if it ran ahead. */
  readonly lostMs: number;
  /**
   * Whether the wall clock was merely assumed to be right at the beginning or the end of the journal segment, for lack of
   * another clock to compare with. "nothing" means that both comparisons are real.
   */
  readonly assumes: "nothing" | "beginning" | "end";
  readonly stretch: Stretch;
  /** The preceding segment of the same node's journal. */
  readonly previous: Stretch | undefined;
}

/** The progress of correcting the times in one journal segment, which is done from the newest entry to the oldest. */
interface Cursor {
  readonly stretch: Stretch;
  readonly previous: Stretch | undefined;
  /** The first entry of the next segment of the node's journal. */
  readonly next: DraftEntry | undefined;
  /** The entries from this index on are already corrected. */
  index: number;
  /** What has to be added to the times of the entries before that index. */
  moveMs: number;
  /** The time of the ring on which this segment was last aligned; initially the present. */
  atMs: number;
}

/** The entry in which one member recorded a ring. */
interface RingEntry {
  readonly cursor: Cursor;
  readonly index: number;
  readonly entry: DraftEntry;
}

/**
 * Shifts each node's entries so that all members record a new ring at the same time. Returns the intervals in which a
 * clock's offset changed; the caller works out where in the interval that happened.
 */
export function alignByRings(
  journals: readonly (readonly Stretch[])[],
  nowMs: number,
): readonly ClockSlip[] {
  const cursors = journals.flatMap((stretches) =>
    stretches.map((stretch, index) => ({
      stretch,
      previous: stretches[index - 1],
      next: stretches[index + 1]?.first,
      index: stretch.entries.length,
      moveMs: 0,
      atMs: nowMs,
    })),
  );
  const slips: ClockSlip[] = [];
  const rings = sharedRings(cursors);
  const onceRight = agreeingStretches(rings);
  for (const ring of rings) {
    const members = ring.filter(({ cursor, index }) => index < cursor.index);
    const formedMs = agreedTime(members, onceRight);
    for (const member of members) {
      const slip = align(member, formedMs);
      if (slip) slips.push(slip);
    }
  }
  // Before a node first shares a ring with another, only its own wall clock can date its events.
  for (const cursor of cursors) {
    const entries = advance(cursor, 0);
    const { first, isPlaced } = cursor.stretch;
    const lostMs = first.atMs - first.wallMs;
    if (isPlaced && lostMs > RING_AGREEMENT_MS)
      slips.push({
        entries,
        untilMs: cursor.atMs,
        lostMs,
        assumes: "beginning",
        stretch: cursor.stretch,
        previous: cursor.previous,
      });
  }
  return slips;
}

function align(member: RingEntry, formedMs: number): ClockSlip | undefined {
  const { cursor, index, entry } = member;
  const { stretch, next } = cursor;
  const wasPlaced = stretch.isPlaced;
  if (!wasPlaced) {
    // A clock that was right at this ring and was stepped forward later probably fell behind in a pause, so report the
    // step as a `ClockSlip`. But if the next boot's clock is ahead by just that much, the step itself was the error.
    const stepMs =
      stretch.wallEndMs - stretch.endMs + entry.atMs - entry.wallMs;
    const isLeftAhead =
      next !== undefined && agree(next.wallMs - next.atMs, stepMs);
    const isSetForward =
      stepMs > RING_AGREEMENT_MS &&
      agree(entry.wallMs, formedMs) &&
      !isLeftAhead;
    const targetMs = isSetForward ? entry.wallMs + stepMs : formedMs;
    if (!agree(entry.atMs, targetMs))
      moveStretch(stretch, targetMs - entry.atMs);
    stretch.isPlaced = true;
  }
  const lostMs = timeOf(member) - formedMs;
  const untilMs = wasPlaced ? cursor.atMs : stretch.endMs;
  const entries = advance(cursor, index);
  cursor.atMs = formedMs;
  if (agree(lostMs, 0)) return undefined;
  cursor.moveMs -= lostMs;
  return {
    entries,
    untilMs,
    lostMs,
    stretch,
    previous: cursor.previous,
    assumes: wasPlaced ? "nothing" : "end",
  };
}

function agree(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) <= RING_AGREEMENT_MS;
}

function advance(cursor: Cursor, index: number): readonly DraftEntry[] {
  const entries = cursor.stretch.entries.slice(index, cursor.index);
  for (const entry of entries) moveEntry(entry, cursor.moveMs);
  cursor.index = index;
  return entries;
}

/** The rings that several nodes recorded, newest first. */
function sharedRings(
  cursors: readonly Cursor[],
): readonly (readonly RingEntry[])[] {
  const rings = new Map<string, RingEntry[]>();
  for (const cursor of cursors) {
    let previousId: string | undefined;
    cursor.stretch.entries.forEach((entry, index) => {
      const ringId = ringIdOf(entry);
      if (ringId === undefined || ringId === previousId) return;
      previousId = ringId;
      getOrAdd(rings, ringId, () => []).push({ cursor, index, entry });
    });
  }
  // Skip ring IDs that one node recorded twice. IDs repeat if all nodes lose the file in which corosync keeps
  // the last one.
  const isUnique = (ring: readonly RingEntry[]) =>
    ring.every(({ entry }, index) => entry.by !== ring[index + 1]?.entry.by);
  return [...rings]
    .filter(([, ring]) => ring.length > 1 && isUnique(ring))
    .map(([id, ring]) => ({
      ring,
      sequence: parseInt(id.slice(id.indexOf(".") + 1), 16),
    }))
    .sort((a, b) => b.sequence - a.sequence)
    .map(({ ring }) => ring);
}

/** Returns the journal segments whose clock agreed with the next member's about the time of at least one ring. */
function agreeingStretches(
  rings: readonly (readonly RingEntry[])[],
): ReadonlySet<Stretch> {
  const stretches = new Set<Stretch>();
  for (const ring of rings) {
    let previous: RingEntry | undefined;
    for (const member of ring) {
      if (previous && agree(previous.entry.atMs, member.entry.atMs))
        stretches.add(previous.cursor.stretch).add(member.cursor.stretch);
      previous = member;
    }
  }
  return stretches;
}

/**
 * Returns when a ring formed, by majority of its members. Each member offers its recorded wall time, and the time that
 * results from counting its monotonic clock back from now.
 */
function agreedTime(
  members: readonly RingEntry[],
  onceRight: ReadonlySet<Stretch>,
): number {
  const placed = members.filter(({ cursor }) => cursor.stretch.isPlaced);
  const counted =
    placed.length > 0
      ? earliestFirst(placed)
      : timesOfEarlierBoots(members, onceRight);
  const readings = [...counted, ...members.map(({ entry }) => entry.wallMs)];
  // If the times derived from two monotonic clocks agree, ignore the recorded wall times: those clocks were stepped since.
  const isConfirmed = counted.some((ms, index) =>
    agree(ms, counted[index + 1] ?? Infinity),
  );
  const read = isConfirmed ? [] : placed.map(({ entry }) => entry.wallMs);
  let best = { atMs: 0, support: 0 };
  for (const atMs of [...counted, ...read]) {
    const support = readings.filter((ms) => agree(ms, atMs)).length;
    if (support > best.support) best = { atMs, support };
    if (2 * support > readings.length) break;
  }
  return best.atMs;
}

/**
 * Sorts the members' times for a ring by trust, earliest first: counting a paused clock back from now dates everything
 * before the pause too late.
 */
function earliestFirst(members: readonly RingEntry[]): readonly number[] {
  return members.map(timeOf).sort((a, b) => a - b);
}

/**
 * Returns the candidate times, most likely first, of a ring whose members have all rebooted since, so that their
 * monotonic clocks cannot be counted back from now.
 */
function timesOfEarlierBoots(
  members: readonly RingEntry[],
  onceRight: ReadonlySet<Stretch>,
): readonly number[] {
  const trusted = members.filter(({ cursor }) => onceRight.has(cursor.stretch));
  // Prefer the latest time: a clock that once agreed with another can have fallen behind in a pause, but not run ahead.
  if (trusted.length > 0) return trusted.map(timeOf).sort((a, b) => b - a);
  const inOrder = members.filter(({ cursor }) => !isBehind(cursor.stretch));
  return earliestFirst(inOrder.length > 0 ? inOrder : members);
}

/** Whether the clock showed a time before the last sign of life of the previous boot. */
function isBehind({ first: { atMs, sinceMs = atMs } }: Stretch): boolean {
  return atMs < sinceMs;
}

function timeOf({ cursor, entry }: RingEntry): number {
  return entry.atMs + cursor.moveMs;
}
