// Decides whether this node's last delivery error is outdated. When a receiver works again after a failure, one node
// delivers the pending messages. The other nodes then have nothing left to send, and would keep showing their last
// error. That error should be cleared if the receiver was down for all nodes, and kept if only this node cannot reach
// it.
import type { MessageLog, SentMessage } from "../../api/messages.ts";
import type { ClusterView } from "../messages/view.ts";
import type { DeliveryOutcome } from "./endpoint.ts";

/** If only this node cannot reach the receiver, a peer delivers the message within this time. */
const PEER_TAKEOVER_MS = 15_000;
/** Two attempts to send one message are never further apart than this. */
const MAX_ATTEMPT_GAP_MS = 90_000;
/**
 * The receiver is assumed to be at fault once this many nodes have got no answer from it. In a cluster of two nodes,
 * two are enough. A higher number would not work, because the nodes take turns, and the turn of a fourth node comes
 * only after 3 minutes. If the receiver hung for less than that, the first three nodes would keep showing their errors.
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
 * Sets `haveOthersFailed` if so many nodes have got no answer that the receiver is assumed to be at fault. The nodes
 * take turns at repeating a message that gets no answer (turns.ts), so three attempts mean that three nodes have tried.
 * That is not true of a message that only this node can send, so the caller must leave such messages out of
 * `unconfirmed`.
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
 * Whether this node's error is outdated. That requires that a peer has delivered a message since this node's last
 * attempt, and that the fault lay with the receiver rather than with this node.
 *
 * After an ordinary error, a peer that can reach the receiver takes over within `PEER_TAKEOVER_MS`. If the peers took
 * longer, they must have been failing too. After a request without an answer, the peers wait on purpose, so their delay
 * proves nothing. The receiver is then assumed to be at fault only if enough nodes got no answer.
 */
export function hasReceiverRecovered(
  { firstMs, lastMs, isUnanswered, haveOthersFailed }: FailureStreak,
  sentByPeers: readonly SentMessage[],
): boolean {
  const since = sentByPeers.filter(({ atMs }) => atMs > lastMs);
  if (since.length === 0) return false;
  return isUnanswered ? haveOthersFailed : since.every(({ atMs }) => atMs - firstMs >= PEER_TAKEOVER_MS);
}
