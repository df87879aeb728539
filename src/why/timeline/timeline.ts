// All that the journals show, indexed by node and time. The rules read nothing else.
import type { Group } from "../../groups.ts";
import type { ChangeKind } from "../../state/quorum/change.ts";
import { mergeJournals } from "../clocks/merge.ts";
import type { JournalEntry } from "../clocks/stretches.ts";
import {
  allLosses,
  isReported,
  isReportedBy,
  type Loss,
  tokenBefore,
} from "./losses.ts";
import {
  type Degradation,
  type Observations,
  observe,
  type Downtime,
  type Stall,
  type VotesChange,
} from "./observations.ts";
import {
  concernsAll,
  countStarted,
  getOrAdd,
  indexPeriods,
  lastEnd,
  maxOf,
  type Period,
  type PeriodIndex,
  sortByStart,
} from "../periods.ts";
import type { ClusterRecords, NodeId } from "../records.ts";
import type { Standstill } from "../clocks/standstills.ts";
import {
  FLAP_MS,
  JITTER_MS,
  qdeviceWaitMs,
  type TotemTimers,
  type TimersAt,
  TOLERANCE_MS,
} from "../clocks/timers.ts";

export interface Timeline {
  readonly nodeIds: readonly NodeId[];
  /** The nodes whose journal was read. */
  readonly answering: readonly NodeId[];
  /** Those of them whose exporter records boots and pauses. */
  readonly recordingDowntimes: ReadonlySet<NodeId>;
  /** Those whose exporter records when it has reached corosync. */
  readonly recordingStarts: ReadonlySet<NodeId>;
  readonly qdeviceWaitMs: number;
  readonly isTwoNode: boolean;
  readonly nowMs: number;
  readonly timersAt: TimersAt;
  readonly downtimes: PeriodIndex<Downtime>;
  readonly gaps: PeriodIndex<Period>;
  readonly stalls: PeriodIndex<Stall>;
  readonly degradations: PeriodIndex<Degradation>;
  readonly expectedVotes: PeriodIndex<VotesChange>;
  readonly separations: PeriodIndex<Separation>;
  /** Also those that nobody saw begin. */
  readonly contactLosses: PeriodIndex<Loss>;
  /** A node's losses of contact that ended after a time, in that order. */
  readonly reunionsOf: (node: NodeId, afterMs: number) => Iterable<Loss>;
  /** Absences in some part of which the node's clock stood still. */
  readonly undatedPauses: PeriodIndex<Standstill>;
  readonly linkFailures: PeriodIndex<LinkFailure>;
  readonly quorumLosses: PeriodIndex<Loss>;
  readonly qdeviceLosses: PeriodIndex<Loss>;
  /** The state of the links between two nodes. */
  readonly linksOf: (pair: readonly NodeId[]) => (atMs: number) => LinkState;
}

/** Losses that each began soon after the previous one ended. */
export interface Series extends Loss {
  readonly episodes: Group<Loss>;
}

/** Two nodes were not members of the same partition. */
export interface Separation extends Loss {
  /** When it began. */
  readonly links: LinkState;
  /** When the previous separation of the two ended; 0 without one. */
  readonly togetherSinceMs: number;
}

export interface LinkFailure extends Series {
  readonly link: number;
}

export type LinkState =
  /** The transport has no link state. */
  | { readonly kind: "unknown" }
  /** At least one was up, and stayed up. */
  | { readonly kind: "up" }
  /** All were down, or went down soon afterwards. */
  | {
      readonly kind: "down" | "down-later";
      /** When the last one was first read as down. */
      readonly downMs: number;
      /** When either end last read it as up. -Infinity if that is not recorded. */
      readonly lastUpMs: number;
      readonly lastFailure: Loss;
    };

/** Exporters read the links within this time after a node has left. */
export const LINK_READ_MS = 700;

export function buildTimeline(cluster: ClusterRecords): Timeline {
  const merged = mergeJournals(cluster);
  const { entries, standstills, timersAt } = merged;
  const observed = observe(merged, cluster);
  const contactLosses = indexPeriods(allLosses(observed.contactLosses));
  const undatedPauses = indexPeriods(
    standstills.filter(({ isDated }) => !isDated),
  );
  const downtimes = indexPeriods(
    observed.downtimes.map((downtime) =>
      !isBoot(downtime) && beginsInPause(downtime, undatedPauses)
        ? { ...downtime, isUndated: true }
        : downtime,
    ),
  );
  const linksOf = indexLinks(observed.linkLosses, timersAt);
  return {
    nodeIds: cluster.nodeIds,
    answering: [...cluster.records.keys()],
    recordingDowntimes: recording("exporter-started", entries),
    recordingStarts: recording("observation-started", entries),
    qdeviceWaitMs: qdeviceWaitMs(cluster),
    isTwoNode: cluster.isTwoNode,
    nowMs: cluster.nowMs,
    timersAt,
    downtimes,
    gaps: indexPeriods(observed.gaps),
    stalls: indexPeriods(
      observed.stalls.filter(
        (stall) =>
          !wasFrozen(stall, downtimes) && !beginsInPause(stall, undatedPauses),
      ),
    ),
    degradations: indexPeriods(observed.degradations),
    expectedVotes: indexPeriods(observed.expectedVotes),
    separations: indexPeriods(findSeparations(observed, linksOf)),
    contactLosses,
    reunionsOf: indexReunions(contactLosses),
    undatedPauses,
    linkFailures: indexPeriods(
      findLinkFailures(observed, contactLosses, timersAt),
    ),
    quorumLosses: indexPeriods(allLosses(observed.quorumLosses)),
    qdeviceLosses: indexPeriods(allLosses(observed.qdeviceLosses)),
    linksOf,
  };
}

