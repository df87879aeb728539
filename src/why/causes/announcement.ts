// Distinguishes a clean stop of corosync from a crash when the node's own journal does not show which it was. In a
// clean stop corosync sends a leave message (the "announcement"), and the other nodes drop the node at once. After a
// crash they drop it only when their timeouts have run out.
import { tokenHoldMs } from "../clocks/timers.ts";
import type { NodeId } from "../records.ts";
import { LINK_READ_DELAY_MS } from "../timeline/links.ts";
import { nodeIdsAt, runStateOf, wereInDifferentPartitions } from "../timeline/lookups.ts";
import type { Downtime, Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { NodeDeparture } from "./departure.ts";
import { wasDownAround } from "./downtime-match.ts";

export type LeaveMessageStatus =
  | "received"
  /** No leave message arrived, although it would have reached the other nodes if corosync had sent one. */
  | "missing"
  | "unknown";

/** Decides whether the other nodes received corosync's leave message, for an exit after which they dropped the node. */
export function leaveMessageIfDropped({ startMs: exitMs }: Downtime, departure: NodeDeparture): LeaveMessageStatus {
  const { drops, droppedMs, token, isOnlyOne } = departure;
  const delay = classifyDelayAfterExit(departure, exitMs);
  const wereLinksUp = drops.every(({ links }) => links.kind === "up" || links.kind === "down-later");
  const wereLinksDownBefore = (atMs: number) => drops.some(({ links }) => links.kind === "down" && links.downMs < atMs);

  // If the others dropped the node just as corosync exited, that suggests a clean stop. But if the links had failed
  // before the exit, the drop may be due to the link failure, and coincide with the exit by chance. In that case, the
  // drop is put down to the exit only if the others are known not to have lost the token.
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
 * Decides whether corosync failed to send a leave message, for an exit after which nobody dropped the node. If the ring
 * worked and another member was running, a leave message would have made that member drop the node, so the result is
 * "missing". Otherwise it is "unknown".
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
  return nodeIdsAt(timeline, startMs).filter(
    (other) =>
      other !== node && !wereInDifferentPartitions(timeline, [node, other], startMs - RECORDING_LAG_MS, startMs),
  );
}

/** How long after corosync's exit the others dropped the node. */
function classifyDelayAfterExit({ droppedMs, timers }: NodeDeparture, exitMs: number): "none" | "timeouts" | "unclear" {
  if (!timers.areKnown) return "unclear";
  // `share` is the delay from the exit to the drop, as a fraction of token + consensus. After a clean stop it is near
  // 0. After a crash it is above 1/2: part of the token timeout may have passed before the crash, but the consensus
  // timeout, which is the longer of the two, always runs in full.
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
