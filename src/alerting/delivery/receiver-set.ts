// Starts, updates and removes the receivers of all kinds when the configuration changes, and restores their records.
import { isDeepStrictEqual } from "node:util";
import type { ReceiversConfig } from "../../config/receivers/receivers-file.ts";
import type { ReceiverTarget } from "../../config/receivers/endpoint-config.ts";
import { type Alertmanager, type AlertmanagerDeps, startAlertmanager } from "./alertmanager.ts";
import { type Heartbeat, type HeartbeatDeps, startHeartbeat } from "./heartbeat.ts";
import { type NotifyDeps, type NotifyReceiver, startNotifyReceiver } from "./notify.ts";
import type { ConfiguredReceiver, ReceiverKind, Recorder } from "./receiver.ts";
import { keepOpenRecords, type ReceiverRecord, type RecordKey } from "./records.ts";
import { startWebhook, type Webhook, type WebhookDeps } from "./webhook.ts";

type AnyReceiver = Alertmanager | Webhook | NotifyReceiver | Heartbeat;
type ReceiverOfKind<Kind extends ReceiverKind> = Extract<AnyReceiver, { readonly kind: Kind }>;

interface ReceiverSet {
  readonly receivers: readonly AnyReceiver[];
  /** The records of receivers that are not configured now. */
  readonly unlisted: readonly ReceiverRecord[];
}

export const noReceivers: ReceiverSet = { receivers: [], unlisted: [] };

export function receiversOfKind<Kind extends ReceiverKind>(
  { receivers }: ReceiverSet,
  kind: Kind,
): readonly ReceiverOfKind<Kind>[] {
  return receivers.filter((each): each is ReceiverOfKind<Kind> => each.kind === kind);
}

/**
 * Starts, updates and removes receivers to match `config`. A receiver that stays in the configuration keeps its record
 * and its requests in flight. A receiver that was removed earlier and is now added again gets its record back from
 * `unlisted`.
 */
export function configureReceivers(
  before: ReceiverSet,
  config: ReceiversConfig,
  deps: AlertmanagerDeps & WebhookDeps & NotifyDeps & HeartbeatDeps,
): ReceiverSet {
  const receivers = [
    ...reconcile(receiversOfKind(before, "alertmanager"), config.alertmanagers, (each) =>
      startAlertmanager(each, deps),
    ),
    ...reconcile(receiversOfKind(before, "webhook"), config.webhooks, (each) => startWebhook(each, deps)),
    ...reconcile(receiversOfKind(before, "notify"), config.notifiers, (each) => startNotifyReceiver(each, deps)),
    ...reconcile(receiversOfKind(before, "heartbeat"), config.heartbeats, (each) => startHeartbeat(each, deps)),
  ];
  const removed = before.receivers.filter((each) => !receivers.includes(each));
  const added = receivers.filter((each) => !before.receivers.includes(each));
  for (const each of removed) each.remove();
  return { receivers, unlisted: handOutRecords(added, collectRecords({ ...before, receivers: removed })) };
}

/**
 * Gives each receiver its saved record. A record that is left over belongs to a receiver that is not configured now.
 * Such a record is returned if its receiver still needs a "resolved" or an all-clear, and is dropped otherwise.
 */
export function handOutRecords(
  receivers: readonly AnyReceiver[],
  records: readonly ReceiverRecord[],
): readonly ReceiverRecord[] {
  const taken = recordersOf(receivers).flatMap((each) => takeRecords(each, records));
  return keepOpenRecords(records.filter((record) => !taken.includes(record)));
}

export function collectRecords({ receivers, unlisted }: ReceiverSet): readonly ReceiverRecord[] {
  return [...unlisted, ...recordersOf(receivers).map(recordOf)];
}

function recordersOf(receivers: readonly AnyReceiver[]): readonly Recorder[] {
  return receivers.filter((each) => each.kind !== "heartbeat");
}

function recordOf<Key extends RecordKey>({ recordKey, id, saved }: Recorder<Key>): ReceiverRecord<Key> {
  return { key: recordKey, id: id(), value: saved() };
}

function takeRecords<Key extends RecordKey>(
  { recordKey, savedId, restore }: Recorder<Key>,
  records: readonly ReceiverRecord[],
): readonly ReceiverRecord<Key>[] {
  const alike = records.filter((each): each is ReceiverRecord & ReceiverRecord<Key> => each.key === recordKey);
  const ownId = savedId(alike.map(({ id }) => id));
  const own: readonly ReceiverRecord<Key>[] = alike.filter(({ id }) => id === ownId);
  for (const { value } of own) restore(value);
  return own;
}

/** Returns one receiver per entry of `configs`, in their order. A running receiver with the same URL is reused. */
function reconcile<Config extends ReceiverTarget, Kind extends ConfiguredReceiver<Config>>(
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

  // Several entries can share a URL and differ only in their login. First give each entry the running receiver with the
  // same headers. Otherwise an entry with a corrected login could take the receiver, and thus the record, of an
  // unchanged entry.
  const unchanged = configs.map((config) =>
    take(config, ({ client }) => isDeepStrictEqual(client.headers, config.client.headers)),
  );
  return configs.map((config, index) => unchanged[index] ?? take(config, () => true) ?? start(config));
}
