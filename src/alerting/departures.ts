// Tells nodes that vanished from nodes that were stopped. A stopping corosync announces that it leaves, and the token
// keeps circulating. A node that fails or is cut off takes the token with it.
import type { Change } from "../quorum/change.ts";
import type { State } from "../quorum/state.ts";
import type { Peer } from "./alert.ts";

/** What is known about the membership change in progress. */
export interface Departures {
  /** `State.life` */
  readonly life: string | undefined;
  readonly token: "circulating" | "lost" | "back";
  /** The nodes that left after the token was lost, sorted by ID. */
  readonly vanished: readonly Peer[];
}

export interface FollowedDepartures {
  readonly departures: Departures;
  /** Reported once, when the membership change is complete and its votes are known. */
  readonly vanished: readonly Peer[];
}

export const noDepartures: Departures = {
  life: undefined,
  token: "circulating",
  vanished: [],
};

export function followDepartures(
  before: Departures,
  changes: readonly Change[],
  { life, sync, connection }: State,
): FollowedDepartures {
  const start = before.life === life ? before : { ...noDepartures, life };
  const departures = changes.reduce(applyChange, start);
  const isSettled = sync === "none" && connection.kind === "answering";
  if (!isSettled) return { departures, vanished: [] };
  const token = departures.token === "lost" ? "lost" : "circulating";
  return {
    departures: { life, token, vanished: [] },
    vanished: departures.vanished,
  };
}

function applyChange(before: Departures, change: Change): Departures {
  if (change.kind === "token-lost") return { ...before, token: "lost" };
  if (change.kind === "token-back") return { ...before, token: "back" };
  if (change.kind !== "node-left" || before.token === "circulating")
    return before;
  const { nodeId, nodeName } = change;
  const others = before.vanished.filter((peer) => peer.nodeId !== nodeId);
  const vanished = [...others, { nodeId, nodeName }];
  return { ...before, vanished: vanished.sort((a, b) => a.nodeId - b.nodeId) };
}
