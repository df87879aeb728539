// The evidence about one node that others dropped, which node-rules.ts judges.
import type { Report } from "./clocks.ts";
import { lastTokenBefore } from "./fault.ts";
import { isReportedBy } from "./losses.ts";
import type { Outage } from "./observations.ts";
import { concerns, lengthOf } from "./periods.ts";
import type { NodeId } from "./records.ts";
import { isFreeze, type Separation, type Timeline } from "./timeline.ts";
import {
  JITTER_MS,
  LAST_SIGN_MS,
  type Timers,
  TOLERANCE_MS,
} from "./timers.ts";

/** A little more than token + consensus as cloud providers recommend them. */
const LONGEST_USUAL_DETECTION_MS = 75_000;

export interface Departure {
  readonly node: NodeId;
  /** When it was first dropped. */
  readonly droppedMs: number;
  readonly timers: Timers;
  /** The separations that only the others recorded. */
  readonly drops: readonly Separation[];
  /** Whether nobody else was separated at that time. */
  readonly isOnlyOne: boolean;
  /** What the others saw of the token before. A clean stop does not cost it. */
  readonly token: "lost" | "kept" | "unknown";
  /** What it recorded about itself, if that explains why it was dropped. */
  readonly outage: Outage | undefined;
}

/**
 * Undefined if the node was running, so that the network is to blame.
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
  const drops = lostByOthers.filter((each) => !isReportedBy(each, node));
  const [first] = drops;
  const lostMostOfThem = 2 * drops.length < lostByOthers.length;
  if (first === undefined || lostMostOfThem) return undefined;

  const timers = timeline.timersAt(first.startMs);
  const departure: Departure = {
    node,
    droppedMs: first.startMs,
    timers,
    drops,
    isOnlyOne: drops.length === separations.length,
    token: tokenBefore(drops, timeline),
    outage: decidingOutage(node, first, timeline),
  };
  const wasRunning = departure.outage
    ? sawFailureFirst(departure, departure.outage, timeline)
    : wasStillSeen(departure, separations, timeline) ||
      wasWatched(departure, timeline);
  return wasRunning ? undefined : departure;
}

function tokenBefore(
  drops: readonly Separation[],
  timeline: Timeline,
): Departure["token"] {
  if (lastTokenBefore(drops, timeline) !== undefined) return "lost";
  const hasWatched = ({ by, atMs }: Report) => {
    const fromMs = earliestFailure(atMs, timeline.timersAt(atMs));
    const sinceMs = timeline.watchingTokenSinceMs.get(by) ?? Infinity;
    return (
      sinceMs < atMs &&
      timeline.gaps.of(by, fromMs, atMs).length === 0 &&
      timeline.outages.of(by, fromMs, atMs).length === 0
    );
  };
  return drops.some(({ reports }) => reports.some(hasWatched))
    ? "kept"
    : "unknown";
}

/** The outages of a node that can have made the others drop it at that time. */
export function outagesAround(
  node: NodeId,
  atMs: number,
  timeline: Timeline,
  firstSignMs = atMs,
): readonly Outage[] {
  const fromMs = earliestFailure(firstSignMs, timeline.timersAt(atMs));
  return (
    timeline.outages
      .of(node, fromMs, atMs + 2 * TOLERANCE_MS)
      // An exporter that was stopped long before does not prove a shutdown.
      .filter(({ kind, startMs }) => kind !== "shut-down" || startMs > fromMs)
  );
}

function earliestFailure(droppedMs: number, { detectionMs }: Timers): number {
  return droppedMs - detectionMs - TOLERANCE_MS;
}

/** What came first, unless that was only the first step of a shutdown. */
function decidingOutage(
  node: NodeId,
  drop: Separation,
  timeline: Timeline,
): Outage | undefined {
  const { startMs, links } = drop;
  // The timeouts may be longer than assumed. Then the links, which fail sooner, tell how far to look back.
  const firstSignMs =
    links.kind === "down" && !timeline.timersAt(startMs).areKnown
      ? Math.min(links.downMs, startMs)
      : startMs;
  const outages = outagesAround(node, startMs, timeline, firstSignMs).filter(
    (outage) => canExplain(outage, node, drop, timeline),
  );
  const [first] = outages;
  if (first === undefined) return undefined;
  const shutdown = outages.find(
    ({ kind, startMs }) =>
      kind === "shut-down" && startMs < first.startMs + LAST_SIGN_MS,
  );
  return shutdown ?? first;
}

function canExplain(
  outage: Outage,
  node: NodeId,
  drop: Separation,
  timeline: Timeline,
): boolean {
  const { tokenMs, detectionMs } = timeline.timersAt(drop.startMs);
  const wasOver = outage.endMs < drop.startMs;
  if (wasOver && outage.startMs < drop.togetherSinceMs) return false;
  if (wasOver && isFreeze(outage) && lengthOf(outage) < tokenMs / 2 - JITTER_MS)
    return false;
  if (outage.kind !== "paused") return true;
  // After a pause a node rejoins as soon as it can, unless something else has failed.
  const isBackSoon = outagesAround(node, drop.endMs, timeline).length > 0;
  return isBackSoon || lengthOf(outage) > detectionMs + LAST_SIGN_MS;
}

/** With long timeouts, a node that was cut off can be reset or stopped before it has dropped anybody itself. */
function sawFailureFirst(
  { node, drops, isOnlyOne }: Departure,
  outage: Outage,
  { stalls }: Timeline,
): boolean {
  if (isFreeze(outage)) return false;
  const sawLinksFail = drops.every(
    ({ links }) =>
      links.kind === "down" &&
      links.seenBy.includes(node) &&
      links.downMs <= outage.startMs,
  );
  const sawTokenFail = stalls
    .of(node, outage.startMs, outage.startMs)
    .some(({ isTokenLost }) => isTokenLost);
  return isOnlyOne && (sawLinksFail || sawTokenFail);
}

/** Whether a running node that dropped others did not drop this one. */
function wasStillSeen(
  { drops, droppedMs }: Departure,
  separations: readonly Separation[],
  timeline: Timeline,
): boolean {
  return timeline.answering.some(
    (witness) =>
      !drops.some(concerns(witness)) &&
      separations.some((each) => isReportedBy(each, witness)) &&
      outagesAround(witness, droppedMs, timeline).length === 0,
  );
}

/** Whether its exporter ran all the time, and recorded nothing about corosync. */
function wasWatched(
  { node, droppedMs, timers }: Departure,
  timeline: Timeline,
): boolean {
  const { gaps } = timeline;
  const recordsOutages = timeline.recordingOutages.has(node);
  // With longer timeouts than assumed, the failure was earlier.
  const fromMs = timers.areKnown
    ? earliestFailure(droppedMs, timers)
    : droppedMs - LONGEST_USUAL_DETECTION_MS;
  const untilMs = droppedMs + 2 * TOLERANCE_MS;
  return (
    recordsOutages &&
    gaps.of(node, fromMs, untilMs).length === 0 &&
    timeline.outages.of(node, fromMs, untilMs).length === 0
  );
}
