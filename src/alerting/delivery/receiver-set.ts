// Starts, updates and removes the receivers of all kinds when the configuration changes, and restores their records.
import { isDeepStrictEqual } from "node:util";
import type { ReceiversConfig } from "../../config/receivers/receivers-file.ts";
import type { ReceiverTarget } from "../../config/receivers/endpoint-config.ts";
import { type Alertmanager, type AlertmanagerDeps, startAlertmanager } from "./alertmanager.ts";
import { type Heartbeat, type HeartbeatDeps, startHeartbeat } from "./heartbeat.ts";
import { type NotifyDeps, type NotifyReceiver, startNotifyReceiver } from "./notify.ts";
import { emptyOutbox } from "./outbox.ts";
import type { ConfiguredReceiver } from "./receiver.ts";
import {
  mergeReceiverRecords,
  noReceiverRecords,
  type ReceiverRecords,
  unconfiguredReceiverRecords,
} from "./records.ts";
import { startWebhook, type Webhook, type WebhookDeps } from "./webhook.ts";

type AnyReceiver = Alertmanager | Webhook | NotifyReceiver | Heartbeat;

interface ReceiverSet {
  readonly alertmanagers: readonly Alertmanager[];
  readonly webhooks: readonly Webhook[];
  readonly notifiers: readonly NotifyReceiver[];
  readonly heartbeats: readonly Heartbeat[];
  /** The records of receivers that are not configured now. */
  readonly unlisted: ReceiverRecords;
}

export const noReceivers: ReceiverSet = {
  alertmanagers: [],
  webhooks: [],
  notifiers: [],
  heartbeats: [],
  unlisted: noReceiverRecords,
};

export function flattenReceivers({
  alertmanagers,
  webhooks,
  notifiers,
  heartbeats,
}: ReceiverSet): readonly AnyReceiver[] {
  return [...alertmanagers, ...webhooks, ...notifiers, ...heartbeats];
}

/**
 * A receiver that stays in the configuration keeps its record and its requests in flight. One that is added again gets
 * its record back.
 */
export function configureReceivers(
  before: ReceiverSet,
  config: ReceiversConfig,
  deps: AlertmanagerDeps & WebhookDeps & NotifyDeps & HeartbeatDeps,
): ReceiverSet {
  const after: ReceiverSet = {
    ...before,
    alertmanagers: reconcileReceivers(before.alertmanagers, config.alertmanagers, (each) =>
      startAlertmanager(each, deps),
    ),
    webhooks: reconcileReceivers(before.webhooks, config.webhooks, (each) => startWebhook(each, deps)),
    notifiers: reconcileReceivers(before.notifiers, config.notifiers, (each) => startNotifyReceiver(each, deps)),
    heartbeats: reconcileReceivers(before.heartbeats, config.heartbeats, (each) => startHeartbeat(each, deps)),
  };
  const removed = subtractReceivers(before, after);
  for (const each of flattenReceivers(removed)) each.remove();
  const { unlisted } = restoreReceivers(subtractReceivers(after, before), collectDeliveryRecords(removed));
  return { ...after, unlisted };
}

/** Hands each receiver its record from the journal, and keeps the records of receivers that are not configured now. */
export function restoreReceivers(set: ReceiverSet, records: ReceiverRecords): ReceiverSet {
  const { webhooks, alertmanagers, messages } = records;
  const webhookId = ({ savedId }: Webhook) => savedId(Object.keys(webhooks));
  const notifierId = ({ savedId }: NotifyReceiver) => savedId(Object.keys(messages));
  for (const each of set.webhooks) each.restore(webhooks[webhookId(each)] ?? emptyOutbox);
  for (const each of set.alertmanagers) each.restore(alertmanagers[alertmanagerId(each)] ?? {});
  for (const each of set.notifiers) each.restore(messages[notifierId(each)]);
  const unlisted = unconfiguredReceiverRecords(records, {
    webhooks: set.webhooks.map(webhookId),
    alertmanagers: set.alertmanagers.map(alertmanagerId),
    messages: set.notifiers.map(notifierId),
  });
  return { ...set, unlisted };
}

export function collectDeliveryRecords(set: ReceiverSet): ReceiverRecords {
  return mergeReceiverRecords(set.unlisted, {
    webhooks: Object.fromEntries(set.webhooks.map(({ id, saved }) => [id(), saved()])),
    alertmanagers: Object.fromEntries(set.alertmanagers.map((each) => [alertmanagerId(each), each.saved()])),
    messages: Object.fromEntries(set.notifiers.map(({ id, saved }) => [id(), saved()])),
  });
}

function alertmanagerId({ target }: Alertmanager): string {
  return target().name;
}

function subtractReceivers(set: ReceiverSet, other: ReceiverSet): ReceiverSet {
  const isOwn = (each: AnyReceiver) => !flattenReceivers(other).includes(each);
  return {
    ...set,
    alertmanagers: set.alertmanagers.filter(isOwn),
    webhooks: set.webhooks.filter(isOwn),
    notifiers: set.notifiers.filter(isOwn),
    heartbeats: set.heartbeats.filter(isOwn),
  };
}

/** Returns one receiver per entry of `configs`, in their order. A running receiver with the same URL is reused. */
function reconcileReceivers<Config extends ReceiverTarget, Kind extends ConfiguredReceiver<Config>>(
  running: readonly Kind[],
  configs: readonly Config[],
  start: (config: Config) => Kind,
): readonly Kind[] {
  const free = new Set(running);

  function take(config: Config, fits: (target: ReceiverTarget) => boolean): Kind | undefined {
    const found = [...free].find(({ target }) => target().url === config.url && fits(target()));
    if (found === undefined) return undefined;
    free.delete(found);
    found.adopt(config);
    return found;
  }

  // Several entries can share a URL. Match those with an unchanged login first, so that only the rest count as having a
  // corrected login.
  const unchanged = configs.map((config) =>
    take(config, ({ client }) => isDeepStrictEqual(client.headers, config.client.headers)),
  );
  return configs.map((config, index) => unchanged[index] ?? take(config, () => true) ?? start(config));
}
