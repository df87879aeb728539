// Finds all faults. Each step takes what the steps before it have left unexplained, and none changes a cause.
import { indexPeriods } from "../periods.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { findBreakups } from "./breakups.ts";
import { withCircumstances } from "./circumstances.ts";
import type { Fault } from "./fault.ts";
import { withDowntimes } from "./history.ts";
import { leftoverSearches } from "./leftovers.ts";
import { missingNodeFaults } from "./missing-rules.ts";
import { networkFaults } from "./network-rules.ts";
import { joinRepeated, joinSimultaneous } from "./repeats.ts";
import { extendUntilNodesReturn } from "./returns.ts";
import { silentFaults } from "./silent-rules.ts";
import { stayedApartFaults } from "./stayed-apart.ts";
import { withUndated } from "./undated.ts";

export function findFaults(timeline: Timeline): readonly Fault[] {
  const breakups = findBreakups(timeline);
  const departures = breakups.flatMap((breakup) => breakup.departures);
  const withoutRecord = [
    ...breakups.flatMap((breakup) => networkFaults(breakup, timeline)),
    ...silentFaults(departures, timeline),
  ];
  const single = withDowntimes(withoutRecord, departures, timeline);
  const joined = joinRepeated(joinSimultaneous(single)).map((fault) =>
    extendUntilNodesReturn(fault, timeline),
  );
  let faults = withUndated(joined, timeline);
  for (const search of [
    stayedApartFaults,
    missingNodeFaults,
    ...leftoverSearches,
  ])
    faults = [...faults, ...search({ faults: indexPeriods(faults), timeline })];
  return withCircumstances(faults, timeline);
}
