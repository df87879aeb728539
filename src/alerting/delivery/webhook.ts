// Delivers to one webhook: a message when an alert fires, and one when it resolves.
import { type Alert, alertKey, isOpen, type Notification } from "../rules/alert.ts";
import { type ClusterAvailability, unknownAvailability } from "../rules/availability.ts";
import {
  addUnconfirmedAttempt,
  type UnconfirmedAttempts,
  nextResendTimeMs,
  type MessageUrgency,
} from "../rules/repeats.ts";
import { type AlertRoutes, routeOfAlert } from "../rules/routes.ts";
import { isCriticalAlert } from "../rules/labels.ts";
import { webhookFormatWarning } from "../../config/receivers/services.ts";
import type { WebhookConfig } from "../../config/receivers/webhook-config.ts";
import { statusText } from "./answer.ts";
import { type DueRequest, startDispatcher } from "./dispatcher.ts";
import { assertAcceptedWithoutWarning, createReceiverEndpoint, type DeliveryOutcome } from "./endpoint.ts";
import {
  dueMessages,
  emptyOutbox,
  enqueueResolvedMessage,
  findAnnouncedAlert,
  isAwaitingAnswer,
  isQuorumLossGone,
  markAttempted,
  markMessageDone,
  mergeOutboxes,
  type Outbox,
  pruneClosedAlerts,
  type ResolvedMessage,
  resolvedMessage,
  type WebhookMessage,
} from "./outbox.ts";
import type { ConfiguredReceiver, ReceiverDeps, Recorder } from "./receiver.ts";
import { createWebhookStandIn, type WebhookStandInDeps } from "./stand-in.ts";
import { webhookBody } from "./webhook-body.ts";

/**
 * A message waits this long before it is sent, so that it can include the current votes and links. A callback from
 * corosync raises the alert, and the exporter reads those details just afterwards. A message that a webhook has already
 * got cannot be updated with them.
 */
const WAIT_FOR_DETAILS_MS = 100;
/** A test alert fires for long enough for a phone to ring. */
const TEST_ALERT_DURATION_MS = 30_000;

export interface Webhook extends ConfiguredReceiver<WebhookConfig>, Recorder<"webhooks"> {
  readonly kind: "webhook";
  /** Call after each evaluation of the rules. `resolved` holds the alerts that have resolved in that evaluation. */
  readonly update: (
    alerts: readonly Alert[],
    routes: AlertRoutes,
    resolved: readonly Alert[],
    availability?: ClusterAvailability,
  ) => void;
}

export interface WebhookDeps extends ReceiverDeps, WebhookStandInDeps {
  /** Called when a delivery has changed `saved()`. */
  readonly onChange: () => void;
}

interface DueWebhookRequest extends DueRequest {
  readonly message: WebhookMessage;
}

