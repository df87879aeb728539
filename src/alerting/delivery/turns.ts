// Decides when this node may try to send a message, so that the nodes take turns after failures. The node that failed
// may be the only one that cannot reach the receiver. The send lock alone would give every attempt to the lowest ID,
// and that node would use up the repetitions that all nodes share. So a node whose last attempt failed waits a moment,
// to let another go first. If none does, it tries again itself.
import type { MessageTopic } from "../../api/messages.ts";
import type { DueMessage } from "../messages/due.ts";
import { isOutageOrFaultTopic } from "../messages/log.ts";
import type { ClusterView } from "../messages/view.ts";
import { firstSendDelayMs, handoverMs, lastSendDelayMs, staggeredSendDelayMs } from "./send-lock.ts";

/**
 * Versions up to 0.9.0 do not wait after a failed attempt of their own. To get its turn beside such a node, a node that
 * has not failed starts this much earlier.
 */
const HEAD_START_MS = 500;

/** This node's last attempt at a message of one topic, if it has delivered nothing since. */
export interface FailedAttempt {
  /** When it ended, on the monotonic clock. */
  readonly atMs: number;
  readonly version: DueMessage["version"];
  /** How many attempts of all nodes had got no answer by then. */
  readonly unconfirmedCount: number;
  /** Whether a peer's answer showed that it could send a message of this topic instead. */
  readonly hasStandIn: boolean;
}

interface Turn {
  readonly topic: MessageTopic;
  readonly view: ClusterView;
  /** How many attempts of all nodes at this message have got no answer. */
  readonly unconfirmedCount: number;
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
  const { topic, view, unconfirmedCount, failed } = turn;
  const isRepetition = unconfirmedCount > 0;
  if (failed === undefined) return isRepetition ? notBeforeMs - HEAD_START_MS : notBeforeMs;
  if (!failed.hasStandIn) return notBeforeMs;
  const waitMs = handoverMs(topic, view);
  if (!isRepetition) return version === failed.version ? Math.max(notBeforeMs, failed.atMs + waitMs) : notBeforeMs;
  // This node waits less with each attempt that another node has made since its own. If all nodes fail, the one whose
  // attempt was longest ago therefore goes next.
  const attemptsSince = Math.max(0, unconfirmedCount - failed.unconfirmedCount);
  return Math.max(notBeforeMs, failed.atMs) + waitMs / (1 + attemptsSince);
}
