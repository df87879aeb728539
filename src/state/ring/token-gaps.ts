// Counts the token delays (gaps) after which no node left, and reports near misses: delays of over half the timeout.
import type { TokenChange } from "./token-change.ts";
import { subtractMs, type Instant } from "../../instant.ts";
import { LATE_SHARE_OF_TIMEOUT, type TokenGap } from "./token.ts";

/** The gaps of the token since the exporter started. */
export interface TokenGaps {
  /** How many gaps reached each share of the token timeout. */
  readonly counts: readonly { readonly share: number; readonly count: number }[];
  /** The recent gaps, oldest first. */
  readonly recent: readonly TokenGap[];
  /** CLOCK_MONOTONIC of the last gap that ended while membership was stuck. */
  readonly stuckMs: number;
  /** Near misses that are not in the journal yet. */
  readonly unreported: LateTokenSummary | undefined;
  /** CLOCK_MONOTONIC of the last report, and how long to wait after it. */
  readonly reportedMs: number;
  readonly pauseMs: number;
}

interface LateTokenSummary {
  readonly since: Instant;
  readonly count: number;
  readonly longest: TokenGap;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** The longest token gap is reported for this long, so that even the longest usable scrape interval catches it. */
const LONGEST_GAP_WINDOW_MS = 5 * MINUTE_MS;
/** Caps the list of recent gaps. With the default token timeout, no more late tokens than this fit into an hour. */
const MAX_RECENT_GAPS = 2_400;

export const noTokenGaps: TokenGaps = {
  counts: [0.25, LATE_SHARE_OF_TIMEOUT, 0.75, 1].map((share) => ({ share, count: 0 })),
  recent: [],
  stuckMs: -Infinity,
  unreported: undefined,
  reportedMs: -Infinity,
  pauseMs: 0,
};

export function addGap(gaps: TokenGaps, gap: TokenGap, isMembershipStuck: boolean): TokenGaps {
  const kept = gaps.recent.filter((each) =>
    endedWithin(
      each,
      reachesShareOfTimeout(each, LATE_SHARE_OF_TIMEOUT) ? HOUR_MS : LONGEST_GAP_WINDOW_MS,
      gap.endedAt,
    ),
  );
  // A lost token is not a near miss, because it is recorded as `token-lost`.
  const isNearMiss = reachesShareOfTimeout(gap, LATE_SHARE_OF_TIMEOUT) && !reachesShareOfTimeout(gap, 1);
  return {
    ...gaps,
    counts: gaps.counts.map(({ share, count }) => ({
      share,
      count: reachesShareOfTimeout(gap, share) ? count + 1 : count,
    })),
    recent: [...kept, gap].slice(-MAX_RECENT_GAPS),
    stuckMs: isMembershipStuck ? gap.endedAt.monotonicMs : gaps.stuckMs,
    unreported: isNearMiss ? addLateToken(gaps.unreported, gap) : gaps.unreported,
  };
}

/**
 * Turns the pending late tokens into a `token-late` change. The first is reported at once. After that the interval
 * between reports doubles from a minute up to an hour, so that they cannot push incidents out of the journal.
 * @param isUrgent report without waiting, because an incident is beginning that the late tokens may explain
 */
export function reportLateTokens(
  gaps: TokenGaps,
  at: Instant,
  isUrgent: boolean,
): { readonly gaps: TokenGaps; readonly changes: readonly TokenChange[] } {
  const { unreported, reportedMs, pauseMs } = gaps;
  const waitedMs = at.monotonicMs - reportedMs;
  if (unreported === undefined || (waitedMs < pauseMs && !isUrgent)) return { gaps, changes: [] };
  const wasCalm = waitedMs > pauseMs + HOUR_MS;
  const { since, count, longest } = unreported;
  return {
    gaps: {
      ...gaps,
      unreported: undefined,
      reportedMs: at.monotonicMs,
      pauseMs: wasCalm ? MINUTE_MS : Math.min(2 * pauseMs, HOUR_MS),
    },
    changes: [
      {
        kind: "token-late",
        at,
        since,
        count,
        gapSeconds: Math.round(longest.gapMs) / 1e3,
        tokenTimeoutSeconds: longest.timeoutMs / 1e3,
      },
    ],
  };
}

/**
 * Summarizes the late tokens of the last hour, including token losses after which the membership stayed the same. The
 * count starts again after stuck membership, whose gaps were an outage and no early warning.
 */
export function lateTokensInLastHour({ recent, stuckMs }: TokenGaps, now: Instant): LateTokenSummary | undefined {
  return recent
    .filter((gap) => reachesShareOfTimeout(gap, LATE_SHARE_OF_TIMEOUT) && endedWithin(gap, HOUR_MS, now))
    .filter(({ endedAt }) => endedAt.monotonicMs > stuckMs)
    .reduce<LateTokenSummary | undefined>(addLateToken, undefined);
}

/** The longest gap of the last five minutes; 0 if there was none. */
export function longestGapMs({ recent }: TokenGaps, now: Instant): number {
  return recent
    .filter((gap) => endedWithin(gap, LONGEST_GAP_WINDOW_MS, now))
    .reduce((longestMs, { gapMs }) => Math.max(longestMs, gapMs), 0);
}

function addLateToken(known: LateTokenSummary | undefined, gap: TokenGap): LateTokenSummary {
  if (known === undefined) return { since: subtractMs(gap.endedAt, gap.gapMs), count: 1, longest: gap };
  const longest = gap.gapMs > known.longest.gapMs ? gap : known.longest;
  return { since: known.since, count: known.count + 1, longest };
}

function reachesShareOfTimeout({ gapMs, timeoutMs }: TokenGap, share: number): boolean {
  return gapMs >= share * timeoutMs;
}

function endedWithin({ endedAt }: TokenGap, ms: number, now: Instant): boolean {
  return now.monotonicMs - endedAt.monotonicMs <= ms;
}
