// Dates the stretches of a journal whose clock cannot be compared with another, because the node shared no ring with
// other nodes.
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
 * Keeps the boots of one node in their order, and marks those whose place remains a guess.
 * @param all the stretches of all nodes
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
 * Guesses the error of the clock in an earlier stretch. It may have been as wrong as in the next stretch, correct at the
 * end, or correct at the beginning. The best guess makes this node's failures coincide with those that other nodes
 * recorded.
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

/** The guesses are sorted by likelihood, so take the first one that fits almost as well as the best fit. */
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

/** Moves a stretch back if it would end after a later one begins. Returns those that were moved. */
function keepBeforeLaterBoots(
  stretches: readonly Stretch[],
  nowMs: number,
): ReadonlySet<Stretch> {
  const moved = new Set<Stretch>();
  let limitMs = nowMs;
  let next: Stretch | undefined;
  for (const stretch of [...stretches].reverse()) {
    const { first, isPlaced, endMs } = stretch;
    // If the next stretch is not a new boot, the clock was set back at that point, so it was ahead until then.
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

/** A boot that would begin before the previous one ended is put where others saw the node join, if it fits there. */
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
    // A `since` from before the boot was read from the previous boot's clock, so correcting this boot's clock has moved
    // it wrongly.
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

/** Whether the stretch would also fit between its neighbours if its clock was right, or as wrong as in the next boot. */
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
