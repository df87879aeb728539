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
 * If this many nodes get no answer, or both nodes of a cluster of two, the receiver is assumed to be at fault. A higher
 * number would not work: a fourth node makes its attempt only after 3 minutes, so after any shorter hang of the
 * receiver the first three would keep showing their errors.
 */
const NODES_TO_BLAME_RECEIVER = 3;

/** Consecutive failed attempts to send. The times are when the first and the last one started, on the monotonic clock. */
export interface FailureStreak {
  readonly firstMs: number;
  readonly lastMs: number;
  /** Whether the last request was sent, and got no answer. */
  readonly isUnanswered: boolean;
  /** Whether so many nodes are known to have got no answer that the receiver is assumed to be at fault. */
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
 * Records whether enough nodes have failed to blame the receiver. The nodes take turns at repeating a message that gets
 * no answer (turns.ts), so the number of attempts equals the number of nodes that have tried.
 * @param unconfirmed only the attempts at messages that other nodes could send too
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
 * Whether this node's error is outdated, because the receiver was at fault and has since accepted a message from a
 * peer. If the peers delivered only long after this node's first error, they must have been failing too. That reasoning
 * does not work after a request without an answer, because the peers then wait on purpose, so the number of nodes that
 * got no answer decides.
 */
export function hasReceiverRecovered(
  { firstMs, lastMs, isUnanswered, haveOthersFailed }: FailureStreak,
  sentByPeers: readonly SentMessage[],
): boolean {
  const since = sentByPeers.filter(({ atMs }) => atMs > lastMs);
  if (since.length === 0) return false;
  return isUnanswered ? haveOthersFailed : since.every(({ atMs }) => atMs - firstMs >= PEER_TAKEOVER_MS);
}
