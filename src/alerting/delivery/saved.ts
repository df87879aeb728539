// The alerts and the state of their delivery in the journal.
import * as v from "valibot";
import { keyOf } from "../rules/alert.ts";
import type { Evaluation } from "../rules/evaluation.ts";
import { restoreEvaluation, type SavedEvaluation } from "../rules/saved.ts";
import type { Instant } from "../../instant.ts";
import { type Outbox, outboxSchema } from "./outbox.ts";
import type { OpenLabels } from "./relabelling.ts";

export interface SavedPager extends SavedEvaluation {
  /** By `id` of the webhook. */
  readonly webhooks: Readonly<Record<string, Outbox>>;
  /** By URL. */
  readonly alertmanagers?: Readonly<Record<string, OpenLabels>>;
}

export interface RestoreOptions {
  /** Whether the previous process kept running after its last successful write, as on a full disk. */
  readonly isStale: boolean;
}

export interface Restored {
  readonly evaluation: Evaluation;
  readonly outboxes: ReadonlyMap<string, Outbox>;
}

const webhooksSchema = v.fallback(
  v.object({
    webhooks: v.record(
      v.string(),
      v.fallback(outboxSchema, { announced: [], attempted: [], resolved: [] }),
    ),
  }),
  { webhooks: {} },
);

const alertmanagersSchema = v.fallback(
  v.object({ alertmanagers: v.record(v.string(), v.unknown()) }),
  { alertmanagers: {} },
);

/** What the journal holds for one Alertmanager, if anything. */
export function savedForAlertmanager(saved: unknown, url: string): unknown {
  return v.parse(alertmanagersSchema, saved).alertmanagers[url];
}

export function restorePager(
  saved: unknown,
  { isStale }: RestoreOptions,
  now: Instant,
): Restored {
  const { webhooks } = v.parse(webhooksSchema, saved);
  const restored = {
    evaluation: restoreEvaluation(saved, now),
    outboxes: new Map<string, Outbox>(Object.entries(webhooks)),
  };
  return isStale ? onlyDelivered(restored) : restored;
}

/** In a stale journal, an unsent alert may be long over. Only what may have been delivered is kept, so that it resolves. */
function onlyDelivered({ evaluation, outboxes }: Restored): Restored {
  const sentKeys = [...outboxes.values()].flatMap(
    ({ announced, attempted }) => [
      ...announced.map(({ key }) => key),
      ...attempted,
    ],
  );
  const alerts = evaluation.alerts.filter(
    (alert) =>
      alert.acceptedLabels !== undefined || sentKeys.includes(keyOf(alert)),
  );
  return {
    evaluation: { ...evaluation, alerts },
    outboxes: new Map([...outboxes].map(([id, outbox]) => [id, doubt(outbox)])),
  };
}

function doubt(outbox: Outbox): Outbox {
  const announced = outbox.announced.map((each) => ({
    ...each,
    isInDoubt: true,
  }));
  return { ...outbox, announced };
}
