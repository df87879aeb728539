// The record of what each receiver has been sent. A record is kept when its receiver disappears from the configuration,
// because the configuration file may just be broken, empty or missing for a while. Once the receiver is configured
// again, it still needs a "resolved" for each "firing" that it got.
import * as v from "valibot";
import { type SavedMessageLog, savedMessageLogSchema } from "../messages/saved.ts";
import { type Alert, alertKey } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import {
  findAnnouncedAlert,
  enqueueResolvedMessage,
  type Outbox,
  outboxSchema,
  pruneClosedAlerts,
  resolvedMessage,
} from "./outbox.ts";
import type { OpenAlertLabels } from "./relabelling.ts";

/** This many records are kept for receivers that are not configured. The oldest go first. */
const MAX_UNCONFIGURED_RECORDS = 24;

/** What each kind of receiver records, by its key in the journal. A heartbeat records nothing. */
export interface RecordValues {
  readonly webhooks: Outbox;
  readonly alertmanagers: OpenAlertLabels;
  readonly messages: SavedMessageLog;
}

export type RecordKey = keyof RecordValues;

export type ReceiverRecord<Key extends RecordKey = RecordKey> = {
  [Each in Key]: { readonly key: Each; readonly id: string; readonly value: RecordValues[Each] };
}[Key];

/** The records as the journal holds them: by key, and then by the ID of the receiver. */
export type SavedRecords = Readonly<Record<RecordKey, Readonly<Record<string, RecordValues[RecordKey]>>>>;

interface RecordFormat<Value> {
  readonly schema: v.GenericSchema<unknown, Value>;
  /** Whether the receiver still has to be told that something has ended. */
  readonly isOpen: (value: Value) => boolean;
}

const formats: { readonly [Key in RecordKey]: RecordFormat<RecordValues[Key]> } = {
  webhooks: {
    schema: outboxSchema,
    isOpen: ({ announced, attempted, resolved }) => announced.length + attempted.length + resolved.length > 0,
  },
  alertmanagers: {
    schema: v.record(v.string(), v.record(v.string(), v.string())),
    isOpen: (labelsByAlert) => Object.keys(labelsByAlert).length > 0,
  },
  messages: { schema: savedMessageLogSchema, isOpen: ({ problems }) => problems.length > 0 },
};

const objectSchema = v.fallback(v.record(v.string(), v.unknown()), {});

export function saveRecords(records: readonly ReceiverRecord[]): SavedRecords {
  const byId = (wanted: RecordKey) =>
    Object.fromEntries(records.filter(({ key }) => key === wanted).map(({ id, value }) => [id, value]));
  return { webhooks: byId("webhooks"), alertmanagers: byId("alertmanagers"), messages: byId("messages") };
}

/** Skips damaged records. That can repeat a message or lose an all-clear, but never sends a false one. */
export function restoreRecords(saved: unknown): readonly ReceiverRecord[] {
  const parse = <Key extends RecordKey>(key: Key): readonly ReceiverRecord<Key>[] =>
    Object.entries(v.parse(objectSchema, v.parse(objectSchema, saved)[key])).flatMap(([id, record]) => {
      const parsed = v.safeParse(formats[key].schema, record);
      return parsed.success ? [{ key, id, value: parsed.output }] : [];
    });
  return [...parse("webhooks"), ...parse("alertmanagers"), ...parse("messages")];
}

/**
 * Filters the records of receivers that are no longer configured. A record is kept only if its receiver still needs a
 * "resolved" or an all-clear. If too many records remain, the oldest are dropped.
 */
export function keepOpenRecords(records: readonly ReceiverRecord[]): readonly ReceiverRecord[] {
  const isOpen = <Key extends RecordKey>({ key, value }: ReceiverRecord<Key>) => formats[key].isOpen(value);
  return records.filter(isOpen).slice(-MAX_UNCONFIGURED_RECORDS);
}

export function mapOutboxes(
  records: readonly ReceiverRecord[],
  change: (outbox: Outbox) => Outbox,
): readonly ReceiverRecord[] {
  return records.map((record) => (record.key === "webhooks" ? { ...record, value: change(record.value) } : record));
}

/**
 * Queues "resolved" messages in the records of webhooks that are not configured now, to be sent if they are configured
 * again. The other kinds of receivers need no queue, because they can work out from their records what has ended.
 */
export function queueResolvedMessages(
  records: readonly ReceiverRecord[],
  resolved: readonly Alert[],
  { alerts, routes }: AlertEvaluation,
): readonly ReceiverRecord[] {
  if (resolved.length === 0) return records;
  return mapOutboxes(records, (outbox) => {
    const ends = resolved
      .filter((alert) => findAnnouncedAlert(alert, outbox) !== undefined || outbox.attempted.includes(alertKey(alert)))
      .flatMap((alert) => resolvedMessage(outbox, alert, routes) ?? []);
    return pruneClosedAlerts(ends.reduce(enqueueResolvedMessage, outbox), alerts);
  });
}
