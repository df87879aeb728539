// A change as the journal keeps it and the API serves it.
import type { Instant } from "../../instant.ts";
import { type Change, type ChangePayload, isChangeKind } from "./change.ts";

/** What all recorded changes have, including those of a newer version. */
export interface RecordedEvent {
  /** The ID increases, also across restarts. */
  readonly id: number;
  /** RFC 3339 in UTC. */
  readonly time: string;
  /** Set only if the event was not observed directly: it happened between `since` and `time`. */
  readonly since?: string;
  /** CLOCK_MONOTONIC at `time`. Nobody can set it, and it starts anew with each boot. */
  readonly monotonicSeconds?: number;
  readonly kind: string;
}

/** A change with an ID and readable times. */
export type KnownEvent = RecordedEvent & ChangePayload;

/**
 * Returns false for an event kind of a newer version. Checking the kind is enough, because parsing validated the fields.
 */
export function isKnownEvent(event: RecordedEvent): event is KnownEvent {
  return isChangeKind(event.kind);
}

export function toJournalEvent({ at, since, ...facts }: Change, id: number): KnownEvent {
  return {
    id,
    time: new Date(at.realtimeMs).toISOString(),
    ...(since && { since: new Date(stepCorrectedRealtimeMs(at, since)).toISOString() }),
    monotonicSeconds: Math.max(0, Math.round(at.monotonicMs)) / 1e3,
    ...facts,
  };
}

/** If the two clocks drift apart by more than this, CLOCK_REALTIME was set. */
export const CLOCK_STEP_THRESHOLD_MS = 250;

/** Returns `since` as CLOCK_REALTIME, corrected for any step of that clock until `at`. */
function stepCorrectedRealtimeMs(at: Instant, since: Instant): number {
  const countedMs = at.realtimeMs - (at.monotonicMs - since.monotonicMs);
  const isStepped = Math.abs(countedMs - since.realtimeMs) > CLOCK_STEP_THRESHOLD_MS;
  return isStepped ? countedMs : since.realtimeMs;
}
