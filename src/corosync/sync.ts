// Whether corosync is in a sync, during which cmap must not be asked. A sync begins with each new membership, and ends
// with a quorum callback. votequorum announces it only when all other services have synchronized, so one that is stuck
// before shows only in totem's count of memberships.
import type { CorosyncEvent } from "../state/quorum/corosync-event.ts";

export type Sync =
  /** Without votequorum, nothing would report the end of a sync. */
  | { readonly kind: "unknown" }
  | { readonly kind: "running" }
  | {
      readonly kind: "ended";
      /** When the sync ended, by CLOCK_MONOTONIC. */
      readonly endedMs: number;
      /** How many memberships totem had formed, counted after the end of the sync. */
      readonly memberships?: number;
    };

export function syncAfterEvent(sync: Sync, { kind, at }: CorosyncEvent): Sync {
  if (kind === "nodelist") return { kind: "running" };
  if (kind === "quorum") return { kind: "ended", endedMs: at.monotonicMs };
  return kind === "disconnected" ? { kind: "unknown" } : sync;
}

/** @param countedMs CLOCK_MONOTONIC; the count is from then or later */
export function syncAfterCount(
  sync: Sync,
  memberships: number,
  countedMs = -Infinity,
): Sync {
  if (sync.kind !== "ended") return sync;
  if (memberships > (sync.memberships ?? Infinity)) return { kind: "running" };
  return countedMs > sync.endedMs ? { ...sync, memberships } : sync;
}
