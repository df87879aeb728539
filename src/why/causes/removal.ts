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
 * Returns the recorded edits that removed the fault's nodes from corosync.conf at about the time when they left. The
 * result is empty unless there is such an edit for every node. The later removal of a node that had already failed does
 * not count.
 */
export function recordedRemovals(extent: FaultExtent, { configChanges }: Timeline): readonly ConfigChange[] {
  const { startMs, noticedMs, separations } = extent;
  const nodeIds = extent.nodes.map(originalNodeId);
  const removedId = ({ nodeId = 0 }: ConfigChange["edit"]) => originalNodeId(nodeId);
  const delayMs = tokenStateBeforeDrops(separations) === "kept" ? ADMIN_STEP_GAP_MS : RECORDING_LAG_MS;
  const removals = configChanges
    .during(startMs - RECORDING_LAG_MS, noticedMs + delayMs)
    .filter(({ edit }) => edit.subject === "node" && edit.action === "removed" && nodeIds.includes(removedId(edit)));
  return nodeIds.every((nodeId) => removals.some(({ edit }) => removedId(edit) === nodeId)) ? removals : [];
}

/**
 * Whether a peer's expected votes fell just as it dropped the fault's nodes, which suggests that these nodes were
 * removed from corosync.conf. A decrease on a peer without quorum does not count, because an administrator may have
 * made it by hand to restore quorum.
 */
function haveExpectedVotesFallen(
  { nodes, startMs, noticedMs, separations }: FaultExtent,
  { expectedVotes, quorumLosses, nodeIds, hasLastManStanding }: Timeline,
): boolean {
  const isStillListed = nodes.some((node) => nodeIds.includes(node));
  // last_man_standing also lowers the expected votes after a node has failed. With that option, a decrease is therefore
  // no evidence of a removal if the node is still in the node list.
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
