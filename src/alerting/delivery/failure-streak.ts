// Decides whether a delivery error is outdated. When a receiver comes back, one node delivers the pending messages, and
// the others still show their last error. That error has to stay only if this node alone cannot reach the receiver.
import type { MessageLog, SentMessage } from "../../api/messages.ts";
import type { ClusterView } from "../messages/view.ts";
import type { DeliveryOutcome } from "./endpoint.ts";

/** If only this node cannot reach the receiver, a peer delivers the message within this time. */
const PEER_TAKEOVER_MS = 15_000;
/** Two attempts to send one message are never further apart than this. */
const MAX_ATTEMPT_GAP_MS = 90_000;
/**
 * If this many nodes get no answer, or both of two, the fault is taken to lie with the receiver. The turn of a fourth node
 * comes only after 3 minutes, so every shorter hang of the receiver would otherwise leave errors behind.
 */
const NODES_TO_BLAME_RECEIVER = 3;

/** Consecutive failed attempts to send. The times are when the first and the last one started, on the monotonic clock. */
export interface FailureStreak {
  readonly firstMs: number;
  readonly lastMs: number;
  /** Whether the last request was sent, and got no answer. */
  readonly isUnanswered: boolean;
  /** Whether it has turned out since that request that enough other nodes got no answer either. */
  readonly haveOthersFailed: boolean;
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
    isUnanswered: kind === "unconfirmed",
    haveOthersFailed: false,
  };
}

/**
 * The nodes take turns at a message that gets no answer (turns.ts), so each attempt stands for another node.
 * @param unconfirmed only the attempts at messages that this node did not have to repeat alone
 */
export function noteAttemptsInTurn(
  streak: FailureStreak,
  unconfirmed: MessageLog["unconfirmed"],
  { nodes }: ClusterView,
): FailureStreak {
  const haveOthersFailed = unconfirmed.some(
    ({ attempts }) => attempts >= Math.min(nodes.length, NODES_TO_BLAME_RECEIVER),
  );
  return haveOthersFailed ? { ...streak, haveOthersFailed } : streak;
}

/**
 * Whether the fault lay with the receiver, and a peer has delivered something since. After a request without an answer, the
 * peers wait before they repeat it, so their delay proves nothing then.
 */
export function hasReceiverRecovered(
  { firstMs, lastMs, isUnanswered, haveOthersFailed }: FailureStreak,
  sentByPeers: readonly SentMessage[],
): boolean {
  const since = sentByPeers.filter(({ atMs }) => atMs > lastMs);
  if (since.length === 0) return false;
  return isUnanswered ? haveOthersFailed : since.every(({ atMs }) => atMs - firstMs >= PEER_TAKEOVER_MS);
}
