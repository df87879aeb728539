// Distinguishes a clean stop of corosync from a crash when the node's own journal cannot. In a clean stop corosync
// announces that it leaves, and the other nodes drop it at once. After a crash they wait for their timeouts.
import { tokenHoldMs } from "../clocks/timers.ts";
import type { NodeId } from "../records.ts";
import { LINK_READ_DELAY_MS } from "../timeline/links.ts";
import { runStateOf, wereInDifferentPartitions } from "../timeline/lookups.ts";
import type { Downtime, Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { NodeDeparture } from "./departure.ts";
import { wasDownAround } from "./downtime-match.ts";

export type LeaveMessageStatus =
  | "received"
  /** The other nodes would have received an announcement, and did not. */
  | "missing"
  | "unknown";

/** Decides whether the other nodes received corosync's leave message, for an exit after which they dropped the node. */
export function leaveMessageIfDropped({ startMs: exitMs }: Downtime, departure: NodeDeparture): LeaveMessageStatus {
  const { drops, droppedMs, token, isOnlyOne } = departure;
  const delay = classifyDelayAfterExit(departure, exitMs);
  const wereLinksUp = drops.every(({ links }) => links.kind === "up" || links.kind === "down-later");
  const wereLinksDownBefore = (atMs: number) => drops.some(({ links }) => links.kind === "down" && links.downMs < atMs);

  // If the others dropped the node just as corosync exited, that suggests a clean stop. But if the links had failed
  // before the exit, the timeouts of the link failure may have run out at the same moment by chance. The timing then
  // counts only if the token is known to have been kept.
  const wasDroppedForIt = delay === "none" && (token === "kept" || !wereLinksDownBefore(exitMs));
  if (token !== "lost" && (wereLinksUp || wasDroppedForIt)) return "received";

  // A missing leave message indicates a crash only if the ring worked, because a broken ring would not have delivered it.
  const wasRingWhole = isOnlyOne && !hadTokenStoppedBeforeExit(departure, exitMs);
  const haveOthersWaited =
    token === "unknown"
      ? delay === "timeouts" || wereLinksDownBefore(droppedMs + LINK_READ_DELAY_MS)
      : token === "lost";
  return wasRingWhole && haveOthersWaited ? "missing" : "unknown";
}

/**
 * Decides whether corosync's leave message was missing, for an exit after which nobody dropped the node. It was missing
 * if the ring worked, and another member was running that would have received it.
 */
export function leaveMessageIfNotDropped(exit: Downtime, timeline: Timeline): LeaveMessageStatus {
  const { startMs } = exit;
  const hasListener = partitionPeersOf(exit, timeline).some(
    (other) => runStateOf(timeline, other, startMs) === "ran" && !wasDownAround(other, startMs, timeline),
  );
  return hasListener && !wasRingBroken(exit, timeline) ? "missing" : "unknown";
}

/** The nodes that were in one partition with the node when its downtime began. */
export function partitionPeersOf({ node, startMs }: Downtime, timeline: Timeline): readonly NodeId[] {
  return timeline.nodeIds.filter(
    (other) =>
      other !== node && !wereInDifferentPartitions(timeline, [node, other], startMs - RECORDING_LAG_MS, startMs),
  );
}

/** How long after corosync's exit the others dropped the node. */
function classifyDelayAfterExit({ droppedMs, timers }: NodeDeparture, exitMs: number): "none" | "timeouts" | "unclear" {
  if (!timers.areKnown) return "unclear";
  // After a crash the drop takes over half of token + consensus: the token timeout may already be running, but the longer
  // consensus timeout always runs in full.
  const share = (droppedMs - exitMs) / timers.detectionMs;
  if (Math.abs(share) < 1 / 3) return "none";
  return share > 1 / 2 ? "timeouts" : "unclear";
}

/** Whether the token had stopped well before the exit, judging by the time at which the node was dropped. */
function hadTokenStoppedBeforeExit({ droppedMs, timers }: NodeDeparture, exitMs: number): boolean {
  const lastTokenMs = droppedMs - timers.detectionMs;
  return timers.areKnown && exitMs > lastTokenMs + tokenHoldMs(timers) + CROSS_NODE_SKEW_MS;
}

/** Whether the token had stopped before the exit, or the node was about to be dropped for another failure. */
function wasRingBroken({ node, startMs }: Downtime, { stalls, separations, timersAt }: Timeline): boolean {
  const timers = timersAt(startMs);
  const stalledBeforeMs = startMs - tokenHoldMs(timers) - RECORDING_LAG_MS;
  return (
    stalls.during(startMs, startMs).some((stall) => stall.startMs < stalledBeforeMs) ||
    separations
      .of(node, startMs, startMs + timers.detectionMs + CROSS_NODE_SKEW_MS)
      .some((each) => each.startMs > startMs - RECORDING_LAG_MS && each.token !== "kept")
  );
}
