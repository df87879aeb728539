// Looks for evidence that a dropped node was still running, which means that the network failed first. Such a node may
// never record dropping the others, because it can hang, be stopped or be fenced before its own timeouts run out.
import { pauseExcessMs } from "../clocks/timers.ts";
import { concerns, type Period } from "../periods.ts";
import { wereApart } from "../timeline/lookups.ts";
import type { LossReport } from "../timeline/losses.ts";
import { isFreeze, type Timeline } from "../timeline/timeline.ts";
import { LAST_SIGN_MS, RECORDING_LAG_MS, SKEW_MS } from "../tolerances.ts";
import type { Departure } from "./departure.ts";
import { wasDownAround } from "./downtime-match.ts";

interface SignOfLife {
  readonly name: string;
  readonly holds: (departure: Departure, timeline: Timeline) => boolean;
}

const signs: readonly SignOfLife[] = [
  { name: "saw-links-fail", holds: sawLinksFail },
  { name: "saw-token-loss", holds: sawTokenLoss },
  { name: "stayed-with-witness", holds: stayedWithWitness },
];

/** The name of the first sign that shows that the node was running. */
export function signOfLife(
  departure: Departure,
  timeline: Timeline,
): string | undefined {
  const { isInUndatedPause, downtime, token } = departure;
  // If the node went down without a token loss, its leave message reached the others, so the network had not failed.
  const hasLeftCleanly = downtime !== undefined && token === "kept";
  if (isInUndatedPause || hasLeftCleanly) return undefined;
  return signs.find(({ holds }) => holds(departure, timeline))?.name;
}

/** Whether the node saw its links fail to all nodes that dropped it. knet notices that long before corosync drops a node. */
function sawLinksFail(departure: Departure, timeline: Timeline): boolean {
  const { node, drops, downtime } = departure;
  const untilMs = lastRecordMs(departure);
  return drops.every(({ links, nodes }) => {
    if (links.kind !== "down") return false;
    const { reports, startMs, endMs } = links.lastFailure;
    const hasSeenIt = reports.some(
      ({ by, atMs }) => by === node && atMs <= untilMs,
    );
    const hadHealed = downtime !== undefined && endMs <= downtime.startMs;
    // The link failure is no evidence against the network if one of its two nodes had another downtime at that time.
    const hadEndFailed = otherDowntimes(departure, startMs, timeline).some(
      (other) => other.nodes.some((each) => nodes.includes(each)),
    );
    return hasSeenIt && !hadHealed && !hadEndFailed;
  });
}

/**
 * Whether the node had recorded a token loss before it went down or was dropped, which shows that it outlived the network
 * failure. Any failing member stops the token, so this counts only if no other failure explains the loss.
 */
function sawTokenLoss(departure: Departure, timeline: Timeline): boolean {
  const { node, downtime, isOnlyOne, droppedMs } = departure;
  // A lost token is no sign of life if the node was frozen, or if other nodes were separated too: either would explain
  // the loss.
  if (downtime && (isFreeze(downtime) || !isOnlyOne)) return false;
  const atMs = failureMs(departure);
  const hasOtherNodeFailed = (lostMs: number) =>
    otherDowntimes(departure, lostMs, timeline).some(
      ({ startMs }) => startMs >= lostMs - LAST_SIGN_MS && startMs < atMs,
    );
  const hasOtherLinkFailed = (lostMs: number) =>
    downtime !== undefined &&
    timeline.linkFailures
      .during(lostMs, droppedMs)
      .some(({ nodes, startMs }) => startMs > lostMs && !nodes.includes(node));
  return timeline.stalls
    .of(node, atMs, atMs)
    .some(
      ({ isTokenLost, startMs }) =>
        isTokenLost &&
        !hasOtherNodeFailed(startMs) &&
        !hasOtherLinkFailed(startMs),
    );
}

/** Whether a running node dropped other nodes but kept this one, which shows that this one ran in the same partition. */
function stayedWithWitness(
  { node, drops, breakup, downtime, droppedMs }: Departure,
  timeline: Timeline,
): boolean {
  if (downtime) return false;
  // Require that the peer kept this node for a while, because it may drop it a moment later in its next membership.
  const hasKeptNode = ({ by, atMs }: LossReport) =>
    !wereApart(timeline, [by, node], atMs, atMs + RECORDING_LAG_MS);
  return breakup
    .flatMap(({ reports }) => reports)
    .some(
      (report) =>
        !drops.some(concerns(report.by)) &&
        hasKeptNode(report) &&
        !wasDownAround(report.by, droppedMs, timeline),
    );
}

/** When the node went down, or else when it was dropped. */
function failureMs({ downtime, droppedMs }: Departure): number {
  return downtime?.startMs ?? droppedMs;
}

/** Returns the latest timestamp that an event can have if the node recorded it before it failed. */
function lastRecordMs({ downtime, droppedMs, timers }: Departure): number {
  if (downtime === undefined) return droppedMs + SKEW_MS;
  return (
    downtime.startMs + (downtime.kind === "paused" ? pauseExcessMs(timers) : 0)
  );
}

/** The downtimes of all nodes from a given time until this node failed. */
function otherDowntimes(
  departure: Departure,
  fromMs: number,
  { downtimes, undatedPauses }: Timeline,
): readonly Period[] {
  const untilMs = failureMs(departure);
  return [
    ...downtimes.during(fromMs, untilMs),
    ...undatedPauses.during(fromMs, untilMs),
  ].filter((other) => other !== departure.downtime);
}
