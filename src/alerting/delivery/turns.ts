// A node whose last attempt failed lets the others go first, because the fault may lie on its own path to the receiver.
// The lock alone would give each attempt to the lowest ID, and all nodes share the attempts that get no answer. A node
// only waits for a moment here, so it goes on trying if no other takes over.
import type { MessageTopic } from "../../api/messages.ts";
import type { DueMessage } from "../messages/due.ts";
import { isOutageOrFaultTopic } from "../messages/log.ts";
import type { ClusterView } from "../messages/view.ts";
import { firstSendDelayMs, handoverMs, lastSendDelayMs, staggeredSendDelayMs } from "./send-lock.ts";

/** Versions up to 0.9.0 do not wait after their own failure, so a node without one has to start ahead of them. */
const HEAD_START_MS = 500;

/** This node's last attempt at a message of one topic, if it has delivered nothing since. */
export interface FailedAttempt {
  /** When it ended, on the monotonic clock. */
  readonly atMs: number;
  readonly version: DueMessage["version"];
  /** How many attempts of all nodes had got no answer by then. */
  readonly unconfirmedCount: number;
  /** Whether the answers of the peers showed one that could send instead. */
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
 * How long a new message waits before this node tries to send it. After a plain error, the node keeps its place unless
 * the message is urgent. That costs the others little time, and only another attempt shows whether the error lasts and
 * needs a warning. After a request without an answer it goes last with bad news. It goes first with an all-clear or a
 * warning, which can wait for its timeout, because it would otherwise never find out whether it can deliver again.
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
  // The wait shrinks with each attempt of another node. So if all have failed, they take turns.
  const attemptsSince = Math.max(0, unconfirmedCount - failed.unconfirmedCount);
  return Math.max(notBeforeMs, failed.atMs) + waitMs / (1 + attemptsSince);
}
