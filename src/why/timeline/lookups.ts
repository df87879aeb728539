// Queries on the timeline about a node or a pair of nodes, each for one moment or for the range `fromMs` to `untilMs`.
import type { ClockPause } from "../clocks/pauses.ts";
import { originalNodeId } from "../former-nodes.ts";
import { involvesAllNodes, latestEndMs, nodesOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { CMAP_LAG_MS, QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import type { LossPeriod } from "./losses.ts";
import type { Downtime, Join, Timeline } from "./timeline.ts";

type RunState =
  /** The node's journal covers all of the time that was asked about, and shows that corosync ran throughout. */
  | "ran"
  /** The node's journal shows that corosync was stopped, hung or paused for at least a part of the time. */
  | "down"
  /** The node's journal was not read, or does not cover all of the time. */
  | "unknown";

/** systemd stops the exporter within this time after corosync, unless another unit holds the shutdown up. */
const MAX_EXIT_TO_SHUTDOWN_MS = 8_000;

/**
 * Leaves out the nodes that were added to the cluster only after this time. The earliest record counts, because a node
 * that was off, or had an old file, records the addition late.
 */
export function withoutLaterNodes(timeline: Timeline, nodes: readonly NodeId[], atMs: number): readonly NodeId[] {
  const { listed, unlisted } = timeline.nodeLists;
  const untilMs = atMs + CMAP_LAG_MS;
  const wasListedSince = (node: NodeId, fromMs: number) =>
    listed.of(node, fromMs, untilMs).some((listing) => listing.startMs > fromMs || listing.endMs > atMs);
  return nodes.filter((node) => unlisted.of(node, atMs, atMs).every(({ startMs }) => wasListedSince(node, startMs)));
}

/** The nodes of the timeline, without those that were added to the cluster only after this time. */
export function nodeIdsAt(timeline: Timeline, atMs: number): readonly NodeId[] {
  return withoutLaterNodes(timeline, timeline.nodeIds, atMs);
}

/** The nodes that were configured at this time, including those that have been removed since. */
export function configuredNodesAt(timeline: Timeline, atMs: number): readonly NodeId[] {
  const { configChanges, expectedVotes, nodeLists } = timeline;
  const removals = configChanges.all.filter(({ edit }) => edit.subject === "node" && edit.action === "removed");
  const removedLater = removals.filter(({ startMs }) => startMs > atMs).flatMap(({ edit }) => edit.nodeId ?? []);
  // A host that boots with a shorter list records no removal. Old journals have none either, only falling votes.
  const lastDecreaseMs = latestEndMs(expectedVotes.during(-Infinity, atMs).filter(({ isDecrease }) => isDecrease));
  const removedIds = new Set(removals.flatMap(({ edit }) => edit.nodeId ?? []).map(originalNodeId));
  const mayBeRemoved = ({ nodes, startMs }: Period) =>
    startMs <= lastDecreaseMs || nodes.some((node) => removedIds.has(originalNodeId(node)));
  const stillListed = nodesOf(nodeLists.listed.during(atMs, atMs).filter((listing) => !mayBeRemoved(listing)));
  // A list has each ID only once, so a former node is not configured beside the one that has its ID now.
  const nodes = [
    ...withoutLaterNodes(timeline, [...timeline.nodeIds, ...removedLater], atMs),
    ...stillListed.map(originalNodeId),
  ];
  return [...new Set(nodes)].sort((a, b) => a - b);
}

/** Whether corosync ran on a node, by that node's own journal. */
export function runStateOf(
  { answering, downtimes, gaps, undatedPauses }: Timeline,
  node: NodeId,
  fromMs: number,
  untilMs = fromMs,
): RunState {
  if (downtimes.of(node, fromMs, untilMs).length > 0) return "down";
  const isCovered =
    answering.includes(node) &&
    gaps.of(node, fromMs, untilMs).length === 0 &&
    undatedPauses.of(node, fromMs, untilMs).length === 0;
  return isCovered ? "ran" : "unknown";
}

/** Whether corosync ran on the node throughout, by a journal that would have recorded any boot or pause. */
export function wasRunningAndRecording(timeline: Timeline, node: NodeId, fromMs: number, untilMs: number): boolean {
  return timeline.recordingDowntimes.has(node) && runStateOf(timeline, node, fromMs, untilMs) === "ran";
}

/** Returns the node's downtimes, in which corosync did not run, and its gaps, in which corosync may not have run. */
export function downtimesAndGaps(
  { downtimes, gaps }: Timeline,
  node: NodeId,
  fromMs: number,
  untilMs = fromMs,
): readonly Period[] {
  return [...downtimes.of(node, fromMs, untilMs), ...gaps.of(node, fromMs, untilMs)];
}

/** The first join during a node's downtime. It shows that corosync ran again before the node's exporter saw that. */
export function rejoinSeenByPeers({ joins }: Timeline, { node, startMs, endMs }: Downtime): Join | undefined {
  return joins.of(node, startMs + RECORDING_LAG_MS, endMs)[0];
}

/** The shutdown of the host that began with this exit of corosync, if any. */
export function shutdownAfter({ downtimes }: Timeline, { node, startMs, endMs }: Downtime): Downtime | undefined {
  return downtimes
    .of(node, startMs, Math.min(endMs, startMs + MAX_EXIT_TO_SHUTDOWN_MS))
    .find((each) => each.kind === "shut-down" && each.startMs >= startMs);
}

/** Returns the pauses of the period's nodes whose start is unknown, and which may have overlapped the period. */
export function undatedPausesIn({ undatedPauses }: Timeline, { nodes, startMs, endMs }: Period): readonly ClockPause[] {
  return nodes.flatMap((node) => undatedPauses.of(node, startMs, endMs));
}

/**
 * For an undated pause, only a range is known within which it happened. Returns whether `startMs` lies in such a range
 * for any of `nodes`. If so, it is not known whether the period began before or after the pause.
 */
export function beginsInUndatedPause(
  { undatedPauses }: Pick<Timeline, "undatedPauses">,
  { nodes, startMs }: Pick<Period, "nodes" | "startMs">,
): boolean {
  return nodes.some((node) => undatedPauses.of(node, startMs, startMs).length > 0);
}

export function contactLossesOf(
  { contactLosses }: Pick<Timeline, "contactLosses">,
  pair: readonly NodeId[],
  fromMs: number,
  untilMs = fromMs,
): readonly LossPeriod[] {
  return contactLosses.of(pair[0] ?? 0, fromMs, untilMs).filter(involvesAllNodes(pair));
}

/** Whether a journal shows that two nodes were in different partitions for some of the time. */
export function wereInDifferentPartitions(
  timeline: Timeline,
  pair: readonly NodeId[],
  fromMs: number,
  untilMs = fromMs,
): boolean {
  return contactLossesOf(timeline, pair, fromMs, untilMs).length > 0;
}

/** Whether a node's journal shows that it ran with quorum all the time. */
export function hadQuorum(timeline: Timeline, node: NodeId, fromMs: number, untilMs = fromMs): boolean {
  return (
    runStateOf(timeline, node, fromMs, untilMs) === "ran" &&
    timeline.quorumLosses.of(node, fromMs, untilMs).length === 0
  );
}

/** The first time from `fromMs` on at which a node's journal shows that it ran with quorum. Infinity if there is none. */
export function nextQuorateTimeMs(timeline: Timeline, node: NodeId, fromMs: number): number {
  if (!timeline.answering.includes(node)) return Infinity;
  let atMs = fromMs;
  for (;;) {
    const untilMs = latestEndMs([
      ...downtimesAndGaps(timeline, node, atMs),
      ...timeline.quorumLosses.of(node, atMs, atMs + QUORUM_LAG_MS),
    ]);
    if (untilMs <= atMs) return atMs;
    atMs = untilMs;
  }
}
