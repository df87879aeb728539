// Adds to faults the signs of a bad network that nodes saw before them.
import type { NetworkDegradation, Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { canBeNetworkFailure, type Fault } from "./fault.ts";

export function addDegradations(faults: readonly Fault[], timeline: Timeline): readonly Fault[] {
  return faults.map((fault) =>
    canBeNetworkFailure[fault.cause] ? { ...fault, degradations: degradationsBefore(fault, timeline) } : fault,
  );
}

/**
 * Returns the signs of a bad network that preceded a fault. They help to tell congestion or a wrong MTU from a cut
 * cable, which gives no warning. The search extends past the fault's start, because exporters record the signs only
 * once they have noticed the fault.
 */
function degradationsBefore(
  { startMs, noticedMs, nodes }: Fault,
  { degradations, timersAt }: Timeline,
): readonly NetworkDegradation[] {
  const untilMs = Math.max(noticedMs, startMs + timersAt(startMs).tokenMs);
  return degradations.during(startMs - CROSS_NODE_SKEW_MS, untilMs + CROSS_NODE_SKEW_MS).map((each) => ({
    ...each,
    links: each.links.filter(({ nodeId }) => nodes.includes(nodeId) || nodes.includes(each.by)),
  }));
}
