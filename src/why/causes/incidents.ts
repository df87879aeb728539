// Incidents: faults at about the same time, and what they did to the cluster. The entry point of this folder.
import { type Group, groupBy } from "../../groups.ts";
import {
  faultBehindDowntime,
  faultBehindQuorumChange,
  faultBehindStall,
  type Known,
} from "./consequences.ts";
import type { Fault } from "./fault.ts";
import { findFaults } from "./faults.ts";
import {
  findBlackouts,
  findQuorumMoves,
  findSplitBrains,
  hadNobodyQuorum,
  hadQuorum,
  hadSomebodyQuorum,
  type QuorumMove,
  type SplitBrain,
} from "./impact.ts";
import { isReported, isReportedBy } from "../timeline/losses.ts";
import {
  firstStart,
  groupByTime,
  indexPeriods,
  lastEnd,
  lengthOf,
  maxOf,
  nodesOf,
  type Period,
} from "../periods.ts";
import type { ClusterRecords, NodeId } from "../records.ts";
import {
  buildTimeline,
  isBoot,
  type Timeline,
  undatedPausesIn,
} from "../timeline/timeline.ts";
import { JITTER_MS, LAST_SIGN_MS, TOLERANCE_MS } from "../clocks/timers.ts";

export interface Incident {
  /** When quorum was lost, or else when the first fault began. */
  readonly startMs: number;
  /** Infinity while it is ongoing. */
  readonly endMs: number;
  readonly faults: Group<Fault>;
  readonly impact: Impact;
  readonly quorumLost: readonly NodeId[];
  /** The longest loss of quorum. Infinity if no end is recorded. */
  readonly lostMs: number;
  /** More than that if a pause of unknown time may have come during a loss. */
  readonly maxLostMs: number;
  /** Whether some node is known to have kept quorum. */
  readonly isKept: boolean;
  /** The longest known time without a token. Infinity if it is still lost. */
  readonly blockedMs: number;
}

/** The worst that happened to the cluster. */
export type Impact =
  | {
      readonly kind: "split-brain";
      readonly nodes: readonly NodeId[];
      readonly lengthMs: number;
      /** The nodes whose reset ended it. */
      readonly reset: readonly NodeId[];
    }
  | { readonly kind: "all-down"; readonly isOngoing: boolean }
  | {
      readonly kind: "quorum-moved";
      readonly from: readonly NodeId[];
      readonly to: readonly NodeId[];
    }
  | {
      readonly kind: "quorum-lost";
      readonly isEverywhere: boolean;
      /** Whether each of the other nodes is known to have been down or without quorum too. */
      readonly wasNoneLeft: boolean;
      /** False if quorum may have come back while the exporter was not running. */
      readonly isEndObserved: boolean;
    }
  | { readonly kind: "quorum-kept" }
  /** No node is known to have lost or kept quorum. `down` lists the nodes that answer, if all of them were down. */
  | { readonly kind: "unknown"; readonly down: readonly NodeId[] };

/** What the faults of one incident led to. */
interface Effects {
  readonly quorumLosses: readonly Period[];
  readonly stalls: readonly Period[];
  readonly splitBrains: readonly SplitBrain[];
  readonly moves: readonly QuorumMove[];
  readonly blackouts: readonly Period[];
}

/** Faults less than a minute apart are one incident. So are faults that the cluster notices together. */
const INCIDENT_GAP_MS = 60_000;

/** Oldest first. */
export function findIncidents(cluster: ClusterRecords): readonly Incident[] {
  const timeline = buildTimeline(cluster);
  const known = { faults: indexPeriods(findFaults(timeline)), timeline };
  const quorumLosses = byFault(
    timeline.quorumLosses.all.filter(isReported),
    faultBehindQuorumChange,
    known,
  );
  const stalls = byFault(timeline.stalls.all, faultBehindStall, known);
  const splitBrains = byFault(
    findSplitBrains(timeline),
    faultBehindQuorumChange,
    known,
  );
  const moves = byFault(
    findQuorumMoves(timeline),
    faultBehindQuorumChange,
    known,
  );
  const blackouts = byFault(
    findBlackouts(timeline),
    faultBehindDowntime,
    known,
  );
  const gapAt = (atMs: number) =>
    Math.max(
      INCIDENT_GAP_MS,
      timeline.timersAt(atMs).detectionMs + TOLERANCE_MS,
    );
  return groupByTime(known.faults.all, gapAt).map((faults) => {
    const effects = {
      quorumLosses: faults.flatMap(quorumLosses),
      stalls: faults.flatMap(stalls),
      splitBrains: faults.flatMap(splitBrains),
      moves: faults.flatMap(moves),
      blackouts: faults.flatMap(blackouts),
    };
    return createIncident(faults, effects, timeline);
  });
}

function byFault<Effect>(
  effects: readonly Effect[],
  faultBehind: (effect: Effect, known: Known) => Fault | undefined,
  known: Known,
): (fault: Fault) => readonly Effect[] {
  const groups = groupBy(effects, (effect) => faultBehind(effect, known));
  return (fault) => groups.get(fault) ?? [];
}

