// Tells what happened at an unknown time, because the clock of the node stood still or was wrong.
import { groupBy } from "../groups.ts";
import type { Fault } from "./fault.ts";
import { outageFault, untold } from "./history.ts";
import { indexPeriods } from "./periods.ts";
import { untilBack } from "./returns.ts";
import { isBoot, isDated, type Timeline } from "./timeline.ts";
import { JITTER_MS } from "./timers.ts";

/** An undated outage becomes part of the fault that kept its node out. Without such a fault, its time is guessed. */
export function withUndated(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const index = indexPeriods(faults);
  const undated = groupBy(
    untold(faults, timeline).filter((outage) => !isDated(outage)),
    ({ node, startMs, endMs }) =>
      index.of(node, startMs, startMs + JITTER_MS).at(-1) ??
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
