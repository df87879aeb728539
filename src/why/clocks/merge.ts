// Puts the events of all nodes on one clock. A node's own order comes from its journal and its monotonic clock; what its
// wall clock showed counts only where nothing better is known.
import { undateOutlivedShutdowns } from "./outlived.ts";
import { countStarted, minOf, sortByStart } from "../periods.ts";
import type { ClusterRecords } from "../records.ts";
import { alignByRings } from "./rings.ts";
import { resolveSlips, type Standstill } from "./standstills.ts";
import {
  type Draft,
  type JournalEntry,
  findStretches,
  isBootEntry,
  isMonotonic,
  isWithOthers,
  moveStretch,
  type Stretch,
  undate,
} from "./stretches.ts";
import { readTimers, type TimersAt, TOLERANCE_MS } from "./timers.ts";

export interface MergedJournals {
  /** Oldest first. */
  readonly entries: readonly JournalEntry[];
  readonly standstills: readonly Standstill[];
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
    // The clocks of later boots are better known now.
    if (slips.length > 0) guessEarlierClocks(stretches, all);
    keepAfterEarlierBoots(
      stretches,
      keepBeforeLaterBoots(stretches, nowMs),
      all,
    );
    undateGuesses(stretches);
  }
  undateOutlivedShutdowns(journals);
  return {
    entries: entries.sort((a, b) => a.atMs - b.atMs),
    standstills,
    timersAt,
  };
}

/**
 * The clock of an earlier stretch was as wrong as in the next one, or right at its end, or right at its beginning. The best
 * guess is the one by which other nodes had trouble when this one did.
 */
function guessEarlierClocks(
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
    .filter(({ change }) =>
      ["token-lost", "node-left", "corosync-lost"].includes(change.kind),
    )
    .map(({ atMs, sinceMs }) => ({ startMs: sinceMs ?? atMs }));
  // The end of a boot troubles nobody if the token is lost already.
  const isStalled =
    entries.findLast(({ change }) =>
      ["token-lost", "token-back"].includes(change.kind),
    )?.change.kind === "token-lost";
  return isStalled ? troubles : [...troubles, { startMs: endMs }];
}

/** The first that is not clearly worse than another. */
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
  return guesses.find((ms) => errorOf(ms) <= leastMs + TOLERANCE_MS) ?? 0;
}

/** Returns those that had to be moved. */
function keepBeforeLaterBoots(
  stretches: readonly Stretch[],
  nowMs: number,
): ReadonlySet<Stretch> {
  const moved = new Set<Stretch>();
  let limitMs = nowMs;
  let next: Stretch | undefined;
  for (const stretch of [...stretches].reverse()) {
    const { first, isPlaced, endMs } = stretch;
    // A host that boots with its clock ahead has it set back.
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
      const waitMs = untilWelcomed(stretch, all);
      moveStretch(stretch, waitMs < roomMs ? waitMs : guessMs);
      if (next && waitMs >= roomMs) undate([...entries.slice(1), next]);
    }
    // These were read from the clock of the previous boot.
    for (const entry of entries) {
      const { sinceMs, atMs } = entry;
      if (sinceMs !== undefined && (sinceMs < first.atMs || sinceMs > atMs))
        entry.sinceMs = Math.min(lastSignMs, atMs);
    }
  });
}

/** A boot that shares no ring has no time if it fits in two places, or was put before one that does. */
function undateGuesses(stretches: readonly Stretch[]): void {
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
    if (isGuess) undate([...entries.slice(1), next]);
  }
}

/** With a right clock, or with one that was as wrong as in the next boot. */
function fitsElsewhere(
  { first, endMs, wallEndMs }: Stretch,
  previous: Stretch,
  next: Draft,
): boolean {
  return [0, next.atMs - next.wallMs]
    .map((errorMs) => wallEndMs + errorMs - endMs)
    .some(
      (moveMs) =>
        Math.abs(moveMs) > TOLERANCE_MS &&
        first.atMs + moveMs > previous.endMs &&
        endMs + moveMs < next.atMs,
    );
}

/** From the first time that a node saw others join until they saw it join. Infinity if either is not recorded. */
function untilWelcomed(
  { by, entries }: Stretch,
  all: readonly Stretch[],
): number {
  const own = entries.find(isWithOthers);
  if (own === undefined) return Infinity;
  const isWelcome = ({ change, atMs }: JournalEntry) =>
    change.kind === "node-joined" && change.nodeId === by && atMs >= own.atMs;
  return (
    minOf(all, (other) => other.entries.find(isWelcome)?.atMs ?? Infinity) -
    own.atMs
  );
}

/** The time of the oldest event of any node; 0 if there is none. */
export function recordedSince(cluster: ClusterRecords): number {
  return mergeJournals(cluster).entries[0]?.atMs ?? 0;
}
