// Assigns downtimes to faults when their time is unknown, because the node's clock was paused or wrong.
import type { Cause } from "../../api/incidents.ts";
import { groupBy } from "../../groups.ts";
import { indexPeriods, type PeriodIndex } from "../periods.ts";
import { type Downtime, isHostReboot, hasKnownTime, type Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { isPartOfShutdown } from "./downtime-match.ts";
import { downtimeFault, evidenceForUndroppedNode } from "./downtime-rules.ts";
import type { Fault } from "./fault.ts";
import { downtimesWithoutFault, withLaterDowntimes } from "./history.ts";
import { extendUntilNodesReturn } from "./returns.ts";

interface UndatedDowntime extends Downtime {
  /**
   * The cause according to the node's own journal. It is undefined for a reboot whose shutdown the exporter did not
   * see.
   */
  readonly cause: Cause | undefined;
}

/**
 * Attaches each downtime of unknown time to the fault during which its node was absent. If there is no such fault, the
 * downtime becomes a fault of its own, with a guessed time.
 */
export function addUndatedDowntimes(faults: readonly Fault[], timeline: Timeline): readonly Fault[] {
  const index = indexPeriods(faults);
  const undated = groupBy(
    [...unassignedUndatedDowntimes(faults, timeline), ...pausesDuringOtherFaults(index, timeline)],
    (downtime) => faultOverlappingDowntime(downtime, index),
  );
  const guessed = (undated.get(undefined) ?? [])
    .map((downtime) => downtimeFault(evidenceForUndroppedNode(downtime, timeline)))
    .map((fault) => extendUntilNodesReturn({ ...fault, uncertainty: "undated" }, timeline));
  return [...faults.map((fault) => withLaterDowntimes(fault, undated.get(fault) ?? [])), ...guessed];
}

/** The downtimes that are reported as a part of a fault, but without a time. */
export function undatedDowntimesOfFault({ downtimes, uncertainty }: Fault): readonly UndatedDowntime[] {
  if (uncertainty === "undated") return [];
  return downtimes
    .filter((downtime) => !hasKnownTime(downtime))
    .map((downtime) => ({ ...downtime, cause: recordedCauseOf(downtime) }));
}

function recordedCauseOf({ kind, hasCrashed }: Downtime): Cause | undefined {
  if (kind === "rebooted") return undefined;
  if (kind !== "ended" || hasCrashed === undefined) return kind;
  return hasCrashed ? "crashed" : "stopped";
}

/**
 * Returns the downtimes without a known time. corosync's exit during a shutdown is left out, because the shutdown is
 * reported.
 */
function unassignedUndatedDowntimes(faults: readonly Fault[], timeline: Timeline): readonly Downtime[] {
  return downtimesWithoutFault(faults, timeline).filter(
    (downtime) => !hasKnownTime(downtime) && (isHostReboot(downtime) || !isPartOfShutdown(downtime, timeline)),
  );
}

/** Returns the pauses of unknown time that fell entirely within another fault, when the node had already been dropped. */
function pausesDuringOtherFaults(faults: PeriodIndex<Fault>, { undatedPauses }: Timeline): readonly Downtime[] {
  return undatedPauses.all
    .filter(({ isProven }) => isProven)
    .flatMap<Downtime>(({ node, nodes, startMs, endMs }) => {
      const around = faults.of(node, startMs, endMs);
      const isReported = around.some(({ uncertainty }) => uncertainty === "stood-still");
      const isOut = around.some(
        (fault) => fault.startMs < startMs + CROSS_NODE_SKEW_MS && fault.endMs > endMs - CROSS_NODE_SKEW_MS,
      );
      return isOut && !isReported ? { kind: "paused", node, nodes, startMs, endMs, isUndated: true } : [];
    });
}

/**
 * Returns the node's latest fault that was going on when the downtime is assumed to have begun. If there is none, it
 * returns the first fault during the downtime.
 */
function faultOverlappingDowntime({ node, startMs, endMs }: Downtime, faults: PeriodIndex<Fault>): Fault | undefined {
  return (
    faults.of(node, startMs, Math.min(startMs + RECORDING_LAG_MS, endMs)).at(-1) ?? faults.of(node, startMs, endMs)[0]
  );
}
