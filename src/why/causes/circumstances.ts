// Adds two details to faults: the signs of a bad network before the fault, and any lowering of expected votes that
// restored quorum during the fault.
import { groupBy } from "../../groups.ts";
import { indexPeriods } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { NetworkDegradation, Timeline, ExpectedVotesChange } from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { faultBehindExpectedVotes } from "./consequences.ts";
import { canBeNetworkFailure, type Fault } from "./fault.ts";

export function addDegradationAndForcedQuorum(faults: readonly Fault[], timeline: Timeline): readonly Fault[] {
  const known = { faults: indexPeriods(faults), timeline };
  const forced = groupBy(
    timeline.expectedVotes.all.filter((change) => hasRestoredQuorum(change, timeline)),
    (change) => faultBehindExpectedVotes(change, known),
  );
  return faults.map((fault) => ({
    ...fault,
    degradations: canBeNetworkFailure[fault.cause] ? degradationsBefore(fault, timeline) : [],
    forcedQuorum: forced.get(fault) ?? [],
  }));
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

/**
 * Whether a node got its quorum back because expected votes were lowered, as an administrator may do. A node that has
 * just joined a partition with lower expected votes also records a decrease. That node does not count, because it got
 * quorum by joining.
 */
function hasRestoredQuorum(
  { nodes, startMs, isDecrease }: ExpectedVotesChange,
  { quorumLosses, contactLosses }: Timeline,
): boolean {
  const [fromMs, untilMs] = [startMs - QUORUM_LAG_MS, startMs + QUORUM_LAG_MS];
  const hasRegainedQuorum = (node: NodeId) =>
    quorumLosses.of(node, fromMs, startMs).some((loss) => loss.startMs < fromMs && loss.endMs < untilMs);
  const hasJustJoined = (node: NodeId) => contactLosses.of(node, fromMs, startMs).some(({ endMs }) => endMs <= startMs);
  return isDecrease && nodes.some((node) => hasRegainedQuorum(node) && !hasJustJoined(node));
}
