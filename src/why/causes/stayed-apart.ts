// Nodes that stay apart for longer than any known fault explains. What keeps them apart began while nobody could see it,
// for example while one of them was down.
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

/** Each attempt to join restarts the timeouts, so two nodes can drop each other long after their links have failed. */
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
  // Without knet, only the length of the wait shows a failure. Stalls do not count, because totem lets nobody in during a
  // membership change.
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
  // An older exporter records its own start but not corosync's, so it is a witness only if it ran throughout.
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

/** The node's exporter answers, so it is not paused any more. If it is still out, that has another reason. */
function isStillOutAfterPause({ uncertainty, endMs }: Fault): boolean {
  return uncertainty === "stood-still" && endMs === Infinity;
}

/**
 * Whether a fault can keep these two nodes apart. Any network failure can, but one between two nodes does not explain why
 * a third reaches neither.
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
 * The parts of a period in which both nodes ran, each starting with a link failure that outlasts knet's start-up. Links
 * can come up and fail again before the nodes have joined.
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
 * The sides depend on all pairs, so this adds the other losses between the same nodes that lasted all that time. Nodes that
 * may have a working link are left out: they are only slow to join.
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
