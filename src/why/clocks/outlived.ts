// Finds shutdowns that the other journals contradict: they show the node running while it says that it was off. Its clock
// has then stood still before the shutdown, or corosync was started again without the exporter.
import { indexPeriods } from "../periods.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";
import { endsWithExit, isBootAfterStop, ringIdOf } from "./clues.ts";
import { timesLinked } from "./sightings.ts";
import { type DraftEntry, type Stretch, markUndated } from "./stretches.ts";

/** Marks such a shutdown as undated, together with what the node recorded since its last ring. */
export function undateOutlivedShutdowns(
  journals: readonly (readonly Stretch[])[],
): void {
  const shutdowns = journals.flatMap(shutdownsIn);
  if (shutdowns.length === 0) return;
  const links = indexPeriods(journals.flat().flatMap(timesLinked));
  for (const { stretch, boot } of shutdowns) {
    const fromMs = stretch.endMs + RECORDING_LAG_MS;
    // Only a link that went down again counts. In the next boot, corosync can start before the exporter records that boot.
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
  /** The stretch that the shutdown ended. */
  readonly stretch: Stretch;
  /** The first entry of the next boot. */
  readonly boot: DraftEntry;
}

/** The shutdowns whose beginning and end are on the cluster's clock. */
function shutdownsIn(journal: readonly Stretch[]): readonly Shutdown[] {
  return journal.flatMap((stretch, index) => {
    const next = journal[index + 1];
    if (!stretch.isPlaced || next?.isPlaced !== true) return [];
    return isBootAfterStop(next.first) && endsWithExit(stretch.entries)
      ? { stretch, boot: next.first }
      : [];
  });
}
