// Finds shutdowns that the other journals contradict: they show the node running while it says that it was off. Its clock
// has then stood still before the shutdown, or corosync was started again without the exporter.
import { getOrAdd, indexPeriods, type Period } from "../periods.ts";
import { type Draft, type Stretch, undate } from "./stretches.ts";
import { JITTER_MS } from "./timers.ts";

/** Takes away the times of such a shutdown, and of what the node recorded since its last ring. */
export function undateOutlivedShutdowns(
  journals: readonly (readonly Stretch[])[],
): void {
  const shutdowns = journals.flatMap(shutdownsIn);
  if (shutdowns.length === 0) return;
  const links = indexPeriods(journals.flat().flatMap(timesLinked));
  for (const { stretch, boot } of shutdowns) {
    const fromMs = stretch.endMs + JITTER_MS;
    // A link that stays up can be of the next boot, in which corosync may start before the exporter.
    const isOutlived = links
      .of(stretch.by, fromMs, boot.atMs)
      .some(({ startMs, endMs }) => startMs > fromMs && endMs < boot.atMs);
    if (!isOutlived) continue;
    const { entries } = stretch;
    const lastRing = entries.findLastIndex(({ change }) => "ringId" in change);
    undate([...entries.slice(lastRing + 1), boot]);
  }
}

interface Shutdown {
  /** The boot that it ended. */
  readonly stretch: Stretch;
  /** The first entry of the next one. */
  readonly boot: Draft;
}

/** Those whose beginning and end are on the cluster's clock. */
function shutdownsIn(journal: readonly Stretch[]): readonly Shutdown[] {
  return journal.flatMap((stretch, index) => {
    const next = journal[index + 1];
    if (!stretch.isPlaced || next?.isPlaced !== true) return [];
    const { change } = next.first;
    const wasStopped = change.kind === "host-booted" && change.wasStopped;
    return wasStopped && endsWithoutCorosync(stretch)
      ? { stretch, boot: next.first }
      : [];
  });
}

function endsWithoutCorosync({ entries }: Stretch): boolean {
  const last = entries.findLast(
    ({ change }) =>
      change.kind === "corosync-lost" || change.kind === "corosync-back",
  )?.change;
  return last?.kind === "corosync-lost" && last.code !== "TIMEOUT";
}

/** From when a link to a node was last read as down until it was read as down again. */
function timesLinked({ entries, isPlaced }: Stretch): readonly Period[] {
  if (!isPlaced) return [];
  const times: Period[] = [];
  const upSince = new Map<number, Map<number, number>>();
  for (const { change, atMs, sinceMs = atMs } of entries) {
    if (change.kind !== "link-up" && change.kind !== "link-down") continue;
    const { link, nodeId } = change;
    const byNode = getOrAdd(upSince, link, () => new Map<number, number>());
    const startMs = byNode.get(nodeId);
    if (change.kind === "link-up") byNode.set(nodeId, sinceMs);
    else if (startMs !== undefined)
      times.push({ nodes: [nodeId], startMs, endMs: atMs });
  }
  return times;
}
