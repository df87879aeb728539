// Finds the downtime in a node's own journal, if any, that explains why the others dropped it.
import type { Group } from "../../groups.ts";
import type { TotemTimers } from "../clocks/timers.ts";
import { periodLengthMs } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { contactLossesOf, shutdownAfter } from "../timeline/lookups.ts";
import type { TokenStateBeforeDrop } from "../timeline/losses.ts";
import {
  type Downtime,
  hasKnownTime,
  isHangOrPause,
  type NodePairSeparation,
  type Timeline,
} from "../timeline/timeline.ts";
import { RESET_TIME_TOLERANCE_MS, RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { lastTokenTimeMs } from "./extent.ts";

/** What the other nodes recorded when they dropped a node from the membership. */
export interface MembershipDrop {
  readonly node: NodeId;
  /** When the node was first dropped. */
  readonly droppedMs: number;
  readonly timers: TotemTimers;
  /** The separations from this node that its peers recorded, and the node itself did not. */
  readonly drops: Group<NodePairSeparation>;
  /**
   * Whether `drops` contains every separation of the membership change. If so, no other nodes lost contact with each
   * other in that change.
   */
  readonly isOnlyOne: boolean;
  readonly token: TokenStateBeforeDrop;
}

export interface DowntimeMatch {
  readonly downtime: Downtime | undefined;
  /** For `--debug`: the other downtimes around that time, each with the reason why it was ruled out. */
  readonly ruledOut: readonly string[];
}

interface DropContext extends MembershipDrop {
  /** Until when the ring is known to have worked. */
  readonly lastTokenMs: number | undefined;
  readonly timeline: Timeline;
}

interface DowntimeExclusionRule {
  readonly name: string;
  readonly holds: (downtime: Downtime, drop: DropContext) => boolean;
}

/**
 * A node's own record of its failure can be dated up to this long after the others dropped the node. The exporter
 * records a hang only when its request has timed out, and the node's clock can be off.
 */
export const OWN_FAILURE_RECORD_LAG_MS = 2 * CROSS_NODE_SKEW_MS;
/** In a host shutdown, systemd stops the exporter within this time after corosync. */
const EXPORTER_STOP_DELAY_MS = 3_000;

const downtimeExclusionRules: readonly DowntimeExclusionRule[] = [
  { name: "undated", holds: (downtime) => !hasKnownTime(downtime) },
  { name: "over-before-last-token", holds: wasOverBeforeLastToken },
  { name: "rejoined-since", holds: hasRejoinedSince },
  { name: "exporter-ended-earlier", holds: hadExporterStoppedBeforeFault },
  { name: "shutdown-without-announcement", holds: isUnannouncedShutdown },
  { name: "of-another-absence", holds: belongsToOtherAbsence },
  { name: "freeze-too-short", holds: isFreezeTooShort },
  { name: "pause-too-late", holds: isPauseTooLate },
];

/**
 * Finds why a node was dropped: the first of its downtimes around that time to which none of `downtimeExclusionRules`
 * applies.
 */
export function findDowntimeBehindDrop(drop: MembershipDrop, timeline: Timeline): DowntimeMatch {
  const { node, drops, droppedMs, timers, token } = drop;
  const lastTokenMs = token === "kept" ? droppedMs : lastTokenTimeMs(drops, timeline);
  // If the cluster's timeouts are unknown, `timers` holds the defaults. The real timeouts may be longer, and a search
  // that counts back from the drop could then miss the downtime. So count back from when the node's links went down, if
  // that was earlier.
  const [{ links }] = drops;
  const linksDownMs = links.kind === "down" && !timers.areKnown ? links.downMs : Infinity;
  const firstSignMs = Math.min(droppedMs, linksDownMs, lastTokenMs ?? Infinity);
  const context = { ...drop, lastTokenMs, timeline };
  const ruledOut: string[] = [];
  for (const downtime of timeline.downtimes.of(
    node,
    earliestFailureTimeMs(firstSignMs, timers),
    droppedMs + OWN_FAILURE_RECORD_LAG_MS,
  )) {
    const objection = downtimeExclusionRules.find(({ holds }) => holds(downtime, context));
    if (objection === undefined) return { downtime, ruledOut };
    ruledOut.push(`${downtime.kind} ${objection.name}`);
  }
  return { downtime: undefined, ruledOut };
}

/** Returns the earliest time at which a node can have failed, given that corosync dropped it at `droppedMs`. */
export function earliestFailureTimeMs(droppedMs: number, { detectionMs }: TotemTimers): number {
  return droppedMs - detectionMs - CROSS_NODE_SKEW_MS;
}

/** Whether a node had a downtime so close to a change of membership that it may have missed the change. */
export function wasDownAround(node: NodeId, atMs: number, { downtimes, timersAt }: Timeline): boolean {
  return downtimes.of(node, earliestFailureTimeMs(atMs, timersAt(atMs)), atMs + OWN_FAILURE_RECORD_LAG_MS).length > 0;
}

/** Whether the downtime is a clean shutdown of the host, or the stop of corosync with which one begins. */
export function isPartOfShutdown(downtime: Downtime, timeline: Timeline): boolean {
  const { kind, hasCrashed, startMs } = downtime;
  if (kind !== "ended") return kind === "shut-down";
  const shutdown = shutdownAfter(timeline, downtime);
  if (shutdown === undefined) return false;
  // The exporter tells a clean stop from a crash by whether corosync's PID file disappears. In a shutdown of the host,
  // the exporter can be stopped before it has seen the file disappear, which leaves `hasCrashed` unknown. Such an exit
  // counts as part of the shutdown only if the shutdown followed at once. After a longer delay, the exit may have been
  // a crash.
  return hasCrashed === undefined ? shutdown.startMs < startMs + EXPORTER_STOP_DELAY_MS : !hasCrashed;
}

/**
 * Rules out a downtime that ended before the token last circulated, because the node was taking part in the ring again
 * by then. After an exit or a boot, corosync needs time to rejoin the ring. Such a downtime is therefore ruled out only
 * if it ended at least `CROSS_NODE_SKEW_MS` before `lastTokenMs`.
 */
function wasOverBeforeLastToken(downtime: Downtime, { lastTokenMs = 0 }: DropContext): boolean {
  return downtime.endMs <= lastTokenMs - (isHangOrPause(downtime) ? 0 : CROSS_NODE_SKEW_MS);
}

/**
 * Rules out a downtime if the node rejoined between the end of the downtime and `lastTokenMs`. The node had then
 * recovered and was part of a working ring, so it must have been dropped for a later failure.
 */
function hasRejoinedSince({ endMs }: Downtime, { drops, lastTokenMs, timeline }: DropContext): boolean {
  return (
    lastTokenMs !== undefined &&
    contactLossesOf(timeline, drops[0].nodes, endMs, lastTokenMs).some((loss) => loss.endMs < lastTokenMs)
  );
}

/**
 * Rules out a reboot or reset if the exporter had stopped recording before the node failed. The boot then does not show
 * how the node failed, because another fault may have come first.
 */
function hadExporterStoppedBeforeFault(
  { kind, startMs }: Downtime,
  { droppedMs, timers, token, lastTokenMs }: DropContext,
): boolean {
  if (kind === "rebooted") return token === "lost" || startMs <= earliestFailureTimeMs(droppedMs, timers);
  if (kind !== "reset" || !timers.areKnown) return false;
  return startMs <= (lastTokenMs ?? droppedMs - timers.detectionMs) - RESET_TIME_TOLERANCE_MS;
}

/**
 * Rules out a clean shutdown if the token was lost and no other node failed. A clean shutdown does not lose the token, so
 * this node must have failed before it was shut down.
 */
function isUnannouncedShutdown(downtime: Downtime, { token, isOnlyOne, timeline }: DropContext): boolean {
  return token === "lost" && isOnlyOne && isPartOfShutdown(downtime, timeline);
}

/**
 * Rules out a downtime that belongs to a later or an earlier absence of the node. It is later if it began after the
 * node had returned from this drop. It is earlier if it began before the node had returned from its previous drop, and
 * was over before this one.
 */
function belongsToOtherAbsence({ startMs, endMs }: Downtime, { drops: [drop] }: DropContext): boolean {
  return startMs >= drop.endMs || (endMs < drop.startMs && startMs < drop.togetherSinceMs);
}

/** Rules out a hang or pause of less than half the token timeout, which the ring survives because the token is resent. */
function isFreezeTooShort(downtime: Downtime, { droppedMs, timers }: DropContext): boolean {
  return (
    isHangOrPause(downtime) &&
    downtime.endMs < droppedMs &&
    periodLengthMs(downtime) < timers.tokenMs / 2 - RECORDING_LAG_MS
  );
}

/**
 * Rules out a pause that began less than half a token timeout before the drop, because the other nodes' timeouts cannot
 * have run out by then. A pause of more than token + consensus stays a candidate wherever it seems to begin: it is long
 * enough to cause a drop, and the paused node's clock may have dated it wrongly.
 */
function isPauseTooLate(downtime: Downtime, { droppedMs, timers }: DropContext): boolean {
  return (
    downtime.kind === "paused" &&
    downtime.startMs >= droppedMs - timers.tokenMs / 2 &&
    periodLengthMs(downtime) <= timers.detectionMs
  );
}
