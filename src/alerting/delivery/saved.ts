// Defines what the journal keeps about the alerts and their delivery, and restores that after a restart.
import * as v from "valibot";
import { countSchema } from "../../api/schema.ts";
import { alertKey } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import { restoreEvaluation, type SavedEvaluation } from "../rules/saved.ts";
import type { Instant } from "../../instant.ts";
import type { RestoreOptions } from "../../journal/saved-state.ts";
import type { Outbox } from "./outbox.ts";
import { mapOutboxes, type ReceiverRecord, restoreRecords, type SavedRecords } from "./records.ts";

export interface SavedPager extends SavedEvaluation, SavedRecords {
  /** The nodes whose exporters have answered this one. */
  readonly answeringPeerIds: readonly number[];
}

interface RestoredPager {
  readonly evaluation: AlertEvaluation;
  readonly records: readonly ReceiverRecord[];
  readonly answeringPeerIds: readonly number[];
}

const savedPeersSchema = v.fallback(v.object({ answeringPeerIds: v.array(countSchema) }), { answeringPeerIds: [] });

export function restorePager(saved: unknown, { isStale }: RestoreOptions, now: Instant): RestoredPager {
  const restored: RestoredPager = {
    evaluation: restoreEvaluation(saved, now),
    records: restoreRecords(saved),
    ...v.parse(savedPeersSchema, saved),
  };
  return isStale ? keepOnlySentAlerts(restored) : restored;
}

/**
 * A journal is stale if the previous process could not write its last state, so an alert in it may be long over. Unsent
 * alerts are therefore dropped. Those that may have been delivered are kept, so that they get their "resolved".
 */
function keepOnlySentAlerts(restored: RestoredPager): RestoredPager {
  const { evaluation, records } = restored;
  const sentKeys = records
    .flatMap((record) => (record.key === "webhooks" ? record.value : []))
    .flatMap(({ announced, attempted }) => [...announced.map(({ key }) => key), ...attempted]);
  const alerts = evaluation.alerts.filter(
    (alert) => alert.acceptedLabels !== undefined || sentKeys.includes(alertKey(alert)),
  );
  return { ...restored, evaluation: { ...evaluation, alerts }, records: mapOutboxes(records, markAllForResend) };
}

function markAllForResend(outbox: Outbox): Outbox {
  const announced = outbox.announced.map((each) => ({ ...each, isInDoubt: true }));
  return { ...outbox, announced };
}
