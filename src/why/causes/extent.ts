// The extent of a fault: its nodes, its times and the observations that it explains. The extent is worked out first,
// and the cause is decided afterwards.
import type { Group } from "../../groups.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { pauseOverestimateMs, type TotemTimers } from "../clocks/timers.ts";
import { commonNodes, earliestStartMs, latestEndMs, maxOf, minOf, nodesOf, type Period } from "../periods.ts";
import { estimateLinkFailureTime } from "../timeline/links.ts";
import { wasStartRecordedBy, type LossPeriod } from "../timeline/losses.ts";
import type { Downtime, NodePairSeparation, Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";

/**
 * The nodes, times and observations of a fault. `startMs` is when the failure really happened, which can be a minute
 * before `noticedMs`.
 */
export interface FaultExtent extends Period {
  /** When the fault was first recorded, which is usually when its nodes were dropped. */
  readonly noticedMs: number;
  /**
   * The latest time at which any node recorded the fault beginning. For a recurring fault, that is its last occurrence.
   */
  readonly lastNoticedMs: number;
  /** The number of known occurrences. It is 1 unless the fault recurred soon after it had ended. */
  readonly times: number;
  /** How long the fault must have blocked the cluster, judging by corosync's timeouts. 0 if that is not known. */
  readonly blockedMs: number;
  /** The numbers of the links that failed, if any. */
  readonly links: readonly number[];
  readonly separations: readonly NodePairSeparation[];
  /** The downtimes that are part of this fault. No downtime belongs to more than one fault. */
  readonly downtimes: readonly Downtime[];
  /** The reboots and resets that followed the fault before the node had rejoined. */
  readonly boots: readonly Downtime[];
}

/** The exporter reports a hang only after it has waited this long for an answer. */
const HANG_DETECTION_DELAY_MS = 3_000;

export function faultExtentOf(periods: readonly Period[]): FaultExtent {
  const startMs = earliestStartMs(periods);
  return {
    nodes: commonNodes(periods),
    startMs,
    endMs: latestEndMs(periods),
    noticedMs: startMs,
    lastNoticedMs: maxOf(periods, (period) => period.startMs),
    times: 1,
    blockedMs: 0,
    links: [],
    separations: [],
    downtimes: [],
    boots: [],
  };
}

/**
 * Returns the nodes and times of failures that may have been flapping. Both nodes of a pair report each flap, so `times`
 * counts only one node's reports.
 */
export function extentWithFlapCount(losses: readonly (Period & Pick<LossPeriod, "reports">)[]): FaultExtent {
  return {
    ...faultExtentOf(losses),
    lastNoticedMs: maxOf(losses, ({ reports }) => maxOf(reports, ({ atMs }) => atMs)),
    times: maxOf(losses, ({ reports }) => reports.filter(({ by }) => by === reports[0]?.by).length),
  };
}

/** The extent of a fault whose nodes were dropped as soon as it happened. */
export function extentOfImmediateDrop(separations: readonly NodePairSeparation[]): FaultExtent {
  return { ...extentWithFlapCount(separations), separations };
}

/**
 * Returns the extent of a fault whose nodes were dropped only when corosync's timeouts ran out. The failure happened
 * before the drop, so the fault normally starts when the token was last seen.
 */
export function extentOfDropByTimeout(separations: readonly NodePairSeparation[], timeline: Timeline): FaultExtent {
  const extent = extentOfImmediateDrop(separations);
  const { noticedMs } = extent;
  const timers = timeline.timersAt(noticedMs);
  const { areKnown, detectionMs } = timers;
  const lastTokenMs = lastTokenTimeMs(separations, timeline) ?? noticedMs - (areKnown ? detectionMs : 0);
  const linksDownMs = minOf(separations, ({ links }) => (links.kind === "down" ? links.downMs : Infinity));
  const linksUpMs = minOf(separations, ({ links }) => (links.kind === "down" && areKnown ? links.lastUpMs : -Infinity));
  const linkFailure = estimateLinkFailureTime(linksUpMs, timers);
  // If the links still worked after the token was last seen, an earlier fault stopped the token. Then date this fault by
  // the link failure instead.
  const failedMs = linkFailure && linkFailure.earliestMs > lastTokenMs ? linkFailure.likelyMs : lastTokenMs;
  return { ...extent, startMs: Math.min(failedMs, linksDownMs), blockedMs: noticedMs - lastTokenMs };
}

/**
 * Returns when the token was last seen before the separations, according to the nodes that recorded the drops. Returns
 * undefined if none of these nodes recorded a token loss at that time.
 */
export function lastTokenTimeMs(separations: readonly NodePairSeparation[], { stalls }: Timeline): number | undefined {
  const atMs = earliestStartMs(separations);
  const lost = stalls
    .during(atMs - RECORDING_LAG_MS, atMs)
    .filter(
      ({ isTokenLost, nodes }) =>
        isTokenLost && nodes.some((node) => separations.some((each) => wasStartRecordedBy(each, node))),
    );
  return lost.length === 0 ? undefined : maxOf(lost, ({ startMs }) => startMs);
}

/**
 * Estimates when a downtime began. For a reset, hang or pause, the node's own journal gives only a range of possible
 * starts. The result is then the time in that range that is closest to `seenByOthersMs`, the time of the failure
 * according to the other nodes.
 */
export function estimateDowntimeStartMs(
  { kind, startMs }: Downtime,
  seenByOthersMs: number | undefined,
  timers: TotemTimers,
): number {
  const within = (fromMs: number, untilMs: number) =>
    Math.round(Math.min(Math.max(seenByOthersMs ?? startMs, fromMs), untilMs));
  switch (kind) {
    case "ended":
    case "shut-down":
      return startMs;
    case "rebooted":
      return seenByOthersMs ?? startMs;
    case "reset":
      return within(startMs, startMs + SAVE_INTERVAL_MS);
    case "hung":
      return within(startMs - HANG_DETECTION_DELAY_MS, startMs);
    case "paused":
      return within(startMs, startMs + pauseOverestimateMs(timers));
  }
}

/** Combines several extents into one. `group` must be sorted by `startMs`. */
export function mergeFaultExtents(group: Group<FaultExtent>): FaultExtent {
  const [{ startMs, times, links }] = group;
  return {
    nodes: nodesOf(group),
    startMs,
    endMs: latestEndMs(group),
    noticedMs: minOf(group, ({ noticedMs }) => noticedMs),
    lastNoticedMs: maxOf(group, ({ lastNoticedMs }) => lastNoticedMs),
    times,
    blockedMs: maxOf(group, ({ blockedMs }) => blockedMs),
    links,
    separations: group.flatMap(({ separations }) => separations),
    downtimes: group.flatMap(({ downtimes }) => downtimes),
    boots: group.flatMap(({ boots }) => boots),
  };
}
