// The alerts and the state of their delivery in the journal.
import * as v from "valibot";
import { countSchema } from "../../api/schema.ts";
import { savedMessageLogSchema } from "../messages/saved.ts";
import { alertKey } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import { restoreEvaluation, type SavedEvaluation } from "../rules/saved.ts";
import type { Instant } from "../../instant.ts";
import { type Outbox, outboxSchema } from "./outbox.ts";
import type { ByReceiverId, ReceiverRecords } from "./records.ts";

export interface SavedPager extends SavedEvaluation, ReceiverRecords {
  /** The nodes whose exporters have answered this one. */
  readonly answeringPeerIds: readonly number[];
}

export interface RestoreOptions {
  /** Whether the previous process kept running after its last successful write, as on a full disk. */
  readonly isStale: boolean;
}

interface RestoredPager {
  readonly evaluation: AlertEvaluation;
  readonly records: ReceiverRecords;
  readonly answeringPeerIds: readonly number[];
}

const byReceiverIdSchema = v.fallback(v.record(v.string(), v.unknown()), {});
const openLabelsSchema = v.record(v.string(), v.record(v.string(), v.string()));

const savedDeliverySchema = v.fallback(
  v.object({
    webhooks: byReceiverIdSchema,
    alertmanagers: byReceiverIdSchema,
    messages: byReceiverIdSchema,
    answeringPeerIds: v.fallback(v.array(countSchema), []),
  }),
  { webhooks: {}, alertmanagers: {}, messages: {}, answeringPeerIds: [] },
);

export function restorePager(saved: unknown, { isStale }: RestoreOptions, now: Instant): RestoredPager {
  const parts = v.parse(savedDeliverySchema, saved);
  const restored: RestoredPager = {
    evaluation: restoreEvaluation(saved, now),
    records: {
      webhooks: parseValidRecords(outboxSchema, parts.webhooks),
      alertmanagers: parseValidRecords(openLabelsSchema, parts.alertmanagers),
      messages: parseValidRecords(savedMessageLogSchema, parts.messages),
    },
    answeringPeerIds: parts.answeringPeerIds,
  };
  return isStale ? keepOnlySentAlerts(restored) : restored;
}

/** Skips damaged records. That can repeat a message or lose an all-clear, but never sends a false one. */
function parseValidRecords<Value>(
  schema: v.GenericSchema<unknown, Value>,
  records: ByReceiverId<unknown>,
): ByReceiverId<Value> {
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
function keepOnlySentAlerts(restored: RestoredPager): RestoredPager {
  const { evaluation, records } = restored;
  const sentKeys = Object.values(records.webhooks).flatMap(({ announced, attempted }) => [
    ...announced.map(({ key }) => key),
    ...attempted,
  ]);
  const alerts = evaluation.alerts.filter(
    (alert) => alert.acceptedLabels !== undefined || sentKeys.includes(alertKey(alert)),
  );
  const outboxes = Object.entries(records.webhooks).map(([id, outbox]) => [id, markAllForResend(outbox)] as const);
  return {
    ...restored,
    evaluation: { ...evaluation, alerts },
    records: { ...records, webhooks: Object.fromEntries(outboxes) },
  };
}

function markAllForResend(outbox: Outbox): Outbox {
  const announced = outbox.announced.map((each) => ({ ...each, isInDoubt: true }));
  return { ...outbox, announced };
}
