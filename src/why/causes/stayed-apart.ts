// Finds running nodes that fail to join each other for longer than any known fault explains. The network failure behind
// that began unobserved, for example while one of the nodes was down.
import { assumedPeriodOf } from "../clocks/standstills.ts";
import { linkUpMs, rejoinMs } from "../clocks/timers.ts";
import {
  concernsAll,
  groupByTime,
  lastEnd,
  maxOf,
  minOf,
  nodesOf,
  type Period,
  subtractPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { dateLinkFailure } from "../timeline/links.ts";
import {
  downtimesAndGaps,
  undatedPausesIn,
  wereApart,
} from "../timeline/lookups.ts";
import { isReportedBy, type LossPeriod } from "../timeline/losses.ts";
import { isBoot, type Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, SKEW_MS } from "../tolerances.ts";
import type { KnownFaults } from "./consequences.ts";
import { decide } from "./decide.ts";
import { extentOf } from "./extent.ts";
import { canBeNetwork, type Fault } from "./fault.ts";
import { sideRules } from "./network-rules.ts";
import { extendUntilNodesReturn } from "./returns.ts";
import { sidesByMembers, suspectsAmong } from "./sides.ts";

export function stayedApartFaults(known: KnownFaults): readonly Fault[] {
  const { faults, timeline } = known;
  // A failure of the network, or a removal, explains its separations however long they last.
  const explained = new Set(
    faults.all
      .filter(({ cause }) => canBeNetwork[cause] || cause === "removed")
      .filter((fault) => !isStillOutAfterPause(fault))
      .flatMap(({ separations }) => separations.map(({ loss }) => loss)),
  );
  const unexplained = timeline.contactLosses.all
    .filter((loss) => !explained.has(loss))
    .flatMap(
      (loss) =>
        firstUnexplainedPart(sinceLinksFailed(loss, timeline), known) ?? [],
    );
  return groupByTime(unexplained, () => SKEW_MS).flatMap((pairs) =>
    suspectsAmong(
      sidesByMembers([...pairs, ...otherLastingLosses(pairs, timeline)]),
    ).map(({ kind, nodes }) => {
      const fault = decide(
        sideRules,
        { suspect: kind, isFoundLate: true },
        { ...extentOf(pairs), nodes },
      );
      return extendUntilNodesReturn(
        { ...fault, uncertainty: "found-late" },
        timeline,
      );
    }),
  );
}

/**
 * Moves the start of a loss of contact back to when the links failed. The nodes can drop each other much later, because
 * each attempt to join restarts the timeouts.
 */
function sinceLinksFailed(
  loss: LossPeriod,
  { linksOf, timersAt }: Timeline,
): LossPeriod {
  const { nodes, startMs } = loss;
  const links = linksOf(nodes).beforeDrop(startMs);
  const failure =
    links.kind === "down"
      ? dateLinkFailure(links.lastUpMs, timersAt(startMs))
      : undefined;
  return failure
    ? { ...loss, startMs: Math.min(startMs, failure.likelyMs) }
    : loss;
}

/** The first part of a loss of contact in which both nodes ran, and should have found each other. */
function firstUnexplainedPart(
  loss: LossPeriod,
  known: KnownFaults,
): Period | undefined {
  const { timeline } = known;
  const timers = timeline.timersAt(loss.startMs);
  if (!outlastsLinkUp(loss, timeline) || !timers.areKnown) return undefined;
  if (!loss.nodes.every((node) => isWitness(node, loss, timeline)))
    return undefined;
  const parts = subtractPeriods(loss, explainedParts(loss, known));
  if (timers.links.length > 0)
    return parts.flatMap((part) => timesWithoutLinks(part, timeline))[0];
  // Without knet there are no link states, so only a long wait to join shows a failure. Time without the token is
  // subtracted, because totem admits no node during a membership change.
  const stalls = timeline.stalls.during(loss.startMs, loss.endMs);
  return parts.find((part) =>
    subtractPeriods(part, stalls).some((idle) =>
      outlastsLinkUp(idle, timeline),
    ),
  );
}

/** Whether a node has recorded the loss, and its journal shows when corosync ran. */
function isWitness(
  node: NodeId,
  loss: LossPeriod,
  timeline: Timeline,
): boolean {
  const { startMs, endMs, foundBy = [] } = loss;
  if (!isReportedBy(loss, node) && !foundBy.includes(node)) return false;
  if (timeline.recordingStarts.has(node)) return true;
  // An older exporter records its own start but not corosync's, so rely on its journal only if it ran throughout.
  const fromMs = startMs - rejoinMs(timeline.timersAt(startMs));
  return (
    timeline.recordingDowntimes.has(node) &&
    timeline.gaps.of(node, fromMs, endMs).length === 0 &&
    !timeline.downtimes.of(node, fromMs, endMs).some(isBoot)
  );
}

/** The times in which one of the two nodes may not have run, or a known fault kept them apart. */
function explainedParts(
  loss: LossPeriod,
  { faults, timeline }: KnownFaults,
): readonly Period[] {
  const { nodes, startMs, endMs } = loss;
  const keepingApart = nodes
    .flatMap((node) => faults.of(node, startMs, endMs))
    .filter((fault) => keepsApart(fault, loss, timeline))
    .map((fault) =>
      isStillOutAfterPause(fault)
        ? { ...fault, endMs: lastEnd(timesNotRunning(fault, timeline)) }
        : fault,
    );
  return [...timesNotRunning(loss, timeline), ...keepingApart];
}

function timesNotRunning(
  period: Period,
  timeline: Timeline,
): readonly Period[] {
  const { nodes, startMs, endMs } = period;
  return [
    ...nodes.flatMap((node) =>
      downtimesAndGaps(timeline, node, startMs, endMs),
    ),
    ...undatedPausesIn(timeline, period).map(assumedPeriodOf),
  ];
}

/**
 * Whether a node that was paused has still not rejoined. Its exporter answers, so the pause is over and cannot be why.
 */
function isStillOutAfterPause({ uncertainty, endMs }: Fault): boolean {
  return uncertainty === "stood-still" && endMs === Infinity;
}

/**
 * Whether a fault explains why two nodes have no contact. Any network fault does, except that one between nodes A and B
 * does not explain why node C reaches neither of them.
 */
function keepsApart(
  fault: Fault,
  loss: LossPeriod,
  timeline: Timeline,
): boolean {
  if (fault.cause !== "apart") return canBeNetwork[fault.cause];
  const third = loss.nodes.find((node) => !fault.nodes.includes(node));
  if (third === undefined) return true;
  const atMs =
    Math.min(loss.endMs, fault.endMs, timeline.nowMs) - RECORDING_LAG_MS;
  return fault.nodes.some((node) => !wereApart(timeline, [third, node], atMs));
}

/**
 * Finds the times in `part` from which the links between two running nodes stayed down for longer than knet needs to
 * bring them up. There can be several, because links can come up and fail again before the nodes have joined.
 */
function timesWithoutLinks(
  part: Period,
  timeline: Timeline,
): readonly Period[] {
  const { nodes, startMs, endMs } = part;
  const laterFailures = timeline.linkFailures
    .of(nodes[0] ?? 0, startMs, endMs)
    .filter(concernsAll(nodes))
    .flatMap(({ episodes }) => episodes)
    .filter((episode) => episode.startMs > startMs);
  return [part, ...laterFailures].flatMap(({ startMs: fromMs }) => {
    if (!outlastsLinkUp({ ...part, startMs: fromMs }, timeline)) return [];
    const timers = timeline.timersAt(fromMs);
    const dueMs = fromMs + linkUpMs(timers);
    const links = timeline.linksOf(nodes).at(dueMs);
    if (links.kind !== "down" || links.downMs > dueMs) return [];
    const failedMs =
      dateLinkFailure(links.lastUpMs, timers, startMs)?.likelyMs ?? fromMs;
    return {
      ...part,
      startMs: Math.max(links.lastUpMs > startMs ? startMs : fromMs, failedMs),
    };
  });
}

function outlastsLinkUp(
  { startMs, endMs }: Period,
  { nowMs, timersAt }: Timeline,
): boolean {
  return Math.min(endMs, nowMs) - startMs > linkUpMs(timersAt(startMs));
}

/**
 * Returns the other losses of contact among the same nodes that lasted throughout `pairs`, which are needed to work out
 * the partitions. Pairs that may have a working link are left out, because they are only slow to join.
 */
function otherLastingLosses(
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
