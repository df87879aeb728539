// All that the journals show, indexed by node and time. The rules read nothing else.
import type { Group } from "../groups.ts";
import type { ChangeKind } from "../quorum/change.ts";
import { type Entry, mergeJournals } from "./clocks.ts";
import { allLosses, isReported, isReportedBy, type Loss } from "./losses.ts";
import {
  type Degradation,
  type Observations,
  observe,
  type Outage,
  type Stall,
  type VotesChange,
} from "./observations.ts";
import {
  getOrAdd,
  indexPeriods,
  lastEnd,
  type Period,
  type PeriodIndex,
  sortByStart,
} from "./periods.ts";
import type { ClusterRecords, NodeId } from "./records.ts";
import { JITTER_MS, readTimers, type Timers, type TimersAt } from "./timers.ts";

export interface Timeline {
  readonly nodeIds: readonly NodeId[];
  /** The nodes whose journal was read. */
  readonly answering: readonly NodeId[];
  /** Those of them whose exporter records boots and pauses. */
  readonly recordingOutages: ReadonlySet<NodeId>;
  /** Since when the exporter of a node records lost tokens. */
  readonly watchingTokenSinceMs: ReadonlyMap<NodeId, number>;
  readonly isTwoNode: boolean;
  readonly nowMs: number;
  readonly timersAt: TimersAt;
  readonly outages: PeriodIndex<Outage>;
  readonly gaps: PeriodIndex<Period>;
  readonly stalls: PeriodIndex<Stall>;
  readonly degradations: PeriodIndex<Degradation>;
  readonly expectedVotes: PeriodIndex<VotesChange>;
  readonly separations: PeriodIndex<Separation>;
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
export interface Separation extends Series {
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
      /** The nodes that saw the last one fail. */
      readonly seenBy: readonly NodeId[];
    };

/** What begins again so soon after its end is flapping. */
const FLAP_MS = 20_000;
/** Exporters read the links within this time after a node has left. */
export const LINK_READ_MS = 700;

export function buildTimeline(cluster: ClusterRecords): Timeline {
  const entries = mergeJournals(cluster);
  const timersAt = readTimers(entries, cluster);
  const observed = observe(entries, cluster, timersAt);
  const outages = indexPeriods(observed.outages);
  const linksOf = indexLinks(observed.linkLosses, timersAt);
  return {
    nodeIds: cluster.nodeIds,
    answering: [...cluster.records.keys()],
    // The first release records neither these nor its own start.
    recordingOutages: new Set(firstTimes("exporter-started", entries).keys()),
    watchingTokenSinceMs: firstTimes("totem-configured", entries),
    isTwoNode: cluster.isTwoNode,
    nowMs: cluster.nowMs,
    timersAt,
    outages,
    gaps: indexPeriods(observed.gaps),
    stalls: indexPeriods(
      observed.stalls.filter((stall) => !wasFrozen(stall, outages)),
    ),
    degradations: indexPeriods(observed.degradations),
    expectedVotes: indexPeriods(observed.expectedVotes),
    separations: indexPeriods(findSeparations(observed, linksOf)),
    linkFailures: indexPeriods(findLinkFailures(observed)),
    quorumLosses: indexPeriods(allLosses(observed.quorumLosses)),
    qdeviceLosses: indexPeriods(allLosses(observed.qdeviceLosses)),
    linksOf,
  };
}

function firstTimes(
  kind: ChangeKind,
  entries: readonly Entry[],
): ReadonlyMap<NodeId, number> {
  const newestFirst = entries
    .filter(({ change }) => change.kind === kind)
    .reverse();
  return new Map(newestFirst.map(({ by, atMs }) => [by, atMs]));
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
    return joinFlaps(losses).map(
      ({ startMs, endMs, reports, episodes }, index, all) => ({
        nodes,
        startMs,
        endMs,
        reports,
        episodes,
        links: linksAt(startMs),
        togetherSinceMs: all[index - 1]?.endMs ?? 0,
      }),
    );
  });
}

function findLinkFailures({
  linkLosses,
}: Observations): readonly LinkFailure[] {
  return [...linkLosses].flatMap(([link, histories]) =>
    histories.flatMap(({ losses }) =>
      joinFlaps(losses).map((series) => Object.assign(series, { link })),
    ),
  );
}

/** @param losses of one pair of nodes, oldest first */
function joinFlaps(losses: readonly Loss[]): readonly Series[] {
  const groups: [Loss, ...Loss[]][] = [];
  for (const loss of losses.filter(isReported)) {
    const group = groups.at(-1);
    if (group && continues(group, loss)) group.push(loss);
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
export function linkDelayMs({ tokenMs }: Timers): number {
  return Math.max(FLAP_MS, tokenMs);
}

function linkState(
  lossesOf: (link: number) => PeriodIndex<Loss> | undefined,
  atMs: number,
  timers: Timers,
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
  return {
    kind: upMs > atMs ? "down-later" : "down",
    downMs: report ? last.startMs : Math.max(last.startMs, atMs),
    seenBy: last.reports.map(({ by }) => by),
  };
}

function isRecent(loss: Loss, atMs: number, { detectionMs }: Timers): boolean {
  return isReported(loss) && loss.startMs > atMs - detectionMs;
}

/** A frozen node misses the token for as long as it is frozen, even if the others have long gone on without it. */
function wasFrozen(
  { nodes, startMs, endMs }: Stall,
  outages: PeriodIndex<Outage>,
): boolean {
  return nodes
    .flatMap((node) => outages.of(node, startMs, endMs))
    .some(
      (outage) =>
        isFreeze(outage) && outage.startMs < endMs && endMs < Infinity,
    );
}

export function isFreeze({ kind }: Outage): boolean {
  return kind === "hung" || kind === "paused";
}

export function isBoot({ kind }: Outage): boolean {
  return kind === "reset" || kind === "shut-down";
}
