// Finds what the faults did to the cluster: losses of quorum, outages, stalls, split brains, moves of quorum from one
// side to the other, and times in which corosync ran on no node.
import { groupBy } from "../../groups.ts";
import { joinAfterStartMs, wasSplitBrain } from "../../state/verdict/past-split-brain.ts";
import {
  faultBehindDowntime,
  faultBehindQuorumChange,
  faultBehindStall,
  type KnownFaults,
} from "../causes/consequences.ts";
import type { Fault } from "../causes/fault.ts";
import {
  earliestStartMs,
  latestEndMs,
  periodLengthMs,
  maxOf,
  minOf,
  nodesOf,
  type Period,
  type PeriodIndex,
  sortByStart,
  subtractPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { type ReportedLoss, reportedLossOf } from "../timeline/inquorate.ts";
import { hadQuorum, rejoinSeenByPeers, undatedPausesIn, withoutLaterNodes } from "../timeline/lookups.ts";
import { wasStartRecorded, wasStartRecordedBy, type LossPeriod } from "../timeline/losses.ts";
import type { Outage } from "../timeline/outages.ts";
import {
  certainlyDownSinceMs,
  type Downtime,
  hasKnownTime,
  isHangOrPause,
  isHostReboot,
  type Timeline,
} from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";

export interface FaultEffects {
  readonly quorumLosses: readonly ReportedLoss[];
  readonly outages: readonly Outage[];
  readonly stalls: readonly Period[];
  readonly splitBrains: readonly SplitBrain[];
  readonly moves: readonly QuorumMove[];
  /** Times in which corosync ran on none of the nodes whose journals were read. */
  readonly blackouts: readonly Period[];
}

/** Two nodes each had quorum without the other, and neither was blocked. */
interface SplitBrain extends Period {
  /** The nodes whose reset ended the split brain. */
  readonly reset: readonly NodeId[];
}

/** The quorum device changed sides: `nodes` gained quorum with its vote, and the nodes in `from` lost quorum. */
interface QuorumMove extends Period {
  readonly from: readonly NodeId[];
}

/**
 * After corosync has started again, the exporter can take this long to reconnect to it. The recorded end of the
 * downtime can therefore be this much too late.
 */
const EXPORTER_RECONNECT_DELAY_MS = 3_000;

/**
 * Assigns each effect, such as a quorum loss, to the fault that caused it. Returns a function that lists the effects of
 * given faults.
 */
export function indexEffectsByFault(
  known: KnownFaults,
  outages: PeriodIndex<Outage>,
): (faults: readonly Fault[]) => FaultEffects {
  const { timeline } = known;
  function byFault<Effect>(
    effects: readonly Effect[],
    faultBehind: (effect: Effect, known: KnownFaults) => Fault | undefined,
  ): (fault: Fault) => readonly Effect[] {
    const groups = groupBy(effects, (effect) => faultBehind(effect, known));
    return (fault) => groups.get(fault) ?? [];
  }
  const losses = timeline.quorumLosses.all.flatMap((loss) => reportedLossOf(loss, timeline));
  const faultByOutage = new Map(outages.all.map((outage) => [outage, faultBehindOutage(outage, known)]));
  const begunOutages = byFault(outages.all, (outage) => faultByOutage.get(outage));
  // A node that starts during an outage waits because of that outage, and not because of its own earlier stop.
  const quorumLosses = byFault(losses, (loss) => {
    const fault = faultBehindQuorumChange(loss, known);
    const outage = outages.during(loss.startMs, loss.startMs).find(({ startMs }) => startMs < loss.startMs);
    return outage && fault && fault.startMs < outage.startMs ? (faultByOutage.get(outage) ?? fault) : fault;
  });
  const stalls = byFault(timeline.stalls.all, faultBehindStall);
  const splitBrains = byFault(
    [...findSplitBrains(timeline), ...findSightedSplitBrains(timeline)],
    faultBehindQuorumChange,
  );
  const moves = byFault(findQuorumMoves(timeline), faultBehindQuorumChange);
  const blackouts = byFault(
    [...findAllNodesDownPeriods(timeline), ...findUnstartedCluster(timeline)],
    faultBehindDowntime,
  );
  return (faults) => ({
    quorumLosses: faults.flatMap(quorumLosses),
    outages: faults.flatMap(begunOutages),
    stalls: faults.flatMap(stalls),
    splitBrains: faults.flatMap(splitBrains),
    moves: faults.flatMap(moves),
    blackouts: faults.flatMap(blackouts),
  });
}

/** An outage begins when the last node that had quorum goes down or loses it. No fault is behind a gap in a journal. */
function faultBehindOutage({ nodes, startMs }: Outage, known: KnownFaults): Fault | undefined {
  const beginning = <Item extends Period>(index: PeriodIndex<Item>) =>
    nodes.flatMap((node) => index.of(node, startMs, startMs)).find((each) => each.startMs === startMs);
  const downtime = beginning(known.timeline.downtimes);
  if (downtime) return faultBehindDowntime(downtime, known);
  const loss = beginning(known.timeline.quorumLosses);
  return loss && faultBehindQuorumChange(loss, known);
}

function findSplitBrains(timeline: Timeline): readonly SplitBrain[] {
  const afterDrops = timeline.separations.all
    .filter((loss) => loss.nodes.every((node) => wasStartRecordedBy(loss, node)))
    .flatMap((loss) => periodsWithBothQuorate(loss, timeline));
  const afterStarts = timeline.contactLosses.all.flatMap((loss) => periodsWithBothQuorateAfterStart(loss, timeline));
  return [...afterDrops, ...afterStarts].filter(
    (split) => haveBothSidesWorked(split, timeline) && isLongerThanAnyPause(split, timeline),
  );
}

function haveBothSidesWorked({ nodes, startMs, endMs, reset }: SplitBrain, timeline: Timeline): boolean {
  const { isTwoNode, expectedVotes, qdeviceWaitMs, nowMs } = timeline;
  const lengthMs = Math.min(endMs, nowMs) - startMs;
  // During the sync that follows a membership change, a side still reports its old quorum although its services are
  // blocked. The journals do not record syncs, which can last up to `qdeviceWaitMs`. If both sides reported quorum for
  // less time than that, one side may just have been blocked. Such a short period counts as a split brain only if
  // two_node is set, or if a side got quorum through a change of expected votes (`isForced`).
  const isForced = () =>
    nodes.some(
      (node) =>
        expectedVotes.of(node, startMs - QUORUM_LAG_MS, startMs + QUORUM_LAG_MS).length > 0 &&
        timeline.quorumLosses.of(node, startMs, startMs).length > 0,
    );
  if (!isTwoNode && lengthMs < qdeviceWaitMs && !isForced()) return false;
  // `wasSplitBrain()` rejects periods that are too short. Skip that check in the two cases in which the true length is
  // unknown: the split brain is still going on, or a reset ended it. In the second case, `endMs` is only the node's
  // last record, and the reset came some time later.
  return endMs === Infinity || reset.length > 0 || wasSplitBrain(lengthMs);
}

/**
 * Finds split brains that began with a start of corosync. A node that starts while it is cut off records no drop, but
 * can still have quorum, through settings such as two_node or because it was forced.
 */
function periodsWithBothQuorateAfterStart(loss: LossPeriod, timeline: Timeline): readonly SplitBrain[] {
  const { nodes, startMs, endMs, foundBy = [] } = loss;
  if (foundBy.length === 0 || !nodes.every((node) => timeline.recordingStarts.has(node))) return [];
  const during = <Item extends Period>(index: PeriodIndex<Item>) =>
    nodes.flatMap((node) => index.of(node, startMs - RECORDING_LAG_MS, endMs));
  const downtimes = during(timeline.downtimes);
  const startedMs = minOf(
    downtimes.filter((each) => !isHangOrPause(each)),
    (each) => each.endMs,
  );
  if (!downtimes.every(hasKnownTime)) return [];
  const joinMs = joinAfterStartMs(timeline.timersAt(startMs));
  const outOfService = [
    ...[...downtimes, ...during(timeline.gaps)].map((each) => ({ ...each, endMs: each.endMs + joinMs })),
    ...during(timeline.quorumLosses),
    ...during(timeline.stalls).filter(({ isTokenLost }) => isTokenLost),
  ];
  return subtractPeriods({ nodes, startMs: Math.max(startMs, startedMs), endMs }, outOfService)
    .filter((period) => period.startMs < timeline.nowMs)
    .filter((period) => nodes.every((node) => hasRecordedQuorum(node, period.startMs, timeline)))
    .map((period) => ({ ...period, reset: [] }));
}

/**
 * Whether the node's journal shows it having quorum at some time between the last gap in that journal and `atMs`. It
 * would not be enough to check that no quorum loss covers `atMs`: if a loss spans a restart, its end is only a guess.
 */
function hasRecordedQuorum(node: NodeId, atMs: number, { gaps, quorumSightings }: Timeline): boolean {
  return quorumSightings.of(node, latestEndMs(gaps.of(node, 0, atMs)), atMs).length > 0;
}

/**
 * Finds split brains in the `split-brain-seen` events that exporters have recorded. An event is used only if the
 * journal of one of its nodes could not be read. That is common, because the runbook tells the operator to power one
 * side off. The event shows that there was a split brain, but not for how long.
 */
function findSightedSplitBrains({ splitBrainSightings, answering }: Timeline): readonly SplitBrain[] {
  return splitBrainSightings
    .filter(({ nodes }) => nodes.some((node) => !answering.includes(node)))
    .map((sighting) => ({ ...sighting, reset: [] }));
}

/**
 * A node can have had a pause whose length (`lostMs`) is known, but whose start is not. Returns whether the suspected
 * split brain is longer than every such pause that may overlap it. If a pause is at least as long, there may have been
 * no split brain: the node may have been paused for the whole period, and have dropped the other node only afterwards.
 */
function isLongerThanAnyPause(period: Period, timeline: Timeline): boolean {
  return undatedPausesIn(timeline, period).every(({ lostMs }) => periodLengthMs(period) > lostMs);
}

function periodsWithBothQuorate({ nodes, reports, endMs }: LossPeriod, timeline: Timeline): readonly SplitBrain[] {
  const apartMs = maxOf(reports, ({ atMs }) => atMs);
  const downtimes = nodes
    .flatMap((node) => timeline.downtimes.of(node, apartMs, endMs))
    .filter(({ kind }) => kind !== "paused");
  // End the split brain at the first downtime on either side. The quorum losses below would not end it there: a
  // restarted corosync has no quorum at first, but the journal does not record that as a loss of quorum.
  const untilMs = Math.max(apartMs, Math.min(endMs, earliestStartMs(downtimes)));
  // A side that is blocked runs no services, even if it still reports quorum.
  const outOfService = nodes.flatMap((node): readonly Period[] => [
    ...timeline.quorumLosses
      .of(node, apartMs, untilMs)
      .map((loss) => ({ ...loss, startMs: loss.reports[0]?.sinceMs ?? loss.startMs })),
    ...timeline.stalls.of(node, apartMs, untilMs).filter(({ isTokenLost }) => isTokenLost),
  ]);
  const found: SplitBrain[] = [];
  let startMs = apartMs;
  for (const outage of sortByStart(outOfService)) {
    if (outage.startMs > startMs + QUORUM_LAG_MS) found.push({ nodes, startMs, endMs: outage.startMs, reset: [] });
    startMs = Math.max(startMs, outage.endMs);
  }
  if (startMs > untilMs || startMs === Infinity) return found;
  const resets = downtimes.filter((each) => each.kind === "reset" && each.startMs <= untilMs);
  return [...found, { nodes, startMs, endMs: untilMs, reset: nodesOf(resets) }];
}

function findQuorumMoves(timeline: Timeline): readonly QuorumMove[] {
  return timeline.quorumLosses.all
    .filter((loss) => wasStartRecorded(loss) && endedWithDeviceVote(loss, timeline))
    .flatMap((loss) => {
      const { nodes, endMs } = loss;
      const stillApart = nodes
        .flatMap((node) => timeline.separations.of(node, endMs, endMs))
        .filter((each) => each.startMs < endMs && each.endMs > endMs + RECORDING_LAG_MS);
      const from = nodesOf(stillApart).filter(
        (node) =>
          hadQuorum(timeline, node, loss.startMs, loss.startMs + QUORUM_LAG_MS) &&
          !hadQuorum(timeline, node, endMs, endMs + timeline.qdeviceWaitMs),
      );
      return from.length === 0 ? [] : { nodes, from, startMs: endMs, endMs };
    });
}

function endedWithDeviceVote({ nodes, endMs }: LossPeriod, { qdeviceLosses }: Timeline): boolean {
  return nodes
    .flatMap((node) => qdeviceLosses.of(node, endMs - CROSS_NODE_SKEW_MS, endMs))
    .some((loss) => loss.endMs < endMs + CROSS_NODE_SKEW_MS);
}

/** Finds the periods in which corosync ran on no node: from when the last node went down until the first is up again. */
function findAllNodesDownPeriods(timeline: Timeline): readonly Downtime[] {
  const { downtimes, answering } = timeline;
  const isDown = (downtime: Downtime) => hasKnownTime(downtime) && !isHangOrPause(downtime);
  return downtimes.all.filter(isDown).flatMap((downtime) => {
    const atMs = certainlyDownSinceMs(downtime);
    const nodes = withoutLaterNodes(timeline, answering, atMs);
    if (!nodes.includes(downtime.node)) return [];
    const down = downtimes
      .during(atMs, atMs)
      .filter((each) => nodes.includes(each.node) && isDown(each) && certainlyDownSinceMs(each) <= atMs)
      .filter(({ kind, endMs }) => kind !== "ended" || endMs > atMs + EXPORTER_RECONNECT_DELAY_MS)
      .filter((each) => (rejoinSeenByPeers(timeline, each)?.startMs ?? Infinity) > atMs);
    if (nodesOf(down).length < nodes.length) return [];
    return { ...downtime, endMs: minOf(down, ({ endMs }) => endMs) };
  });
}

/**
 * Returns an ongoing period if all nodes whose journals were read have booted without starting corosync. The downtimes
 * alone do not show that the cluster is still down, because the downtime of a reboot ends when the host has booted.
 */
function findUnstartedCluster({ downtimes, answering, notStarted }: Timeline): readonly Downtime[] {
  const lastBoot = downtimes.all.findLast(isHostReboot);
  return lastBoot && notStarted.length === answering.length ? [{ ...lastBoot, endMs: Infinity }] : [];
}
