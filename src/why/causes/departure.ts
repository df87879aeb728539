// Finds departures. A node has departed if the other nodes dropped it from their membership, but it did not record
// dropping them.
import type { Group } from "../../groups.ts";
import type { TotemTimers } from "../clocks/timers.ts";
import { involvesNode } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { beginsInUndatedPause } from "../timeline/lookups.ts";
import { wasStartRecordedBy, tokenStateBeforeDrops } from "../timeline/losses.ts";
import type { NodePairSeparation, Timeline } from "../timeline/timeline.ts";
import { type DowntimeMatch, type MembershipDrop, findDowntimeBehindDrop } from "./downtime-match.ts";
import { estimateDowntimeStartMs, type FaultExtent, extentOfImmediateDrop, extentOfDropByTimeout } from "./extent.ts";

export interface NodeDeparture extends MembershipDrop, DowntimeMatch {
  /** All separations of the membership change in which the node was dropped, including those between other nodes. */
  readonly breakup: readonly NodePairSeparation[];
  /**
   * Whether the drop falls in a range somewhere within which the node and its clock were paused. If so, the timestamps
   * in the node's own journal are unreliable.
   */
  readonly isInUndatedPause: boolean;
}

/**
 * Collects the evidence about a node that others dropped from the membership. Returns undefined if nobody dropped the
 * node. Also returns undefined if the node recorded dropping most of the peers that dropped it, because such records
 * prove that it was running.
 */
export function findNodeDeparture(
  node: NodeId,
  breakup: readonly NodePairSeparation[],
  timeline: Timeline,
): NodeDeparture | undefined {
  const byOthers = breakup.filter(involvesNode(node)).filter(({ reports }) => reports.some(({ by }) => by !== node));
  if (byOthers[0] === undefined) return undefined;
  const isInUndatedPause = beginsInUndatedPause(timeline, { nodes: [node], startMs: byOthers[0].startMs });
  const [first, ...rest] = byOthers.filter((each) => isInUndatedPause || !wasStartRecordedBy(each, node));
  if (first === undefined) return undefined;
  const drops: Group<NodePairSeparation> = [first, ...rest];
  if (2 * drops.length < byOthers.length) return undefined;

  const drop: MembershipDrop = {
    node,
    droppedMs: first.startMs,
    timers: timeline.timersAt(first.startMs),
    drops,
    isOnlyOne: drops.length === breakup.length,
    token: tokenStateBeforeDrops(drops),
  };
  const match = isInUndatedPause ? { downtime: undefined, ruledOut: [] } : findDowntimeBehindDrop(drop, timeline);
  return { ...drop, ...match, breakup, isInUndatedPause };
}

/**
 * Returns the nodes and times of a departure. The start depends on whether the other nodes waited for their timeouts
 * before they dropped the node. If their journals do not show whether the token was lost, the caller's guess
 * `isTimeoutLikely` decides.
 */
export function departureExtent(
  { node, drops, downtime, timers, token }: NodeDeparture,
  isTimeoutLikely: boolean,
  timeline: Timeline,
): FaultExtent {
  const hasTimedOut = token === "unknown" ? isTimeoutLikely : token === "lost";
  const seen = hasTimedOut ? extentOfDropByTimeout(drops, timeline) : extentOfImmediateDrop(drops);
  const startMs = downtime ? estimateDowntimeStartMs(downtime, seen.startMs, timers) : seen.startMs;
  return {
    ...seen,
    nodes: [node],
    startMs,
    blockedMs: plausibleBlockedMs(Math.min(seen.blockedMs, seen.noticedMs - startMs), timers),
    downtimes: downtime ? [downtime] : [],
  };
}

/**
 * Returns `waitedMs`, the time from a failure to the drop, or 0 (unknown) if it is below the token timeout. corosync
 * waits at least that long before it drops a failed node, so a shorter time only shows that the nodes' clocks differ.
 */
function plausibleBlockedMs(waitedMs: number, { tokenMs }: TotemTimers): number {
  return waitedMs < tokenMs ? 0 : waitedMs;
}
