// Pairs the events that begin and end a loss into periods. What is lost can be the contact or a link between two nodes,
// or a node's quorum or its vote from the quorum device. Either event can be missing, because after a restart the
// exporter has no earlier value to compare with, and so records no change.
import { getOrAdd, maxOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";

/** Which node recorded the beginning or end of a loss, and when. */
export interface LossReport {
  readonly by: NodeId;
  readonly atMs: number;
  /** Set if the change was not observed directly: it happened between this time and `atMs`. */
  readonly sinceMs: number | undefined;
}

/**
 * What happened to the token before a node left. A clean stop is announced, so the token is kept; in a failure it is
 * lost.
 */
export type TokenStateBeforeDrop = "lost" | "kept" | "unknown";

export interface LossPeriod extends Period {
  /** The reports of its beginning. Empty if the loss already existed when the node started. */
  readonly reports: readonly LossReport[];
  /** For a loss of contact, whether the reporting nodes had lost the token before it. */
  readonly token: TokenStateBeforeDrop;
  /** The nodes that recorded that the loss exists, but did not see it begin, for example because they started later. */
  readonly foundBy?: readonly NodeId[] | undefined;
  /**
   * Whether this loss was closed at the beginning of the next one, because no end was recorded for it. The nodes may
   * not have recovered in between.
   */
  readonly isContinued?: boolean;
}

/** All periods in which one node lacked quorum or the quorum device's vote, or two nodes lacked contact or a link. */
export interface LossHistory {
  readonly nodes: readonly NodeId[];
  /** The losses, oldest first. */
  readonly losses: readonly LossPeriod[];
}

/** Pairs begin and end events, given in time order, into periods. `peer` is set for a loss of contact or of a link. */
export interface LossTracker {
  readonly histories: () => readonly LossHistory[];
  readonly begin: (report: LossReport, peer?: NodeId, token?: TokenStateBeforeDrop) => void;
  readonly end: (report: LossReport, peer?: NodeId) => void;
  /** Records a loss that began at some unknown earlier time. */
  readonly find: (report: LossReport, peer?: NodeId) => void;
  /** The beginning of a loss that has not ended. */
  readonly lostSince: (node: NodeId, peer?: NodeId) => number | undefined;
  /** The end of the latest loss. */
  readonly endedAt: (node: NodeId, peer?: NodeId) => number | undefined;
  /**
   * Whether a loss is ongoing, and `node` has not restarted since it recorded the beginning. Such a node will also
   * record the end.
   */
  readonly isWatchedBy: (node: NodeId, peer?: NodeId) => boolean;
  /** Opens or closes a loss to match what a node sees now, for a change that its journal has missed. */
  readonly settle: (isLost: boolean, node: NodeId, peer?: NodeId) => void;
}

interface MutableLossPeriod extends LossPeriod {
  endMs: number;
  readonly reports: LossReport[];
  token: TokenStateBeforeDrop;
  foundBy?: readonly NodeId[] | undefined;
  isContinued?: boolean;
}

interface MutableLossHistory extends LossHistory {
  readonly losses: MutableLossPeriod[];
}

/** `startsOf` returns the times at which corosync or the exporter of a node has started so far, oldest first. */
export function createLossTracker(startsOf: (node: NodeId) => readonly number[]): LossTracker {
  const histories = new Map<NodeId, Map<NodeId | undefined, MutableLossHistory>>();
  const lastStart = (node: NodeId) => startsOf(node).at(-1) ?? 0;

  function historyOf(node: NodeId, peer: NodeId | undefined): MutableLossHistory {
    if (peer !== undefined && peer < node) return historyOf(peer, node);
    const byPeer = getOrAdd(histories, node, () => new Map<NodeId | undefined, MutableLossHistory>());
    return getOrAdd(byPeer, peer, () => ({ nodes: peer === undefined ? [node] : [node, peer], losses: [] }));
  }

  function hasWatched({ reports }: LossPeriod, node: NodeId): boolean {
    return reports.some(({ by, atMs }) => by === node && atMs >= lastStart(by));
  }

  /**
   * Returns the restart that counts as the end of a loss whose end was not recorded. A restarted node has no earlier
   * state to compare with, so it records no recovery.
   */
  function hiddenEnd({ nodes, startMs }: LossPeriod): number | undefined {
    const endMs = maxOf(nodes, (node) => {
      const starts = startsOf(node);
      return starts[starts.findLastIndex((ms) => ms <= startMs) + 1] ?? 0;
    });
    return endMs > startMs ? endMs : undefined;
  }

  function addSinceStart({ nodes, losses }: MutableLossHistory, by: NodeId, endMs: number): void {
    const startMs = lastStart(by);
    const isCovered = (losses.at(-1)?.endMs ?? -1) >= startMs;
    if (!isCovered) losses.push({ nodes, startMs, endMs, reports: [], token: "unknown" });
  }

  return {
    histories: () => [...histories.values()].flatMap((byPeer) => [...byPeer.values()]),
    begin(report, peer, token = "unknown") {
      const { nodes, losses } = historyOf(report.by, peer);
      const last = losses.at(-1);
      if (last?.endMs === Infinity) {
        // Both nodes of a pair report the same loss. But if the first reporter has restarted since, it may have missed
        // the end, and this may be a new loss.
        const isWatched = last.reports.some(({ by, atMs }) => atMs >= lastStart(by) || last.foundBy?.includes(by));
        if (isWatched && !wasStartRecordedBy(last, report.by)) {
          last.reports.push(report);
          last.token = combineTokenStates(last.token, token);
          return;
        }
        last.endMs = hiddenEnd(last) ?? report.atMs;
        last.isContinued = last.endMs === report.atMs;
      }
      losses.push({
        nodes,
        startMs: report.atMs,
        endMs: Infinity,
        reports: [report],
        token,
        foundBy: last?.endMs === report.atMs ? last.foundBy : undefined,
      });
    },
    find({ by, atMs }, peer) {
      const { nodes, losses } = historyOf(by, peer);
      const last = losses.at(-1);
      if (last?.endMs === Infinity) last.foundBy = [...new Set(last.foundBy).add(by)];
      else losses.push({ nodes, startMs: atMs, endMs: Infinity, reports: [], token: "unknown", foundBy: [by] });
    },
    end({ by, atMs }, peer) {
      const { nodes, losses } = historyOf(by, peer);
      const last = losses.at(-1);
      // If both nodes saw the loss begin, both record its end, and it lasts until the later of the two.
      if (last && (last.endMs === Infinity || hasWatched(last, by))) last.endMs = atMs;
      else addSinceStart({ nodes, losses }, by, atMs);
    },
    lostSince(node, peer) {
      const last = historyOf(node, peer).losses.at(-1);
      return last?.endMs === Infinity ? last.startMs : undefined;
    },
    endedAt: (node, peer) => historyOf(node, peer).losses.at(-1)?.endMs,
    isWatchedBy(node, peer) {
      const last = historyOf(node, peer).losses.at(-1);
      return last?.endMs === Infinity && hasWatched(last, node);
    },
    settle(isLost, node, peer) {
      const { nodes, losses } = historyOf(node, peer);
      const last = losses.at(-1);
      if (isLost) addSinceStart({ nodes, losses }, node, Infinity);
      else if (last?.endMs === Infinity) last.endMs = hiddenEnd(last) ?? Infinity;
    },
  };
}

export function wasStartRecorded({ reports }: LossPeriod): boolean {
  return reports.length > 0;
}

export function wasStartRecordedBy({ reports }: LossPeriod, node: NodeId): boolean {
  return reports.some(({ by }) => by === node);
}

export function allLosses(histories: readonly LossHistory[]): readonly LossPeriod[] {
  return histories.flatMap(({ losses }) => losses);
}

export function tokenStateBeforeDrops(drops: readonly LossPeriod[]): TokenStateBeforeDrop {
  return drops.map(({ token }) => token).reduce(combineTokenStates, "unknown");
}

/** One node that lost the token is enough to rule out a clean stop. */
function combineTokenStates(a: TokenStateBeforeDrop, b: TokenStateBeforeDrop): TokenStateBeforeDrop {
  if (a === "lost" || b === "lost") return "lost";
  return a === "unknown" ? b : a;
}
