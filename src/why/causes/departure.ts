// The evidence about one node that others dropped, which node-rules.ts judges.
import { type Doubt, lastTokenBefore } from "./fault.ts";
import {
  isReportedBy,
  tokenBefore,
  type TokenBefore,
} from "../timeline/losses.ts";
import type { Downtime } from "../timeline/observations.ts";
import {
  concerns,
  concernsAll,
  firstStart,
  lengthOf,
  nodesOf,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { JournalEntry } from "../clocks/stretches.ts";
import {
  isDated,
  isFreeze,
  type Separation,
  type Timeline,
  wasWatching,
} from "../timeline/timeline.ts";
import {
  JITTER_MS,
  LAST_SIGN_MS,
  pauseExcessMs,
  type TotemTimers,
  TOLERANCE_MS,
} from "../clocks/timers.ts";

/** A little more than token + consensus as cloud providers recommend them. */
const LONGEST_USUAL_DETECTION_MS = 75_000;

export interface Departure {
  readonly node: NodeId;
  /** When it was first dropped. */
  readonly droppedMs: number;
  readonly timers: TotemTimers;
  /** The separations that only the others recorded. */
  readonly drops: readonly Separation[];
  /** Whether nobody else was separated at that time. */
  readonly isOnlyOne: boolean;
  readonly token: TokenBefore;
  /** Whether a link to it failed while the token was away. It may be up again when the node is dropped. */
  readonly hasLinkFailed: boolean;
  /** What it recorded about itself, if that explains why it was dropped. */
  readonly downtime: Downtime | undefined;
  readonly doubt: Doubt | undefined;
}

/**
 * Undefined if there is evidence that the node was running, so that the network is to blame.
 * @param separations all that began at about the same time
 */
export function findDeparture(
  node: NodeId,
  separations: readonly Separation[],
  timeline: Timeline,
): Departure | undefined {
  const lostByOthers = separations
    .filter(concerns(node))
    .filter(({ reports }) => reports.some(({ by }) => by !== node));
  const [lost] = lostByOthers;
  if (lost === undefined) return undefined;
  // It is not known when such a node recorded what.
  const hasStoodStill =
    timeline.undatedPauses.of(node, lost.startMs, lost.startMs).length > 0;
  const drops = lostByOthers.filter(
    (each) => hasStoodStill || !isReportedBy(each, node),
  );
  const [first] = drops;
  const lostMostOfThem = 2 * drops.length < lostByOthers.length;
  if (first === undefined || lostMostOfThem) return undefined;

  const seen: Departure = {
    node,
    droppedMs: first.startMs,
    timers: timeline.timersAt(first.startMs),
    drops,
    isOnlyOne: drops.length === separations.length,
    token: tokenBefore(drops),
    hasLinkFailed: hasLinkFailed(node, drops, timeline),
    downtime: undefined,
    doubt: undefined,
  };
  if (hasStoodStill) return { ...seen, doubt: "stood-still" };
  const downtime = decidingDowntime(seen, first, timeline);
  if (sawFailure(seen, downtime, timeline)) return undefined;
  if (downtime) return { ...seen, downtime };
  if (wasStillSeen(seen, separations, timeline)) return undefined;
  return shouldHaveNoticed(seen, timeline)
    ? { ...seen, doubt: "not-noticed" }
    : seen;
}

function hasLinkFailed(
  node: NodeId,
  drops: readonly Separation[],
  timeline: Timeline,
): boolean {
  const fromMs = lastTokenBefore(drops, timeline);
  return (
    fromMs !== undefined &&
    timeline.linkFailures
      .of(node, fromMs, firstStart(drops))
      .some(({ startMs }) => startMs > fromMs)
  );
}

/** The downtimes of a node that can have made the others drop it at that time. */
export function downtimesAround(
  node: NodeId,
  atMs: number,
  timeline: Timeline,
  firstSignMs = atMs,
): readonly Downtime[] {
  const fromMs = earliestFailure(firstSignMs, timeline.timersAt(atMs));
  return timeline.downtimes.of(node, fromMs, atMs + 2 * TOLERANCE_MS);
}

function earliestFailure(
  droppedMs: number,
  { detectionMs }: TotemTimers,
): number {
  return droppedMs - detectionMs - TOLERANCE_MS;
}

/** The first that can explain the drop. */
function decidingDowntime(
  departure: Departure,
  drop: Separation,
  timeline: Timeline,
): Downtime | undefined {
  const { node, drops, token } = departure;
  const { startMs, links } = drop;
  // The timeouts may be longer than assumed. Then the links, which fail sooner, tell how far to look back.
  const firstSignMs =
    links.kind === "down" && !timeline.timersAt(startMs).areKnown
      ? Math.min(links.downMs, startMs)
      : startMs;
  const lastTokenMs =
    token === "kept" ? startMs : lastTokenBefore(drops, timeline);
  return downtimesAround(
    node,
    startMs,
    timeline,
    Math.min(firstSignMs, lastTokenMs ?? Infinity),
  ).find(
    (downtime) =>
      isDated(downtime) &&
      downtime.endMs >
        (lastTokenMs ?? 0) - (isFreeze(downtime) ? 0 : TOLERANCE_MS) &&
      !hasRejoined(downtime, drop, lastTokenMs, timeline) &&
      wasEndSeen(downtime, departure, lastTokenMs) &&
      !isUnannouncedShutdown(downtime, departure, timeline) &&
      canExplain(downtime, drop, timeline),
  );
}

/** Whether the two nodes met after the downtime, while the token still circulated. Nobody need have seen them part. */
function hasRejoined(
  { node, endMs }: Downtime,
  drop: Separation,
  lastTokenMs: number | undefined,
  { contactLosses }: Timeline,
): boolean {
  if (lastTokenMs === undefined) return false;
  return contactLosses
    .of(node, endMs, lastTokenMs)
    .filter(concernsAll(drop.nodes))
    .some((loss) => loss.endMs < lastTokenMs);
}

/** If the exporter had ended before, a boot does not show what happened to the node first. */
function wasEndSeen(
  { kind, startMs }: Downtime,
  { droppedMs, timers, token }: Departure,
  lastTokenMs: number | undefined,
): boolean {
  if (kind === "rebooted")
    return token !== "lost" && startMs > earliestFailure(droppedMs, timers);
  if (kind !== "reset" || !timers.areKnown) return true;
  return (
    startMs > (lastTokenMs ?? droppedMs - timers.detectionMs) - LAST_SIGN_MS
  );
}

/** A clean shutdown does not cost the token, so something else had struck the node before. */
function isUnannouncedShutdown(
  downtime: Downtime,
  { token, isOnlyOne }: Departure,
  timeline: Timeline,
): boolean {
  return token === "lost" && isOnlyOne && isPartOfShutdown(downtime, timeline);
}

export function isPartOfShutdown(
  downtime: Downtime,
  timeline: Timeline,
): boolean {
  const { kind, hasCrashed, startMs } = downtime;
  if (kind !== "ended") return kind === "shut-down";
  const shutdown = shutdownAfter(downtime, timeline);
  if (shutdown === undefined) return false;
  // systemd stops the exporter right after corosync. If it ran on, it would have seen a clean stop end.
  return hasCrashed === undefined
    ? shutdown.startMs < startMs + JITTER_MS
    : !hasCrashed;
}

/** Stopping corosync is the first step of a shutdown. */
export function shutdownAfter(
  { node, startMs, endMs }: Downtime,
  { downtimes }: Timeline,
): Downtime | undefined {
  return downtimes
    .of(node, startMs, Math.min(endMs, startMs + TOLERANCE_MS))
    .find((each) => each.kind === "shut-down" && each.startMs >= startMs);
}

function canExplain(
  downtime: Downtime,
  drop: Separation,
  timeline: Timeline,
): boolean {
  const { tokenMs, detectionMs } = timeline.timersAt(drop.startMs);
  if (downtime.startMs >= drop.endMs) return false;
  const wasOver = downtime.endMs < drop.startMs;
  if (wasOver && downtime.startMs < drop.togetherSinceMs) return false;
  if (
    wasOver &&
    isFreeze(downtime) &&
    lengthOf(downtime) < tokenMs / 2 - JITTER_MS
  )
    return false;
  // A pause that short cannot have cost the token if it began when the node was about to be dropped.
  return (
    downtime.kind !== "paused" ||
    downtime.startMs < drop.startMs - tokenMs / 2 ||
    lengthOf(downtime) > detectionMs
  );
}

/** A node that is cut off can be stuck, reset or stopped before it has dropped anybody. But it sees the failure. */
function sawFailure(
  { node, drops, isOnlyOne, droppedMs, timers, token }: Departure,
  downtime: Downtime | undefined,
  timeline: Timeline,
): boolean {
  if (downtime && token === "kept") return false;
  const atMs = downtime?.startMs ?? droppedMs;
  const excessMs = downtime?.kind === "paused" ? pauseExcessMs(timers) : 0;
  const ranUntilMs = atMs + (downtime ? excessMs : TOLERANCE_MS);
  // What it saw can also have been the downtime of another node.
  const othersDownSince = (fromMs: number) =>
    [
      ...timeline.downtimes.during(fromMs, atMs),
      ...timeline.undatedPauses.during(fromMs, atMs),
    ].filter((other) => other !== downtime);
  const sawLinksFail = drops.every(({ links, nodes }) => {
    if (links.kind !== "down") return false;
    const { reports, startMs, endMs } = links.lastFailure;
    return (
      (downtime === undefined || endMs > atMs) &&
      reports.some((each) => each.by === node && each.atMs <= ranUntilMs) &&
      !nodesOf(othersDownSince(startMs)).some((each) => nodes.includes(each))
    );
  });
  if (sawLinksFail) return true;
  if (downtime && (isFreeze(downtime) || !isOnlyOne)) return false;
  const haveOthersLostLinks = (fromMs: number) =>
    timeline.linkFailures
      .during(fromMs, droppedMs)
      .some(({ nodes, startMs }) => startMs > fromMs && !nodes.includes(node));
  return timeline.stalls
    .of(node, atMs, atMs)
    .some(
      ({ isTokenLost, startMs }) =>
        isTokenLost &&
        !(downtime && haveOthersLostLinks(startMs)) &&
        othersDownSince(startMs).every(
          (other) =>
            other.startMs < startMs - LAST_SIGN_MS || other.startMs >= atMs,
        ),
    );
}

/** Whether a running node that dropped others did not drop this one. */
function wasStillSeen(
  { node, drops, droppedMs }: Departure,
  separations: readonly Separation[],
  timeline: Timeline,
): boolean {
  // The sides of a split can form their memberships at different times.
  const hasKept = ({ by, atMs }: JournalEntry) =>
    !timeline.contactLosses
      .of(by, atMs, atMs + JITTER_MS)
      .some(concernsAll([by, node]));
  return timeline.answering.some(
    (witness) =>
      !drops.some(concerns(witness)) &&
      separations.some(({ reports }) =>
        reports.some((each) => each.by === witness && hasKept(each)),
      ) &&
      downtimesAround(witness, droppedMs, timeline).length === 0,
  );
}

/** Whether its journal claims that all was well. That does not prove that it ran: its clock may have stopped with it. */
function shouldHaveNoticed(
  { node, droppedMs, timers }: Departure,
  timeline: Timeline,
): boolean {
  // With longer timeouts than assumed, the failure was earlier.
  const fromMs = timers.areKnown
    ? earliestFailure(droppedMs, timers)
    : droppedMs - LONGEST_USUAL_DETECTION_MS;
  return (
    wasWatching(node, fromMs, droppedMs + 2 * TOLERANCE_MS, timeline) &&
    timeline.stalls.of(node, droppedMs, droppedMs).length === 0
  );
}
