// A corosync that is stopped cleanly tells the other nodes, which drop it at once. After a crash they wait for their
// timeouts. That tells the two apart where the node's own journal does not.
import { tokenHoldMs } from "../clocks/timers.ts";
import type { NodeId } from "../records.ts";
import { LINK_READ_MS } from "../timeline/links.ts";
import { runStateOf, wereApart } from "../timeline/lookups.ts";
import type { Downtime, Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, SKEW_MS } from "../tolerances.ts";
import type { Departure } from "./departure.ts";
import { wasDownAround } from "./downtime-match.ts";

export type Announcement =
  | "received"
  /** The other nodes would have received an announcement, and did not. */
  | "missing"
  | "unknown";

/** Whether corosync announced an exit for which the others dropped the node. */
export function announcementAtDrop(
  { startMs: exitMs }: Downtime,
  departure: Departure,
): Announcement {
  const { drops, droppedMs, token, isOnlyOne } = departure;
  const delay = dropDelay(departure, exitMs);
  const wereLinksUp = drops.every(
    ({ links }) => links.kind === "up" || links.kind === "down-later",
  );
  const wereLinksDownBefore = (atMs: number) =>
    drops.some(({ links }) => links.kind === "down" && links.downMs < atMs);

  // A node that is dropped right at its exit may have been dropped for an earlier link failure, whose timeouts ran out
  // just then.
  const wasDroppedForIt =
    delay === "none" && (token === "kept" || !wereLinksDownBefore(exitMs));
  if (token !== "lost" && (wereLinksUp || wasDroppedForIt)) return "received";

  // corosync announces a clean stop, but nobody hears that while the ring is broken for another reason.
  const wasRingWhole = isOnlyOne && !wereTimeoutsRunning(departure, exitMs);
  const haveOthersWaited =
    token === "unknown"
      ? delay === "timeouts" || wereLinksDownBefore(droppedMs + LINK_READ_MS)
      : token === "lost";
  return wasRingWhole && haveOthersWaited ? "missing" : "unknown";
}

/**
 * Nobody dropped the node for this exit, so corosync did not announce it, provided that the ring worked and another node
 * listened.
 */
export function announcementWithoutDrop(
  exit: Downtime,
  timeline: Timeline,
): Announcement {
  const { startMs } = exit;
  const hasListener = partitionPeersOf(exit, timeline).some(
    (other) =>
      runStateOf(timeline, other, startMs) === "ran" &&
      !wasDownAround(other, startMs, timeline),
  );
  return hasListener && !wasRingBroken(exit, timeline) ? "missing" : "unknown";
}

/** The nodes that were in one partition with the node when its downtime began. */
export function partitionPeersOf(
  { node, startMs }: Downtime,
  timeline: Timeline,
): readonly NodeId[] {
  return timeline.nodeIds.filter(
    (other) =>
      other !== node &&
      !wereApart(timeline, [node, other], startMs - RECORDING_LAG_MS, startMs),
  );
}

/** How long after corosync's exit the others dropped the node. */
function dropDelay(
  { droppedMs, timers }: Departure,
  exitMs: number,
): "none" | "timeouts" | "unclear" {
  if (!timers.areKnown) return "unclear";
  // The token timeout may already be running at a crash, but the consensus timeout is not, and that is over half of the
  // detection time.
  const share = (droppedMs - exitMs) / timers.detectionMs;
  if (Math.abs(share) < 1 / 3) return "none";
  return share > 1 / 2 ? "timeouts" : "unclear";
}

/** Whether the token had stopped well before the exit, judging by the time at which the node was dropped. */
function wereTimeoutsRunning(
  { droppedMs, timers }: Departure,
  exitMs: number,
): boolean {
  const lastTokenMs = droppedMs - timers.detectionMs;
  return (
    timers.areKnown && exitMs > lastTokenMs + tokenHoldMs(timers) + SKEW_MS
  );
}

/** Whether the token had stopped before the exit, or the node was about to be dropped for another failure. */
function wasRingBroken(
  { node, startMs }: Downtime,
  { stalls, separations, timersAt }: Timeline,
): boolean {
  const timers = timersAt(startMs);
  const stalledBeforeMs = startMs - tokenHoldMs(timers) - RECORDING_LAG_MS;
  return (
    stalls
      .during(startMs, startMs)
      .some((stall) => stall.startMs < stalledBeforeMs) ||
    separations
      .of(node, startMs, startMs + timers.detectionMs + SKEW_MS)
      .some(
        (each) =>
          each.startMs > startMs - RECORDING_LAG_MS && each.token !== "kept",
      )
  );
}
