// Decides whether a delivery error is outdated. When a receiver comes back, one node delivers the pending messages, and
// the others still show their last error. That error has to stay only if this node alone cannot reach the receiver.
import type { SentMessage } from "../../api/messages.ts";
import type { DeliveryOutcome } from "./endpoint.ts";

/** If only this node cannot reach the receiver, a peer delivers the message within this time. */
const PEER_TAKEOVER_MS = 15_000;
/** Two attempts to send one message are never further apart than this. */
const MAX_ATTEMPT_GAP_MS = 90_000;

/** Consecutive failed attempts to send. The times are when the first and the last one started, on the monotonic clock. */
export interface FailureStreak {
  readonly firstMs: number;
  readonly lastMs: number;
  readonly hasReachedReceiver: boolean;
}

export function extendFailureStreak(
  before: FailureStreak | undefined,
  { kind }: DeliveryOutcome,
  startedMs: number,
): FailureStreak {
  const isContinued = before !== undefined && startedMs - before.lastMs <= MAX_ATTEMPT_GAP_MS;
  return {
    firstMs: isContinued ? before.firstMs : startedMs,
    lastMs: startedMs,
    hasReachedReceiver: kind === "unconfirmed",
  };
}

/** Whether the fault lay with the receiver, and a peer has delivered something since. */
export function hasReceiverRecovered(
  { firstMs, lastMs, hasReachedReceiver }: FailureStreak,
  sentByPeers: readonly SentMessage[],
): boolean {
  const since = sentByPeers.filter(({ atMs }) => atMs > lastMs);
  return since.length > 0 && (hasReachedReceiver || since.every(({ atMs }) => atMs - firstMs >= PEER_TAKEOVER_MS));
}
