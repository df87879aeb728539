// Delivers to one `--notify.url` what no other node has delivered.
import {
  type Problem,
  type Report,
  type Topic,
  topics,
} from "../../api/messages.ts";
import type { NotifierConfig } from "../../config/receivers/notify-config.ts";
import type { Message } from "../formats/message.ts";
import { type DueMessage, dueMessage } from "../messages/due.ts";
import {
  emptyLog,
  exportLog,
  recordSent,
  shiftLog,
  updateLog,
} from "../messages/log.ts";
import { restoreLog, type SavedLog, saveLog } from "../messages/saved.ts";
import type { View } from "../messages/view.ts";
import type { Warning } from "../messages/warnings.ts";
import type { Outcome } from "./endpoint.ts";
import { connectNotifier } from "./notifier.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";
import { startSender } from "./sender.ts";
import { createTurns } from "./turns.ts";

/** An all-clear that a peer's answer has held back is tried again after this time. */
const ANSWER_VALID_MS = 10_000;

const priorities: Readonly<Record<Topic, Message["priority"]>> = {
  outage: "urgent",
  fault: "normal",
  "all-clear": "normal",
  warning: "quiet",
};

/** Never rejects. Resolves with no reports if the node cannot be queried. */
export type AskPeer = (nodeId: number) => Promise<readonly Report[]>;

export interface Messenger extends Receiver {
  /** Identifies it in the journal and to peers. */
  readonly id: () => string;
  /** Call after each evaluation of the rules. */
  readonly update: (view: View, warnings: readonly Warning[]) => void;
  readonly report: () => Report;
  readonly saved: () => SavedLog;
  /** Call before the first `update`, with whatever the journal holds. */
  readonly restore: (saved: unknown) => void;
}

export interface MessengerDeps extends ReceiverDeps {
  /** Called when a delivery has changed `saved()`. */
  readonly onChange: () => void;
  /** Without it, this node sends every message itself. */
  readonly askPeer?: AskPeer | undefined;
}

interface PeerAnswer {
  readonly askedAtMs: number;
  readonly problems: readonly Problem[];
}

export function startMessenger(
  config: NotifierConfig,
  deps: MessengerDeps,
): Messenger {
  const { now, askPeer, generatorUrl, onChange } = deps;
  const nowMs = () => now().monotonicMs;
  const notifier = connectNotifier(config, deps);
  /** By node ID. */
  const answers = new Map<number, PeerAnswer>();
  let log = emptyLog;
  let view: View | undefined;
  let warnings: readonly Warning[] = [];
  let lastAllClear: Promise<unknown> = Promise.resolve();

  const isDue = (topic: Topic) => due(topic) !== undefined;
  const turns = createTurns({ ask, isDue, nowMs });
  const sender = startSender({
    due: () =>
      topics.filter(isDue).flatMap((key) => (view ? { key, view } : [])),
    send: ({ key, view }) => turns.take(key, view, () => deliverInOrder(key)),
    onAccepted: onChange,
    waitMs: notifier.waitMs,
  });

  function due(topic: Topic): DueMessage | undefined {
    if (view === undefined) return undefined;
    const peerProblems = [...answers.values()]
      .filter(({ askedAtMs }) => nowMs() - askedAtMs < ANSWER_VALID_MS)
      .flatMap(({ problems }) => problems);
    const situation = { view, warnings, log, peerProblems, nowMs: nowMs() };
    return dueMessage(topic, situation);
  }

  async function ask(nodeId: number): Promise<readonly string[]> {
    // Dated by the question, so that an entry does not get younger as it is passed on.
    const askedAtMs = nowMs();
    const reports = await askPeer?.(nodeId);
    const report = reports?.find(({ receiver }) => receiver === notifier.id());
    const { problems, sent } = shiftLog(report ?? emptyLog, askedAtMs);
    answers.set(nodeId, { askedAtMs, problems });
    log = recordSent(log, sent, nowMs());
    return report?.sending ?? [];
  }

  /** A slow all-clear must not arrive after the next outage. */
  function deliverInOrder(topic: Topic): Promise<Outcome> {
    const request = lastAllClear.then(() => deliver(topic));
    if (topic === "all-clear") lastAllClear = request;
    return request;
  }

  async function deliver(topic: Topic): Promise<Outcome> {
    const message = due(topic);
    if (message === undefined) return { kind: "accepted" };
    const outcome = await notifier.send({
      ...message.text,
      priority: priorities[topic],
      link: generatorUrl() || undefined,
    });
    if (outcome.kind === "accepted")
      log = recordSent(log, message.entries, nowMs());
    return outcome;
  }

  return {
    id: notifier.id,
    update(latestView, latestWarnings) {
      view = latestView;
      warnings = latestWarnings;
      log = updateLog(log, view, nowMs());
      sender.wake();
    },
    report: () => ({
      receiver: notifier.id(),
      sending: turns.sending(),
      ...exportLog(log, nowMs()),
    }),
    saved: () => saveLog(log, now()),
    restore(saved) {
      log = restoreLog(saved, notifier.id(), now());
    },
    status: () => ({
      ...notifier.status(),
      pending: topics.filter(isDue).length,
    }),
    test: notifier.test,
    close: sender.close,
  };
}
