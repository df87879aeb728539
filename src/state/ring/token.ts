// Follows the token: whether it circulates, is overdue or lost, and for how long it was away.
//
// Only the node just behind a fault misses the token. The others keep receiving resent copies, until that node times out
// and makes them gather members. They recognize the loss by how long the gathering takes: after a clean stop it ends at
// once, after a failure only with the consensus timeout.
import type { TokenChange } from "./token-change.ts";
import type { TotemTimeouts } from "../cmap/cluster-config.ts";
import { subtractMs, type Instant } from "../../instant.ts";
import type { TokenSample } from "../cmap/token-sample.ts";

export interface TokenTrackingState {
  /** The latest sample. Samples are rare while the token circulates normally. */
  readonly sample?: TokenSample;
  /** How long the token has been away, at least. 0 while it circulates. */
  readonly awayMs: number;
  readonly gathering?: GatherPhase | undefined;
  readonly loss?: TokenLoss | undefined;
  /** A token loss that has just ended. It is kept until the next poll shows whether the members are still the same. */
  readonly endedLoss?: (TokenLoss & { readonly backAt: Instant }) | undefined;
  /** CLOCK_MONOTONIC of when a ring last formed, when the members last changed, and when a lost token last came back. */
  readonly formedMs: number;
  readonly membersChangedMs: number;
  readonly backMs: number;
}

interface GatherPhase {
  readonly since: Instant;
  /** How long the gathering has lasted at least, as of the latest sample. */
  readonly lastedMs: number;
}

interface TokenLoss {
  readonly seenAt: Instant;
  /** How long the token was away, at least. */
  readonly gapMs: number;
}

/** A time without the token, after which no node left. */
export interface TokenGap {
  readonly endedAt: Instant;
  readonly gapMs: number;
  readonly timeoutMs: number;
}

interface NewMembershipInfo {
  readonly haveMembersChanged: boolean;
  /** Whether the exporter watched the membership form. If not, it may have formed long before it was noticed. */
  readonly wasWatched: boolean;
}

export interface TokenUpdate {
  readonly token: TokenTrackingState;
  readonly changes: readonly TokenChange[];
  readonly gap?: TokenGap;
}

export interface CurrentToken {
  readonly state: "circulating" | "overdue" | "lost";
  readonly ageSeconds: number;
  readonly timeoutSeconds: number;
}

export const initialTokenState: TokenTrackingState = {
  awayMs: 0,
  formedMs: -Infinity,
  membersChangedMs: -Infinity,
  backMs: -Infinity,
};

/** Beyond this share of its timeout, the token is late. */
export const LATE_SHARE_OF_TIMEOUT = 0.5;
/** If gathering members takes this share of the consensus timeout, a node has failed, and the token counts as lost. */
const LOST_SHARE_OF_CONSENSUS = 0.75;

export function tokenAfterSample(
  before: TokenTrackingState,
  sample: TokenSample,
  timers: TotemTimeouts,
  at: Instant,
): TokenUpdate {
  const token: TokenTrackingState = {
    ...before,
    sample,
    // Cap the token's absence at the age of the membership, because a lagging sample may not show that the token is back.
    awayMs: Math.max(0, Math.min(sample.awayMs, at.monotonicMs - before.formedMs)),
    gathering: gatherPhaseAfterSample(before, sample, at),
  };
  const isCirculating = sample.hasArrived && token.gathering === undefined;
  const isLost =
    token.loss !== undefined ||
    hasNewTokenTimeout(before, sample) ||
    token.awayMs >= timers.tokenMs ||
    (token.gathering?.lastedMs ?? 0) >= LOST_SHARE_OF_CONSENSUS * timers.consensusMs;
  if (isLost) {
    const lost = markTokenLost(token, timers, at);
    return isCirculating ? endTokenLoss(lost, at) : lost;
  }
  const isSameRing = sample.memberships === before.sample?.memberships;
  if (!isCirculating || !isSameRing || before.awayMs === 0) return { token, changes: [] };
  const gap = { endedAt: at, gapMs: before.awayMs, timeoutMs: timers.tokenMs };
  return { token, changes: [], gap };
}

/**
 * Ends a token loss when a new membership forms, which proves that the token is back. Samples cannot show that yet,
 * because cmap does not answer until the sync has ended.
 */
export function tokenAfterMembership(
  before: TokenTrackingState,
  { haveMembersChanged, wasWatched }: NewMembershipInfo,
  timers: TotemTimeouts,
  at: Instant,
): TokenUpdate {
  const isLost = wasWatched && hasWaitedForConsensus(before, timers, at);
  const step = isLost ? markTokenLost(before, timers, at) : { token: before, changes: [] };
  const token: TokenTrackingState = {
    ...step.token,
    awayMs: 0,
    gathering: undefined,
    formedMs: at.monotonicMs,
    membersChangedMs: haveMembersChanged ? at.monotonicMs : before.membersChangedMs,
  };
  return endTokenLoss({ token, changes: step.changes }, at);
}

/**
 * Counts an ended token loss as a survived gap if the members stayed the same. This waits for a poll, because by then all
 * membership callbacks have arrived.
 */
