// Runs the analysis, and adds to each group of faults what it did to the cluster.
import type { Group } from "../../groups.ts";
import type { Fault } from "../causes/fault.ts";
import { findFaults } from "../causes/faults.ts";
import { extendUntilNodesReturn } from "../causes/returns.ts";
import {
  earliestStartMs,
  indexPeriods,
  latestEndMs,
  periodLengthMs,
  maxOf,
  nodesOf,
  type Period,
  type PeriodIndex,
  sortByStart,
  sumOf,
} from "../periods.ts";
import type { ClusterRecords, NodeId } from "../records.ts";
import { buildTimeline } from "../timeline/build.ts";
import { possibleDurationRange, type ReportedLoss } from "../timeline/inquorate.ts";
import { configuredNodesAt } from "../timeline/lookups.ts";
import { findOutages, isCertain, type Outage, type ShownOutage } from "../timeline/outages.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS, MOMENT_MS, QUORUM_LAG_MS } from "../tolerances.ts";
import { type FaultEffects, indexEffectsByFault } from "./effects.ts";
import { groupFaults } from "./grouping.ts";
import { type Impact, worstImpact } from "./impact.ts";

export interface Incident {
  /**
   * When a node or the whole cluster was first without quorum. If that never happened, or only after a split brain, when
   * the first fault began.
   */
  readonly startMs: number;
  /** The end, or Infinity while the incident is ongoing. */
  readonly endMs: number;
  readonly faults: Group<Fault>;
  readonly impact: Impact;
  readonly quorumLost: readonly NodeId[];
  readonly losses: readonly ReportedLoss[];
  /** The times in which the cluster was down, oldest first. Each belongs to the incident that began it. */
  readonly outages: readonly ShownOutage[];
  /** Whether the journals leave open that the cluster was down at other times too. */
  readonly mayHaveMoreOutages: boolean;
  /** The total length of the `outages` if every journal shows them, and there were no more. Infinity if one goes on. */
  readonly outageMs: number | undefined;
  /** The other times in which no journal shows quorum. The nodes without data were enough to have kept it. */
  readonly possibleOutages: readonly ShownOutage[];
  /** The nodes that were configured at `startMs`. */
  readonly configured: readonly NodeId[];
  /** For each of them whose journal is newer than the incident, the time before that journal begins. */
  readonly unrecorded: readonly Period[];
  /** The longest of the `losses`, without the time in which corosync did not run. Infinity if one is ongoing. */
  readonly lostMs: number;
  /**
   * The upper bound of `lostMs`. The two differ if a node's clock stood still, and it is unknown whether that happened
   * during the node's loss of quorum.
   */
  readonly maxLostMs: number;
  /** Whether some node is known to have kept quorum. */
  readonly isKept: boolean;
  /** The longest known time in which corosync delivered no messages. Infinity if the token is still lost. */
  readonly blockedMs: number;
  /**
   * Whether the cluster may have been blocked for longer than `blockedMs`, while corosync waited for the quorum device.
   * No event records the end of that wait.
   */
  readonly mayBeBlockedLonger: boolean;
}

/** Runs the whole analysis on the journals of all nodes, and returns the incidents, oldest first. */
export function findIncidents(cluster: ClusterRecords): readonly Incident[] {
  const timeline = buildTimeline(cluster);
  const known = { faults: indexPeriods(findFaults(timeline)), timeline };
  const outages = findOutages(timeline);
  const effectsOf = indexEffectsByFault(known, outages);
  return sortByStart(
    groupFaults(known, effectsOf).map((faults) => createIncident(faults, effectsOf(faults), outages, timeline)),
  );
}

