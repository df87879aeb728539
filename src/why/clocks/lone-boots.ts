// Estimates the times of events in boots during which a node never shared a ring with another node. Clocks are normally
// compared through the timestamps that several nodes gave to the same ring, which is impossible for such a boot. A
// "boot" here is the whole time from one start of a host to the next, and a segment is its part of the journal; see
// segments.ts.
import { countStartedBy, minOf, sortByStart } from "../periods.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import {
  endsWithoutToken,
  isBootEntry,
  isFailureEvent,
  isJoinOf,
  hasMonotonicTime,
  showsOtherMembers,
} from "./clues.ts";
import {
  type AdjustableEntry,
  type JournalEntry,
  shiftSegmentTimes,
  type JournalSegment,
  markUndated,
} from "./segments.ts";

/**
 * Puts a node's boots in order by shifting the ones whose clock could not be checked, and marks guessed times as
 * undated. `segments` is the journal of that node, and `all` holds the journal segments of all nodes.
 */
export function dateBootsWithoutSharedRing(
  segments: readonly JournalSegment[],
  all: readonly JournalSegment[],
  nowMs: number,
): void {
  const moved = keepBeforeLaterBoots(segments, nowMs);
  keepAfterEarlierBoots(segments, moved, all);
  markAmbiguousBootsUndated(segments);
}

/**
 * Guesses how wrong the wall clock was in each earlier boot of a node whose offset is not known yet, and shifts the
 * events of that boot accordingly. There are three guesses: the clock had the same error as in the following boot, it
 * was right at the end of the segment, or it was right at the beginning of the segment. The guess that best lines up
 * this node's failures with those recorded by other nodes wins.
 */
export function guessEarlierClockOffsets(segments: readonly JournalSegment[], all: readonly JournalSegment[]): void {
  let others: readonly FailureMoment[] | undefined;
  let carriedMs: number | undefined;
  let nextMs = Infinity;
  for (const segment of [...segments].reverse()) {
    const { first, by, isPlaced } = segment;
    let guesses: readonly number[] = [];
    if (carriedMs !== undefined && !isPlaced) {
      shiftSegmentTimes(segment, segment.wallEndMs - segment.endMs);
      guesses = [carriedMs, 0, first.wallMs - first.atMs].filter((ms) => segment.endMs + ms <= nextMs);
    }
    if (guesses.some((ms) => ms !== 0)) {
      others ??= sortByStart(all.filter((each) => each.by !== by).flatMap(failureMomentsIn));
      shiftSegmentTimes(segment, bestFittingOffsetMs(guesses, failureMomentsIn(segment), others));
    }
    carriedMs = first.atMs - first.wallMs;
    nextMs = first.atMs;
  }
}

interface FailureMoment {
  readonly startMs: number;
}

function failureMomentsIn({ entries, endMs }: JournalSegment): readonly FailureMoment[] {
  const troubles = entries.filter(isFailureEvent).map(({ atMs, sinceMs }) => ({ startMs: sinceMs ?? atMs }));
  // The end of the segment normally counts as a failure too, because the peers record a lost token when this node goes
  // down. But if the token was already lost before, the peers record nothing at that moment, so the end is not used.
  return endsWithoutToken(entries) ? troubles : [...troubles, { startMs: endMs }];
}

/**
 * Picks the clock offset that best lines up this node's failures with those of the other nodes. `guesses` has the most
 * likely offset first. An earlier guess is therefore preferred to the best-fitting one if its mean error is at most
 * `CROSS_NODE_SKEW_MS` larger.
 */
function bestFittingOffsetMs(
  guesses: readonly number[],
  own: readonly FailureMoment[],
  others: readonly FailureMoment[],
): number {
  if (others.length === 0) return 0;
  const distance = (atMs: number) => {
    const index = countStartedBy(others, atMs);
    return minOf(others.slice(Math.max(0, index - 1), index + 1), ({ startMs }) => Math.abs(startMs - atMs));
  };
  const errorOf = (ms: number) => own.reduce((sum, { startMs }) => sum + distance(startMs + ms), 0) / own.length;
  const leastMs = minOf(guesses, errorOf);
  return guesses.find((ms) => errorOf(ms) <= leastMs + CROSS_NODE_SKEW_MS) ?? 0;
}

/**
 * Moves a journal segment back in time if it would end after a later one begins. Returns the segments that were moved.
 */
