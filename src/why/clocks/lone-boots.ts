// Estimates the times of boots in which a node never shared a ring with another node, so that its clock cannot be
// compared with any other. A "stretch" is the part of a journal from one boot; see stretches.ts.
import { countStarted, minOf, sortByStart } from "../periods.ts";
import { SKEW_MS } from "../tolerances.ts";
import {
  endsWithoutToken,
  isBootEntry,
  isFailure,
  isJoinOf,
  isMonotonic,
  isWithOthers,
} from "./clues.ts";
import {
  type DraftEntry,
  type JournalEntry,
  moveStretch,
  type Stretch,
  markUndated,
} from "./stretches.ts";

/**
 * Shifts a node's boots whose clock could not be checked so that they stay in order, and marks guessed times as unknown.
 * @param all the journal segments of all nodes
 */
export function placeLoneBoots(
  stretches: readonly Stretch[],
  all: readonly Stretch[],
  nowMs: number,
): void {
  const moved = keepBeforeLaterBoots(stretches, nowMs);
  keepAfterEarlierBoots(stretches, moved, all);
  markGuessesUndated(stretches);
}

/**
 * Guesses the clock error in each of a node's earlier boots, and shifts the events accordingly. The clock may have been
 * as wrong as in the next boot, right at the end, or right at the beginning. The best guess makes this node's failures
 * coincide with those that other nodes recorded.
 */
export function guessEarlierClocks(
  stretches: readonly Stretch[],
  all: readonly Stretch[],
): void {
  let others: readonly Trouble[] | undefined;
  let carriedMs: number | undefined;
  let nextMs = Infinity;
  for (const stretch of [...stretches].reverse()) {
    const { first, by, isPlaced } = stretch;
    let guesses: readonly number[] = [];
    if (carriedMs !== undefined && !isPlaced) {
      moveStretch(stretch, stretch.wallEndMs - stretch.endMs);
      guesses = [carriedMs, 0, first.wallMs - first.atMs].filter(
        (ms) => stretch.endMs + ms <= nextMs,
      );
    }
    if (guesses.some((ms) => ms !== 0)) {
      others ??= sortByStart(
        all.filter((each) => each.by !== by).flatMap(troublesIn),
      );
      moveStretch(stretch, bestGuess(guesses, troublesIn(stretch), others));
    }
    carriedMs = first.atMs - first.wallMs;
    nextMs = first.atMs;
  }
}

interface Trouble {
  readonly startMs: number;
}

function troublesIn({ entries, endMs }: Stretch): readonly Trouble[] {
  const troubles = entries
    .filter(isFailure)
    .map(({ atMs, sinceMs }) => ({ startMs: sinceMs ?? atMs }));
  // With the token already lost, peers record nothing when this node goes down, so do not align on that time.
  return endsWithoutToken(entries)
    ? troubles
    : [...troubles, { startMs: endMs }];
}

/**
 * Picks the clock offset that best lines up this node's failures with those of the others. `guesses` is sorted by
 * likelihood, so the first one that fits almost as well as the best wins.
 */
function bestGuess(
  guesses: readonly number[],
  own: readonly Trouble[],
  others: readonly Trouble[],
): number {
  if (others.length === 0) return 0;
  const distance = (atMs: number) => {
    const index = countStarted(others, atMs);
    return minOf(
      others.slice(Math.max(0, index - 1), index + 1),
      ({ startMs }) => Math.abs(startMs - atMs),
    );
  };
  const errorOf = (ms: number) =>
    own.reduce((sum, { startMs }) => sum + distance(startMs + ms), 0) /
    own.length;
  const leastMs = minOf(guesses, errorOf);
  return guesses.find((ms) => errorOf(ms) <= leastMs + SKEW_MS) ?? 0;
}

/**
 * Moves a journal segment back in time if it would end after a later one begins. Returns the segments that were moved.
 */
