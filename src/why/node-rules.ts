// Why the others dropped a node. Each rule is a row of the first table in docs/why.md, and the first that applies wins.
import type { Cause } from "../api/incidents.ts";
import type { Departure } from "./departure.ts";
import { LINK_READ_MS } from "./timeline.ts";
import { tokenHoldMs, TOLERANCE_MS } from "./timers.ts";

type Verdict = Cause | undefined;

export function causeOfDeparture(departure: Departure): Cause {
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

function hostShutDown({ outage }: Departure): Verdict {
  return outage?.kind === "shut-down" ? "shut-down" : undefined;
}

function hostReset({ outage }: Departure): Verdict {
  return outage?.kind === "reset" ? "reset" : undefined;
}

function corosyncHung({ outage }: Departure): Verdict {
  return outage?.kind === "hung" ? "hung" : undefined;
}

function nodePaused({ outage }: Departure): Verdict {
  return outage?.kind === "paused" ? "paused" : undefined;
}

/** corosync announces a clean stop, so the others drop it before any timeout has run out. */
function corosyncStopped(departure: Departure): Verdict {
  const { outage, token } = departure;
  if (outage?.kind !== "ended" || token === "lost") return undefined;
  const delay = dropDelay(departure, outage.startMs);
  const isClean =
    wereLinksUp(departure) ||
    (delay === "none" && !wereLinksDown(departure, outage.startMs));
  return isClean ? "stopped" : undefined;
}

function corosyncCrashed(departure: Departure): Verdict {
  const { outage, isOnlyOne, droppedMs, token } = departure;
  // While the ring is broken for another reason, the announcement of a clean stop reaches nobody.
  if (outage?.kind !== "ended" || !isOnlyOne) return undefined;
  if (wasRingBrokenBefore(departure, outage.startMs)) return undefined;
  const hasTimedOut =
    token === "lost" ||
    dropDelay(departure, outage.startMs) === "timeouts" ||
    wereLinksDown(departure, droppedMs + LINK_READ_MS);
  return hasTimedOut ? "crashed" : undefined;
}

function corosyncExited({ outage }: Departure): Verdict {
  return outage?.kind === "ended" ? "ended" : undefined;
}

function seemsStopped({ drops, token }: Departure): Verdict {
  const wentDownLater = drops.every(({ links }) => links.kind === "down-later");
  const hasNoLinks = drops.every(({ links }) => links.kind === "unknown");
  const isClean = hasNoLinks
    ? token === "kept"
    : wentDownLater && token !== "lost";
  return isClean ? "seems-stopped" : undefined;
}

function seemsHung({ drops }: Departure): Verdict {
  return drops.every(({ links }) => links.kind === "up")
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
