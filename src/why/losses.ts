// Pairs the events that begin and end a loss: of contact or a link between two nodes, of quorum, or of a device's vote.
// Either event can be missing, because the first value after a restart is not a change.
import type { Report } from "./clocks.ts";
import { maxOf, type Period } from "./periods.ts";
import type { NodeId } from "./records.ts";

export interface Loss extends Period {
  /** Of its beginning. Empty if it was already so when the node started. */
  readonly reports: readonly Report[];
}

/** Takes events in the order of their time. `peer` is the other node of a loss between two. */
export interface LossTracker {
  readonly losses: readonly Loss[];
  readonly begin: (report: Report, peer?: NodeId) => void;
  readonly end: (report: Report, peer?: NodeId) => void;
  /** Takes a state that a node sees without having seen it change. */
  readonly settle: (isLost: boolean, node: NodeId, peer?: NodeId) => void;
}

interface OpenLoss extends Loss {
  endMs: number;
  readonly reports: Report[];
}

/** @param startsOf when corosync or the exporter of a node has started so far, oldest first */
export function trackLosses(
  startsOf: (node: NodeId) => readonly number[],
): LossTracker {
  const losses: OpenLoss[] = [];
  const latest = new Map<string, OpenLoss>();
  const lastStart = (node: NodeId) => startsOf(node).at(-1) ?? 0;

  function add(loss: OpenLoss): void {
    losses.push(loss);
    latest.set(loss.nodes.join(), loss);
  }

  /** The restart that hid the end of a loss. */
  function hiddenEnd({ nodes, startMs }: Loss): number | undefined {
    const endMs = maxOf(nodes, (node) => {
      const starts = startsOf(node);
      return starts[starts.findLastIndex((ms) => ms <= startMs) + 1] ?? 0;
    });
    return endMs > startMs ? endMs : undefined;
  }

  function addSinceStart(
    nodes: readonly NodeId[],
    by: NodeId,
    endMs: number,
  ): void {
    const startMs = lastStart(by);
    const isCovered = (latest.get(nodes.join())?.endMs ?? -1) >= startMs;
    if (!isCovered) add({ nodes, startMs, endMs, reports: [] });
  }

  return {
    losses,
    begin(report, peer) {
      const nodes = sorted(report.by, peer);
      const last = latest.get(nodes.join());
      if (last?.endMs === Infinity) {
        const isWatched = last.reports.some(
          ({ by, atMs }) => atMs >= lastStart(by),
        );
        if (isWatched && !isReportedBy(last, report.by)) {
          last.reports.push(report);
          return;
        }
        last.endMs = hiddenEnd(last) ?? report.atMs;
      }
      add({ nodes, startMs: report.atMs, endMs: Infinity, reports: [report] });
    },
    end({ by, atMs }, peer) {
      const nodes = sorted(by, peer);
      const last = latest.get(nodes.join());
      // Of two nodes that watched it, the later one ends it.
      const hasWatched = last?.reports.some(
        (each) => each.by === by && each.atMs >= lastStart(by),
      );
      if (last && (last.endMs === Infinity || hasWatched)) last.endMs = atMs;
      else addSinceStart(nodes, by, atMs);
    },
    settle(isLost, node, peer) {
      const nodes = sorted(node, peer);
      const last = latest.get(nodes.join());
      if (isLost) addSinceStart(nodes, node, Infinity);
      else if (last?.endMs === Infinity)
        last.endMs = hiddenEnd(last) ?? Infinity;
    },
  };
}

function sorted(node: NodeId, peer: NodeId | undefined): readonly NodeId[] {
  if (peer === undefined) return [node];
  return node < peer ? [node, peer] : [peer, node];
}

export function isReported({ reports }: Loss): boolean {
  return reports.length > 0;
}

export function isReportedBy({ reports }: Loss, node: NodeId): boolean {
  return reports.some(({ by }) => by === node);
}
