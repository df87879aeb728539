// Chooses the worst effect of an incident for its headline.
import { groupBy } from "../../groups.ts";
import { earliestStartMs, periodLengthMs, maxOf, nodesOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { configuredNodesAt, withoutLaterNodes } from "../timeline/lookups.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { FaultEffects } from "./effects.ts";

export type Impact =
  | {
      readonly kind: "split-brain";
      /** The nodes of each partition. */
      readonly sides: readonly (readonly NodeId[])[];
      readonly lengthMs: number;
      /** The nodes whose reset ended the split brain. */
      readonly reset: readonly NodeId[];
    }
  /** `lengthMs` is the longest time in which corosync ran on no node, or Infinity if that goes on. */
  | { readonly kind: "all-down"; readonly lengthMs: number }
  | { readonly kind: "quorum-moved"; readonly from: readonly NodeId[]; readonly to: readonly NodeId[] }
  | {
      readonly kind: "quorum-lost";
      /** The other nodes with which those that are still without quorum have no contact now. */
      readonly awaited: readonly NodeId[];
    }
  | { readonly kind: "quorum-kept" }
  /** No node is known to have lost or kept quorum. */
  | {
      readonly kind: "unknown";
      /**
       * If corosync was down at once on all nodes whose journals were read, lists those nodes. Otherwise it is empty.
       */
      readonly down: readonly NodeId[];
    };

export function worstImpact(effects: FaultEffects, isKept: boolean, timeline: Timeline): Impact {
  const { splitBrains, blackouts, moves, quorumLosses, outages } = effects;
  const down = blackouts.length > 0 ? withoutLaterNodes(timeline, timeline.answering, earliestStartMs(blackouts)) : [];
  const isAllDown =
    down.length > 0 && configuredNodesAt(timeline, earliestStartMs(blackouts)).every((node) => down.includes(node));
  // A split brain is normally the worst impact. The exception is one that ended in resets with all nodes down, as when
  // two nodes fence each other. That is reported as "all-down", which matters more.
  if (splitBrains.some(({ reset }) => !isAllDown || reset.length === 0)) {
    return {
      kind: "split-brain",
      sides: sidesOf(splitBrains),
      lengthMs: maxOf(splitBrains, periodLengthMs),
      reset: [...new Set(splitBrains.flatMap(({ reset }) => reset))],
    };
  }
  if (isAllDown) return { kind: "all-down", lengthMs: maxOf(blackouts, periodLengthMs) };
  if (moves[0]) {
    const { from } = moves[0];
    return { kind: "quorum-moved", from, to: nodesOf(moves).filter((node) => !from.includes(node)) };
  }
  if (quorumLosses.length > 0 || outages.some(({ shown }) => shown?.isClusterWide))
    return { kind: "quorum-lost", awaited: awaitedNodes(quorumLosses, timeline) };
  if (isKept) return { kind: "quorum-kept" };
  return { kind: "unknown", down };
}

function awaitedNodes(losses: readonly Period[], { contactLosses, nodeIds }: Timeline): readonly NodeId[] {
  const waiting = nodesOf(losses.filter(({ endMs }) => endMs === Infinity));
  const apart = waiting.flatMap((node) => contactLosses.of(node, Infinity, Infinity));
  return nodesOf(apart).filter((node) => nodeIds.includes(node) && !waiting.includes(node));
}

/**
 * Derives the sides of a split brain. `splitBrains` has one period for each pair of nodes on different sides. Nodes are
 * on the same side if they were separated from the same nodes.
 */
function sidesOf(splitBrains: readonly Period[]): readonly (readonly NodeId[])[] {
  const opponentsOf = (node: NodeId) =>
    nodesOf(splitBrains.filter(({ nodes }) => nodes.includes(node))).filter((other) => other !== node);
  return [...groupBy(nodesOf(splitBrains), (node) => opponentsOf(node).join()).values()];
}
