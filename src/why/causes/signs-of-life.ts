// Looks for evidence that a dropped node was still running, which means that the network failed first. Such a node may
// never record dropping the others, because it can hang, be stopped or be fenced before its own timeouts run out.
import { pauseOverestimateMs } from "../clocks/timers.ts";
import { involvesNode, type Period } from "../periods.ts";
import { wereInDifferentPartitions } from "../timeline/lookups.ts";
import type { LossReport } from "../timeline/losses.ts";
import { isHangOrPause, type Timeline } from "../timeline/timeline.ts";
import { RESET_TIME_TOLERANCE_MS, RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { NodeDeparture } from "./departure.ts";
import { wasDownAround } from "./downtime-match.ts";

interface SignOfLifeCheck {
  readonly name: string;
  readonly holds: (departure: NodeDeparture, timeline: Timeline) => boolean;
}

const signOfLifeChecks: readonly SignOfLifeCheck[] = [
  { name: "saw-links-fail", holds: sawLinksFail },
  { name: "saw-token-loss", holds: sawTokenLoss },
  { name: "stayed-with-witness", holds: wasKeptByRunningPeer },
];

/**
 * Returns the name of the first check that shows that the departed node was still running, or undefined if none does.
 */
export function findSignOfLife(departure: NodeDeparture, timeline: Timeline): string | undefined {
  const { isInUndatedPause, downtime, token } = departure;
  // If the node went down without a token loss, its leave message reached the others, so the network had not failed.
  const hasLeftCleanly = downtime !== undefined && token === "kept";
  if (isInUndatedPause || hasLeftCleanly) return undefined;
  return signOfLifeChecks.find(({ holds }) => holds(departure, timeline))?.name;
}

/**
 * Whether the node itself recorded the failure of its links to every peer that dropped it. A node that is cut off
 * usually has time to record this, because knet notices a dead link long before corosync's timeouts run out.
 */
function sawLinksFail(departure: NodeDeparture, timeline: Timeline): boolean {
  const { node, drops, downtime } = departure;
  const untilMs = lastRecordBeforeFailureMs(departure);
  return drops.every(({ links, nodes }) => {
    if (links.kind !== "down") return false;
    const { reports, startMs, endMs } = links.lastFailure;
    const hasSeenIt = reports.some(({ by, atMs }) => by === node && atMs <= untilMs);
    const hadHealed = downtime !== undefined && endMs <= downtime.startMs;
    // A link also goes down when the node at either end does. If one of the two nodes had an unrelated downtime when
    // the link failed or afterwards, the link failure does not prove that the network failed.
    const hadEndFailed = otherDowntimes(departure, startMs, timeline).some((other) =>
      other.nodes.some((each) => nodes.includes(each)),
    );
    return hasSeenIt && !hadHealed && !hadEndFailed;
  });
}

/**
 * Whether the node recorded a token loss before it went down or was dropped. Such a record shows that the node was
 * still running after the network had failed. The failure of any other member also stops the token, so the record
 * counts only if no other failure explains it.
 */
function sawTokenLoss(departure: NodeDeparture, timeline: Timeline): boolean {
  const { node, downtime, isOnlyOne, droppedMs } = departure;
  // For a node that went down, a lost token proves nothing in two cases. If the downtime is a hang or pause, the node
  // missed the token because it was frozen. If other nodes were separated too, their failure may have stopped the
  // token.
  if (downtime && (isHangOrPause(downtime) || !isOnlyOne)) return false;
  const atMs = failureTimeMs(departure);
  const hasOtherNodeFailed = (lostMs: number) =>
    otherDowntimes(departure, lostMs, timeline).some(
      ({ startMs }) => startMs >= lostMs - RESET_TIME_TOLERANCE_MS && startMs < atMs,
    );
  const hasOtherLinkFailed = (lostMs: number) =>
    downtime !== undefined &&
    timeline.linkFailures
      .during(lostMs, droppedMs)
      .some(({ nodes, startMs }) => startMs > lostMs && !nodes.includes(node));
  return timeline.stalls
    .of(node, atMs, atMs)
    .some(({ isTokenLost, startMs }) => isTokenLost && !hasOtherNodeFailed(startMs) && !hasOtherLinkFailed(startMs));
}

/**
 * Whether a running peer dropped other nodes in this breakup, but kept `node` as a member. If so, `node` was still
 * running, in the partition of that peer.
 */
function wasKeptByRunningPeer(
  { node, drops, breakup, downtime, droppedMs }: NodeDeparture,
  timeline: Timeline,
): boolean {
  if (downtime) return false;
  // The peer must have kept `node` for at least `RECORDING_LAG_MS`. A peer can drop some nodes in one membership, and
  // drop `node` in the next one a moment later.
  const hasKeptNode = ({ by, atMs }: LossReport) =>
    !wereInDifferentPartitions(timeline, [by, node], atMs, atMs + RECORDING_LAG_MS);
  return breakup
    .flatMap(({ reports }) => reports)
    .some(
      (report) =>
        !drops.some(involvesNode(report.by)) && hasKeptNode(report) && !wasDownAround(report.by, droppedMs, timeline),
    );
}

/** Returns the start of the downtime that explains the departure, or the time of the drop if there is no downtime. */
function failureTimeMs({ downtime, droppedMs }: NodeDeparture): number {
  return downtime?.startMs ?? droppedMs;
}

/** Returns the latest timestamp that an event can have if the node recorded it before it failed. */
function lastRecordBeforeFailureMs({ downtime, droppedMs, timers }: NodeDeparture): number {
  if (downtime === undefined) return droppedMs + CROSS_NODE_SKEW_MS;
  return downtime.startMs + (downtime.kind === "paused" ? pauseOverestimateMs(timers) : 0);
}

/**
 * Returns the downtimes and undated pauses of all nodes between `fromMs` and the failure of this node, except the
 * downtime that explains this departure.
 */
function otherDowntimes(
  departure: NodeDeparture,
  fromMs: number,
  { downtimes, undatedPauses }: Timeline,
): readonly Period[] {
  const untilMs = failureTimeMs(departure);
  return [...downtimes.during(fromMs, untilMs), ...undatedPauses.during(fromMs, untilMs)].filter(
    (other) => other !== departure.downtime,
  );
}