function createIncident(
  faults: Group<Fault>,
  effects: FaultEffects,
  allOutages: PeriodIndex<Outage>,
  timeline: Timeline,
): Incident {
  const { quorumLosses, stalls } = effects;
  const inquorate = quorumLosses.flatMap(({ parts }) => parts);
  const shown = sortByStart(effects.outages.flatMap((outage) => outage.shown ?? []));
  const outages = shown.filter(({ isClusterWide }) => isClusterWide);
  // Quorum was kept only if some node had it whenever another lacked it. If no node recorded a loss, the moments at
  // which the faults were noticed count instead.
  const timesToCover =
    inquorate.length > 0
      ? inquorate
      : faults.map(({ noticedMs }) => ({ startMs: noticedMs, endMs: noticedMs + QUORUM_LAG_MS }));
  // While a node is without quorum, a failure of another incident can take it from all others.
  const meanwhile = [
    ...effects.outages,
    ...timesToCover.flatMap(({ startMs, endMs }) => allOutages.during(startMs, endMs)),
  ];
  const longestMs = (limit: "leastMs" | "mostMs") =>
    Math.max(
      0,
      maxOf(quorumLosses, ({ parts }) => sumOf(parts, (part) => possibleDurationRange(part, timeline)[limit])),
    );
  const withoutQuorumMs = earliestStartMs([...inquorate, ...outages]);
  const quorumLost = nodesOf(quorumLosses);
  // A loss that begins and ends in one reading of corosync has no length, and so leaves no outage.
  const isMomentOfAll =
    quorumLost.length > 0 &&
    longestMs("mostMs") < MOMENT_MS &&
    configuredNodesAt(timeline, withoutQuorumMs).every((node) => quorumLost.includes(node));
  const isKept = meanwhile.length === 0 && !isMomentOfAll;
  const impact = worstImpact(effects, isKept, timeline);
  const splitMs = impact.kind === "split-brain" ? earliestStartMs(effects.splitBrains) : Infinity;
  const startMs = withoutQuorumMs < splitMs ? withoutQuorumMs : earliestStartMs(faults);
  const configured = configuredNodesAt(timeline, startMs);
  return {
    startMs,
    endMs: Math.max(
      latestEndMs([...quorumLosses, ...outages]),
      maxOf(faults, (fault) => faultEndMs(fault, timeline)),
    ),
    faults,
    impact,
    quorumLost,
    losses: quorumLosses,
    outages,
    mayHaveMoreOutages: !meanwhile.every(({ shown }) => shown?.isClusterWide && shown.isWhole),
    outageMs: meanwhile.every(isCertain) ? sumOf(outages, periodLengthMs) : undefined,
    possibleOutages: shown.filter(({ isClusterWide }) => !isClusterWide),
    configured,
    unrecorded: configured
      .flatMap((node) => timeline.gaps.of(node, 0, 0))
      .filter(({ isUnwatched, endMs }) => isUnwatched && endMs > startMs + CROSS_NODE_SKEW_MS),
    lostMs: longestMs("leastMs"),
    maxLostMs: longestMs("mostMs"),
    isKept,
    blockedMs: Math.max(
      maxOf(stalls, periodLengthMs),
      maxOf(faults, (fault) => fault.blockedMs + expiredDeviceWaitMs(fault, timeline)),
    ),
    mayBeBlockedLonger:
      timeline.syncTimeoutMs !== undefined && faults.some(({ separations }) => separations.length > 0),
  };
}

/**
 * After the nodes of a fault are dropped, the remaining nodes can be blocked for up to `sync_timeout` while they wait
 * for the quorum device. Returns `sync_timeout` if that wait ran out, and otherwise 0. It is taken to have run out if a
 * remaining node lost the device's vote `sync_timeout` after the drop, give or take `QUORUM_LAG_MS`.
 */
function expiredDeviceWaitMs(
  { nodes, noticedMs, blockedMs }: Fault,
  { syncTimeoutMs, qdeviceLosses }: Timeline,
): number {
  if (syncTimeoutMs === undefined || blockedMs === 0) return 0;
  const expiryMs = noticedMs + syncTimeoutMs;
  const hasExpired = qdeviceLosses
    .during(expiryMs - QUORUM_LAG_MS, expiryMs + QUORUM_LAG_MS)
    .some((loss) => loss.startMs >= expiryMs - QUORUM_LAG_MS && !loss.nodes.some((node) => nodes.includes(node)));
  return hasExpired ? syncTimeoutMs : 0;
}

/**
 * Returns when a fault ended, or Infinity if it is ongoing. A fault without a recorded end may concern nodes, a link or
 * a quorum device that have since been removed from the configuration. Those will never come back, so such a fault is
 * taken to have ended at `lastNoticedMs`. If only some of the nodes that left were removed, it ends when the others are
 * back.
 */
function faultEndMs(fault: Fault, timeline: Timeline): number {
  if (fault.endMs < Infinity) return fault.endMs;
  const nodes = fault.nodes.filter((node) => timeline.nodeIds.includes(node));
  const isRemoved =
    nodes.length === 0 || concernsRemovedLink(fault, timeline) || (fault.cause === "qdevice" && timeline.hasNoQdevice);
  if (isRemoved) return fault.lastNoticedMs;
  const wereSomeRemoved = nodes.length < fault.nodes.length && fault.separations.length > 0;
  return wereSomeRemoved ? extendUntilNodesReturn({ ...fault, nodes }, timeline).endMs : Infinity;
}

/** Whether the fault is about a link that is no longer in corosync.conf. */
export function concernsRemovedLink({ links }: Fault, { timersAt }: Timeline): boolean {
  return links.some((link) => !timersAt(Infinity).links.includes(link));
}
