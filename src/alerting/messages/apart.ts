// Finds a split brain after it is over. Each node remembers when the cluster worked there without some of the others, and
// whoever writes the all-clear compares those periods. That also finds one which was too short for a message of its own,
// or in which the exporters could not reach each other.
//
// The periods are saved only when the exporter is stopped, so a side that was fenced has none.
import {
  MAX_PERIODS_APART,
  type MessageLog,
  type PeriodApart,
  type Ring,
  type TrackedProblem,
} from "../../api/messages.ts";
import { wasSplitBrain } from "../../state/verdict/past-split-brain.ts";
import { areSidesApart, workingSideOf } from "../../state/verdict/sides.ts";
import { missingNodeIds } from "../../state/verdict/voters.ts";
import { findLogEntry } from "./log.ts";
import { type ClusterView, isAbsent, PARTITIONS_SUBJECT, subjectOfNode } from "./view.ts";

/** A node without a problem of its own keeps a period this long, for the all-clear of another node. */
const KEEP_PERIOD_MS = 600_000;

export interface PeriodsApart {
  /** Oldest first, on the monotonic clock. */
  readonly periods: readonly PeriodApart[];
  /** Whether the last period still went on at the latest update. */
  readonly isOngoing: boolean;
}

export const noPeriodsApart: PeriodsApart = { periods: [], isOngoing: false };

export function updatePeriodsApart(
  before: PeriodsApart,
  { quorum, symptoms, ring, isJoining = false }: ClusterView,
  { problems }: MessageLog,
  nowMs: number,
): PeriodsApart {
  const kept = before.periods
    .filter(({ untilMs }) => problems.length > 0 || nowMs - untilMs < KEEP_PERIOD_MS)
    .map((period) => withNextRing(period, ring));
  const members = quorum && missingNodeIds(quorum).length > 0 ? workingSideOf(quorum) : undefined;
  if (members === undefined || ring === undefined || isJoining) return { periods: kept, isOngoing: false };
  const last = kept.at(-1);
  const followsFailure = symptoms.some(({ kind }) => kind === "vanished" || kind === "forced");
  const periods =
    before.isOngoing && last?.members.join() === members.join()
      ? [...kept.slice(0, -1), { ...last, untilMs: nowMs, followsFailure: last.followsFailure || followsFailure }]
      : [
          ...kept,
          { members, ringSequence: ring.sequence, fromMs: nowMs, untilMs: nowMs, followsFailure, isRestored: false },
        ];
  return { periods: periods.slice(-MAX_PERIODS_APART), isOngoing: true };
}

function withNextRing(period: PeriodApart, ring: Ring | undefined): PeriodApart {
  const { members, ringSequence = Infinity, nextRing } = period;
  if (nextRing !== undefined || ring === undefined || ring.sequence <= ringSequence) return period;
  return ring.members.every((nodeId) => members.includes(nodeId)) ? period : { ...period, nextRing: ring };
}

/** Moves all times to another clock. */
export function shiftPeriods(periods: readonly PeriodApart[], byMs: number): readonly PeriodApart[] {
  return periods.map((period) => ({ ...period, fromMs: period.fromMs + byMs, untilMs: period.untilMs + byMs }));
}

/** Adds the periods that a previous process has saved, with their times on this one's clock. */
export function addRestoredPeriods(present: PeriodsApart, saved: readonly PeriodApart[]): PeriodsApart {
  const restored = saved.map((period) => ({ ...period, isRestored: true }));
  return { ...present, periods: [...restored, ...present.periods].slice(-MAX_PERIODS_APART) };
}

/**
 * Returns a split brain of which no all-clear has told yet, once the nodes of its sides are members again.
 * @param periods those of this node and of its peers
 */
export function findPastSplitBrain(
  periods: readonly PeriodApart[],
  view: ClusterView,
  { sent }: MessageLog,
): TrackedProblem | undefined {
  const toldMs = findLogEntry(sent, PARTITIONS_SUBJECT.subject, "all-clear")?.atMs ?? -Infinity;
  const rejoined = periods.filter(
    ({ members, untilMs }) => untilMs > toldMs && !members.some((nodeId) => isAbsent(subjectOfNode(nodeId), view)),
  );
  const split = rejoined.find((a) => rejoined.some((b) => showSplitBrain(a, b)));
  if (split === undefined) return undefined;
  return {
    ...PARTITIONS_SUBJECT,
    kind: "split-brain",
    phase: "over",
    phaseSinceMs: split.untilMs,
    lastSeenMs: split.untilMs,
    beganMs: null,
    count: 1,
    lastedMs: null,
    wasReset: false,
    wasAnnounced: false,
  };
}

function showSplitBrain(a: PeriodApart, b: PeriodApart): boolean {
  if (mayPrecede(a, b) || mayPrecede(b, a)) return false;
  // Restored times rest on the wall clock. If that is wrong after a boot, the turns of a rolling reboot seem to overlap.
  if ((a.isRestored || b.isRestored) && !(a.followsFailure && b.followsFailure)) return false;
  const overlapMs = Math.min(a.untilMs, b.untilMs) - Math.max(a.fromMs, b.fromMs);
  return wasSplitBrain(overlapMs) && areSidesApart(a.members, b.members);
}

/**
 * Whether nodes of both sides were in one ring between the two periods. Times cannot show that, because the clock of a
 * paused virtual machine stands still, but a node's ring sequence only grows. Without a sequence, the order is open.
 */
function mayPrecede({ nextRing }: PeriodApart, { members, ringSequence }: PeriodApart): boolean {
  if (ringSequence === undefined) return true;
  return nextRing !== undefined && nextRing.sequence <= ringSequence && !areSidesApart(nextRing.members, members);
}
