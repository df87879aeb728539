// The alerts and the state of their delivery in the journal.
import * as v from "valibot";
import { count } from "../../api/schema.ts";
import { savedLogSchema } from "../messages/saved.ts";
import { keyOf } from "../rules/alert.ts";
import type { Evaluation } from "../rules/evaluation.ts";
import { restoreEvaluation, type SavedEvaluation } from "../rules/saved.ts";
import type { Instant } from "../../instant.ts";
import { type Outbox, outboxSchema } from "./outbox.ts";
import type { ById, ReceiverRecords } from "./records.ts";

export interface SavedPager extends SavedEvaluation, ReceiverRecords {
  /** The nodes whose exporters have answered this one. */
  readonly answeringPeerIds: readonly number[];
}

export interface RestoreOptions {
  /** Whether the previous process kept running after its last successful write, as on a full disk. */
  readonly isStale: boolean;
}

interface RestoredPager {
  readonly evaluation: Evaluation;
  readonly records: ReceiverRecords;
  readonly answeringPeerIds: readonly number[];
}

const byIdSchema = v.fallback(v.record(v.string(), v.unknown()), {});
const openLabelsSchema = v.record(v.string(), v.record(v.string(), v.string()));

const partsSchema = v.fallback(
  v.object({
    webhooks: byIdSchema,
    alertmanagers: byIdSchema,
    messages: byIdSchema,
    answeringPeerIds: v.fallback(v.array(count), []),
  }),
  { webhooks: {}, alertmanagers: {}, messages: {}, answeringPeerIds: [] },
);

export function restorePager(
  saved: unknown,
  { isStale }: RestoreOptions,
  now: Instant,
): RestoredPager {
  const parts = v.parse(partsSchema, saved);
  const restored: RestoredPager = {
    evaluation: restoreEvaluation(saved, now),
    records: {
      webhooks: parseValidRecords(outboxSchema, parts.webhooks),
      alertmanagers: parseValidRecords(openLabelsSchema, parts.alertmanagers),
      messages: parseValidRecords(savedLogSchema, parts.messages),
    },
    answeringPeerIds: parts.answeringPeerIds,
  };
  return isStale ? onlyDelivered(restored) : restored;
}

/** Skips damaged records. That can repeat a message or lose an all-clear, but never sends a false one. */
function parseValidRecords<Value>(
  schema: v.GenericSchema<unknown, Value>,
  records: ById<unknown>,
): ById<Value> {
  return Object.fromEntries(
    Object.entries(records).flatMap(([id, record]) => {
      const parsed = v.safeParse(schema, record);
      return parsed.success ? [[id, parsed.output]] : [];
    }),
  );
}

/**
 * In a stale journal, an unsent alert may be long over. Only what may have been delivered is kept, so that it resolves.
 */
function onlyDelivered(restored: RestoredPager): RestoredPager {
  const { evaluation, records } = restored;
  const sentKeys = Object.values(records.webhooks).flatMap(
    ({ announced, attempted }) => [
      ...announced.map(({ key }) => key),
      ...attempted,
    ],
  );
  const alerts = evaluation.alerts.filter(
    (alert) =>
      alert.acceptedLabels !== undefined || sentKeys.includes(keyOf(alert)),
  );
  const outboxes = Object.entries(records.webhooks).map(
    ([id, outbox]) => [id, markAllInDoubt(outbox)] as const,
  );
  return {
    ...restored,
    evaluation: { ...evaluation, alerts },
    records: { ...records, webhooks: Object.fromEntries(outboxes) },
  };
}

function markAllInDoubt(outbox: Outbox): Outbox {
  const announced = outbox.announced.map((each) => ({
    ...each,
    isInDoubt: true,
  }));
  return { ...outbox, announced };
}
