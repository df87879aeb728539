// The alerts and the state of their delivery in the journal.
import * as v from "valibot";
import { keyOf } from "../rules/alert.ts";
import type { Paging } from "../rules/paging.ts";
import { restorePaging, type SavedPaging } from "../rules/saved.ts";
import type { Instant } from "../../instant.ts";
import { type Outbox, outboxSchema } from "./outbox.ts";

export interface SavedPager extends SavedPaging {
  /** By `id` of the webhook. */
  readonly webhooks: Readonly<Record<string, Outbox>>;
}

export interface RestoreOptions {
  /** Whether the previous process kept running after its last successful write, as on a full disk. */
  readonly isStale: boolean;
}

export interface Restored {
  readonly paging: Paging;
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

export function restorePager(
  saved: unknown,
  { isStale }: RestoreOptions,
  now: Instant,
): Restored {
  const { webhooks } = v.parse(webhooksSchema, saved);
  const restored = {
    paging: restorePaging(saved, now),
    outboxes: new Map<string, Outbox>(Object.entries(webhooks)),
  };
  return isStale ? onlyDelivered(restored) : restored;
}

/** An alert that was still to be sent may be long over. What may have been delivered is kept, so that it resolves. */
function onlyDelivered({ paging, outboxes }: Restored): Restored {
  const sentKeys = [...outboxes.values()].flatMap(
    ({ announced, attempted }) => [
      ...announced.map(({ key }) => key),
      ...attempted,
    ],
  );
  const alerts = paging.alerts.filter(
    (alert) =>
      alert.acceptedLabels !== undefined || sentKeys.includes(keyOf(alert)),
  );
  return {
    paging: { ...paging, alerts },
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
