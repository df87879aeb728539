// Assigns undated downtimes to faults. A downtime is undated if it is unknown when it began, because the node's clock
// was paused or wrong.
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
 * Attaches each undated downtime to a fault of the same node that overlaps the downtime's guessed period. If there is
 * no such fault, the downtime becomes a fault of its own, with the uncertainty `undated`.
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

/**
 * Returns the undated downtimes that were attached to a fault, which are reported without saying when they happened.
 * The result is empty for a fault that was itself created from an undated downtime.
 */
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
 * Returns the undated downtimes that belong to no fault yet. If corosync exited as part of a shutdown of the host, the
 * exit is left out, because the shutdown is a downtime too and stands for both.
 */
function unassignedUndatedDowntimes(faults: readonly Fault[], timeline: Timeline): readonly Downtime[] {
  return downtimesWithoutFault(faults, timeline).filter(
    (downtime) => !hasKnownTime(downtime) && (isHostReboot(downtime) || !isPartOfShutdown(downtime, timeline)),
  );
}

/**
 * For an undated pause, only a range is known within which it happened. Returns, as downtimes, the proven pauses whose
 * whole range lies within a fault of the same node, so that the node was absent anyway. A pause that a `stood-still`
 * fault already reports is left out.
 */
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
