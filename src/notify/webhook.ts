// Delivers to one webhook: a message when an alert fires, and one when it resolves.
import { createHash } from "node:crypto";
import type { Alert, Notification } from "../alerting/alert.ts";
import type { WebhookConfig } from "../config/webhook-config.ts";
import { connectEndpoint, LONGEST_RETRY_MS, type Outcome } from "./endpoint.ts";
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
import { backoffMs, type Receiver, type ReceiverDeps } from "./receiver.ts";
import { webhookBody } from "./webhook-body.ts";

/** A message cannot be updated, and votes and links are read just after corosync's callback. */
const WAIT_FOR_DETAILS_MS = 100;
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

/** The delivery of the messages about one alert. They keep their order, and do not wait for those about another alert. */
interface Delivery {
  failures: number;
  timer?: NodeJS.Timeout;
  request?: Promise<void> | undefined;
}

export function startWebhook(
  config: WebhookConfig,
  deps: WebhookDeps,
): Webhook {
  const { now, generatorUrl, onChange } = deps;
  const endpoint = connectEndpoint("webhook", config, deps);
  /** By key of the alert, while something is due. */
  const deliveries = new Map<string, Delivery>();
  /** The ends of test alerts that are still firing. */
  const tests = new Map<NodeJS.Timeout, ResolvedMessage>();
  let alerts: readonly Alert[] = [];
  let outbox = emptyOutbox;
  /** `Retry-After` applies to all messages. On the monotonic clock. */
  let notBeforeMs = 0;
  let isClosed = false;

  function due(): readonly Message[] {
    return dueMessages(outbox, alerts, now());
  }

  function queue(message: ResolvedMessage | undefined): void {
    if (message !== undefined && config.sendResolved)
      outbox = enqueue(outbox, message);
  }

  function scheduleNew(): void {
    for (const { key } of due()) {
      if (!deliveries.has(key))
        schedule(key, { failures: 0 }, WAIT_FOR_DETAILS_MS);
    }
  }

  function schedule(key: string, delivery: Delivery, delayMs: number): void {
    if (isClosed) return;
    deliveries.set(key, delivery);
    delivery.timer = setTimeout(start, delayMs, key, delivery);
  }

  function start(key: string, delivery: Delivery): void {
    const message = due().find((each) => each.key === key);
    const waitMs = notBeforeMs - now().monotonicMs;
    if (message === undefined) deliveries.delete(key);
    else if (waitMs > 0) schedule(key, delivery, waitMs);
    else delivery.request ??= deliver(message, delivery);
  }

  async function deliver(
    message: Message,
    { failures }: Delivery,
  ): Promise<void> {
    const outcome = await post(message, () => {
      outbox = markAttempted(outbox, message);
      onChange();
    });
    if (outcome.kind === "failed") {
      notBeforeMs = Math.max(
        notBeforeMs,
        now().monotonicMs + outcome.retryAfterMs,
      );
      const retry = { failures: failures + 1 };
      schedule(message.key, retry, backoffMs(retry.failures, LONGEST_RETRY_MS));
      return;
    }
    outbox = markDone(outbox, message);
    deliveries.delete(message.key);
    onChange();
    scheduleNew();
  }

  function post(
    notification: Notification,
    onSent?: () => void,
  ): Promise<Outcome> {
    const body = webhookBody(notification, generatorUrl());
    return endpoint.request({ method: "POST", body, onSent });
  }

  function endTest(timer: NodeJS.Timeout, message: ResolvedMessage): void {
    clearTimeout(timer);
    tests.delete(timer);
    queue({ ...message, endsAtMs: now().realtimeMs });
    scheduleNew();
  }

  return {
    id: idOf(config.url),
    update(latest, resolved) {
      alerts = latest;
      for (const alert of resolved) queue(resolvedMessage(outbox, alert));
      outbox = prune(outbox, alerts);
      scheduleNew();
    },
    // If this process is killed during a test, the next one resolves it.
    saved: () => [...tests.values()].reduce(enqueue, outbox),
    restore(saved) {
      outbox = saved;
    },
    status: () => ({ ...endpoint.status(), pending: due().length }),
    async test(notification) {
      const outcome = await post(notification);
      if (outcome.kind !== "accepted") throw new Error(outcome.reason);
      if (!config.sendResolved) return;
      const key = `test/${notification.labels["severity"]}`;
      const end = { ...notification, key, endsAtMs: now().realtimeMs };
      const timer = setTimeout(() => endTest(timer, end), TEST_MS).unref();
      tests.set(timer, end);
      onChange();
    },
    async close() {
      for (const [timer, message] of tests) endTest(timer, message);
      isClosed = true;
      // One last attempt, because the host may be going down for good.
      for (const [key, delivery] of deliveries) {
        clearTimeout(delivery.timer);
        start(key, delivery);
      }
      await Promise.all(
        [...deliveries.values()].flatMap(({ request }) => request ?? []),
      );
    },
  };
}

/** The digest is too short to reveal the secret part of the URL. */
function idOf(url: string): string {
  const digest = createHash("sha256").update(url).digest("hex");
  return `${new URL(url).origin} ${digest.slice(0, 4)}`;
}
