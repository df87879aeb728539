// Decides when this node may try to send a message, so that the nodes take turns after failed attempts. A node whose
// attempt failed may be the only one that cannot reach the receiver. The send lock alone would give every attempt to
// the node with the lowest ID. Unanswered attempts are counted for all nodes together, so that node could use up the
// repetitions of a message. A node whose last attempt failed therefore waits a moment, to let another node go first. If
// no other node does, it tries again itself.
import type { MessageTopic } from "../../api/messages.ts";
import type { DueMessage } from "../messages/due.ts";
import { isOutageOrFaultTopic } from "../messages/log.ts";
import type { ClusterView } from "../messages/view.ts";
import { firstSendDelayMs, handoverMs, lastSendDelayMs, staggeredSendDelayMs } from "./send-lock.ts";

/**
 * When an unanswered message is to be repeated, a node without a failed attempt starts this long before the repetition
 * is due. Exporters up to version 0.9.0 do not let others go first after their own attempt has failed, and could
 * otherwise take every turn.
 */
const HEAD_START_MS = 500;
/** When a peer with a slower clock reports this node's own attempt back, that attempt seems a little more recent. */
const CLOCK_DRIFT_MS = 500;

/**
 * This node's last failed attempt at a message of one topic. It is forgotten when this node delivers a message of any
 * topic.
 */
export interface FailedAttempt {
  /** When it ended, on the monotonic clock. */
  readonly atMs: number;
  readonly version: DueMessage["version"];
  /** How many attempts of all nodes had got no answer by then. */
  readonly unconfirmedCount: number;
  /** Whether some peer, according to its last answer, could send a message of this topic in place of this node. */
  readonly hasStandIn: boolean;
}

interface Turn {
  readonly topic: MessageTopic;
  readonly view: ClusterView;
  /** How many attempts of all nodes at this message have got no answer. */
  readonly unconfirmedCount: number;
  /** When the latest of those attempts ended, on the monotonic clock. */
  readonly lastUnconfirmedMs: number;
  readonly failed: FailedAttempt | undefined;
}

/**
 * Returns how long a new message waits before this node tries to send it. The node with the shortest wait normally
 * becomes the sender. The wait depends on how this node's last attempts failed.
 *
 * After an error, such as a refused connection, the node goes last with an urgent message, and keeps its usual place
 * with any other. An error comes quickly, so the other nodes lose little time, and only another attempt shows whether
 * the error lasts.
 *
 * After a request without an answer, the node goes last with a message about an outage or a fault. It goes first with
 * an all-clear or a warning, for which another timeout does no harm. If it always went last, the other nodes would send
 * everything, and it would never learn that it can deliver again.
 */
export function firstAttemptDelayMs(topic: MessageTopic, view: ClusterView, failed: readonly FailedAttempt[]): number {
  const isUnanswered = ({ unconfirmedCount }: FailedAttempt) => unconfirmedCount > 0;
  if (!isOutageOrFaultTopic(topic) && failed.some(isUnanswered)) return firstSendDelayMs(topic);
  const goesLast = failed.some((attempt) => attempt.hasStandIn && (topic === "outage" || isUnanswered(attempt)));
  return goesLast ? lastSendDelayMs(topic, view) : staggeredSendDelayMs(topic, view);
}

/** The earliest time at which this node may try to send the message. */
export function turnStartMs({ notBeforeMs, version }: DueMessage, turn: Turn): number {
  const { topic, view, unconfirmedCount, lastUnconfirmedMs, failed } = turn;
  const isRepetition = unconfirmedCount > 0;
  if (failed === undefined) return isRepetition ? notBeforeMs - HEAD_START_MS : notBeforeMs;
  if (!failed.hasStandIn) return notBeforeMs;
  const waitMs = handoverMs(topic, view);
  if (!isRepetition) return version === failed.version ? Math.max(notBeforeMs, failed.atMs + waitMs) : notBeforeMs;
  // This node waits less with each attempt that another node has made since its own. If all nodes fail, the one whose
  // attempt was longest ago therefore goes next. The counts miss such attempts if this node failed at an earlier
  // message, because each message is counted from 0. The times then still show that there was at least one.
  const minAttemptsSince = lastUnconfirmedMs > failed.atMs + CLOCK_DRIFT_MS ? 1 : 0;
  const attemptsSince = Math.max(minAttemptsSince, unconfirmedCount - failed.unconfirmedCount);
  return Math.max(notBeforeMs, failed.atMs) + waitMs / (1 + attemptsSince);
}
