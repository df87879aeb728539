// The record of what each receiver has been sent. It is kept when the receiver leaves the configuration, because a file
// can be broken, empty or missing for a while, and a receiver that got "firing" still needs "resolved" afterwards.
import type { SavedMessageLog } from "../messages/saved.ts";
import type { Alert } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import {
  findAnnouncedAlert,
  enqueueResolvedMessage,
  type Outbox,
  pruneClosedAlerts,
  resolvedMessage,
} from "./outbox.ts";
import type { OpenAlertLabels } from "./relabelling.ts";

/** This many records of each kind are kept for receivers that are not configured. The oldest go first. */
const MAX_UNCONFIGURED_RECORDS = 8;

export type ByReceiverId<Value> = Readonly<Record<string, Value>>;

export interface ReceiverRecords {
  readonly webhooks: ByReceiverId<Outbox>;
  /** The ID of an Alertmanager is its URL. */
  readonly alertmanagers: ByReceiverId<OpenAlertLabels>;
  readonly messages: ByReceiverId<SavedMessageLog>;
}

type ReceiverIds = Readonly<Record<keyof ReceiverRecords, readonly string[]>>;

export const noReceiverRecords: ReceiverRecords = { webhooks: {}, alertmanagers: {}, messages: {} };

export function mergeReceiverRecords(older: ReceiverRecords, newer: ReceiverRecords): ReceiverRecords {
  return {
    webhooks: { ...older.webhooks, ...newer.webhooks },
    alertmanagers: { ...older.alertmanagers, ...newer.alertmanagers },
    messages: { ...older.messages, ...newer.messages },
  };
}

/** The records of receivers that are not in `listed` and still have something open. */
export function unconfiguredReceiverRecords(
  { webhooks, alertmanagers, messages }: ReceiverRecords,
  listed: ReceiverIds,
): ReceiverRecords {
  return {
    webhooks: openUnconfiguredRecords(
      webhooks,
      listed.webhooks,
      ({ announced, resolved }) => announced.length + resolved.length > 0,
    ),
    alertmanagers: openUnconfiguredRecords(alertmanagers, listed.alertmanagers, (open) => Object.keys(open).length > 0),
    messages: openUnconfiguredRecords(messages, listed.messages, ({ problems }) => problems.length > 0),
  };
}

function openUnconfiguredRecords<Value>(
  records: ByReceiverId<Value>,
  listedIds: readonly string[],
  isOpen: (record: Value) => boolean,
): ByReceiverId<Value> {
  const kept = Object.entries(records).filter(([id, record]) => !listedIds.includes(id) && isOpen(record));
  return Object.fromEntries(kept.slice(-MAX_UNCONFIGURED_RECORDS));
}

/**
 * Queues "resolved" messages for webhooks that are not configured now. The other kinds of receivers can derive them from
 * their records later.
 */
export function queueResolvedMessages(
  records: ReceiverRecords,
  resolved: readonly Alert[],
  { alerts, routes }: AlertEvaluation,
): ReceiverRecords {
  if (resolved.length === 0) return records;
  const outboxes = Object.entries(records.webhooks).map(([id, outbox]) => {
    const ends = resolved
      .filter((alert) => findAnnouncedAlert(alert, outbox) !== undefined)
      .flatMap((alert) => resolvedMessage(outbox, alert, routes) ?? []);
    return [id, pruneClosedAlerts(ends.reduce(enqueueResolvedMessage, outbox), alerts)] as const;
  });
  return { ...records, webhooks: Object.fromEntries(outboxes) };
}