function keepBeforeLaterBoots(segments: readonly JournalSegment[], nowMs: number): ReadonlySet<JournalSegment> {
  const moved = new Set<JournalSegment>();
  let limitMs = nowMs;
  let next: JournalSegment | undefined;
  for (const segment of [...segments].reverse()) {
    const { first, isPlaced, endMs } = segment;
    // If `next` does not begin with a boot event, the journal was split within one boot, where the clock was set back.
    // The clock was therefore ahead during `segment`, so make `segment` end before `next` begins.
    if (next && isBootEntry(first) && !isBootEntry(next.first)) limitMs = Math.min(limitMs, next.first.atMs);
    if (next && !isPlaced && endMs >= limitMs) {
      shiftSegmentTimes(segment, limitMs - endMs - 1);
      moved.add(segment);
    }
    if (isPlaced || moved.has(segment)) limitMs = first.atMs;
    next = segment;
  }
  return moved;
}

/**
 * Corrects the boots that seem to begin before the previous boot ended, and those in `misplaced`, which
 * `keepBeforeLaterBoots` has moved. Each boot is shifted so that the node joins the cluster at the time at which a peer
 * recorded the join. If there is no such record, or the boot would then overlap the next one, it is only kept after the
 * previous boot. If another boot follows, the times are then marked as undated.
 */
function keepAfterEarlierBoots(
  segments: readonly JournalSegment[],
  misplaced: ReadonlySet<JournalSegment>,
  all: readonly JournalSegment[],
): void {
  segments.forEach((segment, index) => {
    const { first, entries, isPlaced } = segment;
    const lastSignMs = segments[index - 1]?.endMs;
    if (lastSignMs === undefined || !isBootEntry(first)) return;
    if (misplaced.has(segment) || (!isPlaced && first.atMs < lastSignMs)) {
      const guessMs = Math.max(0, first.atMs - lastSignMs - 1);
      shiftSegmentTimes(segment, lastSignMs - first.atMs + 1);
      const next = segments[index + 1]?.first;
      const roomMs = (next?.atMs ?? Infinity) - segment.endMs;
      const waitMs = delayUntilSeenJoiningMs(segment, all);
      shiftSegmentTimes(segment, waitMs < roomMs ? waitMs : guessMs);
      if (next && waitMs >= roomMs) markUndated([...entries.slice(1), next]);
    }
    // The `sinceMs` of an entry can point into the previous boot, and then comes from that boot's clock. Shifting this
    // segment has moved such a value too, which was wrong. So set it to the end of the previous boot.
    for (const entry of entries) {
      const { sinceMs, atMs } = entry;
      if (sinceMs !== undefined && (sinceMs < first.atMs || sinceMs > atMs)) entry.sinceMs = Math.min(lastSignMs, atMs);
    }
  });
}

/**
 * Marks the events of a boot as undated if their times are only a guess. This concerns boots that shared no ring with
 * another node. The times are a guess if the boot fits between its neighbours at two different times, or if they were
 * derived from a following boot whose times are a guess.
 */
function markAmbiguousBootsUndated(segments: readonly JournalSegment[]): void {
  let isGuess = false;
  for (const [index, segment] of [...segments.entries()].reverse()) {
    const { first, entries, isPlaced } = segment;
    const previous = segments[index - 1];
    const next = segments[index + 1]?.first;
    if (isPlaced || !hasMonotonicTime(first) || !previous || !next) {
      isGuess = false;
      continue;
    }
    isGuess ||= isBootTimeAmbiguous(segment, previous, next);
    if (isGuess) markUndated([...entries.slice(1), next]);
  }
}

/**
 * Whether a boot would also fit between the previous and the next boot at a clearly different time. Two alternatives
 * are tried: that its wall clock was right, and that its wall clock had the same error as in the next boot.
 */
function isBootTimeAmbiguous(
  { first, endMs, wallEndMs }: JournalSegment,
  previous: JournalSegment,
  next: AdjustableEntry,
): boolean {
  return [0, next.atMs - next.wallMs]
    .map((errorMs) => wallEndMs + errorMs - endMs)
    .some(
      (moveMs) =>
        Math.abs(moveMs) > CROSS_NODE_SKEW_MS && first.atMs + moveMs > previous.endMs && endMs + moveMs < next.atMs,
    );
}

/**
 * When a node joins, both the node and its peers record the same membership change. Returns the time from the node's
 * first record of other members in this boot until a peer next recorded it joining. Moving the boot forward by that
 * time makes the two records coincide. Returns Infinity if either record is missing.
 */
function delayUntilSeenJoiningMs({ by, entries }: JournalSegment, all: readonly JournalSegment[]): number {
  const own = entries.find(showsOtherMembers);
  if (own === undefined) return Infinity;
  const isWelcome = (entry: JournalEntry) => isJoinOf(entry, by) && entry.atMs >= own.atMs;
  return minOf(all, (other) => other.entries.find(isWelcome)?.atMs ?? Infinity) - own.atMs;
}
