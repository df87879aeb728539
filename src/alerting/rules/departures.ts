// Tracks which nodes have failed, which were stopped cleanly, and when a node last joined. The token tells the first
// two apart: it is lost when a node fails, but not in a clean stop, because the node then announces that it leaves.
import type { Change } from "../../state/quorum/change.ts";
import type { State } from "../../state/quorum/state.ts";
import type { PeerNode } from "./alert.ts";

export interface NodeDepartures {
  /** Identifies the corosync process that saw these departures. */
  readonly life: string | undefined;
  /** The nodes that have left without a clean stop during the current membership change, sorted by ID. */
  readonly vanished: readonly PeerNode[];
  /** The nodes that were stopped cleanly, and have not joined since. */
  readonly stoppedIds: readonly number[];
  /** When a node last joined, on the monotonic clock. */
  readonly joinedAtMs: number;
}

interface DeparturesUpdate {
  readonly departures: NodeDepartures;
  /**
   * The nodes that have left without a clean stop. They are listed only in the one update in which the membership
   * change is complete and the new votes are known. In all other updates, the list is empty.
   */
  readonly vanished: readonly PeerNode[];
}

export const noDepartures: NodeDepartures = {
  life: undefined,
  vanished: [],
  stoppedIds: [],
  joinedAtMs: -Infinity,
};

export function updateDepartures(
  before: NodeDepartures,
  changes: readonly Change[],
  { life, sync, isGathering, connection }: State,
): DeparturesUpdate {
  const earlier = before.life === life ? before : noDepartures;
  const vanished = changes.reduce(addVanishedPeer, earlier.vanished);
  const stoppedIds = changes.reduce(updateStoppedIds, earlier.stoppedIds);
  const join = changes.findLast(({ kind }) => kind === "node-joined");
  const joinedAtMs = join?.at.monotonicMs ?? earlier.joinedAtMs;
  const departures = { life, vanished, stoppedIds, joinedAtMs };
  // A poll can show that nodes have left before corosync has recalculated quorum. Wait for the membership change to
  // end. Otherwise a node that is about to lose quorum would report the others as vanished.
  const isSettled = sync === "none" && !isGathering && connection.kind === "answering";
  return isSettled ? { departures: { ...departures, vanished: [] }, vanished } : { departures, vanished: [] };
}

function addVanishedPeer(peers: readonly PeerNode[], change: Change): readonly PeerNode[] {
  if (change.kind !== "node-left" || change.isTokenLost !== true) return peers;
  const { nodeId, nodeName } = change;
  const others = peers.filter((peer) => peer.nodeId !== nodeId);
  return [...others, { nodeId, nodeName }].sort((a, b) => a.nodeId - b.nodeId);
}

function updateStoppedIds(nodeIds: readonly number[], change: Change): readonly number[] {
  if (change.kind !== "node-left" && change.kind !== "node-joined" && change.kind !== "node-added") return nodeIds;
  const others = nodeIds.filter((nodeId) => nodeId !== change.nodeId);
  const isStopped = change.kind === "node-left" && change.isTokenLost === false;
  return isStopped ? [...others, change.nodeId] : others;
}
