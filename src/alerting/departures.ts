// Tells nodes that vanished from nodes that were stopped. A stopping corosync announces that it leaves, and the token
// keeps circulating. A node that fails or is cut off takes the token with it.
import type { Change } from "../quorum/change.ts";
import type { Instant } from "../instant.ts";
import type { State } from "../quorum/state.ts";
import type { Peer } from "./alert.ts";

/** What is known about the membership change in progress. */
export interface Departures {
  /** `State.life` */
  readonly life: string | undefined;
  readonly token:
    | { readonly kind: "circulating" | "lost" }
    | { readonly kind: "back"; readonly at: Instant };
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
  token: { kind: "circulating" },
  vanished: [],
};

export function followDepartures(
  before: Departures,
  changes: readonly Change[],
  { life, sync, connection, polledAt }: State,
): FollowedDepartures {
  const start = before.life === life ? before : { ...noDepartures, life };
  const departures = changes.reduce(applyChange, start);
  const isSettled = sync === "none" && connection.kind === "answering";
  if (!isSettled) return { departures, vanished: [] };
  const { token } = departures;
  // Another thread reports the token, possibly before the callback about the members. A later poll comes after both.
  const isOver =
    token.kind === "back" &&
    token.at.monotonicMs < (polledAt?.monotonicMs ?? 0);
  return {
    departures: {
      life,
      token: isOver ? noDepartures.token : token,
      vanished: [],
    },
    vanished: departures.vanished,
  };
}

function applyChange(before: Departures, change: Change): Departures {
  if (change.kind === "token-lost")
    return { ...before, token: { kind: "lost" } };
  if (change.kind === "token-back")
    return { ...before, token: { kind: "back", at: change.at } };
  if (change.kind !== "node-left" || before.token.kind === "circulating")
    return before;
  const { nodeId, nodeName } = change;
  const others = before.vanished.filter((peer) => peer.nodeId !== nodeId);
  const vanished = [...others, { nodeId, nodeName }];
  return { ...before, vanished: vanished.sort((a, b) => a.nodeId - b.nodeId) };
}
