// Finds the downtime in a node's own journal, if any, that explains why the others dropped it.
import type { Group } from "../../groups.ts";
import type { TotemTimers } from "../clocks/timers.ts";
import { lengthOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { contactLossesOf, shutdownAfter } from "../timeline/lookups.ts";
import type { TokenBefore } from "../timeline/losses.ts";
import {
  type Downtime,
  isDated,
  isFreeze,
  type Separation,
  type Timeline,
} from "../timeline/timeline.ts";
import { LAST_SIGN_MS, RECORDING_LAG_MS, SKEW_MS } from "../tolerances.ts";
import { lastTokenBefore } from "./extent.ts";

/** What the other nodes recorded when they dropped one. */
export interface Drop {
  readonly node: NodeId;
  /** When the node was first dropped. */
  readonly droppedMs: number;
  readonly timers: TotemTimers;
  /** The separations that only the others recorded. */
  readonly drops: Group<Separation>;
  /** Whether nobody else was separated at that time. */
  readonly isOnlyOne: boolean;
  readonly token: TokenBefore;
}

export interface DowntimeMatch {
  readonly downtime: Downtime | undefined;
  /** For `--debug`: the other downtimes around that time, each with the reason why it was ruled out. */
  readonly ruledOut: readonly string[];
}

interface DropContext extends Drop {
  /** Until when the ring is known to have worked. */
  readonly lastTokenMs: number | undefined;
  readonly timeline: Timeline;
}

interface Objection {
  readonly name: string;
  readonly holds: (downtime: Downtime, drop: DropContext) => boolean;
}

/** A node records its own failure late: a hang after the exporter's timeout, and by a clock that can be off. */
export const OWN_RECORD_LAG_MS = 2 * SKEW_MS;
/** In a shutdown, systemd stops the exporter right after corosync. */
const EXPORTER_STOP_DELAY_MS = 3_000;

const objections: readonly Objection[] = [
  { name: "undated", holds: (downtime) => !isDated(downtime) },
  { name: "over-before-last-token", holds: wasOverBeforeLastToken },
  { name: "rejoined-since", holds: hasRejoinedSince },
  { name: "exporter-ended-earlier", holds: hadExporterEndedEarlier },
  { name: "shutdown-without-announcement", holds: isUnannouncedShutdown },
  { name: "of-another-absence", holds: isOfAnotherAbsence },
  { name: "freeze-too-short", holds: isFreezeTooShort },
  { name: "pause-too-late", holds: isPauseTooLate },
];

/** The first downtime around the drop that nothing rules out as its reason. */
export function matchDowntime(drop: Drop, timeline: Timeline): DowntimeMatch {
  const { node, drops, droppedMs, timers, token } = drop;
  const lastTokenMs =
    token === "kept" ? droppedMs : lastTokenBefore(drops, timeline);
  // If the timeouts are unknown, they may be longer than assumed. Links fail before any timeout, so look back to their
  // failure.
  const [{ links }] = drops;
  const linksDownMs =
    links.kind === "down" && !timers.areKnown ? links.downMs : Infinity;
  const firstSignMs = Math.min(droppedMs, linksDownMs, lastTokenMs ?? Infinity);
  const context = { ...drop, lastTokenMs, timeline };
  const ruledOut: string[] = [];
  for (const downtime of timeline.downtimes.of(
    node,
    earliestFailure(firstSignMs, timers),
    droppedMs + OWN_RECORD_LAG_MS,
  )) {
    const objection = objections.find(({ holds }) => holds(downtime, context));
    if (objection === undefined) return { downtime, ruledOut };
    ruledOut.push(`${downtime.kind} ${objection.name}`);
  }
  return { downtime: undefined, ruledOut };
}

/** A node that failed before this time would have been dropped before `droppedMs`. */
export function earliestFailure(
  droppedMs: number,
  { detectionMs }: TotemTimers,
): number {
  return droppedMs - detectionMs - SKEW_MS;
}

/** Whether a node had a downtime so close to a change of membership that it may have missed the change. */
export function wasDownAround(
  node: NodeId,
  atMs: number,
  { downtimes, timersAt }: Timeline,
): boolean {
  return (
    downtimes.of(
      node,
      earliestFailure(atMs, timersAt(atMs)),
      atMs + OWN_RECORD_LAG_MS,
    ).length > 0
  );
}

/** Whether the downtime is a clean shutdown of the host, or the stop of corosync with which one begins. */
export function isPartOfShutdown(
  downtime: Downtime,
  timeline: Timeline,
): boolean {
  const { kind, hasCrashed, startMs } = downtime;
  if (kind !== "ended") return kind === "shut-down";
  const shutdown = shutdownAfter(timeline, downtime);
  if (shutdown === undefined) return false;
  // A clean stop removes the PID file. An exporter that ran on for long enough after the exit would have recorded that.
  return hasCrashed === undefined
    ? shutdown.startMs < startMs + EXPORTER_STOP_DELAY_MS
    : !hasCrashed;
}

/**
 * If the token circulated again after a freeze, that freeze did not cause the drop. A restart gets a margin,
 * because corosync has to join anew after it.
 */
function wasOverBeforeLastToken(
  downtime: Downtime,
  { lastTokenMs = 0 }: DropContext,
): boolean {
  return downtime.endMs <= lastTokenMs - (isFreeze(downtime) ? 0 : SKEW_MS);
}

/** If the two nodes met after the downtime, while the token still circulated, this drop has another reason. */
function hasRejoinedSince(
  { endMs }: Downtime,
  { drops, lastTokenMs, timeline }: DropContext,
): boolean {
  return (
    lastTokenMs !== undefined &&
    contactLossesOf(timeline, drops[0].nodes, endMs, lastTokenMs).some(
      (loss) => loss.endMs < lastTokenMs,
    )
  );
}

/** A boot shows how the node failed only if the exporter ran until the failure. Otherwise anything can have come first. */
function hadExporterEndedEarlier(
  { kind, startMs }: Downtime,
  { droppedMs, timers, token, lastTokenMs }: DropContext,
): boolean {
  if (kind === "rebooted")
    return token === "lost" || startMs <= earliestFailure(droppedMs, timers);
  if (kind !== "reset" || !timers.areKnown) return false;
  return (
    startMs <= (lastTokenMs ?? droppedMs - timers.detectionMs) - LAST_SIGN_MS
  );
}

/**
 * A clean shutdown does not cost the token. If the token was lost and no other node failed, this node failed before its
 * shutdown.
 */
function isUnannouncedShutdown(
  downtime: Downtime,
  { token, isOnlyOne, timeline }: DropContext,
): boolean {
  return token === "lost" && isOnlyOne && isPartOfShutdown(downtime, timeline);
}

/** Whether the downtime began only after the node was back, or ended before the two nodes last met. */
function isOfAnotherAbsence(
  { startMs, endMs }: Downtime,
  { drops: [drop] }: DropContext,
): boolean {
  return (
    startMs >= drop.endMs ||
    (endMs < drop.startMs && startMs < drop.togetherSinceMs)
  );
}

/** The token is resent until its timeout, so the ring survives a freeze of less than half of that. */
function isFreezeTooShort(
  downtime: Downtime,
  { droppedMs, timers }: DropContext,
): boolean {
  return (
    isFreeze(downtime) &&
    downtime.endMs < droppedMs &&
    lengthOf(downtime) < timers.tokenMs / 2 - RECORDING_LAG_MS
  );
}

/**
 * A short pause that begins just before the node is dropped cannot be the cause. A long one can, because the node's clock
 * may be off.
 */
function isPauseTooLate(
  downtime: Downtime,
  { droppedMs, timers }: DropContext,
): boolean {
  return (
    downtime.kind === "paused" &&
    downtime.startMs >= droppedMs - timers.tokenMs / 2 &&
    lengthOf(downtime) <= timers.detectionMs
  );
}
