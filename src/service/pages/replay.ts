// Replays the journal into periods: when quorum, the token, each node and each link were up or down. Nothing is assumed
// about the time in which corosync was not observed.
import { hasFinding } from "../../api/health.ts";
import type { StatusDocument } from "../../api/status.ts";
import { createEventUpgrader } from "../../api/upgrade-journal.ts";
import { eventsOfCurrentIdentity } from "../../state/history/identity.ts";
import { isKnownEvent, type KnownEvent, type RecordedEvent } from "../../state/quorum/recorded-event.ts";
import { inYieldingBatches } from "./steps.ts";

/** "votes" is down while they are forced. */
export type TimelineSeriesKey =
  "quorum" | "votes" | "token" | "qdevice" | `node ${number}` | `link ${number} to ${number}`;

export interface TimeSpan {
  readonly startMs: number;
  readonly endMs: number;
}

interface UpDownPeriods {
  readonly up: readonly TimeSpan[];
  readonly down: readonly TimeSpan[];
}

interface TokenNearMiss extends TimeSpan {
  readonly count: number;
}

export interface ReplayedJournal {
  readonly periodsOf: (subject: TimelineSeriesKey) => UpDownPeriods;
  readonly nearMisses: readonly TokenNearMiss[];
  readonly unobserved: readonly TimeSpan[];
}

interface ReplayState {
  /** The time range of the timeline. Periods that do not overlap it are discarded. */
  readonly window: TimeSpan;
  readonly nodeIds: readonly number[];
  /** The current up or down state of quorum, token, nodes and links, where known. A gap in observation clears it. */
  readonly states: Map<TimelineSeriesKey, { readonly isUp: boolean; readonly sinceMs: number }>;
  readonly periods: Map<TimelineSeriesKey, { readonly up: TimeSpan[]; readonly down: TimeSpan[] }>;
  /** The keys of `states` that have been up at any time, even before the window. */
  readonly wereUp: Set<TimelineSeriesKey>;
  readonly nearMisses: TokenNearMiss[];
  readonly unobserved: TimeSpan[];
  /** The latest period without the token, once it has ended. It counts as a near miss unless it made a node leave. */
  lastStall?: TokenNearMiss;
  isObserving: boolean;
  /** When `isObserving` last changed. */
  sinceMs: number;
}

const EVENTS_PER_BATCH = 500;

/** Computes the up and down periods within `window`, which must end at the time of `status`. */
export async function replayJournal(
  journal: readonly RecordedEvent[],
  status: StatusDocument,
  window: TimeSpan,
): Promise<ReplayedJournal> {
  const events = eventsOfCurrentIdentity(journal.filter(isKnownEvent), status.nodeId ?? undefined);
  const nodes = status.quorum?.nodes ?? status.config?.nodes ?? [];
  const replay: ReplayState = {
    window,
    nodeIds: nodes.map(({ nodeId }) => nodeId),
    states: new Map(),
    periods: new Map(),
    wereUp: new Set(),
    nearMisses: [],
    unobserved: [],
    isObserving: true,
    sinceMs: Date.parse(events[0]?.time ?? status.time),
  };
  const upgrade = createEventUpgrader();
  for await (const batch of inYieldingBatches(events, EVENTS_PER_BATCH)) {
    for (const change of batch) replayEvent(replay, upgrade(change));
  }
  if (status.quorum === null) {
    markUnobserved(replay, Date.parse(events.at(-1)?.time ?? status.time), window.endMs);
  } else {
    inferStatesFromStatus(replay, status);
    stopObserving(replay, window.endMs);
  }
  return {
    periodsOf: (subject) => replay.periods.get(subject) ?? { up: [], down: [] },
    nearMisses: replay.nearMisses,
    unobserved: replay.unobserved,
  };
}

