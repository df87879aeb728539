// What keeps nodes out when their fault no longer does.
import type { Known } from "./consequences.ts";
import { canBeNetwork, createFault, type Fault } from "./fault.ts";
import { isReportedBy, type Loss } from "../timeline/losses.ts";
import { blameSides, sidesByMembers } from "./network-rules.ts";
import {
  concernsAll,
  groupByTime,
  lastEnd,
  maxOf,
  minOf,
  nodesOf,
  type Period,
  without,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { untilBack } from "./returns.ts";
import { asAssumed } from "../clocks/standstills.ts";
import {
  isBoot,
  type Timeline,
  undatedPausesIn,
  unwatched,
} from "../timeline/timeline.ts";
import {
  JITTER_MS,
  linkFailedAt,
  linkUpMs,
  pingsToLinkUpMs,
  rejoinMs,
  TOLERANCE_MS,
} from "../clocks/timers.ts";

/** Nodes that stay apart for longer than any known fault explains. What keeps them apart began while nobody could see it. */
export function stayedApart(known: Known): readonly Fault[] {
  const { timeline } = known;
  const told = new Set(
    known.faults.all
      .filter(({ cause }) => canBeNetwork[cause] || cause === "removed")
      .filter((fault) => !isStillOutAfterPause(fault))
      .flatMap(({ separations }) => separations.map(({ reports }) => reports)),
  );
  const running = timeline.contactLosses.all
    .filter(({ reports }) => !told.has(reports))
    .flatMap((loss) => whileBothRan(sinceLinksFailed(loss, timeline), known));
  const ofNetwork = groupByTime(running, () => TOLERANCE_MS).flatMap((pairs) =>
    blameSides(sidesByMembers([...pairs, ...alsoApart(pairs, timeline)])).map(
      ({ cause, nodes }) => ({
        ...createFault(cause, pairs),
        nodes,
      }),
    ),
  );
  return [...ofNetwork, ...missingNow(known)].map((fault) =>
    untilBack({ ...fault, doubt: "found-late" }, timeline),
  );
}

/** Nodes drop each other only when the timeouts have run out, and each attempt to join starts them anew. */
function sinceLinksFailed(loss: Loss, timeline: Timeline): Loss {
  const { nodes, startMs } = loss;
  const links = timeline.linksOf(nodes)(startMs);
  if (links.kind !== "down" || links.lastUpMs === -Infinity) return loss;
  const failedMs = linkFailedAt(links.lastUpMs, timeline.timersAt(startMs));
  return { ...loss, startMs: Math.min(startMs, failedMs) };
}

function whileBothRan(
  loss: Loss,
  { faults, timeline }: Known,
): readonly Period[] {
  const { nodes, startMs, endMs } = loss;
  const timers = timeline.timersAt(startMs);
  if (!outlastsLinkUp(loss, timeline) || !timers.areKnown) return [];
  const fromMs = startMs - rejoinMs(timers);
  // That an exporter has started does not show that corosync has.
  const isRecorded = (node: NodeId) =>
    timeline.recordingStarts.has(node) ||
    (timeline.recordingDowntimes.has(node) &&
      timeline.gaps.of(node, fromMs, endMs).length === 0 &&
      !timeline.downtimes.of(node, fromMs, endMs).some(isBoot));
  const hasNoticed = (node: NodeId) =>
    isReportedBy(loss, node) || loss.foundBy?.includes(node) === true;
  if (!nodes.every((node) => hasNoticed(node) && isRecorded(node))) return [];
  const explained = nodes.flatMap((node) => [
    ...unwatched(node, startMs, endMs, timeline),
    ...timeline.undatedPauses.of(node, startMs, endMs).map(asAssumed),
    ...faults
      .of(node, startMs, endMs)
      .filter((fault) => keepsApart(fault, loss, timeline))
      .map((fault) =>
        isStillOutAfterPause(fault) ? untilRunning(fault, timeline) : fault,
      ),
  ]);
  const parts = without(loss, explained);
  if (timers.links.length > 0)
    return parts.flatMap((part) => withoutLinks(part, timeline)).slice(0, 1);
  // While totem is busy with a membership change, it lets nobody in. That can take a token timeout without a stall.
  const stalls = timeline.stalls.during(startMs, endMs);
  const hasWaitedInVain = (part: Period) =>
    without(part, stalls).some((idle) => outlastsLinkUp(idle, timeline));
  return parts.filter(hasWaitedInVain).slice(0, 1);
}

/** From each time on at which the links were down for too long. They can come up and fail again before the nodes have joined. */
function withoutLinks(part: Period, timeline: Timeline): readonly Period[] {
  const { nodes, startMs, endMs } = part;
  const failures = timeline.linkFailures
    .of(nodes[0] ?? 0, startMs, endMs)
    .filter(concernsAll(nodes))
    .flatMap(({ episodes }) => episodes)
    .filter((episode) => episode.startMs > startMs);
  return [part, ...failures].flatMap(({ startMs: fromMs }) => {
    if (!outlastsLinkUp({ ...part, startMs: fromMs }, timeline)) return [];
    const timers = timeline.timersAt(fromMs);
    const atMs = fromMs + linkUpMs(timers);
    const links = timeline.linksOf(nodes)(atMs);
    if (links.kind !== "down" || !includes(links.lastFailure, atMs)) return [];
    const failedMs =
      links.lastUpMs > startMs
        ? linkFailedAt(links.lastUpMs, timers)
        : // Links that never came up can have failed at any time until they would have.
          Math.max(fromMs, Math.round(startMs + pingsToLinkUpMs(timers) / 2));
    return { ...part, startMs: Math.max(startMs, failedMs) };
  });
}

function includes({ startMs, endMs }: Period, atMs: number): boolean {
  return startMs <= atMs && atMs <= endMs;
}

function outlastsLinkUp(
  { startMs, endMs }: Period,
  { nowMs, timersAt }: Timeline,
): boolean {
  return Math.min(endMs, nowMs) - startMs > linkUpMs(timersAt(startMs));
}

/** A node that answers is not paused any more, so something else keeps it out now. */
function isStillOutAfterPause({ doubt, endMs }: Fault): boolean {
  return doubt === "stood-still" && endMs === Infinity;
}

function untilRunning(fault: Fault, timeline: Timeline): Period {
  const { nodes, startMs, endMs } = fault;
  const down = [
    ...nodes.flatMap((node) => unwatched(node, startMs, endMs, timeline)),
    ...undatedPausesIn(fault, timeline).map(asAssumed),
  ];
  return { nodes, startMs, endMs: lastEnd(down) };
}

/** That two nodes lost each other does not explain why a third reaches neither. */
function keepsApart(fault: Fault, loss: Loss, timeline: Timeline): boolean {
  if (fault.cause !== "apart") return canBeNetwork[fault.cause];
  const third = loss.nodes.find((node) => !fault.nodes.includes(node));
  if (third === undefined) return true;
  const atMs = Math.min(loss.endMs, fault.endMs, timeline.nowMs) - JITTER_MS;
  const unreached = nodesOf(timeline.contactLosses.of(third, atMs, atMs));
  return fault.nodes.some((node) => !unreached.includes(node));
}

/** Other losses between the same nodes that lasted all that time. Nodes with a working link are only slow to join. */
function alsoApart(
  pairs: readonly Period[],
  { contactLosses, linksOf, nowMs }: Timeline,
): readonly Period[] {
  const nodes = nodesOf(pairs);
  const fromMs = maxOf(pairs, ({ startMs }) => startMs);
  const untilMs = Math.min(
    nowMs,
    minOf(pairs, ({ endMs }) => endMs),
  );
  return contactLosses
    .during(fromMs, fromMs)
    .filter(
      (loss) =>
        loss.endMs > untilMs - JITTER_MS &&
        loss.nodes.every((node) => nodes.includes(node)) &&
        linksOf(loss.nodes)(untilMs - JITTER_MS).kind !== "up",
    );
}

/** Nodes without a journal that nobody saw leave. */
function missingNow({ faults, timeline }: Known): readonly Fault[] {
  const { nodeIds, answering, contactLosses, nowMs } = timeline;
  const isOut = (node: NodeId) =>
    faults.of(node, nowMs, nowMs).some(({ cause }) => cause === "alone");
  return nodeIds
    .filter(
      (node) =>
        !answering.includes(node) && faults.of(node, nowMs, nowMs).length === 0,
    )
    .flatMap((node) => {
      const losses = contactLosses.of(node, Infinity, Infinity);
      const missedBy = nodesOf(losses);
      const isSeen = answering.some(
        (other) =>
          !missedBy.includes(other) &&
          unwatched(other, nowMs, nowMs, timeline).length === 0,
      );
      const last = losses.at(-1);
      if (last === undefined || isSeen || missedBy.some(isOut)) return [];
      return { ...createFault("vanished", [last]), nodes: [node] };
    });
}