function keepBeforeLaterBoots(
  stretches: readonly Stretch[],
  nowMs: number,
): ReadonlySet<Stretch> {
  const moved = new Set<Stretch>();
  let limitMs = nowMs;
  let next: Stretch | undefined;
  for (const stretch of [...stretches].reverse()) {
    const { first, isPlaced, endMs } = stretch;
    // If the next segment is not a new boot, the clock was set back there. It was ahead before, so this one
    // must end first.
    if (next && isBootEntry(first) && !isBootEntry(next.first))
      limitMs = Math.min(limitMs, next.first.atMs);
    if (next && !isPlaced && endMs >= limitMs) {
      moveStretch(stretch, limitMs - endMs - 1);
      moved.add(stretch);
    }
    if (isPlaced || moved.has(stretch)) limitMs = first.atMs;
    next = stretch;
  }
  return moved;
}

/**
 * Moves a boot that would begin before the previous one ended to when other nodes saw this node join, if it fits there.
 */
function keepAfterEarlierBoots(
  stretches: readonly Stretch[],
  misplaced: ReadonlySet<Stretch>,
  all: readonly Stretch[],
): void {
  stretches.forEach((stretch, index) => {
    const { first, entries, isPlaced } = stretch;
    const lastSignMs = stretches[index - 1]?.endMs;
    if (lastSignMs === undefined || !isBootEntry(first)) return;
    if (misplaced.has(stretch) || (!isPlaced && first.atMs < lastSignMs)) {
      const guessMs = Math.max(0, first.atMs - lastSignMs - 1);
      moveStretch(stretch, lastSignMs - first.atMs + 1);
      const next = stretches[index + 1]?.first;
      const roomMs = (next?.atMs ?? Infinity) - stretch.endMs;
      const waitMs = delayUntilSeenJoiningMs(stretch, all);
      moveStretch(stretch, waitMs < roomMs ? waitMs : guessMs);
      if (next && waitMs >= roomMs) markUndated([...entries.slice(1), next]);
    }
    // Reset each `since` that refers to the previous boot to the end of that boot. It was read from the previous boot's
    // clock, so correcting this boot's clock has shifted it wrongly.
    for (const entry of entries) {
      const { sinceMs, atMs } = entry;
      if (sinceMs !== undefined && (sinceMs < first.atMs || sinceMs > atMs))
        entry.sinceMs = Math.min(lastSignMs, atMs);
    }
  });
}

/**
 * A boot that shares no ring with another node stays undated if it fits at two different times, or if it was placed
 * relative to a later boot that is undated.
 */
function markGuessesUndated(stretches: readonly Stretch[]): void {
  let isGuess = false;
  for (const [index, stretch] of [...stretches.entries()].reverse()) {
    const { first, entries, isPlaced } = stretch;
    const previous = stretches[index - 1];
    const next = stretches[index + 1]?.first;
    if (isPlaced || !isMonotonic(first) || !previous || !next) {
      isGuess = false;
      continue;
    }
    isGuess ||= fitsElsewhere(stretch, previous, next);
    if (isGuess) markUndated([...entries.slice(1), next]);
  }
}

/**
 * Whether the time of a boot is ambiguous: it would also fit between its neighbours at a different time, assuming that
 * its clock was right, or as wrong as in the next boot.
 */
function fitsElsewhere(
  { first, endMs, wallEndMs }: Stretch,
  previous: Stretch,
  next: DraftEntry,
): boolean {
  return [0, next.atMs - next.wallMs]
    .map((errorMs) => wallEndMs + errorMs - endMs)
    .some(
      (moveMs) =>
        Math.abs(moveMs) > SKEW_MS &&
        first.atMs + moveMs > previous.endMs &&
        endMs + moveMs < next.atMs,
    );
}

/** The time from when a node first saw others join until they saw it join. Infinity if either is not recorded. */
function delayUntilSeenJoiningMs(
  { by, entries }: Stretch,
  all: readonly Stretch[],
): number {
  const own = entries.find(isWithOthers);
  if (own === undefined) return Infinity;
  const isWelcome = (entry: JournalEntry) =>
    isJoinOf(entry, by) && entry.atMs >= own.atMs;
  return (
    minOf(all, (other) => other.entries.find(isWelcome)?.atMs ?? Infinity) -
    own.atMs
  );
}
