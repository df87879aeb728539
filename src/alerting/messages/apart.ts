// Finds a split brain after it is over. Each node remembers its "periods apart", in which the cluster worked on it
// while other nodes were missing. The node that writes the all-clear checks whether nodes on different sides had such
// periods at the same time. This works even if the split brain was too short for a message of its own, or if the
// exporters could not reach each other while it lasted.
//
// The periods are saved to the journal only when the exporter is stopped, so a node that is fenced loses its periods.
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

/**
 * How long a period apart is kept after it has ended, if this node tracks no problem. Without a problem, this node
 * sends no all-clear. But a peer that sends one may need this node's period to detect a past split brain.
 */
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

/**
 * Adds the periods that a previous process has saved. Their times must already be converted to the monotonic clock of
 * the present process.
 */
export function addRestoredPeriods(present: PeriodsApart, saved: readonly PeriodApart[]): PeriodsApart {
  const restored = saved.map((period) => ({ ...period, isRestored: true }));
  return { ...present, periods: [...restored, ...present.periods].slice(-MAX_PERIODS_APART) };
}

/**
 * Returns a past split brain that no all-clear has mentioned yet, once the nodes of both sides are members again.
 * `periods` holds the periods apart of both this node and its peers.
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
  // The times of a period that was restored from the journal depend on the wall clock. If that clock is wrong after a
  // boot, the periods of nodes that were rebooted in turn can seem to overlap. To rule out such planned reboots,
  // require that in each period a node had vanished or quorum was forced.
  if ((a.isRestored || b.isRestored) && !(a.followsFailure && b.followsFailure)) return false;
  const overlapMs = Math.min(a.untilMs, b.untilMs) - Math.max(a.fromMs, b.fromMs);
  return wasSplitBrain(overlapMs) && areSidesApart(a.members, b.members);
}

/**
 * Whether the first period may have ended before the second began. That is the case if nodes of both sides were in one
 * ring between the two periods. The order is taken from ring sequence numbers, which only grow. Times are unreliable,
 * because the clock of a paused virtual machine stands still. If the second period has no sequence number, the order is
 * unknown, and the result is true.
 */
function mayPrecede({ nextRing }: PeriodApart, { members, ringSequence }: PeriodApart): boolean {
  if (ringSequence === undefined) return true;
  return nextRing !== undefined && nextRing.sequence <= ringSequence && !areSidesApart(nextRing.members, members);
}
