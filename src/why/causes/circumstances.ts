// What else is worth saying about a fault: how the network was before it, and how quorum came back.
import { groupBy } from "../../groups.ts";
import { indexPeriods } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type {
  Degradation,
  Timeline,
  VotesChange,
} from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, SKEW_MS } from "../tolerances.ts";
import { faultBehindExpectedVotes } from "./consequences.ts";
import { canBeNetwork, type Fault } from "./fault.ts";

export function withCircumstances(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const known = { faults: indexPeriods(faults), timeline };
  const forced = groupBy(
    timeline.expectedVotes.all.filter((change) =>
      hasRestoredQuorum(change, timeline),
    ),
    (change) => faultBehindExpectedVotes(change, known),
  );
  return faults.map((fault) => ({
    ...fault,
    degradations: canBeNetwork[fault.cause]
      ? degradationsBefore(fault, timeline)
      : [],
    forcedQuorum: forced.get(fault) ?? [],
  }));
}

/** A cut cable gives no warning; congestion and a wrong MTU do. Exporters record the signs once they notice a failure. */
function degradationsBefore(
  { startMs, noticedMs, nodes }: Fault,
  { degradations, timersAt }: Timeline,
): readonly Degradation[] {
  const untilMs = Math.max(noticedMs, startMs + timersAt(startMs).tokenMs);
  return degradations
    .during(startMs - SKEW_MS, untilMs + SKEW_MS)
    .map((each) => ({
      ...each,
      links: each.links.filter(
        ({ nodeId }) => nodes.includes(nodeId) || nodes.includes(each.by),
      ),
    }));
}

/**
 * An administrator can restore quorum by lowering expected votes. A node that joins such a partition sees them fall too,
 * but got its quorum by joining.
 */
function hasRestoredQuorum(
  { nodes, startMs, isDecrease }: VotesChange,
  { quorumLosses, contactLosses }: Timeline,
): boolean {
  const [fromMs, untilMs] = [startMs - QUORUM_LAG_MS, startMs + QUORUM_LAG_MS];
  const hasRegainedQuorum = (node: NodeId) =>
    quorumLosses
      .of(node, fromMs, startMs)
      .some((loss) => loss.startMs < fromMs && loss.endMs < untilMs);
  const hasJustJoined = (node: NodeId) =>
    contactLosses
      .of(node, fromMs, startMs)
      .some(({ endMs }) => endMs <= startMs);
  return (
    isDecrease &&
    nodes.some((node) => hasRegainedQuorum(node) && !hasJustJoined(node))
  );
}
