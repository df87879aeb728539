// Chooses the worst effect of an incident for its headline, and finds out whether some node had quorum throughout.
import { type Group, groupBy } from "../../groups.ts";
import type { Fault } from "../causes/fault.ts";
import { earliestStartMs, latestEndMs, periodLengthMs, maxOf, nodesOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { configuredNodesAt, hadQuorum, nodeIdsAt, withoutLaterNodes } from "../timeline/lookups.ts";
import { wasStartRecordedBy } from "../timeline/losses.ts";
import { isHostReboot, type Timeline } from "../timeline/timeline.ts";
import { QUORUM_LAG_MS } from "../tolerances.ts";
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
  | { readonly kind: "all-down"; readonly startMs: number; readonly isOngoing: boolean }
  | { readonly kind: "quorum-moved"; readonly from: readonly NodeId[]; readonly to: readonly NodeId[] }
  | {
      readonly kind: "quorum-lost";
      /** Whether no node was left with quorum: each configured node is known to have been down or without quorum. */
      readonly wasNoneLeft: boolean;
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

/**
 * If one failure makes several nodes lose quorum, the times that they record are at most this far apart. The times
 * differ because each node has its own timeouts and clock.
 */
export const SAME_QUORUM_LOSS_WINDOW_MS = 18_000;
/** A host can take this long from the start of the exporter until corosync has joined. */
const JOIN_AFTER_BOOT_MS = 60_000;

export function worstImpact(effects: FaultEffects, isKept: boolean, timeline: Timeline): Impact {
  const { splitBrains, blackouts, moves, quorumLosses } = effects;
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
  if (isAllDown)
    return { kind: "all-down", startMs: earliestStartMs(blackouts), isOngoing: latestEndMs(blackouts) === Infinity };
  if (moves[0]) {
    const { from } = moves[0];
    return { kind: "quorum-moved", from, to: nodesOf(moves).filter((node) => !from.includes(node)) };
  }
  if (quorumLosses.length > 0)
    return {
      kind: "quorum-lost",
      wasNoneLeft: wereAllNodesWithoutQuorum(
        maxOf(quorumLosses, ({ startMs }) => startMs),
        timeline,
      ),
      awaited: awaitedNodes(quorumLosses, timeline),
    };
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

/** Whether at every moment some node had quorum. It need not always be the same node, as in a rolling restart. */
export function wasQuorumKept(
  faults: Group<Fault>,
  { quorumLosses, blackouts }: FaultEffects,
  timeline: Timeline,
): boolean {
  if (blackouts.length > 0) return false;
  if (quorumLosses.length === 0) {
    return faults
      .flatMap(({ noticedMs, lastNoticedMs }) => [noticedMs, lastNoticedMs])
      .every((atMs) => hadAnyNodeQuorum(atMs, atMs + QUORUM_LAG_MS, timeline));
  }
  const keptItThrough = ({ startMs }: Period) =>
    timeline.answering.some((node) =>
      hasProvablyKeptQuorum(node, startMs, startMs + SAME_QUORUM_LOSS_WINDOW_MS, timeline),
    );
  // While some nodes lack quorum, the remaining nodes can go down or lose quorum too. Such a later failure may belong
  // to another incident. But if it leaves no node with quorum, quorum was not kept throughout this incident either.
  const fromMs = earliestStartMs(quorumLosses);
  const laterFailures = [timeline.downtimes, timeline.quorumLosses]
    .flatMap<Period>((index) => index.during(fromMs, latestEndMs(quorumLosses)))
    .filter(({ startMs }) => startMs > fromMs);
  return (
    quorumLosses.every(keptItThrough) &&
    laterFailures.every(({ startMs }) => hadAnyNodeQuorum(startMs, startMs, timeline))
  );
}

function hadAnyNodeQuorum(fromMs: number, untilMs: number, timeline: Timeline): boolean {
  return timeline.answering.some((node) => hadQuorum(timeline, node, fromMs, untilMs));
}

/**
 * Like `hadQuorum()`, but also returns false in two cases in which a node can lack quorum without having recorded a
 * loss. Either the node has just booted and may not have joined yet, or all other nodes have dropped it and it has not
 * recorded dropping them.
 */
function hasProvablyKeptQuorum(node: NodeId, fromMs: number, untilMs: number, timeline: Timeline): boolean {
  if (!hadQuorum(timeline, node, fromMs, untilMs)) return false;
  const mayNotHaveJoined = timeline.downtimes.of(node, fromMs - JOIN_AFTER_BOOT_MS, fromMs).some(isHostReboot);
  const unnoticed = timeline.separations.of(node, fromMs, untilMs).filter((each) => !wasStartRecordedBy(each, node));
  const isDroppedByAll = nodesOf(unnoticed).length >= nodeIdsAt(timeline, fromMs).length;
  return !mayNotHaveJoined && !isDroppedByAll;
}

/** Whether the journal of each node shows that it was down or without quorum. */
function wereAllNodesWithoutQuorum(atMs: number, timeline: Timeline): boolean {
  const { downtimes, quorumLosses } = timeline;
  const without = nodesOf([...quorumLosses.during(atMs, atMs), ...downtimes.during(atMs, atMs)]);
  return configuredNodesAt(timeline, atMs).every((node) => without.includes(node));
}
