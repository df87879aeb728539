// Measures how long a membership change has been running, from when totem gathers members until the quorum callback. In
// that time corosync delivers no messages, so services hang, although it reports the old quorum state. votequorum calls
// back late or not at all, so two more signs count as a running change: totem's gather counter rises, or a read of cmap
// times out, because cmap is not read during a sync.
import { totemTimeoutsOrDefaults } from "../cmap/cluster-config.ts";
import { CMAP_INTERVAL_MS, type CmapStats } from "../cmap/cmap-stats.ts";
import { qdeviceSyncTimeoutMs } from "../cmap/qdevice.ts";
import type { Instant } from "../../instant.ts";
import type { MemberChange, State } from "./state.ts";

/** A sync normally takes milliseconds, so one that lasts longer than this counts as stuck. */
const SYNC_STUCK_AFTER_MS = 10_000;
/** Membership counts as stuck after this time plus the consensus timeout, which allows for several failures in a row. */
const GATHER_STUCK_AFTER_MS = 20_000;
/** A node that could not join tries again at most this long after the consensus timeout. */
const RETRY_SLACK_MS = 2000;

/**
 * Whether totem has started gathering members since votequorum's last callback. It stays true until the next callback.
 */
export function isGathering({ isGathering, stats, statsAt, calledBackAt }: State, next: CmapStats): boolean {
  const before = stats?.totem.gathers;
  // Count only an increase, because the counter falls when the statistics are cleared.
  const hasGathered = before !== undefined && (next.totem.gathers ?? 0) > before;
  const isUnannounced = calledBackAt.monotonicMs < (statsAt?.monotonicMs ?? 0) - next.lagMs;
  return isGathering || (hasGathered && isUnannounced);
}

interface ElapsedTime {
  readonly watchedMs: number;
  /** The time in which corosync did not answer. */
  readonly unobservedMs: number;
}

/** Adds the time until `at` to the membership change that was running in the state `before`. */
export function trackMembershipChange(
  before: State,
  { watchedMs, unobservedMs }: ElapsedTime,
  next: State,
  at: Instant,
): MemberChange | undefined {
  const change = before.memberChange;
  const round = { settledMs: 0, consensusTimeouts: next.stats?.totem.consensusTimeouts };
  const begun = isDeliveryBlocked(next) ? { since: at, blockedMs: 0, ...round } : undefined;
  // A change may have ended at any point of a long gap, as while corosync hung, so what follows is another.
  if (change === undefined || unobservedMs >= longestPauseMs(before)) return begun;
  // This node has just gained quorum, and its sync has ended. The time in which it tried in vain to join must not count
  // against the new membership, which could otherwise be reported as stuck. So the count starts again.
  if (before.known.quorate === false && next.known.quorate === true && next.sync === "ended") return begun;
  if (isDeliveryBlocked(before)) {
    if (change.settledMs === 0) return { ...change, blockedMs: change.blockedMs + watchedMs };
    // A pause ends at some time between two polls, and the part before that was not blocked.
    const gatheredMs = at.monotonicMs - (before.token.gathering?.since.monotonicMs ?? -Infinity);
    const addedMs = isAwaitingRetry(before, change) ? change.settledMs + watchedMs : Math.min(watchedMs, gatheredMs);
    return { ...change, ...round, blockedMs: change.blockedMs + addedMs };
  }
  const settledMs = change.settledMs + watchedMs;
  // Changes in quick succession count as one while they take most of the time, which those of a flapping node do not.
  // Once membership is stuck, only a long pause ends that.
  const isMostlyBlocked = 2 * change.blockedMs > at.monotonicMs - change.since.monotonicMs;
  const mayGoOn = isMostlyBlocked || isAwaitingRetry(before, change) || membershipStuckSince(before) !== undefined;
  const isOver = !mayGoOn || settledMs >= longestPauseMs(before);
  return isOver ? begun : { ...change, settledMs };
}

/**
 * A node that reaches only some of the members keeps trying to join. Each attempt ends in a consensus timeout with the
 * same members as before, and the next follows about one such timeout later. Returns true during that pause, so that
 * all attempts count as one membership change.
 */
function isAwaitingRetry(state: State, { since, settledMs, consensusTimeouts = Infinity }: MemberChange): boolean {
  const hasTimedOut = (state.stats?.totem.consensusTimeouts ?? 0) > consensusTimeouts;
  const areMembersSame = state.token.membersChangedMs < since.monotonicMs;
  return hasTimedOut && areMembersSame && settledMs < consensusMs(state) + RETRY_SLACK_MS;
}

/**
 * Whether corosync delivers no messages now. The statistics are read only every few seconds, so they miss much of each
 * change while one follows another. The samples of the token show at once when totem begins to gather members.
 */
function isDeliveryBlocked(state: State): boolean {
  const { gathering, loss } = state.token;
  return isMembershipChanging(state) || gathering !== undefined || loss !== undefined;
}

/**
 * The longest time between two changes that count as one. Members that cannot all reach each other stay together for up to
 * a consensus timeout and a second, and noticing the next change through cmap takes its read interval plus its timeout.
 */
function longestPauseMs(state: State): number {
  return consensusMs(state) + RETRY_SLACK_MS + CMAP_INTERVAL_MS + 2000;
}

/** Since when membership has been stuck: changing for longer than failures or a quorum device explain. */
export function membershipStuckSince(state: State): Instant | undefined {
  const { memberChange, sync, calledBackAt, countedUntil, config } = state;
  const heldMs = config?.hasQdevice === true ? qdeviceSyncTimeoutMs(config.quorum) + 5000 : 0;
  const syncMs = countedUntil.monotonicMs - calledBackAt.monotonicMs;
  const isBlocked =
    (sync === "running" && syncMs > Math.max(SYNC_STUCK_AFTER_MS, heldMs)) ||
    (memberChange?.blockedMs ?? 0) > Math.max(GATHER_STUCK_AFTER_MS, heldMs) + consensusMs(state);
  return isBlocked ? memberChange?.since : undefined;
}

/** Whether the members are changing now. */
export function isMembershipChanging(state: State): boolean {
  const { sync, isGathering, isCmapSilent, isUndeclared } = state;
  return sync === "running" || isGathering || isCmapSilent || isUndeclared;
}

function consensusMs({ config }: State): number {
  return totemTimeoutsOrDefaults(config).consensusMs;
}
