// Finds when a fault ended, which is when its nodes are members again and have quorum.
import { involvesNode, latestEndMs, maxOf, minOf, nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { contactLossesOf, nextQuorateTimeMs } from "../timeline/lookups.ts";
import type { LossPeriod } from "../timeline/losses.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { type Fault, keepsRingUnstable } from "./fault.ts";

/**
 * Sets a fault's end to when all its nodes are members with quorum again. A fault that keeps the ring unstable is left
 * unchanged: its nodes leave and rejoin repeatedly while it lasts, so a rejoin does not show that it is over.
 */
export function extendUntilNodesReturn(fault: Fault, timeline: Timeline): Fault {
  if (keepsRingUnstable(fault)) return fault;
  return { ...fault, endMs: maxOf(fault.nodes, (node) => nodeRecoveryTimeMs(node, fault, timeline)) };
}

function nodeRecoveryTimeMs(node: NodeId, fault: Fault, timeline: Timeline): number {
  const downtimes = fault.downtimes.filter(involvesNode(node));
  const droppedMs = maxOf(fault.separations.filter(involvesNode(node)), ({ startMs }) => startMs);
  const fromMs = Math.max(
    fault.startMs,
    droppedMs,
    maxOf(downtimes, ({ startMs }) => startMs),
  );
  const resumedMs = latestEndMs(downtimes);
  // If nobody dropped the node, no journal records it rejoining. It then counts as back as soon as it runs with quorum.
  const hasToRejoin =
    downtimes.length === 0 ||
    droppedMs >= fromMs - CROSS_NODE_SKEW_MS ||
    haveOthersQuorumWithout(node, resumedMs, timeline);
  let backMs = hasToRejoin ? Infinity : nextQuorateTimeMs(timeline, node, resumedMs);
  for (const loss of timeline.reunionsOf(node, fromMs)) {
    if (loss.endMs >= backMs) break;
    backMs = Math.min(backMs, quorumTimeAfterRejoinMs(loss, node, timeline));
  }
  return backMs;
}

/** Whether some node that had no contact with `node` at `atMs` had quorum at that time. */
function haveOthersQuorumWithout(node: NodeId, atMs: number, timeline: Timeline): boolean {
  return nodesOf(timeline.contactLosses.of(node, atMs, atMs)).some(
    (other) => other !== node && nextQuorateTimeMs(timeline, other, atMs) === atMs,
  );
}

/**
 * Takes a loss of contact between `node` and a peer, and returns the first time after their rejoin at which either of
 * them had quorum. Returns Infinity if by that time `node` was down, or the two were apart again.
 */
function quorumTimeAfterRejoinMs({ nodes, endMs }: LossPeriod, node: NodeId, timeline: Timeline): number {
  const quorateMs = minOf(nodes, (each) => nextQuorateTimeMs(timeline, each, endMs));
  if (quorateMs <= endMs + QUORUM_LAG_MS) return quorateMs;
  const haveParted = [
    ...timeline.downtimes.of(node, quorateMs, quorateMs),
    ...contactLossesOf(timeline, nodes, quorateMs),
  ].some((each) => each.endMs > quorateMs);
  return haveParted ? Infinity : quorateMs;
}
