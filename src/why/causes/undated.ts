// Tells what happened at an unknown time, because the clock of the node stood still or was wrong.
import type { Cause } from "../../api/incidents.ts";
import { groupBy } from "../../groups.ts";
import { isPartOfShutdown } from "./departure.ts";
import type { Fault } from "./fault.ts";
import { downtimeFault, untold } from "./history.ts";
import { causeOfExit } from "./node-rules.ts";
import type { Downtime } from "../timeline/observations.ts";
import { indexPeriods, type PeriodIndex } from "../periods.ts";
import { untilBack } from "./returns.ts";
import { isBoot, isDated, type Timeline } from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";

/** An undated downtime becomes part of the fault that kept its node out. Without such a fault, its time is guessed. */
export function withUndated(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const index = indexPeriods(faults);
  const undated = groupBy(
    [...undatedDowntimes(faults, timeline), ...pausesWhileOut(index, timeline)],
    ({ node, startMs, endMs }) =>
      index.of(node, startMs, Math.min(startMs + JITTER_MS, endMs)).at(-1) ??
      index.of(node, startMs, endMs)[0],
  );
  const completed = faults.map((fault) => {
    const downtimes = undated.get(fault);
    if (downtimes === undefined) return fault;
    return {
      ...fault,
      downtimes: [...fault.downtimes, ...downtimes],
      boots: [...fault.boots, ...downtimes.filter(isBoot)],
    };
  });
  const guessed = (undated.get(undefined) ?? []).map((downtime) =>
    untilBack(
      { ...downtimeFault(downtime, timeline), doubt: "undated" },
      timeline,
    ),
  );
  return [...completed, ...guessed];
}

export interface UndatedPart extends Downtime {
  /** Missing for a boot after an unknown end. */
  readonly cause: Cause | undefined;
}

/** What is told as a part of a fault, without a time. */
export function undatedParts({
  downtimes,
  doubt,
}: Fault): readonly UndatedPart[] {
  if (doubt === "undated") return [];
  return downtimes
    .filter((downtime) => !isDated(downtime))
    .map((downtime) => ({ ...downtime, cause: recordedCause(downtime) }));
}

function recordedCause(downtime: Downtime): Cause | undefined {
  const { kind } = downtime;
  if (kind === "rebooted") return undefined;
  return kind === "ended" ? causeOfExit(downtime) : kind;
}

/** A shutdown stands for the exit with which it began. */
function undatedDowntimes(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Downtime[] {
  return untold(faults, timeline).filter(
    (downtime) =>
      !isDated(downtime) &&
      (isBoot(downtime) || !isPartOfShutdown(downtime, timeline)),
  );
}

/** Those for which nobody dropped the node, because one fault kept it out for long enough to hold the pause. */
function pausesWhileOut(
  faults: PeriodIndex<Fault>,
  { undatedPauses }: Timeline,
): readonly Downtime[] {
  return undatedPauses.all
    .filter(({ isProven }) => isProven)
    .flatMap<Downtime>(({ node, nodes, startMs, endMs }) => {
      const around = faults.of(node, startMs, endMs);
      const isTold = around.some(({ doubt }) => doubt === "stood-still");
      const isOut = around.some(
        (fault) =>
          fault.startMs < startMs + TOLERANCE_MS &&
          fault.endMs > endMs - TOLERANCE_MS,
      );
      return isOut && !isTold
        ? { kind: "paused", node, nodes, startMs, endMs, isUndated: true }
        : [];
    });
}
