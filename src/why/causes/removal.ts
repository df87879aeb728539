// The evidence that a node was removed from corosync.conf.
import { originalNodeId } from "../former-nodes.ts";
import type { NodeId } from "../records.ts";
import { wasStartRecordedBy, tokenStateBeforeDrops } from "../timeline/losses.ts";
import type { ConfigChange, Timeline } from "../timeline/timeline.ts";
import { ADMIN_STEP_GAP_MS, QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import type { FaultExtent } from "./extent.ts";

/**
 * Whether the nodes seem to have left because they were removed: either a journal records their removal, or expected
 * votes fell as they left.
 */
export function seemRemoved(extent: FaultExtent, timeline: Timeline): boolean {
  return recordedRemovals(extent, timeline).length > 0 || haveExpectedVotesFallen(extent, timeline);
}

/**
 * Returns the recorded edits that removed the nodes of the fault at the time at which they left. The result is empty
 * unless every node has one, and so also for a node that failed first and was removed later.
 */
export function recordedRemovals(extent: FaultExtent, { configChanges }: Timeline): readonly ConfigChange[] {
  const { startMs, noticedMs, separations } = extent;
  const nodeIds = extent.nodes.map(originalNodeId);
  const delayMs = tokenStateBeforeDrops(separations) === "kept" ? ADMIN_STEP_GAP_MS : RECORDING_LAG_MS;
  const removals = configChanges
    .during(startMs - RECORDING_LAG_MS, noticedMs + delayMs)
    .filter(({ edit }) => edit.subject === "node" && edit.action === "removed" && nodeIds.includes(edit.nodeId ?? 0));
  return nodeIds.every((nodeId) => removals.some(({ edit }) => edit.nodeId === nodeId)) ? removals : [];
}

/**
 * Whether a node's expected votes fell just as it dropped these nodes, which suggests their removal from corosync.conf. A
 * node without quorum does not count, because administrators lower expected votes by hand to restore it.
 */
function haveExpectedVotesFallen(
  { nodes, startMs, noticedMs, separations }: FaultExtent,
  { expectedVotes, quorumLosses, nodeIds, hasLastManStanding }: Timeline,
): boolean {
  const isStillListed = nodes.some((node) => nodeIds.includes(node));
  // last_man_standing lowers the expected votes whenever a node has left.
  if (hasLastManStanding && isStillListed) return false;
  const hasDropped = (node: NodeId) => separations.some((each) => wasStartRecordedBy(each, node));
  const wasQuorate = (node: NodeId, atMs: number) => quorumLosses.of(node, atMs - QUORUM_LAG_MS, atMs).length === 0;
  const wereStoppedForIt = tokenStateBeforeDrops(separations) === "kept" && !isStillListed;
  const delayMs = wereStoppedForIt ? ADMIN_STEP_GAP_MS : RECORDING_LAG_MS;
  return expectedVotes
    .during(startMs - RECORDING_LAG_MS, noticedMs + delayMs)
    .some(
      (change) =>
        change.isDecrease && change.nodes.every((node) => hasDropped(node) && wasQuorate(node, change.startMs)),
    );
}
