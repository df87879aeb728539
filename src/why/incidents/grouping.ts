// Decides which faults are one incident.
import { type Group, groupBy } from "../../groups.ts";
import type { KnownFaults } from "../causes/consequences.ts";
import { canBeNetworkFailure, type Fault } from "../causes/fault.ts";
import {
  earliestStartMs,
  groupByTime,
  indexPeriods,
  latestEndMs,
  nodesOf,
  periodLengthMs,
  sortByStart,
} from "../periods.ts";
import { wasStartRecorded } from "../timeline/losses.ts";
import { CROSS_NODE_SKEW_MS, MOMENT_MS } from "../tolerances.ts";
import type { FaultEffects } from "./effects.ts";

type EffectsOf = (faults: readonly Fault[]) => FaultEffects;

/** Faults that begin less than this apart are one incident. */
const INCIDENT_GAP_MS = 60_000;
/** Shorter series of stalls can recur for days on a bad network, and must not grow into one incident. */
const LONG_BLOCK_MS = 30_000;

export function groupFaults({ faults, timeline }: KnownFaults, effectsOf: EffectsOf): readonly Group<Fault>[] {
  // Two faults that are up to token + consensus apart can end in the same membership change. If those timeouts are
  // long, widen the gap to keep such faults in one incident.
  const gapAt = (atMs: number) => Math.max(INCIDENT_GAP_MS, timeline.timersAt(atMs).detectionMs + CROSS_NODE_SKEW_MS);
  const observed = faults.all.filter((fault) => !isUnobservedDeparture(fault));
  const incidents = joinWhileWithoutQuorum(joinBlocksWithRepairs(groupByTime(observed, gapAt)), effectsOf);
  const outages = indexPeriods(
    incidents
      .flatMap((group) => effectsOf(group).outages.map((outage) => ({ ...outage, group })))
      .filter(({ shown }) => shown && (shown.isClusterWide || shown.nodes.length > 1)),
  );
  // A node that stays off after a power failure is first missed by a node that boots during that outage.
  const missingAfter = groupBy(faults.all.filter(isUnobservedDeparture), (fault) => {
    const losses = fault.nodes.flatMap((node) => timeline.contactLosses.of(node, Infinity, Infinity));
    const missedMs = earliestStartMs([fault, ...losses.filter((loss) => !wasStartRecorded(loss))]);
    return outages.during(missedMs - CROSS_NODE_SKEW_MS, missedMs).at(-1)?.group;
  });
  return [
    ...incidents.map((group): Group<Fault> => {
      const [first, ...others] = group;
      return [first, ...sortByStart([...others, ...(missingAfter.get(group) ?? [])])];
    }),
    ...groupByTime(missingAfter.get(undefined) ?? [], gapAt),
  ];
}

/**
 * What happens during an outage, or to nodes that have lost quorum, belongs to the incident that began that: a reset by
 * a watchdog, a reboot that did not help, or the forcing of quorum. On its own, each would read as if all had been well.
 */
function joinWhileWithoutQuorum(groups: readonly Group<Fault>[], effectsOf: EffectsOf): readonly Group<Fault>[] {
  const indexWithGroup = (kind: "outages" | "quorumLosses") =>
    indexPeriods(groups.flatMap((group) => effectsOf(group)[kind].map((period) => ({ ...period, group }))));
  const [outages, losses] = [indexWithGroup("outages"), indexWithGroup("quorumLosses")];
  const incidentOf = new Map<Group<Fault>, [Fault, ...Fault[]]>();
  for (const group of groups) {
    // Quorum can be back a moment before the change of votes that restored it is recorded.
    const [fromMs, untilMs] = [group[0].startMs - MOMENT_MS, group[0].startMs];
    const nodes = nodesOf(group);
    const own = nodes.flatMap((node) => losses.of(node, fromMs, untilMs));
    // A node that starts during an outage and stays out is found to be cut off only when the others have met.
    const lossMs = Math.min(untilMs, earliestStartMs(effectsOf(group).quorumLosses));
    const during = [...outages.during(fromMs, untilMs), ...outages.during(lossMs, lossMs)];
    const earlier = [...during, ...(nodesOf(own).length === nodes.length ? own : [])]
      .map((period) => incidentOf.get(period.group))
      .find((incident) => incident !== undefined);
    earlier?.push(...group);
    incidentOf.set(group, earlier ?? [...group]);
  }
  return [...new Set(incidentOf.values())];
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
 * unknown, the fault joins no incident just because it began at about the same time.
 */
export function isUnobservedDeparture({ cause, uncertainty }: Fault): boolean {
  return cause === "vanished" && uncertainty === "found-late";
}
