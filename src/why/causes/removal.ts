// The evidence that a node was removed from corosync.conf.
import type { NodeId } from "../records.ts";
import { wasStartRecordedBy, tokenStateBeforeDrops } from "../timeline/losses.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import type { FaultExtent } from "./extent.ts";

/** "pcs cluster node remove" stops the node first, and has the others reload the shorter node list within this time. */
const RELOAD_AFTER_STOP_MS = 60_000;

/**
 * Whether a node's expected votes fell just as it dropped these nodes, which suggests their removal from corosync.conf. A
 * node without quorum does not count, because administrators lower expected votes by hand to restore it.
 */
export function haveExpectedVotesFallen(
  { nodes, startMs, noticedMs, separations }: FaultExtent,
  { expectedVotes, quorumLosses, nodeIds }: Timeline,
): boolean {
  const hasDropped = (node: NodeId) => separations.some((each) => wasStartRecordedBy(each, node));
  const wasQuorate = (node: NodeId, atMs: number) => quorumLosses.of(node, atMs - QUORUM_LAG_MS, atMs).length === 0;
  const wereStoppedForIt =
    tokenStateBeforeDrops(separations) === "kept" && !nodes.some((node) => nodeIds.includes(node));
  const delayMs = wereStoppedForIt ? RELOAD_AFTER_STOP_MS : RECORDING_LAG_MS;
  return expectedVotes
    .during(startMs - RECORDING_LAG_MS, noticedMs + delayMs)
    .some(
      (change) =>
        change.isDecrease && change.nodes.every((node) => hasDropped(node) && wasQuorate(node, change.startMs)),
    );
}
