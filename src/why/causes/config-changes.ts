// Turns edits of corosync.conf into faults. This runs before leftovers.ts, so that the changes of votes and links that
// an edit causes are not reported as faults of their own.
import { groupBy } from "../../groups.ts";
import { configEditText } from "../../state/cmap/config-edits.ts";
import { nodesOf, type Period, periodLengthMs } from "../periods.ts";
import { wasStartRecorded } from "../timeline/losses.ts";
import type { ConfigChange, Timeline } from "../timeline/timeline.ts";
import { ADMIN_STEP_GAP_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { KnownFaults } from "./consequences.ts";
import { createFaultWithCause } from "./decide.ts";
import { faultExtentOf } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { groupSimultaneous } from "./repeats.ts";

export function configChangeFaults({ faults, timeline }: KnownFaults): readonly Fault[] {
  const told = new Set(faults.all.flatMap(({ configChanges }) => configChanges));
  // The period of a change runs from the last read of the old configuration to the first read of the new one. If the
  // two reads are far apart, as after a long hang, the change cannot be dated and is skipped.
  const changes = timeline.configChanges.all.filter(
    (change) => !told.has(change) && periodLengthMs(change) < ADMIN_STEP_GAP_MS,
  );
  // First group the records that different nodes made of the same edit, and then group the edits that came with the
  // same reload.
  const edits = groupSimultaneous(
    changes,
    ({ edit }) => configEditText(edit),
    (first, next) => next.startMs < first.endMs + CROSS_NODE_SKEW_MS,
  );
  const reloads = groupBy(edits, (group) => `${group[0].startMs} ${nodesOf(group).join()}`);
  return [...reloads.values()].map((reload) => {
    const configChanges = reload.flat();
    const steps = configChanges.flatMap((change) => qdeviceStopsFor(change, timeline));
    const extent = { ...faultExtentOf([...configChanges, ...steps]), nodes: nodesOf(configChanges) };
    return { ...createFaultWithCause({ name: "config-changed", cause: "reconfigured" }, extent), configChanges };
  });
}

/**
 * If the edit removed the quorum device, returns the moments around the edit at which nodes lost the device's vote.
 * These are taken as the planned stops of corosync-qdevice. Both sides of the edit are searched, because pcs and crmsh
 * stop the daemon before they reload corosync.conf, and pvecm stops it afterwards.
 */
function qdeviceStopsFor({ nodes, edit, startMs, endMs }: ConfigChange, timeline: Timeline): readonly Period[] {
  if (edit.subject !== "qdevice" || edit.action !== "removed") return [];
  const fromMs = startMs - ADMIN_STEP_GAP_MS;
  return nodes
    .flatMap((node) => timeline.qdeviceLosses.of(node, startMs, endMs + ADMIN_STEP_GAP_MS))
    .filter((loss) => wasStartRecorded(loss) && loss.startMs > fromMs)
    .map((loss) => ({ nodes, startMs: loss.startMs, endMs: loss.startMs }));
}