function createIncident(
  faults: Group<Fault>,
  effects: Effects,
  timeline: Timeline,
): Incident {
  const { quorumLosses, stalls } = effects;
  const isKept = wasQuorumKept(faults, effects, timeline);
  const lengths = quorumLosses.map((loss) => possibleLength(loss, timeline));
  return {
    startMs: firstStart(quorumLosses.length > 0 ? quorumLosses : faults),
    endMs: Math.max(
      lastEnd(quorumLosses),
      maxOf(faults, (fault) => endOf(fault, timeline)),
    ),
    faults,
    impact: worstImpact(effects, isKept, timeline),
    quorumLost: nodesOf(quorumLosses),
    lostMs: Math.max(
      0,
      maxOf(lengths, ({ leastMs }) => leastMs),
    ),
    maxLostMs: Math.max(
      0,
      maxOf(lengths, ({ mostMs }) => mostMs),
    ),
    isKept,
    blockedMs: Math.max(
      maxOf(stalls, lengthOf),
      maxOf(faults, ({ blockedMs }) => blockedMs),
    ),
  };
}

/** Without and with the pauses of unknown time that can lie in it. */
function possibleLength(
  loss: Period,
  timeline: Timeline,
): { readonly leastMs: number; readonly mostMs: number } {
  const { startMs, endMs } = loss;
  let leastMs = lengthOf(loss);
  let mostMs = leastMs;
  for (const { assumedAtMs, lostMs } of undatedPausesIn(loss, timeline)) {
    if (assumedAtMs >= startMs && assumedAtMs < endMs) leastMs -= lostMs;
    else mostMs += lostMs;
  }
  return { leastMs, mostMs };
}

/** Nodes and links that are no longer configured will never come back. */
function endOf(fault: Fault, { nodeIds, timersAt }: Timeline): number {
  if (fault.endMs < Infinity) return fault.endMs;
  const isConfigured =
    fault.nodes.some((node) => nodeIds.includes(node)) &&
    fault.links.every((link) => timersAt(Infinity).links.includes(link));
  return isConfigured ? Infinity : fault.lastNoticedMs;
}

function wasQuorumKept(
  faults: Group<Fault>,
  { quorumLosses, blackouts }: Effects,
  timeline: Timeline,
): boolean {
  if (blackouts.length > 0) return false;
  if (quorumLosses.length === 0) {
    // In a rolling restart, it is another node each time.
    return faults
      .flatMap(({ noticedMs, lastNoticedMs }) => [noticedMs, lastNoticedMs])
      .every((atMs) =>
        timeline.answering.some((node) =>
          hadQuorum(node, atMs, atMs + JITTER_MS, timeline),
        ),
      );
  }
  const fromMs = firstStart(quorumLosses);
  const untilMs = maxOf(quorumLosses, ({ startMs }) => startMs) + LAST_SIGN_MS;
  // A node that has just booted may not have joined yet.
  const hasJustBooted = (node: NodeId) =>
    timeline.downtimes.of(node, fromMs - INCIDENT_GAP_MS, fromMs).some(isBoot);
  // A node that all others dropped, and that noticed nothing, only holds on to its old state.
  const isLeftBehind = (node: NodeId) => {
    const unnoticed = timeline.separations
      .of(node, fromMs, untilMs)
      .filter((each) => !isReportedBy(each, node));
    return nodesOf(unnoticed).length >= timeline.nodeIds.length;
  };
  const wasKeptAtFirst = timeline.answering.some(
    (node) =>
      hadQuorum(node, fromMs, untilMs, timeline) &&
      !hasJustBooted(node) &&
      !isLeftBehind(node),
  );
  // The others can lose it later, in an incident of their own.
  return (
    wasKeptAtFirst &&
    hadSomebodyQuorum(untilMs, lastEnd(quorumLosses), timeline)
  );
}

function worstImpact(
  effects: Effects,
  isKept: boolean,
  timeline: Timeline,
): Impact {
  const { nodeIds, answering, gaps } = timeline;
  const { splitBrains, blackouts, moves, quorumLosses } = effects;
  const areAll = (nodes: readonly NodeId[]) =>
    nodeIds.every((node) => nodes.includes(node));
  const isAllDown = blackouts.length > 0 && areAll(answering);
  // Two nodes that fence each other have a split brain only for a moment.
  if (splitBrains.some(({ reset }) => !isAllDown || reset.length === 0)) {
    return {
      kind: "split-brain",
      nodes: nodesOf(splitBrains),
      lengthMs: maxOf(splitBrains, lengthOf),
      reset: [...new Set(splitBrains.flatMap(({ reset }) => reset))],
    };
  }
  if (isAllDown)
    return { kind: "all-down", isOngoing: lastEnd(blackouts) === Infinity };
  if (moves[0]) {
    const { from } = moves[0];
    return {
      kind: "quorum-moved",
      from,
      to: nodesOf(moves).filter((node) => !from.includes(node)),
    };
  }
  const endsAfterGap = ({ nodes, endMs }: Period) =>
    nodes.some((node) => gaps.of(node, endMs - JITTER_MS, endMs).length > 0);
  if (quorumLosses.length > 0)
    return {
      kind: "quorum-lost",
      isEverywhere: areAll(nodesOf(quorumLosses)),
      wasNoneLeft: hadNobodyQuorum(
        maxOf(quorumLosses, ({ startMs }) => startMs),
        timeline,
      ),
      isEndObserved: !quorumLosses.some(endsAfterGap),
    };
  if (isKept) return { kind: "quorum-kept" };
  return { kind: "unknown", down: blackouts.length > 0 ? answering : [] };
}
