// Which nodes were configured in the past. A journal records no whole node list, but only members, additions and
// removals. The lists of the nodes can also differ, so an addition in one journal need not be one to the cluster.
import type { JournalEntry } from "../clocks/segments.ts";
import { getOrAdd, indexPeriods, type Period, type PeriodIndex } from "../periods.ts";
import type { NodeId } from "../records.ts";

export interface NodeListHistory {
  /** The times in which a node is known to have been in the list of another. */
  readonly listed: PeriodIndex<Period>;
  /** The times in which the list of `by` lacked a node. Each ends when that node was added. */
  readonly unlisted: PeriodIndex<UnlistedPeriod>;
}

interface UnlistedPeriod extends Period {
  readonly by: NodeId;
}

/** What one journal has shown about another node so far. */
interface PeerScanState {
  /** Set while the node is known to be listed. */
  listedSinceMs?: number;
  /** When it was removed, or else when it was last known to be listed. */
  listedUntilMs?: number;
}

export function findNodeListHistory(entries: readonly JournalEntry[]): NodeListHistory {
  const listed: Period[] = [];
  const unlisted: UnlistedPeriod[] = [];
  const peersByJournal = new Map<NodeId, Map<NodeId, PeerScanState>>();

  function endListing(node: NodeId, peer: PeerScanState, endMs: number): void {
    if (peer.listedSinceMs === undefined) return;
    listed.push({ nodes: [node], startMs: peer.listedSinceMs, endMs });
    peer.listedUntilMs = endMs;
    delete peer.listedSinceMs;
  }

  for (const { event, by, atMs, sinceMs = atMs } of entries) {
    const peers = getOrAdd(peersByJournal, by, () => new Map<NodeId, PeerScanState>());
    const peerOf = (node: NodeId) => getOrAdd(peers, node, (): PeerScanState => ({}));
    if (event.kind === "observation-started") {
      // corosync may have started with another file, so only its members are certain to be listed.
      for (const [node, peer] of peers) if (!event.members.includes(node)) endListing(node, peer, atMs);
      for (const node of event.members) if (node !== by) peerOf(node).listedSinceMs ??= atMs;
    } else if (event.kind === "node-joined") {
      peerOf(event.nodeId).listedSinceMs ??= atMs;
    } else if (event.kind === "node-added") {
      const peer = peerOf(event.nodeId);
      unlisted.push({ by, nodes: [event.nodeId], startMs: peer.listedUntilMs ?? 0, endMs: atMs });
      peer.listedSinceMs ??= atMs;
    } else if (event.kind === "config-changed" && event.action === "removed" && event.nodeId !== undefined) {
      const peer = peerOf(event.nodeId);
      endListing(event.nodeId, peer, atMs);
      peer.listedUntilMs = sinceMs;
    }
  }
  for (const peers of peersByJournal.values()) {
    for (const [node, peer] of peers) endListing(node, peer, Infinity);
  }
  return { listed: indexPeriods(listed), unlisted: indexPeriods(unlisted) };
}
