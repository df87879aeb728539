// Collects the nodes that vanish in a membership change: those that left with the token lost.
import type { Change } from "../../state/quorum/change.ts";
import type { State } from "../../state/quorum/state.ts";
import type { Peer } from "./alert.ts";

/** What is known about the membership change in progress. */
export interface Departures {
  /** `State.life` */
  readonly life: string | undefined;
  /** Sorted by ID. */
  readonly vanished: readonly Peer[];
}

export interface FollowedDepartures {
  readonly departures: Departures;
  /** Reported once, when the membership change is complete and its votes are known. */
  readonly vanished: readonly Peer[];
}

export const noDepartures: Departures = { life: undefined, vanished: [] };

export function followDepartures(
  before: Departures,
  changes: readonly Change[],
  { life, sync, isGathering, connection }: State,
): FollowedDepartures {
  const earlier = before.life === life ? before.vanished : [];
  const vanished = changes.reduce(addVanished, earlier);
  // A poll can show who has left before the first callback, while the old quorum still stands.
  const isSettled =
    sync === "none" && !isGathering && connection.kind === "answering";
  return isSettled
    ? { departures: noDepartures, vanished }
    : { departures: { life, vanished }, vanished: [] };
}

function addVanished(peers: readonly Peer[], change: Change): readonly Peer[] {
  if (change.kind !== "node-left" || change.isTokenLost !== true) return peers;
  const { nodeId, nodeName } = change;
  const others = peers.filter((peer) => peer.nodeId !== nodeId);
  return [...others, { nodeId, nodeName }].sort((a, b) => a.nodeId - b.nodeId);
}
