// Finds shutdowns whose recorded time must be wrong, because peers saw the node running at a time when, by its own
// journal, it was off. Either the node's clock stood still before the shutdown, or corosync was started again while the
// exporter was not running.
import { indexPeriods } from "../periods.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";
import { endsWithCorosyncExit, isBootAfterStop, ringIdOf } from "./clues.ts";
import { periodsWithLinkUp } from "./sightings.ts";
import { type AdjustableEntry, type JournalSegment, markUndated } from "./segments.ts";

/**
 * Marks a shutdown as undated if other nodes saw the node running after the recorded time. The events between the
 * node's last membership change and that shutdown are marked as undated too.
 */
export function markMisdatedShutdowns(journals: readonly (readonly JournalSegment[])[]): void {
  const shutdowns = journals.flatMap(shutdownsIn);
  if (shutdowns.length === 0) return;
  const links = indexPeriods(journals.flat().flatMap(periodsWithLinkUp));
  for (const { segment, boot } of shutdowns) {
    const fromMs = segment.endMs + RECORDING_LAG_MS;
    // A link that a peer saw come up after the shutdown shows that the node still ran, but only if the link went down
    // again before the next boot. A link that stayed up can belong to the next boot, in which corosync may start before
    // the exporter records the boot.
    const isOutlived = links
      .of(segment.by, fromMs, boot.atMs)
      .some(({ startMs, endMs }) => startMs > fromMs && endMs < boot.atMs);
    if (!isOutlived) continue;
    const { entries } = segment;
    const lastRing = entries.findLastIndex((entry) => ringIdOf(entry) !== undefined);
    markUndated([...entries.slice(lastRing + 1), boot]);
  }
}

interface Shutdown {
  /** The journal segment that ends with the shutdown. */
  readonly segment: JournalSegment;
  /** The first entry of the next boot. */
  readonly boot: AdjustableEntry;
}

/** Returns the clean shutdowns for which the node's clock offset is known both before and after the reboot. */
function shutdownsIn(journal: readonly JournalSegment[]): readonly Shutdown[] {
  return journal.flatMap((segment, index) => {
    const next = journal[index + 1];
    if (!segment.isPlaced || next?.isPlaced !== true) return [];
    return isBootAfterStop(next.first) && endsWithCorosyncExit(segment.entries) ? { segment, boot: next.first } : [];
  });
}
