// Finds nodes that were running but did not join each other, at a time when no known fault kept them apart. This points
// to a network failure whose beginning nobody recorded, as when the cable of node3 is pulled while node3 is rebooting.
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
  // Skip the losses of contact that already belong to a possible network failure or to the removal of a node. Such a
  // fault explains why the nodes stay apart, for however long.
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
 * Moves the start of a loss of contact back to when the links failed. The recorded start is the drop, which can come
 * much later than the link failure, because each attempt to join restarts corosync's timeouts.
 */
function backdateToLinkFailure(loss: LossPeriod, { linksOf, timersAt }: Timeline): LossPeriod {
  const { nodes, startMs } = loss;
  const links = linksOf(nodes).beforeDrop(startMs);
  const failure = links.kind === "down" ? estimateLinkFailureTime(links.lastUpMs, timersAt(startMs)) : undefined;
  return failure ? { ...loss, startMs: Math.min(startMs, failure.likelyMs) } : loss;
}

/**
 * Returns the first part of a loss of contact that nothing explains: both nodes were running, no known fault kept them
 * apart, and they had enough time to find each other. Returns undefined if the journals prove no such part.
 */
function firstUnexplainedPart(loss: LossPeriod, known: KnownFaults): Period | undefined {
  const { timeline } = known;
  const timers = timeline.timersAt(loss.startMs);
  if (!exceedsLinkStartupTime(loss, timeline) || !timers.areKnown) return undefined;
  if (!loss.nodes.every((node) => hasReliableRecordOfLoss(node, loss, timeline))) return undefined;
  const parts = subtractPeriods(loss, periodsExplainingLoss(loss, known));
  if (timers.links.length > 0) return parts.flatMap((part) => periodsWithLinksDown(part, timeline))[0];
  // Without knet there are no link states, so the only evidence of a network failure is that the nodes took too long to
  // join. Token stalls do not count towards that time, because totem admits no node during a membership change.
  const stalls = timeline.stalls.during(loss.startMs, loss.endMs);
  return parts.find((part) => subtractPeriods(part, stalls).some((idle) => exceedsLinkStartupTime(idle, timeline)));
}

/** Whether a node has recorded the loss, and its journal shows when corosync ran. */
function hasReliableRecordOfLoss(node: NodeId, loss: LossPeriod, timeline: Timeline): boolean {
  const { startMs, endMs, foundBy = [] } = loss;
  if (!wasStartRecordedBy(loss, node) && !foundBy.includes(node)) return false;
  if (timeline.recordingStarts.has(node)) return true;
  // An old journal has the start of the exporter, but not when it connected to corosync. After a boot or a restart of
  // the exporter, it is then unknown since when corosync ran. So rely on such a journal only if it has no boot or gap
  // from shortly before the loss until its end.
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
 * Whether `fault` explains why the two nodes of `loss` have no contact. Any fault that can be a network failure does,
 * with one exception. An `apart` fault of node1 and node2 says only that these two cannot reach each other. It does not
 * explain why node3 reaches neither of them.
 */
function explainsContactLoss(fault: Fault, loss: LossPeriod, timeline: Timeline): boolean {
  if (fault.cause !== "apart") return canBeNetworkFailure[fault.cause];
  const third = loss.nodes.find((node) => !fault.nodes.includes(node));
  if (third === undefined) return true;
  const atMs = Math.min(loss.endMs, fault.endMs, timeline.nowMs) - RECORDING_LAG_MS;
  return fault.nodes.some((node) => !wereInDifferentPartitions(timeline, [third, node], atMs));
}

/**
 * `part` is a time in which two nodes were running but had no contact. Finds each moment in it after which all their
 * links stayed down for longer than knet needs to bring a link up. For each such moment, returns a period from the
 * estimated link failure to the end of `part`. There can be several, because links can come up and fail again before
 * the nodes have joined.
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
 * Each period in `pairs` is an unexplained loss of contact between two nodes. To work out the partitions, the caller
 * also needs to know which other pairs of the same nodes were apart. So this returns every loss of contact among those
 * nodes that lasted through the time in which all `pairs` overlap. A loss is left out if its two nodes may have had a
 * working link, because they were then only slow to join.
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