export function tokenAfterPoll(before: TokenTrackingState, { tokenMs }: TotemTimeouts, at: Instant): TokenUpdate {
  const { endedLoss: loss } = before;
  if (loss === undefined || at.monotonicMs < loss.backAt.monotonicMs) return { token: before, changes: [] };
  const token = { ...before, endedLoss: undefined };
  if (before.membersChangedMs > loss.seenAt.monotonicMs) return { token, changes: [] };
  const gap = { endedAt: loss.backAt, gapMs: loss.gapMs, timeoutMs: tokenMs };
  return { token, changes: [], gap };
}

export function describeToken(
  { loss, awayMs, gathering }: TokenTrackingState,
  { tokenMs }: TotemTimeouts,
  now: Instant,
): CurrentToken {
  const timeoutSeconds = tokenMs / 1e3;
  if (loss !== undefined) {
    const ageSeconds = (now.monotonicMs - loss.seenAt.monotonicMs) / 1e3;
    return { state: "lost", ageSeconds, timeoutSeconds };
  }
  // While totem gathers members, any delay is overdue, because another node has probably missed the token much longer.
  const isOverdue = awayMs > (gathering === undefined ? LATE_SHARE_OF_TIMEOUT * tokenMs : 0);
  return { state: isOverdue ? "overdue" : "circulating", ageSeconds: awayMs / 1e3, timeoutSeconds };
}

function gatherPhaseAfterSample(
  { sample: previous, gathering, formedMs }: TokenTrackingState,
  sample: TokenSample,
  at: Instant,
): GatherPhase | undefined {
  if (sample.memberships !== previous?.memberships) return undefined;
  if (gathering !== undefined) {
    const lastedMs = at.monotonicMs - gathering.since.monotonicMs - sample.lagMs;
    return { ...gathering, lastedMs };
  }
  const hasBegun = sample.gathers > previous.gathers && at.monotonicMs > formedMs;
  return hasBegun ? { since: at, lastedMs: 0 } : undefined;
}

/**
 * Whether corosync's counter of token losses shows a new loss. An increase is ignored if no token was sampled since the
 * last loss ended, because it then belongs to that loss, which was already reported.
 */
function hasNewTokenTimeout({ sample: previous, backMs }: TokenTrackingState, sample: TokenSample): boolean {
  return previous !== undefined && sample.timeouts > previous.timeouts && sample.seenAt.monotonicMs > backMs;
}

/**
 * Whether a gathering that ends now has waited for the consensus timeout. With short timers or lagging counters, no
 * sample may have shown that in time.
 */
function hasWaitedForConsensus(
  { gathering, sample }: TokenTrackingState,
  { consensusMs }: TotemTimeouts,
  at: Instant,
): boolean {
  if (gathering === undefined || sample === undefined) return false;
  const limitMs = Math.max(LOST_SHARE_OF_CONSENSUS * consensusMs - sample.lagMs, consensusMs / 2);
  return at.monotonicMs - gathering.since.monotonicMs >= limitMs;
}

/** Begins a loss of the token, or continues it. */
function markTokenLost(token: TokenTrackingState, { tokenMs }: TotemTimeouts, at: Instant): TokenUpdate {
  const seenAt = token.loss?.seenAt ?? estimateTokenLastSeen(token, tokenMs, at);
  const gapMs = Math.max(token.loss?.gapMs ?? tokenMs, token.awayMs);
  return {
    token: { ...token, loss: { seenAt, gapMs } },
    changes: token.loss === undefined ? [{ kind: "token-lost", at, since: seenAt }] : [],
  };
}

/**
 * Estimates when the token last circulated before a loss. Tokens that arrived within one token timeout before totem began
 * to gather members are ignored, because they were only resent copies.
 */
function estimateTokenLastSeen(
  { sample, gathering, formedMs }: TokenTrackingState,
  tokenMs: number,
  at: Instant,
): Instant {
  const timedOutMs = (gathering?.since ?? at).monotonicMs;
  // While totem gathers members, the latest membership predates the loss, so the token was still there when it formed.
  // Otherwise that membership may have ended this loss, and gives no lower bound.
  const provenMs = gathering === undefined ? -Infinity : formedMs;
  const sampledMs = sample?.seenAt.monotonicMs ?? Infinity;
  const seenMs = Math.max(provenMs, Math.min(sampledMs, timedOutMs - tokenMs));
  return subtractMs(at, at.monotonicMs - seenMs);
}

/** Ends the loss, if there is one. */
function endTokenLoss({ token, changes }: TokenUpdate, at: Instant): TokenUpdate {
  const { loss } = token;
  if (loss === undefined) return { token, changes };
  const gapMs = Math.max(0, at.monotonicMs - loss.seenAt.monotonicMs);
  return {
    token: { ...token, loss: undefined, endedLoss: { ...loss, backAt: at }, backMs: at.monotonicMs },
    changes: [...changes, { kind: "token-back", at, gapSeconds: Math.round(gapMs) / 1e3 }],
  };
}
