// What happened to the cluster as a whole, beyond single nodes losing quorum.
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { isReported, isReportedBy, type Loss } from "../timeline/losses.ts";
import type { Downtime } from "../timeline/observations.ts";
import {
  firstStart,
  lengthOf,
  maxOf,
  minOf,
  nodesOf,
  type Period,
  sortByStart,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import {
  isDated,
  isFreeze,
  type Timeline,
  undatedPausesIn,
} from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";

/** Two nodes each had quorum without the other. */
export interface SplitBrain extends Period {
  /** The nodes whose reset ended it. */
  readonly reset: readonly NodeId[];
}

/** `nodes` got quorum with the vote of the quorum device, which the other side had held. */
export interface QuorumMove extends Period {
  readonly from: readonly NodeId[];
}

export function findSplitBrains(timeline: Timeline): readonly SplitBrain[] {
  // With two_node both sides keep quorum by design. Otherwise one of them may just not have been told yet.
  const isLongEnough = ({ startMs, endMs }: Period) =>
    timeline.isTwoNode ||
    Math.min(endMs, timeline.nowMs) - startMs >= timeline.qdeviceWaitMs;
  return timeline.separations.all
    .filter(
      (loss) =>
        isLongEnough(loss) &&
        loss.nodes.every((node) => isReportedBy(loss, node)),
    )
    .flatMap((loss) => whileBothQuorate(loss, timeline))
    .filter((split) => isLongEnough(split) && outlastsPauses(split, timeline));
}

/** A node may have spent all of a shorter time in a pause, and have dropped the other only afterwards. */
function outlastsPauses(period: Period, timeline: Timeline): boolean {
  return undatedPausesIn(period, timeline).every(
    ({ lostMs }) => lengthOf(period) > lostMs,
  );
}

function whileBothQuorate(
  { nodes, reports, endMs }: Loss,
  timeline: Timeline,
): readonly SplitBrain[] {
  const apartMs = maxOf(reports, ({ atMs }) => atMs);
  const downtimes = nodes
    .flatMap((node) => timeline.downtimes.of(node, apartMs, endMs))
    .filter(({ kind }) => kind !== "paused");
  // A corosync that starts anew may lack quorum without having lost it.
  const untilMs = Math.max(apartMs, Math.min(endMs, firstStart(downtimes)));
  const inquorate = sortByStart(
    nodes.flatMap((node) => timeline.quorumLosses.of(node, apartMs, untilMs)),
  );
  const found: SplitBrain[] = [];
  let startMs = apartMs;
  for (const loss of inquorate) {
    const lostMs = loss.reports[0]?.sinceMs ?? loss.startMs;
    if (lostMs > startMs + JITTER_MS)
      found.push({ nodes, startMs, endMs: lostMs, reset: [] });
    startMs = Math.max(startMs, loss.endMs);
  }
  if (startMs > untilMs || startMs === Infinity) return found;
  const resets = downtimes.filter(
    (each) => each.kind === "reset" && each.startMs <= untilMs,
  );
  return [...found, { nodes, startMs, endMs: untilMs, reset: nodesOf(resets) }];
}

export function findQuorumMoves(timeline: Timeline): readonly QuorumMove[] {
  return timeline.quorumLosses.all
    .filter((loss) => isReported(loss) && endedWithDeviceVote(loss, timeline))
    .flatMap((loss) => {
      const { nodes, endMs } = loss;
      const stillApart = nodes
        .flatMap((node) => timeline.separations.of(node, endMs, endMs))
        .filter(
          (each) => each.startMs < endMs && each.endMs > endMs + JITTER_MS,
        );
      const from = nodesOf(stillApart).filter(
        (node) =>
          hadQuorum(node, loss.startMs, loss.startMs + JITTER_MS, timeline) &&
          !hadQuorum(node, endMs, endMs + timeline.qdeviceWaitMs, timeline),
      );
      return from.length === 0 ? [] : { nodes, from, startMs: endMs, endMs };
    });
}

function endedWithDeviceVote(
  { nodes, endMs }: Loss,
  { qdeviceLosses }: Timeline,
): boolean {
  return nodes
    .flatMap((node) => qdeviceLosses.of(node, endMs - TOLERANCE_MS, endMs))
    .some((loss) => loss.endMs < endMs + TOLERANCE_MS);
}

/** Whether its journal shows that a node ran with quorum all that time. */
export function hadQuorum(
  node: NodeId,
  fromMs: number,
  untilMs: number,
  timeline: Timeline,
): boolean {
  const { answering, downtimes, undatedPauses, gaps, quorumLosses } = timeline;
  return (
    answering.includes(node) &&
    [downtimes, undatedPauses, gaps, quorumLosses].every(
      (index) => index.of(node, fromMs, untilMs).length === 0,
    )
  );
}

/** Whether another node still had quorum, whenever one lost it or went down during that time. */
export function hadSomebodyQuorum(
  fromMs: number,
  untilMs: number,
  timeline: Timeline,
): boolean {
  const { answering, downtimes, quorumLosses } = timeline;
  return [downtimes, quorumLosses]
    .flatMap<Period>((index) => index.during(fromMs, untilMs))
    .filter(({ startMs }) => startMs > fromMs)
    .every(({ startMs }) =>
      answering.some((node) => hadQuorum(node, startMs, startMs, timeline)),
    );
}

/** Whether the journal of each node shows that it was down or without quorum. */
export function hadNobodyQuorum(
  atMs: number,
  { nodeIds, downtimes, quorumLosses }: Timeline,
): boolean {
  const without = nodesOf([
    ...quorumLosses.during(atMs, atMs),
    ...downtimes.during(atMs, atMs),
  ]);
  return nodeIds.every((node) => without.includes(node));
}

/** The times in which corosync ran on none of the nodes that answer. Each is the downtime of the last one, cut short. */
export function findBlackouts({
  downtimes,
  answering,
}: Timeline): readonly Downtime[] {
  const isDown = (downtime: Downtime) =>
    isDated(downtime) && !isFreeze(downtime);
  return downtimes.all.filter(isDown).flatMap((downtime) => {
    const atMs = surelyDownMs(downtime);
    const down = downtimes
      .during(atMs, atMs)
      .filter((each) => isDown(each) && surelyDownMs(each) <= atMs)
      // An exporter reconnects a moment after corosync has started.
      .filter(
        ({ kind, endMs }) => kind !== "ended" || endMs > atMs + JITTER_MS,
      );
    if (nodesOf(down).length < answering.length) return [];
    return { ...downtime, endMs: minOf(down, ({ endMs }) => endMs) };
  });
}

/** A host may have run for a while after its last sign of life. */
function surelyDownMs({ kind, startMs, endMs }: Downtime): number {
  return kind === "reset"
    ? Math.min(startMs + SAVE_INTERVAL_MS, endMs)
    : startMs;
}
