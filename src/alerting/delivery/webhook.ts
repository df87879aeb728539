// Delivers to one webhook: a message when an alert fires, and one when it resolves.
import type { Alert, Notification } from "../rules/alert.ts";
import { webhookMisfit } from "../../config/receivers/services.ts";
import type { WebhookConfig } from "../../config/receivers/webhook-config.ts";
import { statusText } from "./answer.ts";
import { assertFlawless, connectEndpoint } from "./endpoint.ts";
import {
  dueMessages,
  emptyOutbox,
  enqueue,
  markAttempted,
  markDone,
  type Message,
  type Outbox,
  prune,
  type ResolvedMessage,
  resolvedMessage,
} from "./outbox.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";
import { startSender } from "./sender.ts";
import { webhookBody } from "./webhook-body.ts";

/** Long enough for a phone to ring. */
const TEST_MS = 30_000;

export interface Webhook extends Receiver {
  /** Identifies it in the journal, wherever it is listed. */
  readonly id: string;
  /** Call after each evaluation of the rules. @param resolved the alerts that it has resolved */
  readonly update: (
    alerts: readonly Alert[],
    resolved: readonly Alert[],
  ) => void;
  readonly saved: () => Outbox;
  /** Call before the first `update`. */
  readonly restore: (saved: Outbox) => void;
}

export interface WebhookDeps extends ReceiverDeps {
  /** Called when a delivery has changed `saved()`. */
  readonly onChange: () => void;
}

export function startWebhook(
  config: WebhookConfig,
  deps: WebhookDeps,
): Webhook {
  const { now, generatorUrl, onChange } = deps;
  const endpoint = connectEndpoint("webhook", config, deps);
  /** The ends of test alerts that are still firing. */
  const tests = new Map<NodeJS.Timeout, ResolvedMessage>();
  let alerts: readonly Alert[] = [];
  let outbox = emptyOutbox;
  const sender = startSender({
    due,
    send: (message) =>
      endpoint.deliver(async ({ url }) => {
        await post(url, message, () => keep(markAttempted(outbox, message)));
        return undefined;
      }),
    onAccepted: (message) => keep(markDone(outbox, message)),
    waitMs: endpoint.waitMs,
  });

  function due(): readonly Message[] {
    return dueMessages(outbox, alerts, now());
  }

  function queue(message: ResolvedMessage | undefined): void {
    if (message !== undefined && config.sendResolved)
      outbox = enqueue(outbox, message);
  }

  function keep(next: Outbox): void {
    outbox = next;
    onChange();
  }

  async function post(
    url: string,
    notification: Notification,
    onSent?: () => void,
  ): Promise<void> {
    const body = webhookBody(notification, generatorUrl());
    await endpoint.request(
      { method: "POST", url, body, onSent, isBodyOptional: true },
      (response) => {
        const misfit = response.status === 400 ? webhookMisfit(url) : undefined;
        return misfit && `${statusText(response)}: ${misfit}`;
      },
    );
  }

  function endTestLater(notification: Notification): void {
    const key = `test/${notification.labels["severity"]}`;
    const end = { ...notification, key, endsAtMs: now().realtimeMs };
    const timer = setTimeout(() => endTest(timer, end), TEST_MS).unref();
    tests.set(timer, end);
    onChange();
  }

  function endTest(timer: NodeJS.Timeout, message: ResolvedMessage): void {
    clearTimeout(timer);
    tests.delete(timer);
    queue({ ...message, endsAtMs: now().realtimeMs });
    sender.wake();
  }

  return {
    get id() {
      return endpoint.id();
    },
    update(latest, resolved) {
      alerts = latest;
      for (const alert of resolved) queue(resolvedMessage(outbox, alert));
      outbox = prune(outbox, alerts);
      sender.wake();
    },
    // If this process is killed during a test, the next one resolves it.
    saved: () => [...tests.values()].reduce(enqueue, outbox),
    restore(saved) {
      outbox = saved;
    },
    status: () => ({ ...endpoint.status(), pending: due().length }),
    async test(notification) {
      const outcome = await endpoint.deliver(async ({ url }) => {
        await post(url, notification);
        if (config.sendResolved) endTestLater(notification);
        // Only a test says so, because a workflow that converts the format must not count as failing for good.
        return webhookMisfit(url);
      });
      assertFlawless(outcome);
    },
    close() {
      for (const [timer, message] of tests) endTest(timer, message);
      return sender.close();
    },
  };
}
