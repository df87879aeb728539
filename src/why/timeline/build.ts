// Builds the timeline: puts the journals on one clock, turns their events into periods, and indexes those.
import { mergeJournals } from "../clocks/merge.ts";
import type { JournalEntry } from "../clocks/stretches.ts";
import { qdeviceWaitMs } from "../clocks/timers.ts";
import type { UsedKind } from "../events.ts";
import { separateFormerNodes } from "../former-nodes.ts";
import {
  countStarted,
  getOrAdd,
  indexPeriods,
  type PeriodIndex,
  sortByStart,
} from "../periods.ts";
import type { ClusterRecords, NodeId } from "../records.ts";
import { findLinkFailures } from "./link-failures.ts";
import { indexLinks } from "./links.ts";
import { beginsInUndatedPause } from "./lookups.ts";
import {
  allLosses,
  isReported,
  type LossPeriod,
  type LossHistory,
} from "./losses.ts";
import { observe } from "./observations.ts";
import {
  type Downtime,
  isBoot,
  isFreeze,
  type Separation,
  type Stall,
  type Timeline,
} from "./timeline.ts";

export function buildTimeline(cluster: ClusterRecords): Timeline {
  const merged = mergeJournals(separateFormerNodes(cluster));
  const { entries, standstills, timersAt } = merged;
  const observed = observe(merged, cluster);
  const contactLosses = indexPeriods(allLosses(observed.contactLosses));
  const undatedPauses = indexPeriods(
    standstills.filter(({ isDated }) => !isDated),
  );
  const downtimes = indexPeriods(
    observed.downtimes.map((downtime) =>
      !isBoot(downtime) && beginsInUndatedPause({ undatedPauses }, downtime)
        ? { ...downtime, isUndated: true }
        : downtime,
    ),
  );
  const stalls = observed.stalls.filter(
    (stall) =>
      !isOfFrozenNode(stall, downtimes) &&
      !beginsInUndatedPause({ undatedPauses }, stall),
  );
  const linksOf = indexLinks(
    observed.linkLosses,
    observed.linksEvictedUntil,
    timersAt,
  );
  return {
    nodeIds: cluster.nodeIds,
    answering: [...cluster.records.keys()],
    recordingDowntimes: nodesRecording("exporter-started", entries),
    recordingStarts: nodesRecording("observation-started", entries),
    qdeviceWaitMs: qdeviceWaitMs(cluster),
    isTwoNode: cluster.isTwoNode,
    nowMs: cluster.nowMs,
    timersAt,
    downtimes,
    gaps: indexPeriods(observed.gaps),
    undatedPauses,
    contactLosses,
    separations: indexPeriods(findSeparations(observed.contactLosses, linksOf)),
    reunionsOf: indexReunions(contactLosses),
    linkFailures: indexPeriods(
      findLinkFailures(observed.linkLosses, { contactLosses, timersAt }),
    ),
    linksOf,
    stalls: indexPeriods(stalls),
    degradations: indexPeriods(observed.degradations),
    quorumLosses: indexPeriods(allLosses(observed.quorumLosses)),
    qdeviceLosses: indexPeriods(allLosses(observed.qdeviceLosses)),
    expectedVotes: indexPeriods(observed.expectedVotes),
  };
}

/**
 * Whether a token stall was recorded by a node that hung or was paused. It says nothing about the cluster: such a node
 * misses the token until it resumes, even if the others have long gone on without it.
 */
function isOfFrozenNode(
  { nodes, startMs, endMs }: Stall,
  downtimes: PeriodIndex<Downtime>,
): boolean {
  return nodes
    .flatMap((node) => downtimes.of(node, startMs, endMs))
    .some((each) => isFreeze(each) && each.startMs < endMs && endMs < Infinity);
}

function nodesRecording(
  kind: UsedKind,
  entries: readonly JournalEntry[],
): ReadonlySet<NodeId> {
  return new Set(
    entries.filter(({ event }) => event.kind === kind).map(({ by }) => by),
  );
}

function findSeparations(
  histories: readonly LossHistory[],
  linksOf: Timeline["linksOf"],
): readonly Separation[] {
  return histories.flatMap(({ nodes, losses }) => {
    const links = linksOf(nodes);
    return losses.filter(isReported).map((loss, index, all) => ({
      nodes,
      startMs: loss.startMs,
      endMs: loss.endMs,
      reports: loss.reports,
      token: loss.token,
      loss,
      links: links.beforeDrop(loss.startMs, loss.token),
      togetherSinceMs: all[index - 1]?.endMs ?? 0,
    }));
  });
}

function indexReunions(
  losses: PeriodIndex<LossPeriod>,
): Timeline["reunionsOf"] {
  const byNode = new Map<
    NodeId,
    readonly { startMs: number; loss: LossPeriod }[]
  >();
  return function* (node, afterMs) {
    const reunions = getOrAdd(byNode, node, () =>
      sortByStart(
        losses
          .of(node, -Infinity, Infinity)
          .filter(({ isContinued }) => isContinued !== true)
          .map((loss) => ({ startMs: loss.endMs, loss })),
      ),
    );
    let index = countStarted(reunions, afterMs);
    for (let next = reunions[index]; next; next = reunions[++index])
      yield next.loss;
  };
}
