// The record of what each receiver has been sent. It is kept when the receiver leaves the configuration, because a file
// can be broken, empty or missing for a while, and a receiver that got "firing" still needs "resolved" afterwards.
import type { SavedLog } from "../messages/saved.ts";
import type { Alert } from "../rules/alert.ts";
import type { Evaluation } from "../rules/evaluation.ts";
import {
  announcementOf,
  enqueue,
  type Outbox,
  prune,
  resolvedMessage,
} from "./outbox.ts";
import type { OpenLabels } from "./relabelling.ts";

/** This many records of each kind are kept for receivers that are not configured. The oldest go first. */
const MAX_UNLISTED = 8;

export type ById<Value> = Readonly<Record<string, Value>>;

export interface ReceiverRecords {
  readonly webhooks: ById<Outbox>;
  /** The ID of an Alertmanager is its URL. */
  readonly alertmanagers: ById<OpenLabels>;
  readonly messages: ById<SavedLog>;
}

type ReceiverIds = Readonly<Record<keyof ReceiverRecords, readonly string[]>>;

export const noRecords: ReceiverRecords = {
  webhooks: {},
  alertmanagers: {},
  messages: {},
};

export function mergeRecords(
  older: ReceiverRecords,
  newer: ReceiverRecords,
): ReceiverRecords {
  return {
    webhooks: { ...older.webhooks, ...newer.webhooks },
    alertmanagers: { ...older.alertmanagers, ...newer.alertmanagers },
    messages: { ...older.messages, ...newer.messages },
  };
}

/** The records of receivers that are not in `listed` and still have something open. */
export function unlistedRecords(
  { webhooks, alertmanagers, messages }: ReceiverRecords,
  listed: ReceiverIds,
): ReceiverRecords {
  return {
    webhooks: others(
      webhooks,
      listed.webhooks,
      ({ announced, resolved }) => announced.length + resolved.length > 0,
    ),
    alertmanagers: others(
      alertmanagers,
      listed.alertmanagers,
      (open) => Object.keys(open).length > 0,
    ),
    messages: others(
      messages,
      listed.messages,
      ({ problems }) => problems.length > 0,
    ),
  };
}

function others<Value>(
  records: ById<Value>,
  listedIds: readonly string[],
  isOpen: (record: Value) => boolean,
): ById<Value> {
  const kept = Object.entries(records).filter(
    ([id, record]) => !listedIds.includes(id) && isOpen(record),
  );
  return Object.fromEntries(kept.slice(-MAX_UNLISTED));
}

/**
 * Queues "resolved" messages for webhooks that are not configured now. The other kinds of receivers can derive them from
 * their records later.
 */
export function queueResolvedMessages(
  records: ReceiverRecords,
  resolved: readonly Alert[],
  { alerts, routes }: Evaluation,
): ReceiverRecords {
  if (resolved.length === 0) return records;
  const outboxes = Object.entries(records.webhooks).map(([id, outbox]) => {
    const ends = resolved
      .filter((alert) => announcementOf(alert, outbox) !== undefined)
      .flatMap((alert) => resolvedMessage(outbox, alert, routes) ?? []);
    return [id, prune(ends.reduce(enqueue, outbox), alerts)] as const;
  });
  return { ...records, webhooks: Object.fromEntries(outboxes) };
}