/** What a node recorded around a pause of unknown time can have come before or after it. */
export function beginsInPause(
  { nodes, startMs }: Period,
  undatedPauses: PeriodIndex<Period>,
): boolean {
  return nodes.some(
    (node) => undatedPauses.of(node, startMs, startMs).length > 0,
  );
}

/** The pauses of unknown time that can lie in a period of its nodes. */
export function undatedPausesIn(
  { nodes, startMs, endMs }: Period,
  { undatedPauses }: Timeline,
): readonly Standstill[] {
  return nodes.flatMap((node) => undatedPauses.of(node, startMs, endMs));
}

function recording(
  kind: ChangeKind,
  entries: readonly JournalEntry[],
): ReadonlySet<NodeId> {
  return new Set(
    entries.filter(({ change }) => change.kind === kind).map(({ by }) => by),
  );
}

function indexReunions(losses: PeriodIndex<Loss>): Timeline["reunionsOf"] {
  const byNode = new Map<NodeId, readonly { startMs: number; loss: Loss }[]>();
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

function indexLinks(
  linkLosses: Observations["linkLosses"],
  timersAt: TimersAt,
): Timeline["linksOf"] {
  const byPair = new Map<string, Map<number, PeriodIndex<Loss>>>();
  for (const [link, histories] of linkLosses) {
    for (const { nodes, losses } of histories) {
      const byLink = getOrAdd(
        byPair,
        nodes.join(),
        () => new Map<number, PeriodIndex<Loss>>(),
      );
      byLink.set(link, indexPeriods(losses));
    }
  }
  return (pair) => {
    const byLink = byPair.get(pair.join());
    return (atMs) =>
      linkState((link) => byLink?.get(link), atMs, timersAt(atMs));
  };
}

function findSeparations(
  { contactLosses }: Observations,
  linksOf: Timeline["linksOf"],
): readonly Separation[] {
  return contactLosses.flatMap(({ nodes, losses }) => {
    const linksAt = linksOf(nodes);
    return losses.filter(isReported).map((loss, index, all) => ({
      nodes,
      startMs: loss.startMs,
      endMs: loss.endMs,
      reports: loss.reports,
      links: linksBefore(loss, linksAt),
      togetherSinceMs: all[index - 1]?.endMs ?? 0,
    }));
  });
}

/** If links come back while corosync decides, it can take longer than its timeouts, and drop the node all the same. */
function linksBefore(
  loss: Loss,
  linksAt: (atMs: number) => LinkState,
): LinkState {
  const links = linksAt(loss.startMs);
  if (links.kind !== "up" || tokenBefore([loss]) !== "lost") return links;
  const earlier = linksAt(loss.startMs - TOLERANCE_MS);
  const haveJustReturned =
    earlier.kind === "down" &&
    isReported(earlier.lastFailure) &&
    earlier.lastFailure.endMs > loss.startMs - TOLERANCE_MS;
  return haveJustReturned ? earlier : links;
}

function findLinkFailures(
  { linkLosses }: Observations,
  contactLosses: PeriodIndex<Loss>,
  timersAt: TimersAt,
): readonly LinkFailure[] {
  const isOfMissingNode = ({ nodes, startMs, endMs }: Loss) => {
    const untilMs = Math.min(endMs, startMs + timersAt(startMs).detectionMs);
    // A node that stops cleanly is dropped at once, so its links have not failed before that.
    return contactLosses
      .of(nodes[0] ?? 0, startMs, untilMs)
      .filter(concernsAll(nodes))
      .some(
        (loss) =>
          loss.startMs < startMs + JITTER_MS || tokenBefore([loss]) !== "kept",
      );
  };
  return [...linkLosses].flatMap(([link, histories]) =>
    histories.flatMap(({ losses }) =>
      joinFlaps(losses, isOfMissingNode).map((series) =>
        Object.assign(series, { link }),
      ),
    ),
  );
}

/**
 * A link that goes down with its node, and one that fails by itself, do not repeat each other.
 * @param losses of one pair of nodes, oldest first
 */
function joinFlaps(
  losses: readonly Loss[],
  isOfMissingNode: (loss: Loss) => boolean,
): readonly Series[] {
  const groups: [Loss, ...Loss[]][] = [];
  for (const loss of losses.filter(isReported)) {
    const group = groups.at(-1);
    const isRepeat =
      group !== undefined &&
      continues(group, loss) &&
      isOfMissingNode(loss) === isOfMissingNode(group[0]);
    if (isRepeat) group.push(loss);
    else groups.push([loss]);
  }
  return groups.map((episodes) => ({
    nodes: episodes[0].nodes,
    startMs: episodes[0].startMs,
    endMs: lastEnd(episodes),
    reports:
      episodes.length === 1
        ? episodes[0].reports
        : episodes.flatMap(({ reports }) => reports),
    episodes,
  }));
}

function continues(episodes: Group<Loss>, next: Loss): boolean {
  const [report] = next.reports;
  // If the roles are swapped, as in a rolling restart, it is another loss, unless the other node just noticed late.
  const isRepeated =
    report && episodes.some((each) => isReportedBy(each, report.by));
  const { endMs } = episodes.at(-1) ?? episodes[0];
  return next.startMs < endMs + (isRepeated ? FLAP_MS : JITTER_MS);
}

/** How long the links to a node that is gone can still be read as up. */
export function linkDelayMs({ tokenMs }: TotemTimers): number {
  return Math.max(FLAP_MS, tokenMs);
}

function linkState(
  lossesOf: (link: number) => PeriodIndex<Loss> | undefined,
  atMs: number,
  timers: TotemTimers,
): LinkState {
  // The outcome is fixed once the consensus timeout runs, even if the links come back just before its end.
  const fromMs =
    atMs - (timers.areKnown ? timers.detectionMs - timers.tokenMs : 0);
  const losses = timers.links.flatMap((link) => {
    const found = lossesOf(link)?.during(fromMs, atMs + linkDelayMs(timers));
    // Links are down while a node starts, which says nothing about a later time.
    return (
      found?.find(
        (loss) => loss.endMs >= atMs || isRecent(loss, atMs, timers),
      ) ?? []
    );
  });
  if (losses.length < timers.links.length) return { kind: "up" };
  const last = sortByStart(losses).at(-1);
  if (last === undefined) return { kind: "unknown" };
  const [report] = last.reports;
  const upMs = report
    ? (report.sinceMs ?? report.atMs - LINK_READ_MS)
    : last.startMs;
  // An end that noticed only later may have been paused, and then read the state from before its pause.
  const lastUpMs = maxOf(last.reports, (each) =>
    each.atMs <= atMs + LINK_READ_MS ? (each.sinceMs ?? -Infinity) : -Infinity,
  );
  return {
    kind: upMs > atMs ? "down-later" : "down",
    downMs: report ? last.startMs : Math.max(last.startMs, atMs),
    lastUpMs,
    lastFailure: last,
  };
}

function isRecent(
  loss: Loss,
  atMs: number,
  { detectionMs }: TotemTimers,
): boolean {
  return isReported(loss) && loss.startMs > atMs - detectionMs;
}

/** A frozen node misses the token for as long as it is frozen, even if the others have long gone on without it. */
function wasFrozen(
  { nodes, startMs, endMs }: Stall,
  downtimes: PeriodIndex<Downtime>,
): boolean {
  return nodes
    .flatMap((node) => downtimes.of(node, startMs, endMs))
    .some(
      (downtime) =>
        isFreeze(downtime) && downtime.startMs < endMs && endMs < Infinity,
    );
}

export function isFreeze({ kind }: Downtime): boolean {
  return kind === "hung" || kind === "paused";
}

export function isDated({ isUndated }: Downtime): boolean {
  return isUndated !== true;
}

export function isBoot({ kind }: Downtime): boolean {
  return kind === "reset" || kind === "shut-down" || kind === "rebooted";
}

/** The times in which corosync did not run on a node, or its journal does not show whether it did. */
export function unwatched(
  node: NodeId,
  fromMs: number,
  untilMs: number,
  { downtimes, gaps }: Timeline,
): readonly Period[] {
  return [
    ...downtimes.of(node, fromMs, untilMs),
    ...gaps.of(node, fromMs, untilMs),
  ];
}

/** Whether a node's journal claims that the exporter and corosync ran all that time. */
export function wasWatching(
  node: NodeId,
  fromMs: number,
  untilMs: number,
  timeline: Timeline,
): boolean {
  return (
    timeline.recordingDowntimes.has(node) &&
    unwatched(node, fromMs, untilMs, timeline).length === 0
  );
}
