// Finds all faults, in several steps. Each step looks at the observations that the earlier steps have left unexplained.
// No step changes the cause of a fault that was found earlier.
import { indexPeriods } from "../periods.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { findMembershipBreakups } from "./breakups.ts";
import { configChangeFaults } from "./config-changes.ts";
import { addDegradations } from "./degradations.ts";
import type { Fault } from "./fault.ts";
import { addDowntimeFaults } from "./history.ts";
import { findersOfUnexplainedFaults } from "./leftovers.ts";
import { missingNodeFaults } from "./missing-rules.ts";
import { networkFaults } from "./network-rules.ts";
import { recordedRemovals } from "./removal.ts";
import { mergeRepeatedFaults, mergeSimultaneousFaults } from "./repeats.ts";
import { extendUntilNodesReturn } from "./returns.ts";
import { unexplainedDropFaults } from "./silent-rules.ts";
import { failedToRejoinFaults } from "./stayed-apart.ts";
import { addUndatedDowntimes } from "./undated.ts";

export function findFaults(timeline: Timeline): readonly Fault[] {
  const breakups = findMembershipBreakups(timeline);
  const departures = breakups.flatMap((breakup) => breakup.departures);
  const withoutRecord = [
    ...breakups.flatMap((breakup) => networkFaults(breakup, timeline)),
    ...unexplainedDropFaults(departures, timeline),
  ];
  const single = addDowntimeFaults(withoutRecord, departures, timeline);
  const joined = mergeRepeatedFaults(mergeSimultaneousFaults(single)).map((fault) =>
    extendUntilNodesReturn(fault, timeline),
  );
  let faults = addUndatedDowntimes(joined, timeline).map((fault) =>
    fault.cause === "removed" ? { ...fault, configChanges: recordedRemovals(fault, timeline) } : fault,
  );
  for (const search of [failedToRejoinFaults, missingNodeFaults, configChangeFaults, ...findersOfUnexplainedFaults])
    faults = [...faults, ...search({ faults: indexPeriods(faults), timeline })];
  return addDegradations(faults, timeline);
}
