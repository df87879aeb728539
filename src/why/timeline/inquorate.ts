// Finds the times in which corosync ran on a node without quorum. A quorum loss of the timeline lasts until its node has
// quorum again, and so includes any time in which corosync did not run there.
import type { Group } from "../../groups.ts";
import { earliestStartMs, indexPeriods, periodLengthMs, type Period, subtractPeriods, sumOf } from "../periods.ts";
import { CROSS_NODE_SKEW_MS, QUORUM_LAG_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { hadQuorum, runStateOf, undatedPausesIn, withoutLaterNodes } from "./lookups.ts";
import { type LossPeriod, wasStartRecorded } from "./losses.ts";
import {
  certainlyDownSinceMs,
  type Downtime,
  hasKnownTime,
  isHangOrPause,
  isHostReboot,
  type Timeline,
} from "./timeline.ts";

/** A quorum loss of the timeline that is worth telling, with the parts of it in which corosync ran. */
export interface ReportedLoss extends Period {
  readonly parts: Group<InquoratePeriod>;
}

/** One node ran without quorum. If the end is known only within limits, `endMs` is the later limit. */
export interface InquoratePeriod extends Period {
  /**
   * With `start`, corosync was started, so that it had no quorum to lose. With `unknown`, the journal does not show what
   * happened before `startMs`.
   */
  readonly begin: "loss" | "start" | "unknown";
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
/** The first nodes of a cold start wait for the others. A longer wait than this is told, because it can have paged. */
const COLD_START_MS = 60_000;

/** Splits a quorum loss at each stop of corosync. Returns nothing if the node only waited as it does after any start. */
export function reportedLossOf(loss: LossPeriod, timeline: Timeline): readonly ReportedLoss[] {
  // A loss that is open from the beginning of time is only assumed, because the journal begins with its end.
  if (loss.startMs === 0) return [];
  const runs = splitAtStops(loss, timeline);
  const lost = runs.filter(({ begin }) => begin === "loss");
  // A host that shuts down stops corosync-qdevice first. The moment without quorum after that has no recorded beginning.
  const waits = runs
    .filter(({ begin, isPartOfShutdown }) => begin === "start" || (begin === "unknown" && !isPartOfShutdown))
    .filter((wait) => wait.end === "ongoing" || !isAssumedFromBoot(wait, timeline));
  const mayBeColdStart = lost.every(({ isPartOfShutdown }) => isPartOfShutdown);
  const [first, ...others] = isUsualStart(waits, mayBeColdStart, timeline) ? lost : [...lost, ...waits];
  return first ? [{ nodes: loss.nodes, startMs: loss.startMs, endMs: loss.endMs, parts: [first, ...others] }] : [];
}

function splitAtStops(loss: LossPeriod, timeline: Timeline): readonly InquoratePeriod[] {
  const { nodes, startMs, endMs } = loss;
  const stops = stopsOf(loss, timeline).filter((each) => each.endMs > startMs && each.startMs < endMs);
  const down = stops.map((stop) => ({ ...stop, startMs: certainlyDownSinceMs(stop) }));
  const runs = subtractPeriods(loss, down);
  const first = runs.find((run) => run.startMs === startMs) ?? { nodes, startMs, endMs: startMs };
  const { during } = indexPeriods(stops);
  return [first, ...runs.filter((run) => run !== first)].map((run) =>
    describeRun(run, run === first ? beginOfLoss(loss, timeline) : "start", during(run.startMs, run.endMs), timeline),
  );
}

function stopsOf({ nodes, startMs, endMs }: Period, { downtimes }: Timeline): readonly Downtime[] {
  return nodes.flatMap((node) => downtimes.of(node, startMs, endMs)).filter((each) => !isHangOrPause(each));
}

/**
 * If a node was found without quorum, corosync had either just been started, or had lost quorum while the exporter was
 * not watching. It counts as started only if the journal shows that it was down just before.
 */
function beginOfLoss(loss: LossPeriod, timeline: Timeline): InquoratePeriod["begin"] {
  if (wasStartRecorded(loss)) return "loss";
  const { nodes, startMs } = loss;
  const gaps = nodes.flatMap((node) => timeline.gaps.of(node, startMs - RECORDING_LAG_MS, startMs));
  const unobserved = { nodes, startMs: earliestStartMs([loss, ...gaps]) - RECORDING_LAG_MS, endMs: startMs };
  return stopsOf(unobserved, timeline).some((stop) => stop.startMs < startMs) ? "start" : "unknown";
}

/** An old journal does not show when corosync was started after a boot, so it may not have run at all in this time. */
function isAssumedFromBoot({ nodes, startMs }: Period, { downtimes, recordingStarts }: Timeline): boolean {
  return nodes.some((node) => !recordingStarts.has(node) && downtimes.of(node, startMs, startMs).some(isHostReboot));
}

/** Whether these waits of one node together took no longer than a start does. */
function isUsualStart(waits: readonly InquoratePeriod[], mayBeColdStart: boolean, timeline: Timeline): boolean {
  const [first] = waits;
  if (first === undefined) return true;
  const lengthMs = sumOf(waits, ({ leastMs }) => leastMs);
  if (lengthMs > COLD_START_MS || waits.some(({ end }) => end === "ongoing")) return false;
  const joinMs = timeline.timersAt(first.startMs).tokenMs + START_MARGIN_MS;
  if (lengthMs <= joinMs) return true;
  // If the cluster had quorum just before a wait, corosync was only restarted.
  return mayBeColdStart && waits.every(({ startMs }) => wasClusterDown(startMs - joinMs, timeline));
}

/** Whether corosync ran on no node at this time, except on those that had just started and were waiting too. */
function wasClusterDown(atMs: number, timeline: Timeline): boolean {
  return withoutLaterNodes(timeline, timeline.answering, atMs).every(
    (node) => !hadQuorum(timeline, node, atMs) && runStateOf(timeline, node, atMs - COLD_START_MS, atMs) !== "ran",
  );
}

function describeRun(
  run: Period,
  begin: InquoratePeriod["begin"],
  stops: readonly Downtime[],
  timeline: Timeline,
): InquoratePeriod {
  const { nodes } = run;
  const gaps = nodes.flatMap((node) => timeline.gaps.of(node, run.startMs - RECORDING_LAG_MS, run.endMs));
  const observed = subtractPeriods(run, [...gaps, ...stops]);
  const stop = stops.find((each) => each.endMs > run.startMs);
  const end = endOfRun(run, stop, gaps);
  // After a boot, corosync is known to run only from when the exporter has reached it.
  const startMs = begin === "loss" ? run.startMs : (observed[0]?.startMs ?? run.startMs);
  const period = { nodes, startMs, endMs: end === "unknown" ? (observed.at(-1)?.endMs ?? startMs) : run.endMs };
  const { leastMs, mostMs } = possibleDurationRange(period, timeline);
  const observedMs = sumOf(observed, periodLengthMs);
  const beganInGap = begin === "unknown" || (begin === "loss" && gaps.some((gap) => gap.startMs < startMs));
  const followsStall = nodes.some((node) => timeline.stalls.of(node, startMs - QUORUM_LAG_MS, startMs).length > 0);
  return {
    ...period,
    begin,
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