function replayEvent(replay: ReplayState, change: KnownEvent): void {
  const atMs = Date.parse(change.time);
  const sinceMs = change.since === undefined ? atMs : Date.parse(change.since);
  const when = { startMs: sinceMs, endMs: atMs };
  switch (change.kind) {
    case "quorum-lost":
    case "quorum-gained":
      applyStateChange(replay, "quorum", change.kind === "quorum-gained", when);
      break;
    case "votes-forced":
    case "votes-restored":
      setState(replay, "votes", change.kind === "votes-restored", sinceMs);
      break;
    case "node-left":
      applyStateChange(replay, `node ${change.nodeId}`, false, when);
      if (change.isTokenLost === true) discardLastNearMiss(replay, atMs);
      break;
    case "node-joined":
      applyStateChange(replay, `node ${change.nodeId}`, true, when);
      break;
    case "node-added":
      resetNodeHistory(replay, `node ${change.nodeId}`, change.isMember, atMs);
      break;
    case "qdevice-vote-lost":
    case "qdevice-vote-gained":
      applyStateChange(replay, "qdevice", change.kind === "qdevice-vote-gained", when);
      break;
    case "link-down":
    case "link-up":
      setState(replay, `link ${change.link} to ${change.nodeId}`, change.kind === "link-up", atMs);
      break;
    case "token-lost":
      setState(replay, "token", false, sinceMs);
      delete replay.lastStall;
      break;
    case "token-back":
      endTokenStall(replay, atMs);
      break;
    case "token-late": {
      // The event is written up to an hour after the late token, so a single one ends after its measured gap. If the
      // event combines several, only the start of the first is known, so the period extends to the event's time.
      const { count, gapSeconds } = change;
      const endMs = count === 1 ? Math.min(atMs, sinceMs + gapSeconds * 1000) : atMs;
      addPeriod(replay, replay.nearMisses, { ...when, endMs, count });
      break;
    }
    case "corosync-lost":
      stopObserving(replay, atMs);
      break;
    case "corosync-back":
    case "host-booted":
    case "exporter-started":
      markUnobserved(replay, sinceMs, atMs);
      break;
    case "observation-started":
      markUnobserved(replay, sinceMs, atMs);
      setState(replay, "quorum", change.quorate, atMs);
      setState(replay, "votes", change.areVotesForced !== true, atMs);
      for (const nodeId of replay.nodeIds) {
        setState(replay, `node ${nodeId}`, change.members.includes(nodeId), atMs);
      }
      break;
    case "expected-votes-changed":
      if (change.to > change.from) resetNeverJoinedNodes(replay, atMs);
      break;
    case "split-brain-seen":
    case "identity-changed":
    case "events-evicted":
    case "corosync-exited":
    case "corosync-paused":
    case "ring-renewed":
    case "total-votes-changed":
    case "totem-configured":
    case "config-changed":
    case "ring-degraded":
      break;
    default:
      change satisfies never;
  }
}

/** Clears the history of a node ID, so that a new node does not inherit the periods of a former node with that ID. */
function resetNodeHistory(replay: ReplayState, subject: TimelineSeriesKey, isUp: boolean, atMs: number): void {
  replay.periods.delete(subject);
  replay.states.delete(subject);
  setState(replay, subject, isUp, atMs);
}

/**
 * When expected votes rise, treats nodes that were never members as newly added, so that they do not appear as missing
 * before. Old journals have no `node-added` event to show that.
 */
function resetNeverJoinedNodes(replay: ReplayState, atMs: number): void {
  for (const nodeId of replay.nodeIds) {
    const subject: TimelineSeriesKey = `node ${nodeId}`;
    if (!replay.wereUp.has(subject) && replay.states.has(subject)) resetNodeHistory(replay, subject, false, atMs);
  }
}

function endTokenStall(replay: ReplayState, endMs: number): void {
  const token = replay.states.get("token");
  if (token?.isUp === false) {
    replay.lastStall = { startMs: token.sinceMs, endMs, count: 1 };
    addPeriod(replay, replay.nearMisses, replay.lastStall);
  }
  setState(replay, "token", true, endMs);
}

/** Removes the latest token loss from the near misses, because it ended with a node leaving. */
function discardLastNearMiss(replay: ReplayState, atMs: number): void {
  setState(replay, "token", true, atMs);
  if (replay.nearMisses.at(-1) === replay.lastStall) replay.nearMisses.pop();
}