export function startWebhook(config: WebhookConfig, deps: WebhookDeps): Webhook {
  const { now, generatorUrl, onChange } = deps;
  const nowMs = () => now().monotonicMs;
  const endpoint = createReceiverEndpoint("webhook", config, deps);
  /** The resolved messages for test alerts that are still firing. */
  const tests = new Map<NodeJS.Timeout, ResolvedMessage>();
  let alerts: readonly Alert[] = [];
  let outbox = emptyOutbox;
  let routes: AlertRoutes = new Map();
  let isLossDeclared = false;
  let { sendResolved } = config;
  /** The unconfirmed attempts for the last message about each alert, by its key. */
  const unconfirmedByKey = new Map<string, UnconfirmedAttempts & { readonly period: string }>();
  const dispatcher = startDispatcher(
    {
      due,
      send: ({ message }) =>
        endpoint.deliver(async ({ url }) => {
          await post(url, message, () => saveOutbox(markAttempted(outbox, message)));
          return undefined;
        }),
      record,
      isWorking: () => isQuorumLossGone(alerts),
    },
    endpoint,
    nowMs,
  );
  const standIn = createWebhookStandIn({ status: endpoint.status, wake: dispatcher.wake }, deps, nowMs);

  /**
   * Returns the routes that the rules have chosen. While this node is a stand-in for the reporters, it also routes
   * every critical alert to webhooks.
   */
  function ownRoutes(forAlerts: readonly Alert[]): AlertRoutes {
    if (!standIn.isNeeded()) return routes;
    const pages = forAlerts.filter(({ name }) => isCriticalAlert(name));
    const taken = pages.map(
      (alert) => [alertKey(alert), { ...routeOfAlert(alert, routes), toWebhooks: true }] as const,
    );
    return new Map([...routes, ...taken]);
  }

  function isLeftToOthers(alert: Alert): boolean {
    const isUnsentPage = isCriticalAlert(alert.name) && isOpen(alert) && !findAnnouncedAlert(alert, outbox);
    return isUnsentPage && !routeOfAlert(alert, routes).toWebhooks;
  }

  function due(): readonly DueWebhookRequest[] {
    return dueMessages(outbox, alerts, ownRoutes(alerts)).map((message) => {
      const { key, endsAtMs } = message;
      const urgency = urgencyOf(message);
      return {
        key,
        version: { period: periodOf(message), isLossDeclared: urgency.isUrgent && isLossDeclared },
        message,
        isFiring: endsAtMs === undefined,
        groupWaitMs: WAIT_FOR_DETAILS_MS,
        notBeforeMs: nextResendTimeMs(unconfirmedOf(message), urgency),
      };
    });
  }

  function unconfirmedOf(message: WebhookMessage): UnconfirmedAttempts | undefined {
    const unconfirmed = unconfirmedByKey.get(message.key);
    return unconfirmed?.period === periodOf(message) ? unconfirmed : undefined;
  }

  function record({ key, message }: DueWebhookRequest, { kind }: DeliveryOutcome): void {
    if (kind === "failed" || kind === "rejected") return;
    const unconfirmed =
      kind === "unconfirmed" ? addUnconfirmedAttempt(unconfirmedOf(message), urgencyOf(message), nowMs()) : undefined;
    if (unconfirmed === undefined) {
      unconfirmedByKey.delete(key);
      saveOutbox(markMessageDone(outbox, message));
    } else unconfirmedByKey.set(key, { ...unconfirmed, period: periodOf(message) });
  }

  function queue(message: ResolvedMessage | undefined): void {
    if (message !== undefined && sendResolved) outbox = enqueueResolvedMessage(outbox, message);
  }

  function saveOutbox(next: Outbox): void {
    outbox = next;
    onChange();
  }

  async function post(url: string, notification: Notification, onSent?: () => void): Promise<void> {
    const body = webhookBody(notification, generatorUrl());
    await endpoint.request({ method: "POST", url, body, onSent, isBodyOptional: true }, (response) => {
      const misfit = response.status === 400 ? webhookFormatWarning(url) : undefined;
      return misfit && `${statusText(response)}: ${misfit}`;
    });
  }

  function endTestLater(notification: Notification): void {
    const key = `test/${notification.labels["severity"] ?? ""}`;
    const end = { ...notification, key, endsAtMs: now().realtimeMs };
    const timer = setTimeout(() => {
      try {
        endTest(timer, end);
      } catch (error) {
        endpoint.onError(error);
      }
    }, TEST_ALERT_DURATION_MS).unref();
    tests.set(timer, end);
    onChange();
  }

  function endTest(timer: NodeJS.Timeout, message: ResolvedMessage): void {
    clearTimeout(timer);
    tests.delete(timer);
    queue({ ...message, endsAtMs: now().realtimeMs });
    dispatcher.wake();
  }

  return {
    kind: "webhook",
    recordKey: "webhooks",
    id: endpoint.id,
    savedId: endpoint.savedId,
    target: endpoint.target,
    adopt(next) {
      endpoint.adopt(next);
      ({ sendResolved } = next);
    },
    remove: dispatcher.cancel,
    update(latestAlerts, latestRoutes, resolved, availability = unknownAvailability) {
      alerts = latestAlerts;
      routes = latestRoutes;
      ({ isLossDeclared } = availability);
      for (const alert of resolved) queue(resolvedMessage(outbox, alert, ownRoutes(resolved)));
      outbox = pruneClosedAlerts(outbox, alerts);
      for (const key of unconfirmedByKey.keys()) if (!isAwaitingAnswer(key, outbox)) unconfirmedByKey.delete(key);
      standIn.update(alerts.some(isLeftToOthers));
      dispatcher.wake();
    },
    // Also save "resolved" for running test alerts, so that the next process sends it if this one is killed.
    saved: () => [...tests.values()].reduce(enqueueResolvedMessage, outbox),
    restore(saved) {
      outbox = mergeOutboxes(outbox, sendResolved ? saved : { ...saved, resolved: [] });
    },
    reload: endpoint.reload,
    status: () => ({ ...endpoint.status(), pending: due().length }),
    async test(notification) {
      const outcome = await endpoint.deliver(async ({ url }) => {
        await post(url, notification);
        if (sendResolved) endTestLater(notification);
        // The URL may belong to a service that is known to expect another format. If the service accepts the message
        // anyway, only `test-alert` warns about the format. A workflow in the service may convert the message, and a
        // warning at each delivery would mark such a working webhook as failing for good.
        return webhookFormatWarning(url);
      });
      assertAcceptedWithoutWarning(outcome);
    },
    close() {
      for (const [timer, message] of tests) endTest(timer, message);
      return dispatcher.close();
    },
  };
}

/**
 * Returns a string that identifies one message about an alert. It differs between "firing" and "resolved", and from one
 * incident to the next.
 */
function periodOf({ startsAtMs, endsAtMs }: Notification): string {
  return `${startsAtMs} ${endsAtMs ?? "firing"}`;
}

function urgencyOf({ labels, endsAtMs }: Notification): MessageUrgency {
  return { isUrgent: endsAtMs === undefined && labels["severity"] === "critical" };
}
