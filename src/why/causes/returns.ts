// When nodes are back.
import { keepsRingUnstable } from "./consequences.ts";
import type { Fault } from "./fault.ts";
import type { Loss } from "../timeline/losses.ts";
import {
  concerns,
  concernsAll,
  lastEnd,
  maxOf,
  minOf,
  nodesOf,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { type Timeline, unwatched } from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";

/** A node is back when it is a member with quorum. */
export function untilBack(fault: Fault, timeline: Timeline): Fault {
  if (keepsRingUnstable(fault)) return fault;
  return {
    ...fault,
    endMs: maxOf(fault.nodes, (node) => backAt(node, fault, timeline)),
  };
}

function backAt(node: NodeId, fault: Fault, timeline: Timeline): number {
  const downtimes = fault.downtimes.filter(concerns(node));
  const droppedMs = maxOf(
    fault.separations.filter(concerns(node)),
    ({ startMs }) => startMs,
  );
  const fromMs = Math.max(
    fault.startMs,
    droppedMs,
    maxOf(downtimes, ({ startMs }) => startMs),
  );
  const resumedMs = lastEnd(downtimes);
  // A node that nobody has dropped has nobody to rejoin.
  const isDropped =
    downtimes.length === 0 ||
    droppedMs >= fromMs - TOLERANCE_MS ||
    isShutOut(node, resumedMs, timeline);
  let backMs = isDropped ? Infinity : quorateFrom(node, resumedMs, timeline);
  for (const loss of timeline.reunionsOf(node, fromMs)) {
    if (loss.endMs >= backMs) break;
    backMs = Math.min(backMs, quorateTogetherFrom(loss, node, timeline));
  }
  return backMs;
}

/** Whether others have quorum without the node. */
function isShutOut(node: NodeId, atMs: number, timeline: Timeline): boolean {
  return nodesOf(timeline.contactLosses.of(node, atMs, atMs)).some(
    (other) => other !== node && quorateFrom(other, atMs, timeline) === atMs,
  );
}

/** When two nodes had quorum after they met again. Infinity if they parted before. */
function quorateTogetherFrom(
  { nodes, endMs }: Loss,
  node: NodeId,
  timeline: Timeline,
): number {
  const quorateMs = minOf(nodes, (each) => quorateFrom(each, endMs, timeline));
  const haveParted =
    quorateMs > endMs + JITTER_MS &&
    (timeline.downtimes
      .of(node, quorateMs - JITTER_MS, quorateMs)
      .some((downtime) => downtime.endMs > quorateMs) ||
      timeline.contactLosses
        .of(node, quorateMs, quorateMs)
        .filter(concernsAll(nodes))
        .some((loss) => loss.endMs > quorateMs));
  return haveParted ? Infinity : quorateMs;
}

/** The first time from `fromMs` on at which a node's journal shows that it ran with quorum. */
function quorateFrom(node: NodeId, fromMs: number, timeline: Timeline): number {
  if (!timeline.answering.includes(node)) return Infinity;
  let atMs = fromMs;
  for (;;) {
    const untilMs = lastEnd([
      ...unwatched(node, atMs, atMs, timeline),
      // Quorum follows a moment after the members.
      ...timeline.quorumLosses.of(node, atMs, atMs + JITTER_MS),
    ]);
    if (untilMs <= atMs) return atMs;
    atMs = untilMs;
  }
}
