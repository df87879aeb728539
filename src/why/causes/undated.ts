// Tells what happened at an unknown time, because the clock of the node stood still or was wrong.
import type { Cause } from "../../api/incidents.ts";
import { groupBy } from "../../groups.ts";
import { isPartOfShutdown } from "./departure.ts";
import type { Fault } from "./fault.ts";
import { outageFault, untold } from "./history.ts";
import { causeOfExit } from "./node-rules.ts";
import type { Outage } from "../timeline/observations.ts";
import { indexPeriods, type PeriodIndex } from "../periods.ts";
import { untilBack } from "./returns.ts";
import { isBoot, isDated, type Timeline } from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";

/** An undated outage becomes part of the fault that kept its node out. Without such a fault, its time is guessed. */
export function withUndated(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const index = indexPeriods(faults);
  const undated = groupBy(
    [...undatedOutages(faults, timeline), ...pausesWhileOut(index, timeline)],
    ({ node, startMs, endMs }) =>
      index.of(node, startMs, Math.min(startMs + JITTER_MS, endMs)).at(-1) ??
      index.of(node, startMs, endMs)[0],
  );
  const completed = faults.map((fault) => {
    const outages = undated.get(fault);
    if (outages === undefined) return fault;
    return {
      ...fault,
      outages: [...fault.outages, ...outages],
      boots: [...fault.boots, ...outages.filter(isBoot)],
    };
  });
  const guessed = (undated.get(undefined) ?? []).map((outage) =>
    untilBack({ ...outageFault(outage, timeline), doubt: "undated" }, timeline),
  );
  return [...completed, ...guessed];
}

export interface UndatedPart extends Outage {
  /** Missing for a boot after an unknown end. */
  readonly cause: Cause | undefined;
}

/** What is told as a part of a fault, without a time. */
export function undatedParts({
  outages,
  doubt,
}: Fault): readonly UndatedPart[] {
  if (doubt === "undated") return [];
  return outages
    .filter((outage) => !isDated(outage))
    .map((outage) => ({ ...outage, cause: recordedCause(outage) }));
}

function recordedCause(outage: Outage): Cause | undefined {
  const { kind } = outage;
  if (kind === "rebooted") return undefined;
  return kind === "ended" ? causeOfExit(outage) : kind;
}

/** A shutdown stands for the exit with which it began. */
function undatedOutages(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Outage[] {
  return untold(faults, timeline).filter(
    (outage) =>
      !isDated(outage) &&
      (isBoot(outage) || !isPartOfShutdown(outage, timeline)),
  );
}

/** Those for which nobody dropped the node, because one fault kept it out for long enough to hold the pause. */
function pausesWhileOut(
  faults: PeriodIndex<Fault>,
  { undatedPauses }: Timeline,
): readonly Outage[] {
  return undatedPauses.all
    .filter(({ isProven }) => isProven)
    .flatMap<Outage>(({ node, nodes, startMs, endMs }) => {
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
