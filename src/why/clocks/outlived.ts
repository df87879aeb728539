// Finds shutdowns that the other journals contradict: they show the node running while it says that it was off. Its clock
// has then stood still before the shutdown, or corosync was started again without the exporter.
import { indexPeriods } from "../periods.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";
import { endsWithExit, isBootAfterStop, ringIdOf } from "./clues.ts";
import { timesLinked } from "./sightings.ts";
import { type DraftEntry, type Stretch, markUndated } from "./stretches.ts";

/**
 * Marks the time of a shutdown as unknown if other nodes saw the node running after it. The same goes for the events that
 * the node recorded since its last membership change.
 */
export function undateOutlivedShutdowns(
  journals: readonly (readonly Stretch[])[],
): void {
  const shutdowns = journals.flatMap(shutdownsIn);
  if (shutdowns.length === 0) return;
  const links = indexPeriods(journals.flat().flatMap(timesLinked));
  for (const { stretch, boot } of shutdowns) {
    const fromMs = stretch.endMs + RECORDING_LAG_MS;
    // Count only a link that came up and went down again. One that stayed up can belong to the next boot, in which
    // corosync may start before the exporter records the boot.
    const isOutlived = links
      .of(stretch.by, fromMs, boot.atMs)
      .some(({ startMs, endMs }) => startMs > fromMs && endMs < boot.atMs);
    if (!isOutlived) continue;
    const { entries } = stretch;
    const lastRing = entries.findLastIndex(
      (entry) => ringIdOf(entry) !== undefined,
    );
    markUndated([...entries.slice(lastRing + 1), boot]);
  }
}

interface Shutdown {
  /** The journal segment that ends with the shutdown. */
  readonly stretch: Stretch;
  /** The first entry of the next boot. */
  readonly boot: DraftEntry;
}

/** Returns the clean shutdowns for which the node's clock offset is known both before and after the reboot. */
function shutdownsIn(journal: readonly Stretch[]): readonly Shutdown[] {
  return journal.flatMap((stretch, index) => {
    const next = journal[index + 1];
    if (!stretch.isPlaced || next?.isPlaced !== true) return [];
    return isBootAfterStop(next.first) && endsWithExit(stretch.entries)
      ? { stretch, boot: next.first }
      : [];
  });
}
