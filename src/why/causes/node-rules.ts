// Why the others dropped a node. The first rule that applies wins.
import type { Cause } from "../../api/incidents.ts";
import type { Departure } from "./departure.ts";
import {
  dateDowntime,
  type Fault,
  separationFault,
  timeoutFault,
} from "./fault.ts";
import type { Downtime } from "../timeline/observations.ts";
import { LINK_READ_MS, type Timeline } from "../timeline/timeline.ts";
import { tokenHoldMs, TOLERANCE_MS } from "../clocks/timers.ts";

type Verdict = Cause | undefined;

export function departureFault(
  departure: Departure,
  timeline: Timeline,
): Fault {
  const { node, drops, downtime, timers, doubt } = departure;
  const cause = doubt === undefined ? causeOfDeparture(departure) : "vanished";
  const fault = hasTimedOut(cause, departure)
    ? timeoutFault(cause, drops, timeline)
    : separationFault(cause, drops);
  const startMs = downtime
    ? dateDowntime(downtime, fault.startMs, timers)
    : fault.startMs;
  const waitedMs = Math.min(fault.blockedMs, fault.noticedMs - startMs);
  // No timeout runs out faster, so a shorter time comes from differing clocks.
  const blockedMs = waitedMs < timers.tokenMs ? 0 : waitedMs;
  return {
    ...fault,
    nodes: [node],
    startMs,
    blockedMs,
    downtimes: downtime ? [downtime] : [],
    doubt,
  };
}

/** Whether the others are known to have waited for their timeouts. */
function hasTimedOut(
  cause: Cause,
  { downtime, drops, token }: Departure,
): boolean {
  if (token !== "unknown") return token === "lost";
  if (downtime) return cause !== "stopped" && cause !== "shut-down";
  return drops.some(({ links }) => links.kind === "down");
}

function causeOfDeparture(departure: Departure): Cause {
  return (
    hostShutDown(departure) ??
    hostReset(departure) ??
    corosyncHung(departure) ??
    nodePaused(departure) ??
    corosyncStopped(departure) ??
    corosyncCrashed(departure) ??
    corosyncExited(departure) ??
    seemsStopped(departure) ??
    seemsHung(departure) ??
    nodeVanished()
  );
}

function hostShutDown({ downtime }: Departure): Verdict {
  return downtime?.kind === "shut-down" || downtime?.kind === "rebooted"
    ? "shut-down"
    : undefined;
}

function hostReset({ downtime }: Departure): Verdict {
  return downtime?.kind === "reset" ? "reset" : undefined;
}

function corosyncHung({ downtime }: Departure): Verdict {
  return downtime?.kind === "hung" ? "hung" : undefined;
}

function nodePaused({ downtime }: Departure): Verdict {
  return downtime?.kind === "paused" ? "paused" : undefined;
}

/** corosync announces a clean stop, so the others drop it before any timeout has run out. */
function corosyncStopped(departure: Departure): Verdict {
  const { downtime, token } = departure;
  if (
    downtime?.kind !== "ended" ||
    token === "lost" ||
    downtime.hasCrashed === true
  )
    return undefined;
  const delay = dropDelay(departure, downtime.startMs);
  const isClean =
    wereLinksUp(departure) ||
    (delay === "none" &&
      (token === "kept" || !wereLinksDown(departure, downtime.startMs)));
  return isClean ? "stopped" : undefined;
}

function corosyncCrashed(departure: Departure): Verdict {
  const { downtime, isOnlyOne, droppedMs, token } = departure;
  // While the ring is broken for another reason, the announcement of a clean stop reaches nobody.
  if (downtime?.kind !== "ended" || !isOnlyOne || downtime.hasCrashed === false)
    return undefined;
  if (token === "kept" || wasRingBrokenBefore(departure, downtime.startMs))
    return undefined;
  const isLate =
    token === "lost" ||
    dropDelay(departure, downtime.startMs) === "timeouts" ||
    wereLinksDown(departure, droppedMs + LINK_READ_MS);
  return isLate ? "crashed" : undefined;
}

function corosyncExited({ downtime }: Departure): Verdict {
  return downtime?.kind === "ended" ? causeOfExit(downtime) : undefined;
}

/** By the node's own record alone. */
export function causeOfExit({ hasCrashed }: Downtime): Cause {
  if (hasCrashed === undefined) return "ended";
  return hasCrashed ? "crashed" : "stopped";
}

function seemsStopped({ drops, token }: Departure): Verdict {
  const wentDownLater = drops.every(({ links }) => links.kind === "down-later");
  // A node that fails to receive messages also leaves without a token loss, but its links stay up.
  const isClean =
    token === "kept"
      ? drops.every(({ links }) => links.kind !== "up")
      : wentDownLater && token === "unknown";
  return isClean ? "seems-stopped" : undefined;
}

function seemsHung({ drops, hasLinkFailed }: Departure): Verdict {
  return !hasLinkFailed && drops.every(({ links }) => links.kind === "up")
    ? "seems-hung"
    : undefined;
}

function nodeVanished(): Cause {
  return "vanished";
}

/** How long after corosync's exit the others dropped the node. */
function dropDelay(
  { droppedMs, timers }: Departure,
  exitMs: number,
): "none" | "timeouts" | "unclear" {
  if (!timers.areKnown) return "unclear";
  // The token timeout may already be running at a crash, but the consensus timeout is more than half of the sum.
  const share = (droppedMs - exitMs) / timers.detectionMs;
  if (Math.abs(share) < 1 / 3) return "none";
  return share > 1 / 2 ? "timeouts" : "unclear";
}

/** Whether the timeouts must have been running for a while. */
function wasRingBrokenBefore(
  { droppedMs, timers }: Departure,
  exitMs: number,
): boolean {
  const lastTokenMs = droppedMs - timers.detectionMs;
  return (
    timers.areKnown && exitMs > lastTokenMs + tokenHoldMs(timers) + TOLERANCE_MS
  );
}

function wereLinksUp({ drops }: Departure): boolean {
  return drops.every(
    ({ links }) => links.kind === "up" || links.kind === "down-later",
  );
}

function wereLinksDown({ drops }: Departure, beforeMs: number): boolean {
  return drops.some(
    ({ links }) => links.kind === "down" && links.downMs < beforeMs,
  );
}
