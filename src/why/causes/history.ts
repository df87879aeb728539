// Assigns every exit, hang, pause and reboot that a node recorded at a known time to exactly one fault.
import { groupBy } from "../../groups.ts";
import { involvesNode, indexPeriods, periodLengthMs, type PeriodIndex, sortByStart } from "../periods.ts";
import { downtimesAndGaps } from "../timeline/lookups.ts";
import { type Downtime, isHostReboot, hasKnownTime, type Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { NodeDeparture } from "./departure.ts";
import {
  type DowntimeWithEvidence,
  downtimeFault,
  evidenceForDroppedNode,
  evidenceForUndroppedNode,
} from "./downtime-rules.ts";
import type { FaultExtent } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { isReset, resetFaults } from "./reset-rules.ts";

/** corosync often reports a pause of up to this length while it is starting or is unable to send. */
const MAX_HARMLESS_PAUSE_MS = 3_000;

/**
 * Returns the `known` faults together with the faults for the recorded downtimes.
 *
 * Resets are handled last. If a node is reset while it is absent because of an earlier fault, the reset is taken to be
 * fencing, and is attached to that fault. Only the remaining resets can count as a power failure of several hosts.
 */
export function addDowntimeFaults(
  known: readonly Fault[],
  departures: readonly NodeDeparture[],
  timeline: Timeline,
): readonly Fault[] {
  const dropped = downtimesOfDroppedNodes(departures, timeline);
  const droppedResets = dropped.filter(isReset);
  const ofDrops = [...known, ...dropped.filter((each) => !isReset(each)).map(downtimeFault)];
  const undropped = downtimesOfUndroppedNodes([...ofDrops, ...droppedResets], timeline);

  const earlier = indexPeriods([...ofDrops, ...droppedResets, ...undropped.filter((each) => !findBootDowntime(each))]);
  const bootsAfter = groupBy(undropped, (each) => faultBeforeBoot(each, earlier, timeline));
  const attached = new Set<DowntimeWithEvidence>();
  const withBoots = ofDrops.map((fault) => {
    const boots = firstBootOfEachNode(bootsAfter.get(fault) ?? []);
    for (const boot of boots) attached.add(boot);
    return withLaterDowntimes(
      fault,
      boots.flatMap(({ downtimes }) => downtimes),
    );
  });

  const own = undropped.filter((each) => !attached.has(each));
  return [
    ...withBoots,
    ...own.filter((each) => !isReset(each)).map(downtimeFault),
    ...resetFaults([...droppedResets, ...own.filter(isReset)], timeline),
  ];
}

/** The downtimes that belong to none of these faults yet. */
export function downtimesWithoutFault(extents: readonly FaultExtent[], { downtimes }: Timeline): readonly Downtime[] {
  const claimed = new Set(extents.flatMap((extent) => extent.downtimes));
  return downtimes.all.filter((downtime) => !claimed.has(downtime));
}

/** Attaches downtimes that happened after the fault began and before the node rejoined. */
export function withLaterDowntimes(fault: Fault, downtimes: readonly Downtime[]): Fault {
  if (downtimes.length === 0) return fault;
  return {
    ...fault,
    downtimes: [...fault.downtimes, ...downtimes],
    boots: [...fault.boots, ...downtimes.filter(isHostReboot)],
  };
}

/**
 * Collects the evidence for each downtime that explains a drop. If the cluster is split, each side can drop the node at
 * a different time for the same downtime. Only the first drop is used.
 */
function downtimesOfDroppedNodes(
  departures: readonly NodeDeparture[],
  timeline: Timeline,
): readonly DowntimeWithEvidence[] {
  return [...groupBy(departures, ({ downtime }) => downtime)].flatMap(([downtime, [first]]) =>
    downtime ? evidenceForDroppedNode(downtime, first, timeline) : [],
  );
}

/**
 * Collects the evidence for the downtimes that explain no drop. Exits of corosync are handled before boots of hosts. If
 * corosync was stopped for a shutdown, the exit's result includes that shutdown, which must not be listed again.
 */
function downtimesOfUndroppedNodes(
  dropped: readonly FaultExtent[],
  timeline: Timeline,
): readonly DowntimeWithEvidence[] {
  const absences = indexPeriods(dropped);
  const ofCorosync = downtimesWithoutFault(dropped, timeline)
    .filter((each) => hasKnownTime(each) && !isHostReboot(each) && !isShortPauseWhileAbsent(each, absences, timeline))
    .map((each) => evidenceForUndroppedNode(each, timeline));
  const ofHosts = downtimesWithoutFault([...dropped, ...ofCorosync], timeline)
    .filter((each) => hasKnownTime(each) && isHostReboot(each))
    .map((each) => evidenceForUndroppedNode(each, timeline));
  return [...ofCorosync, ...ofHosts];
}

/**
 * Whether the downtime is a short pause of a node that was not a member, which is not worth reporting. Either the node
 * had already been dropped, or its corosync was still starting, so that the exporter had not reached it yet.
 */
function isShortPauseWhileAbsent(downtime: Downtime, absences: PeriodIndex<FaultExtent>, timeline: Timeline): boolean {
  const { kind, node, startMs, endMs } = downtime;
  const isShort = periodLengthMs(downtime) <= Math.max(MAX_HARMLESS_PAUSE_MS, timeline.timersAt(startMs).tokenMs);
  if (kind !== "paused" || !isShort) return false;
  // A pause of the whole host also leaves a gap in the journal. But the gap of a start adjoins a stop of corosync, or
  // the time before the exporter started.
  const wasStarting = timeline.gaps
    .of(node, endMs, endMs)
    .some((gap) =>
      downtimesAndGaps(timeline, node, gap.startMs, endMs).some((each) => each !== gap && each !== downtime),
    );
  return wasStarting || absences.of(node, startMs, endMs).length > 0;
}

/**
 * Finds the fault that led to the boot in `later`. For example, node3 is cut off and then fenced, and the cut is
 * returned. The node must have been dropped for that fault, and must not have rejoined before the boot. Neither another
 * fault of the node nor a forcing of its quorum may lie in between, because the fault's text will continue with "Then
 * node3 was reset".
 */
function faultBeforeBoot(
  later: DowntimeWithEvidence,
  faults: PeriodIndex<FaultExtent>,
  { expectedVotes }: Timeline,
): FaultExtent | undefined {
  const boot = findBootDowntime(later);
  if (boot === undefined) return undefined;
  const { node, startMs, endMs } = boot;
  const fault = faults.of(node, startMs, endMs).at(-1);
  if (fault === undefined || findBootDowntime(fault)) return undefined;
  const drops = fault.separations.filter(involvesNode(node));
  const wasStillOut = drops.length > 0 && drops.every((each) => each.endMs > endMs - CROSS_NODE_SKEW_MS);
  const isLatestFault = faults.of(node, fault.startMs, endMs).at(-1) === fault;
  const wasForced = expectedVotes.of(node, fault.startMs, startMs).some(({ isDecrease }) => isDecrease);
  return wasStillOut && isLatestFault && !wasForced ? fault : undefined;
}

/**
 * Returns the first boot of each node, which is the only one that is attached to the preceding fault. If a node is
 * fenced repeatedly, each further reset becomes a separate fault with its own time.
 */
function firstBootOfEachNode(boots: readonly DowntimeWithEvidence[]): readonly DowntimeWithEvidence[] {
  const byNode = groupBy(sortByStart(boots), ({ downtimes }) => downtimes[0].node);
  return [...byNode.values()].map(([first]) => first);
}

function findBootDowntime({ downtimes }: FaultExtent): Downtime | undefined {
  return downtimes.find(isHostReboot);
}
