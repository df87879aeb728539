// Tracks whether corosync is in a sync, during which cmap must not be queried. A sync begins with each new membership,
// and ends with a quorum callback. votequorum announces a sync only once all other services have synchronized. If the
// sync gets stuck earlier, the only sign is that totem's count of memberships has risen.
import type { CorosyncEvent } from "../state/quorum/corosync-event.ts";

export type SyncState =
  /** votequorum is not connected. Syncs are not tracked then, because nothing would report their end. */
  | { readonly kind: "unknown" }
  | { readonly kind: "running" }
  | {
      readonly kind: "ended";
      /** When the sync ended, by CLOCK_MONOTONIC. */
      readonly endedMs: number;
      /** How many memberships totem had formed, counted after the end of the sync. */
      readonly memberships?: number;
    };

export function syncStateAfterEvent(sync: SyncState, { kind, at }: CorosyncEvent): SyncState {
  if (kind === "nodelist") return { kind: "running" };
  if (kind === "quorum") return { kind: "ended", endedMs: at.monotonicMs };
  return kind === "disconnected" ? { kind: "unknown" } : sync;
}

/** @param countedMs the earliest time at which corosync can have counted `memberships`, by CLOCK_MONOTONIC */
export function syncStateAfterMembershipCount(sync: SyncState, memberships: number, countedMs = -Infinity): SyncState {
  if (sync.kind !== "ended") return sync;
  if (memberships > (sync.memberships ?? Infinity)) return { kind: "running" };
  return countedMs > sync.endedMs ? { ...sync, memberships } : sync;
}
