// Finds the times in which corosync ran on a node without quorum. A quorum loss of the timeline lasts until its node has
// quorum again, and so includes any time in which corosync did not run there.
import { indexPeriods, periodLengthMs, type Period, subtractPeriods } from "../periods.ts";
import { undatedPausesIn } from "../timeline/lookups.ts";
import { wasStartRecorded } from "../timeline/losses.ts";
import { type Downtime, hasKnownTime, isHangOrPause, type Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS, QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { certainlyDownSinceMs } from "./effects.ts";

/** One node ran without quorum. If the end is known only within limits, `endMs` is the later limit. */
export interface InquoratePeriod extends Period {
  /** Whether corosync was started again during a loss of quorum, so that it had no quorum to lose. */
  readonly isAfterStart: boolean;
  /** With `unknown`, the journal does not show what happened after `endMs`. */
  readonly end: "regained" | "exit" | "reset" | "ongoing" | "unknown";
  /** For how long the journal shows the node without quorum. */
  readonly leastMs: number;
  /** The longest possible duration, or Infinity if the journal sets no limit. */
  readonly mostMs: number;
  /** Whether this is the moment without quorum that the last nodes have when a whole cluster is stopped cleanly. */
  readonly isPartOfShutdown: boolean;
}

/**
 * On a sound network, a corosync that starts has quorum within the token timeout and this margin, which allows for a
 * slow host and for the start of corosync-qdevice.
 */
const START_MARGIN_MS = 10_000;

/** Splits a quorum loss at each stop of corosync. The first period is the loss itself. */
export function inquoratePeriodsOf(loss: Period, timeline: Timeline): readonly InquoratePeriod[] {
  const { nodes, startMs, endMs } = loss;
  const stops = nodes
    .flatMap((node) => timeline.downtimes.of(node, startMs, endMs))
    .filter((each) => !isHangOrPause(each) && each.endMs > startMs && each.startMs < endMs);
  const down = stops.map((stop) => ({ ...stop, startMs: certainlyDownSinceMs(stop) }));
  const runs = subtractPeriods(loss, down);
  const first = runs.find((run) => run.startMs === startMs) ?? { nodes, startMs, endMs: startMs };
  const { during } = indexPeriods(stops);
  const describe = (run: Period) => describeRun(run, run !== first, during(run.startMs, run.endMs), timeline);
  const lost = describe(first);
  // Every corosync starts without quorum, and the first nodes of a cluster that was shut down have to wait for the others.
  const isNormalStart = ({ end, leastMs, startMs }: InquoratePeriod) =>
    end !== "ongoing" && (lost.isPartOfShutdown || leastMs <= timeline.timersAt(startMs).tokenMs + START_MARGIN_MS);
  const restarted = runs.filter((run) => run !== first).map(describe);
  return [lost, ...restarted.filter((run) => !isNormalStart(run))];
}

/** Returns the time without quorum that a reset ended, if its node had lost quorum. */
export function inquorateUntilReset(reset: Downtime, timeline: Timeline): readonly InquoratePeriod[] {
  return timeline.quorumLosses
    .of(reset.node, reset.startMs, reset.startMs)
    .filter(wasStartRecorded)
    .flatMap((loss) => inquoratePeriodsOf(loss, timeline))
    .filter(({ end, endMs }) => end === "reset" && endMs === certainlyDownSinceMs(reset));
}

function describeRun(
  run: Period,
  isAfterStart: boolean,
  stops: readonly Downtime[],
  timeline: Timeline,
): InquoratePeriod {
  const { nodes } = run;
  const gaps = nodes.flatMap((node) => timeline.gaps.of(node, run.startMs - RECORDING_LAG_MS, run.endMs));
  const observed = subtractPeriods(run, [...gaps, ...stops]);
  const stop = stops.find((each) => each.endMs > run.startMs);
  const end = endOfRun(run, stop, gaps);
  // After a boot, corosync is known to run only from when the exporter has reached it.
  const startMs = isAfterStart ? (observed[0]?.startMs ?? run.startMs) : run.startMs;
  const period = { nodes, startMs, endMs: end === "unknown" ? (observed.at(-1)?.endMs ?? startMs) : run.endMs };
  const { leastMs, mostMs } = possibleDurationRange(period, timeline);
  const observedMs = observed.reduce((sum, part) => sum + periodLengthMs(part), 0);
  const beganInGap = !isAfterStart && gaps.some((gap) => gap.startMs < startMs);
  const followsStall = nodes.some((node) => timeline.stalls.of(node, startMs - QUORUM_LAG_MS, startMs).length > 0);
  return {
    ...period,
    isAfterStart,
    end,
    leastMs: Math.min(leastMs, observedMs),
    mostMs: end === "unknown" || beganInGap ? Infinity : mostMs,
    isPartOfShutdown: end === "exit" && stop?.hasCrashed !== true && mostMs < CROSS_NODE_SKEW_MS && !followsStall,
  };
}

function endOfRun({ endMs }: Period, stop: Downtime | undefined, gaps: readonly Period[]): InquoratePeriod["end"] {
  if (stop === undefined) {
    if (endMs < Infinity) return "regained";
    return gaps.some((gap) => gap.endMs === Infinity) ? "unknown" : "ongoing";
  }
  // The downtime of the kind `rebooted` begins when the exporter was stopped, and corosync may have run on.
  if (stop.kind === "rebooted" || !hasKnownTime(stop)) return "unknown";
  return stop.kind === "reset" ? "reset" : "exit";
}

/**
 * Returns the shortest and longest possible duration of a quorum loss. The two differ if the node's clock had a pause
 * whose length is known but whose start is not, because that pause may have been inside or outside the loss.
 */
export function possibleDurationRange(
  loss: Period,
  timeline: Timeline,
): { readonly leastMs: number; readonly mostMs: number } {
  const { startMs, endMs } = loss;
  let leastMs = periodLengthMs(loss);
  let mostMs = leastMs;
  for (const { assumedAtMs, lostMs } of undatedPausesIn(timeline, loss)) {
    if (assumedAtMs >= startMs && assumedAtMs < endMs) leastMs -= lostMs;
    else mostMs += lostMs;
  }
  return { leastMs, mostMs };
}
