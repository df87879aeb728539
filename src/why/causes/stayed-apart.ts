// Finds running nodes that fail to join each other for longer than any known fault explains. The network failure behind
// that began unobserved, for example while one of the nodes was down.
import { assumedPausePeriod } from "../clocks/pauses.ts";
import { linkUpDetectionMs, maxRejoinDelayMs } from "../clocks/timers.ts";
import {
  involvesAllNodes,
  groupByTime,
  latestEndMs,
  maxOf,
  minOf,
  nodesOf,
  type Period,
  subtractPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { estimateLinkFailureTime } from "../timeline/links.ts";
import { downtimesAndGaps, undatedPausesIn, wereInDifferentPartitions } from "../timeline/lookups.ts";
import { wasStartRecordedBy, type LossPeriod } from "../timeline/losses.ts";
import { isHostReboot, type Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { KnownFaults } from "./consequences.ts";
import { createFaultByRules } from "./decide.ts";
import { faultExtentOf } from "./extent.ts";
import { canBeNetworkFailure, type Fault } from "./fault.ts";
import { partitionRules } from "./network-rules.ts";
import { extendUntilNodesReturn } from "./returns.ts";
import { partitionsFromMemberships, partitionsToBlame } from "./sides.ts";

export function failedToRejoinFaults(known: KnownFaults): readonly Fault[] {
  const { faults, timeline } = known;
  // A failure of the network, or a removal, explains its separations however long they last.
  const explained = new Set(
    faults.all
      .filter(({ cause }) => canBeNetworkFailure[cause] || cause === "removed")
      .filter((fault) => !isStillAbsentAfterPause(fault))
      .flatMap(({ separations }) => separations.map(({ loss }) => loss)),
  );
  const unexplained = timeline.contactLosses.all
    .filter((loss) => !explained.has(loss))
    .flatMap((loss) => firstUnexplainedPart(backdateToLinkFailure(loss, timeline), known) ?? []);
  return groupByTime(unexplained, () => CROSS_NODE_SKEW_MS).flatMap((pairs) =>
    partitionsToBlame(partitionsFromMemberships([...pairs, ...concurrentContactLosses(pairs, timeline)])).map(
      ({ kind, nodes }) => {
        const fault = createFaultByRules(
          partitionRules,
          { suspect: kind, isFoundLate: true },
          { ...faultExtentOf(pairs), nodes },
        );
        return extendUntilNodesReturn({ ...fault, uncertainty: "found-late" }, timeline);
      },
    ),
  );
}

/**
 * Moves the start of a loss of contact back to when the links failed. The nodes can drop each other much later, because
 * each attempt to join restarts the timeouts.
 */
function backdateToLinkFailure(loss: LossPeriod, { linksOf, timersAt }: Timeline): LossPeriod {
  const { nodes, startMs } = loss;
  const links = linksOf(nodes).beforeDrop(startMs);
  const failure = links.kind === "down" ? estimateLinkFailureTime(links.lastUpMs, timersAt(startMs)) : undefined;
  return failure ? { ...loss, startMs: Math.min(startMs, failure.likelyMs) } : loss;
}

/**
 * Returns the first part of a loss of contact in which both nodes were running, and had enough time to find each other.
 */
function firstUnexplainedPart(loss: LossPeriod, known: KnownFaults): Period | undefined {
  const { timeline } = known;
  const timers = timeline.timersAt(loss.startMs);
  if (!exceedsLinkStartupTime(loss, timeline) || !timers.areKnown) return undefined;
  if (!loss.nodes.every((node) => hasReliableRecordOfLoss(node, loss, timeline))) return undefined;
  const parts = subtractPeriods(loss, periodsExplainingLoss(loss, known));
  if (timers.links.length > 0) return parts.flatMap((part) => periodsWithLinksDown(part, timeline))[0];
  // Without knet there are no link states, so only a long wait to join shows a failure. Time without the token is
  // subtracted, because totem admits no node during a membership change.
  const stalls = timeline.stalls.during(loss.startMs, loss.endMs);
  return parts.find((part) => subtractPeriods(part, stalls).some((idle) => exceedsLinkStartupTime(idle, timeline)));
}

/** Whether a node has recorded the loss, and its journal shows when corosync ran. */
function hasReliableRecordOfLoss(node: NodeId, loss: LossPeriod, timeline: Timeline): boolean {
  const { startMs, endMs, foundBy = [] } = loss;
  if (!wasStartRecordedBy(loss, node) && !foundBy.includes(node)) return false;
  if (timeline.recordingStarts.has(node)) return true;
  // An older exporter records its own start but not corosync's, so rely on its journal only if it ran throughout.
  const fromMs = startMs - maxRejoinDelayMs(timeline.timersAt(startMs));
  return (
    timeline.recordingDowntimes.has(node) &&
    timeline.gaps.of(node, fromMs, endMs).length === 0 &&
    !timeline.downtimes.of(node, fromMs, endMs).some(isHostReboot)
  );
}

/** The times in which one of the two nodes may not have run, or a known fault kept them apart. */
function periodsExplainingLoss(loss: LossPeriod, { faults, timeline }: KnownFaults): readonly Period[] {
  const { nodes, startMs, endMs } = loss;
  const keepingApart = nodes
    .flatMap((node) => faults.of(node, startMs, endMs))
    .filter((fault) => explainsContactLoss(fault, loss, timeline))
    .map((fault) =>
      isStillAbsentAfterPause(fault) ? { ...fault, endMs: latestEndMs(periodsPossiblyDown(fault, timeline)) } : fault,
    );
  return [...periodsPossiblyDown(loss, timeline), ...keepingApart];
}

function periodsPossiblyDown(period: Period, timeline: Timeline): readonly Period[] {
  const { nodes, startMs, endMs } = period;
  return [
    ...nodes.flatMap((node) => downtimesAndGaps(timeline, node, startMs, endMs)),
    ...undatedPausesIn(timeline, period).map(assumedPausePeriod),
  ];
}

/**
 * Whether a node that was paused has still not rejoined. Its exporter answers, so the pause is over, and something else
 * must be keeping the node out.
 */
function isStillAbsentAfterPause({ uncertainty, endMs }: Fault): boolean {
  return uncertainty === "stood-still" && endMs === Infinity;
}

/**
 * Whether a fault explains why two nodes have no contact. Any network fault does, with one exception: if A and B cannot
 * reach each other, that does not explain why a third node C reaches neither of them.
 */
function explainsContactLoss(fault: Fault, loss: LossPeriod, timeline: Timeline): boolean {
  if (fault.cause !== "apart") return canBeNetworkFailure[fault.cause];
  const third = loss.nodes.find((node) => !fault.nodes.includes(node));
  if (third === undefined) return true;
  const atMs = Math.min(loss.endMs, fault.endMs, timeline.nowMs) - RECORDING_LAG_MS;
  return fault.nodes.some((node) => !wereInDifferentPartitions(timeline, [third, node], atMs));
}

/**
 * Finds each moment in `part` after which all links between its two running nodes stayed down for longer than knet
 * needs to bring a link up. Returns one period for each, from the estimated failure to the end of `part`. There can be
 * several, because links can come up and fail again before the nodes have joined.
 */
function periodsWithLinksDown(part: Period, timeline: Timeline): readonly Period[] {
  const { nodes, startMs, endMs } = part;
  const laterFailures = timeline.linkFailures
    .of(nodes[0] ?? 0, startMs, endMs)
    .filter(involvesAllNodes(nodes))
    .flatMap(({ episodes }) => episodes)
    .filter((episode) => episode.startMs > startMs);
  return [part, ...laterFailures].flatMap(({ startMs: fromMs }) => {
    if (!exceedsLinkStartupTime({ ...part, startMs: fromMs }, timeline)) return [];
    const timers = timeline.timersAt(fromMs);
    const dueMs = fromMs + linkUpDetectionMs(timers);
    const links = timeline.linksOf(nodes).at(dueMs);
    if (links.kind !== "down" || links.downMs > dueMs) return [];
    const failedMs = estimateLinkFailureTime(links.lastUpMs, timers, startMs)?.likelyMs ?? fromMs;
    return { ...part, startMs: Math.max(links.lastUpMs > startMs ? startMs : fromMs, failedMs) };
  });
}

function exceedsLinkStartupTime({ startMs, endMs }: Period, { nowMs, timersAt }: Timeline): boolean {
  return Math.min(endMs, nowMs) - startMs > linkUpDetectionMs(timersAt(startMs));
}

/**
 * Each period in `pairs` is a loss of contact between two nodes. Returns the losses of contact among any of these nodes
 * that lasted through the time that all `pairs` have in common. The caller needs them to work out the partitions. Two
 * nodes that may have a working link are left out, because they are only slow to join.
 */
function concurrentContactLosses(
  pairs: readonly Period[],
  { contactLosses, linksOf, nowMs }: Timeline,
): readonly Period[] {
  const nodes = nodesOf(pairs);
  const fromMs = maxOf(pairs, ({ startMs }) => startMs);
  const untilMs =
    Math.min(
      nowMs,
      minOf(pairs, ({ endMs }) => endMs),
    ) - RECORDING_LAG_MS;
  return contactLosses
    .during(fromMs, fromMs)
    .filter(
      (loss) =>
        loss.endMs > untilMs &&
        loss.nodes.every((node) => nodes.includes(node)) &&
        !["up", "evicted"].includes(linksOf(loss.nodes).at(untilMs).kind),
    );
}
