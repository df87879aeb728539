// Finds the times in which no node had quorum. Whatever `why` says about all nodes having or lacking it comes from here.
import { indexPeriods, latestEndMs, nodesOf, type Period, type PeriodIndex, subtractPeriods } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { configuredNodesAt, withoutLaterNodes } from "./lookups.ts";
import { type Downtime, type Gap, hasKnownTime, isHangOrPause, isHostReboot, type Timeline } from "./timeline.ts";

/** A time in which no journal shows a node with quorum. `nodes` are those that had it until then. */
export interface Outage extends Period {
  /** Whether the journal of every node shows that it was down or without quorum all that time. */
  readonly isCertain: boolean;
}

interface NodeHistory {
  readonly quorate: readonly Period[];
  /** The times for which the journal shows neither that the node had quorum nor that it had none. */
  readonly unknown: readonly Period[];
}

/** A host can take this long from the start of the exporter until corosync has joined. */
const JOIN_AFTER_BOOT_MS = 60_000;
const ALWAYS: Period = { nodes: [], startMs: 0, endMs: Infinity };

export function findOutages(timeline: Timeline): PeriodIndex<Outage> {
  const histories = timeline.answering.map((node) => historyOf(node, timeline));
  const quorate = indexPeriods(histories.flatMap((history) => history.quorate));
  const unknown = indexPeriods(histories.flatMap((history) => history.unknown));
  return indexPeriods(
    subtractPeriods(ALWAYS, quorate.all).map(({ startMs, endMs }) => ({
      nodes: nodesOf(quorate.during(startMs, startMs)),
      startMs,
      endMs,
      isCertain: configuredNodesAt(timeline, startMs).every(
        (node) =>
          timeline.answering.includes(node) && overlapping(unknown, { nodes: [node], startMs, endMs }).length === 0,
      ),
    })),
  );
}

function historyOf(node: NodeId, timeline: Timeline): NodeHistory {
  const { gaps } = timeline;
  const own = <Item extends Period>(index: PeriodIndex<Item>) => index.of(node, 0, Infinity);
  const stops = indexPeriods(own(timeline.downtimes).filter(isDatedStop));
  // A stop of corosync leaves a gap that says nothing new, as long as the exporter watches for the next start or the
  // host is down. After a boot, that gap also shows for how long corosync was not started.
  const down = indexPeriods(
    stops.all.map((stop) => ({ ...stop, endMs: latestEndMs([stop, ...overlapping(gaps, stop)]) })),
  );
  const isExplained = (gap: Gap) =>
    gap.isUnwatched ? overlapping(stops, gap).some(isHostReboot) : overlapping(down, gap).length > 0;
  const unknown = [
    ...own(gaps).filter((gap) => !isExplained(gap)),
    ...own(timeline.downtimes).filter((downtime) => !isDatedStop(downtime)),
    ...own(timeline.undatedPauses),
    ...own(timeline.downtimes).flatMap((downtime) => unrecordedStart(downtime, timeline)),
  ];
  const quorate = subtractPeriods({ ...ALWAYS, nodes: [node] }, [
    ...down.all,
    ...unknown,
    ...own(timeline.quorumLosses),
  ]);
  return {
    quorate: quorate.filter(({ nodes, startMs }) => withoutLaterNodes(timeline, nodes, startMs).length > 0),
    unknown,
  };
}

/** An old journal does not show when corosync joined after a boot, unless it has recorded that it gained quorum. */
function unrecordedStart(stop: Downtime, { recordingStarts, quorumLosses }: Timeline): readonly Period[] {
  const { node, nodes, endMs } = stop;
  const isRecorded = recordingStarts.has(node) || quorumLosses.of(node, endMs, endMs).length > 0;
  return isHostReboot(stop) && !isRecorded ? [{ nodes, startMs: endMs, endMs: endMs + JOIN_AFTER_BOOT_MS }] : [];
}

/** A frozen corosync still claims its quorum, and in a downtime of the kind `rebooted` corosync may have run on. */
function isDatedStop(downtime: Downtime): boolean {
  return hasKnownTime(downtime) && !isHangOrPause(downtime) && downtime.kind !== "rebooted";
}

/** The periods of the same node that have more than an end in common with this one. */
function overlapping<Item extends Period>(
  index: PeriodIndex<Item>,
  { nodes, startMs, endMs }: Period,
): readonly Item[] {
  return nodes
    .flatMap((node) => index.of(node, startMs, endMs))
    .filter((each) => each.startMs < endMs && each.endMs > startMs);
}
