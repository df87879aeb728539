// Tracks the outages whose page no Alertmanager has accepted. Prometheus raises CorosyncQuorumLostUnnoticed for them.
import type { Instant } from "../../instant.ts";
import { type Alert, isOpen } from "./alert.ts";

/** An outage is exported for this long after its alert has resolved. Further ones in that time prolong the same ticket. */
const EXPORTED_FOR_MS = 900_000;

export interface UnnoticedLoss {
  /** The node's count of quorum losses when the first outage ended. It does not change, because it labels the ticket. */
  readonly losses: number;
  /** When the last such alert resolved. undefined while the first one is open, and can still be accepted. */
  readonly resolvedAt: Instant | undefined;
}

/**
 * An outage counts as soon as the cluster works again, because the alert of a flapping node may never resolve.
 * @param unsent CorosyncQuorumLost if no Alertmanager has accepted it, and it is open or has just resolved
 */
export function updateUnnoticedLoss(
  before: UnnoticedLoss | undefined,
  unsent: Alert | undefined,
  losses: number,
  now: Instant,
): UnnoticedLoss | undefined {
  if (unsent === undefined) {
    const ageMs = now.monotonicMs - (before?.resolvedAt?.monotonicMs ?? -Infinity);
    return ageMs < EXPORTED_FOR_MS ? before : undefined;
  }
  if (!isOpen(unsent)) return { losses: before?.losses ?? losses, resolvedAt: now };
  return before ?? (unsent.phase.kind === "recovering" ? { losses, resolvedAt: undefined } : undefined);
}
