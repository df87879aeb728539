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
  /** The records of the beginning of the loss. Empty if no node saw it begin, as when it already existed at startup. */
  readonly reports: readonly LossReport[];
  /** For a loss of contact, whether the nodes in `reports` had lost the token before they dropped their peer. */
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
  /** Returns when the ongoing loss began, or undefined if no loss is ongoing. */
  readonly lostSince: (node: NodeId, peer?: NodeId) => number | undefined;
  /** Returns when the latest loss ended: Infinity if it is ongoing, and undefined if there has been no loss. */
  readonly endedAt: (node: NodeId, peer?: NodeId) => number | undefined;
  /**
   * Whether a loss is ongoing, `node` recorded its beginning, and neither corosync nor the exporter has restarted on
   * `node` since. If so, `node` can be expected to record the end of the loss too.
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
  /** The latest restart after which a node found that the loss went on. */
  confirmedMs?: number;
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
   * Estimates the end of a loss whose end was not recorded. A restart can hide the end, because a restarted node has no
   * earlier state to compare with. So this takes each node's first restart after the loss was last seen, and returns the
   * latest of these times. Returns undefined if none of the loss's nodes has restarted.
   */
  function hiddenEnd({ nodes, startMs, confirmedMs = startMs }: MutableLossPeriod): number | undefined {
    const endMs = maxOf(nodes, (node) => {
      const starts = startsOf(node);
      return starts[starts.findLastIndex((ms) => ms <= confirmedMs) + 1] ?? 0;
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
        // A loss is already open. Usually `report` is just the other node's record of the same loss, and is added to
        // it. But if the first node has restarted and has not found the loss again since, the loss may have ended
        // unrecorded. `report` then starts a new loss, as it does if the same node reports a second beginning.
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
      // If both nodes saw the loss begin, both record its end. The second record then moves `endMs` to the later time.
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
      if (last?.endMs !== Infinity) {
        if (isLost) addSinceStart({ nodes, losses }, node, Infinity);
      } else if (isLost) last.confirmedMs = Math.max(last.startMs, lastStart(node));
      else last.endMs = hiddenEnd(last) ?? Infinity;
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
