// The evidence that a node was removed from corosync.conf while it ran.
import type { NodeId } from "../records.ts";
import { isReportedBy } from "../timeline/losses.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import type { Extent } from "./extent.ts";

/**
 * Whether a node lowered its expected votes just as it dropped these nodes. That counts only if it had quorum: without,
 * administrators lower them by hand to get it back.
 */
export function haveVotesFallen(
  { startMs, noticedMs, separations }: Extent,
  { expectedVotes, quorumLosses }: Timeline,
): boolean {
  const hasDropped = (node: NodeId) =>
    separations.some((each) => isReportedBy(each, node));
  const wasQuorate = (node: NodeId, atMs: number) =>
    quorumLosses.of(node, atMs - QUORUM_LAG_MS, atMs).length === 0;
  return expectedVotes
    .during(startMs - RECORDING_LAG_MS, noticedMs + RECORDING_LAG_MS)
    .some(
      (change) =>
        change.isDecrease &&
        change.nodes.every(
          (node) => hasDropped(node) && wasQuorate(node, change.startMs),
        ),
    );
}
