// What the circumstances add to a fault.
import type { Cause } from "../../api/incidents.ts";
import { canBeNetwork, type Fault } from "./fault.ts";
import { isReportedBy } from "../timeline/losses.ts";
import { groupBy } from "../../groups.ts";
import { faultBehindExpectedVotes } from "./consequences.ts";
import { indexPeriods, minOf, nodesOf, type Period } from "../periods.ts";
import type { VotesChange } from "../timeline/observations.ts";
import type { NodeId } from "../records.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";

/** If the only node that can report lost all others, it may be the one that failed. */
export function lostAllOthers(fault: Fault, { nodeIds }: Timeline): Fault {
  const { cause, nodes, separations } = fault;
  const areAllOthers = nodes.length > 1 && nodes.length === nodeIds.length - 1;
  if (cause !== "vanished" || fault.doubt !== undefined || !areAllOthers)
    return fault;
  return {
    ...fault,
    cause: "alone",
    nodes: nodesOf(separations).filter((node) => !nodes.includes(node)),
    endMs: minOf(separations, ({ endMs }) => endMs),
  };
}

const looksOfRemoval: readonly Cause[] = [
  "isolated",
  "seems-stopped",
  "seems-hung",
  "vanished",
];

export function removedFromConfig(
  fault: Fault,
  { expectedVotes, quorumLosses }: Timeline,
): Fault {
  // Without quorum, people lower them by hand to get it back.
  const isWhileQuorate = ({ nodes, startMs }: Period) =>
    nodes.every(
      (node) =>
        quorumLosses.of(node, startMs - JITTER_MS, startMs).length === 0,
    );
  const hasDropped = (node: NodeId) =>
    fault.separations.some((each) => isReportedBy(each, node));
  const isRemoved =
    looksOfRemoval.includes(fault.cause) &&
    expectedVotes
      .during(fault.startMs - JITTER_MS, fault.noticedMs + JITTER_MS)
      .filter(({ isDecrease, nodes }) => isDecrease && nodes.every(hasDropped))
      .some(isWhileQuorate);
  return isRemoved ? { ...fault, cause: "removed" } : fault;
}

/** Unless the cluster was already blocked: then watchdogs reset several nodes at once too. */
export function powerFailure(fault: Fault, { stalls }: Timeline): Fault {
  const { cause, nodes, downtimes } = fault;
  if (cause !== "reset" || nodes.length < 2) return fault;
  const wereBlocked = downtimes.every(({ node, startMs }) =>
    stalls
      .of(node, startMs - JITTER_MS, startMs)
      .some(({ isTokenLost }) => isTokenLost),
  );
  return wereBlocked ? fault : { ...fault, cause: "power-failure" };
}

/** A cut cable gives no warning; congestion and a wrong MTU do. */
export function degradedBefore(fault: Fault, timeline: Timeline): Fault {
  if (!canBeNetwork[fault.cause]) return fault;
  const { startMs, noticedMs, nodes } = fault;
  const untilMs = Math.max(
    noticedMs,
    startMs + timeline.timersAt(startMs).tokenMs,
  );
  const degradations = timeline.degradations
    .during(startMs - TOLERANCE_MS, untilMs + TOLERANCE_MS)
    .map((each) => ({
      ...each,
      links: each.links.filter(
        ({ nodeId }) => nodes.includes(nodeId) || nodes.includes(each.by),
      ),
    }));
  return { ...fault, degradations };
}

/** An administrator can end a loss of quorum by lowering expected votes. The missing nodes are then still missing. */
export function withForcedQuorum(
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
    forcedQuorum: forced.get(fault) ?? [],
  }));
}

function hasRestoredQuorum(
  { nodes, startMs, isDecrease }: VotesChange,
  { quorumLosses }: Timeline,
): boolean {
  const [fromMs, untilMs] = [startMs - JITTER_MS, startMs + JITTER_MS];
  return (
    isDecrease &&
    nodes
      .flatMap((node) => quorumLosses.of(node, fromMs, startMs))
      .some((loss) => loss.startMs < fromMs && loss.endMs < untilMs)
  );
}