/**
 * Records a change to up or down, and infers the opposite state before it. `when` is an instant, or the interval in which
 * the change happened if it was not observed directly.
 */
function applyStateChange(replay: ReplayState, subject: TimelineSeriesKey, isUp: boolean, when: TimeSpan): void {
  if (when.startMs > replay.sinceMs) inferState(replay, subject, !isUp);
  // Mark a gap in observation only once, even if several changes happened in it. Marking it again would clear the states
  // that the earlier changes have set.
  if (when.startMs < when.endMs && when.endMs !== replay.sinceMs) markUnobserved(replay, when.startMs, when.endMs);
  setState(replay, subject, isUp, when.endMs);
}

function inferStatesFromStatus(replay: ReplayState, status: StatusDocument): void {
  const { quorum, links } = status;
  if (quorum === null) return;
  inferState(replay, "quorum", quorum.quorate);
  inferState(replay, "votes", !hasFinding(status, "expected-votes-lowered"));
  if (quorum.qdevice) inferState(replay, "qdevice", quorum.qdevice.voting);
  for (const { nodeId, state } of quorum.nodes) inferState(replay, `node ${nodeId}`, state === "member");
  for (const { nodeId, link, connected } of links) inferState(replay, `link ${link} to ${nodeId}`, connected);
}

/** Sets a state that no event has set, assuming that it has held since observation last began. */
function inferState({ states, isObserving, sinceMs }: ReplayState, subject: TimelineSeriesKey, isUp: boolean): void {
  if (isObserving && !states.has(subject)) states.set(subject, { isUp, sinceMs });
}

function setState(replay: ReplayState, subject: TimelineSeriesKey, isUp: boolean, atMs: number): void {
  const state = replay.states.get(subject);
  if (isUp || state?.isUp) replay.wereUp.add(subject);
  if (state?.isUp === isUp) return;
  // If the clock was set back, the period would end before it starts. Keep it with zero length instead of losing it.
  if (state !== undefined && state.sinceMs > atMs) {
    replay.states.set(subject, { ...state, sinceMs: atMs });
  }
  closePeriod(replay, subject, atMs);
  if (replay.isObserving) replay.states.set(subject, { isUp, sinceMs: atMs });
}

function closePeriod(replay: ReplayState, subject: TimelineSeriesKey, endMs: number): void {
  const state = replay.states.get(subject);
  if (state === undefined) return;
  const periods = replay.periods.get(subject) ?? { up: [], down: [] };
  replay.periods.set(subject, periods);
  addPeriod(replay, state.isUp ? periods.up : periods.down, { startMs: state.sinceMs, endMs });
}

function stopObserving(replay: ReplayState, atMs: number): void {
  if (!replay.isObserving) return;
  for (const subject of replay.states.keys()) closePeriod(replay, subject, atMs);
  replay.states.clear();
  replay.isObserving = false;
  replay.sinceMs = atMs;
}

/** Records that corosync was not observed from `startMs` to `endMs`, and resumes observation at `endMs`. */
function markUnobserved(replay: ReplayState, startMs: number, endMs: number): void {
  stopObserving(replay, startMs);
  const { unobserved, sinceMs } = replay;
  // Merge overlapping gaps, because several events can report the same gap, or parts of it.
  const last = unobserved.at(-1);
  if (last !== undefined && sinceMs <= last.endMs && last.endMs <= endMs) {
    unobserved[unobserved.length - 1] = { startMs: last.startMs, endMs };
  } else if (sinceMs < endMs) {
    addPeriod(replay, unobserved, { startMs: sinceMs, endMs });
  }
  replay.isObserving = true;
  replay.sinceMs = endMs;
}

function addPeriod<Kept extends TimeSpan>({ window }: ReplayState, list: Kept[], period: Kept): void {
  const startMs = Math.max(period.startMs, window.startMs);
  const endMs = Math.min(period.endMs, window.endMs);
  if (startMs <= endMs) list.push(period);
}
