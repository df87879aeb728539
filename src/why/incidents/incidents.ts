// Groups faults that began at about the same time into incidents, and adds what they did to the cluster.
import type { Group } from "../../groups.ts";
import { canBeNetworkFailure, type Fault } from "../causes/fault.ts";
import { findFaults } from "../causes/faults.ts";
import { extendUntilNodesReturn } from "../causes/returns.ts";
import {
  earliestStartMs,
  groupByTime,
  indexPeriods,
  latestEndMs,
  periodLengthMs,
  maxOf,
  nodesOf,
  sumOf,
} from "../periods.ts";
import type { ClusterRecords, NodeId } from "../records.ts";
import { buildTimeline } from "../timeline/build.ts";
import { type InquoratePeriod, possibleDurationRange, type ReportedLoss } from "../timeline/inquorate.ts";
import { configuredNodesAt } from "../timeline/lookups.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS, QUORUM_LAG_MS } from "../tolerances.ts";
import { type FaultEffects, indexEffectsByFault } from "./effects.ts";
import { type Impact, wasQuorumKept, worstImpact } from "./impact.ts";

export interface Incident {
  /** When quorum was lost, or else when the first fault began. */
  readonly startMs: number;
  /** The end, or Infinity while the incident is ongoing. */
  readonly endMs: number;
  readonly faults: Group<Fault>;
  readonly impact: Impact;
  readonly quorumLost: readonly NodeId[];
  readonly losses: readonly ReportedLoss[];
  /**
   * The periods of earlier incidents that a reset in this one ended. A watchdog can expire so long after a loss of
   * quorum that the reset is an incident of its own, which would read like a power failure without them.
   */
  readonly earlierInquorate: readonly InquoratePeriod[];
  /** The nodes that were configured at `startMs`. */
  readonly configured: readonly NodeId[];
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

/** Faults that begin less than this apart are one incident. */
const INCIDENT_GAP_MS = 60_000;
/** Shorter series of stalls can recur for days on a bad network, and must not grow into one incident. */
const LONG_BLOCK_MS = 30_000;

/** Runs the whole analysis on the journals of all nodes, and returns the incidents, oldest first. */
export function findIncidents(cluster: ClusterRecords): readonly Incident[] {
  const timeline = buildTimeline(cluster);
  const faults = indexPeriods(findFaults(timeline));
  const effectsOf = indexEffectsByFault({ faults, timeline });
  // Two faults that are up to token + consensus apart can end in the same membership change. If those timeouts are
  // long, widen the gap to keep such faults in one incident.
  const gapAt = (atMs: number) => Math.max(INCIDENT_GAP_MS, timeline.timersAt(atMs).detectionMs + CROSS_NODE_SKEW_MS);
  const observed = faults.all.filter((fault) => !isUnobservedDeparture(fault));
  const groups = [
    ...joinBlocksWithRepairs(groupByTime(observed, gapAt)),
    ...groupByTime(faults.all.filter(isUnobservedDeparture), gapAt),
  ];
  return groups
    .sort((a, b) => a[0].startMs - b[0].startMs)
    .map((group) => createIncident(group, effectsOf(group), timeline));
}

/**
 * A node that fails to join blocks the others until somebody stops it. As an incident of its own, that stop would be the
 * latest one, and would be explained instead of the block.
 */
function joinBlocksWithRepairs(groups: readonly Group<Fault>[]): readonly Group<Fault>[] {
  const isLongBlock = (fault: Fault) =>
    fault.uncertainty === "may-be-joining" && fault.endMs < Infinity && periodLengthMs(fault) >= LONG_BLOCK_MS;
  // A member that was powered off has vanished for as long as it stays off.
  const mayBeRepair = ({ cause }: Fault) => cause === "vanished" || !canBeNetworkFailure[cause];
  const joined: [Fault, ...Fault[]][] = [];
  let blockEndMs = -Infinity;
  for (const group of groups) {
    const previous = joined.at(-1);
    if (previous && group.some(mayBeRepair) && group[0].startMs < blockEndMs + INCIDENT_GAP_MS) previous.push(...group);
    else joined.push([...group]);
    blockEndMs = Math.max(blockEndMs, latestEndMs(group.filter(isLongBlock)));
  }
  return joined;
}

/**
 * Whether the fault is about a node that was found missing, and that nobody saw leave. Such a fault starts when another
 * node started and noticed the absence, although the missing node may have been off for days. Because its real start is
 * unknown, the fault shares an incident only with other faults of this kind.
 */
function isUnobservedDeparture({ cause, uncertainty }: Fault): boolean {
  return cause === "vanished" && uncertainty === "found-late";
}

function createIncident(faults: Group<Fault>, effects: FaultEffects, timeline: Timeline): Incident {
  const { quorumLosses, untilReset, stalls } = effects;
  const isKept = wasQuorumKept(faults, effects, timeline);
  const quorumLost = nodesOf(quorumLosses);
  const longestMs = (limit: "leastMs" | "mostMs") =>
    Math.max(
      0,
      maxOf(quorumLosses, ({ parts }) => sumOf(parts, (part) => possibleDurationRange(part, timeline)[limit])),
    );
  const lost = quorumLosses.filter(({ parts }) => parts[0].begin === "loss");
  const startMs = earliestStartMs(lost.length > 0 ? lost : faults);
  return {
    startMs,
    endMs: Math.max(
      latestEndMs(quorumLosses),
      maxOf(faults, (fault) => faultEndMs(fault, timeline)),
    ),
    faults,
    impact: worstImpact(effects, isKept, timeline),
    quorumLost,
    losses: quorumLosses,
    earlierInquorate: untilReset.filter(({ nodes }) => !nodes.some((node) => quorumLost.includes(node))),
    configured: [...new Set(configuredNodesAt(timeline, startMs))],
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
