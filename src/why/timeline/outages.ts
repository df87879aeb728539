// Finds the times in which no node had quorum. Whatever `why` says about all nodes having or lacking it comes from here.
import {
  earliestStartMs,
  indexPeriods,
  latestEndMs,
  nodesOf,
  type Period,
  periodLengthMs,
  type PeriodIndex,
  subtractPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { CROSS_NODE_SKEW_MS, QUORUM_LAG_MS } from "../tolerances.ts";
import { configuredNodesAt, rejoinSeenByPeers, withoutLaterNodes } from "./lookups.ts";
import { type Downtime, type Gap, hasKnownTime, isHangOrPause, isHostReboot, type Timeline } from "./timeline.ts";

/** A time in which no journal shows a node with quorum. `nodes` are those that had it until then. */
export interface Outage extends Period {
  /** Undefined if no journal covers the time. */
  readonly shown: ShownOutage | undefined;
}

/** The journals of `nodes` show that they were down or without quorum all that time. */
export interface ShownOutage extends Period {
  /** The other configured nodes. Their journals were not read, or have a gap in that time. */
  readonly withoutData: readonly NodeId[];
  /** Whether the cluster was down, because those that were not out already were too few for quorum. */
  readonly isClusterWide: boolean;
  /** False if only the beginning of the outage is shown, because gaps in the journals hide the rest. */
  readonly isWhole: boolean;
}

interface NodeHistory {
  readonly quorate: readonly Period[];
  /** The times for which the journal shows neither that the node had quorum nor that it had none. */
  readonly unknown: readonly Period[];
}

/** A host can take this long from the start of the exporter until corosync has joined. */
const JOIN_AFTER_BOOT_MS = 60_000;
/** After a split into halves, the losing half can report quorum this long, until fencing or the quorum device decides. */
const TIE_BREAK_MS = 50_000;
const ALWAYS: Period = { nodes: [], startMs: 0, endMs: Infinity };

export function findOutages(timeline: Timeline): PeriodIndex<Outage> {
  const histories = timeline.answering.map((node) => historyOf(node, timeline));
  const quorate = indexPeriods(histories.flatMap((history) => history.quorate));
  const unknown = indexPeriods(
    histories.flatMap((history) => history.unknown).filter((gap) => periodLengthMs(gap) > 0),
  );
  return indexPeriods(
    subtractPeriods(ALWAYS, quorate.all).map(({ startMs, endMs }) => {
      const period = { nodes: nodesOf(quorate.during(startMs, startMs)), startMs, endMs };
      return { ...period, shown: shownOutage(period, unknown, timeline) };
    }),
  );
}

/** Whether the journal of every node shows that it was down or without quorum all that time. */
export function isCertain({ shown }: Outage): boolean {
  return shown?.isWhole === true && shown.withoutData.length === 0;
}

function shownOutage(outage: Period, unknown: PeriodIndex<Period>, timeline: Timeline): ShownOutage | undefined {
  const { startMs } = outage;
  const configured = configuredNodesAt(timeline, startMs);
  const gaps = overlapping(unknown, { ...outage, nodes: configured });
  const areTooFew = createTooFewCheck(outage, configured, timeline);
  function shownUntil(endMs: number): ShownOutage | undefined {
    const withGap = nodesOf(gaps.filter((gap) => gap.startMs < endMs));
    const nodes = configured.filter((node) => timeline.answering.includes(node) && !withGap.includes(node));
    if (nodes.length === 0) return undefined;
    const withoutData = configured.filter((node) => !nodes.includes(node));
    const isWhole = endMs === outage.endMs;
    return { nodes, startMs, endMs, withoutData, isClusterWide: areTooFew(withoutData), isWhole };
  }
  const whole = shownUntil(outage.endMs);
  const beginning = shownUntil(Math.min(outage.endMs, earliestStartMs(gaps.filter((gap) => gap.startMs > startMs))));
  return [whole, beginning].find((each) => each?.isClusterWide) ?? whole;
}

/**
 * Returns a check whether some nodes were too few to have kept quorum when the outage began. Nodes that had already left
 * the partition with quorum do not count. The journals lack the votes of each node, so they are taken to be equal.
 */
function createTooFewCheck(
  { nodes: quorate, startMs }: Period,
  configured: readonly NodeId[],
  { contactLosses, configChanges, isTwoNode, syncTimeoutMs }: Timeline,
): (nodes: readonly NodeId[]) => boolean {
  const hadTwoNode = () =>
    isTwoNode || configChanges.during(startMs, Infinity).some(({ edit }) => edit.name === "two_node");
  const isHalfEnough = syncTimeoutMs !== undefined || (configured.length === 2 && hadTwoNode());
  const droppedByMs = startMs - (isHalfEnough ? TIE_BREAK_MS : QUORUM_LAG_MS);
  const wasOut = (node: NodeId) =>
    contactLosses
      .of(node, startMs, startMs + QUORUM_LAG_MS)
      .filter(({ nodes }) => nodes.some((peer) => peer !== node && quorate.includes(peer)))
      .some((loss) => loss.token === "kept" || loss.startMs < droppedByMs);
  return (nodes) => {
    const share = nodes.filter((node) => !wasOut(node)).length / configured.length;
    return isHalfEnough ? share < 0.5 : share <= 0.5;
  };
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
    ...stops.all.filter(isHostReboot).flatMap((boot) => runBeforeExporter(boot, timeline)),
  ];
  const quorate = subtractPeriods({ ...ALWAYS, nodes: [node] }, [
    ...down.all,
    ...unknown,
    ...own(timeline.quorumLosses),
  ]);
  // A reset is dated by the node's last record, which can be that it has gained quorum.
  const lastMoments = stops.all.flatMap(({ startMs }) => timeline.quorumSightings.of(node, startMs, startMs));
  return {
    quorate: [...quorate, ...lastMoments].filter(
      ({ nodes, startMs }) => withoutLaterNodes(timeline, nodes, startMs).length > 0,
    ),
    unknown,
  };
}

/** An old journal does not show when corosync joined after a boot, unless it has recorded that it gained quorum. */
function unrecordedStart(stop: Downtime, { recordingStarts, quorumLosses }: Timeline): readonly Period[] {
  const { node, nodes, endMs } = stop;
  const isRecorded = recordingStarts.has(node) || quorumLosses.of(node, endMs, endMs).length > 0;
  return isHostReboot(stop) && !isRecorded ? [{ nodes, startMs: endMs, endMs: endMs + JOIN_AFTER_BOOT_MS }] : [];
}

/**
 * The downtime of a boot lasts until the exporter starts, which can be long after corosync. If the join itself has
 * restored quorum, the peers record that a moment later, and that moment must not make the outage uncertain.
 */
function runBeforeExporter(boot: Downtime, timeline: Timeline): readonly Period[] {
  const { nodes, endMs, mayHaveRunSinceMs = endMs } = boot;
  const join = rejoinSeenByPeers(timeline, { ...boot, endMs: endMs + CROSS_NODE_SKEW_MS });
  const joinedMs = (join?.startMs ?? Infinity) + QUORUM_LAG_MS;
  const startMs = join?.isWitnessNew === false ? joinedMs : Math.min(joinedMs, mayHaveRunSinceMs);
  return startMs < endMs ? [{ nodes, startMs, endMs }] : [];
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
