// Tracks which messages one webhook has been sent, and which are still to be sent, as plain JSON that the journal keeps.
// Firing alerts are not queued but taken from the current ones, so that no retry reports what is no longer true.
import * as v from "valibot";
import { type Alert, peersStillAway, isOpen, alertKey, type Notification } from "../rules/alert.ts";
import { routeOfAlert, type AlertRoutes } from "../rules/routes.ts";
import { labelsSchema, epochMsSchema } from "../rules/saved.ts";
import type { Parsed } from "../../api/schema.ts";

/** If more resolved messages than this are waiting, the oldest are dropped. The manual states the number. */
const MAX_RESOLVED_MESSAGES = 32;
const LATE_DELIVERY_NOTE = "This incident is already over. It could not be reported while it lasted.";

const announcedAlertSchema = v.object({
  key: v.string(),
  startsAtMs: epochMsSchema,
  /**
   * The labels with which "firing" was sent. A receiver matches "resolved" to "firing" by the labels, so "resolved"
   * reuses them even if the cluster or the node has been renamed since.
   */
  labels: labelsSchema,
  /** Set if a "resolved" message may have arrived after this "firing" message, so that "firing" has to be sent again. */
  isInDoubt: v.optional(v.boolean()),
});

const resolvedMessageSchema = v.object({
  ...announcedAlertSchema.entries,
  endsAtMs: epochMsSchema,
  annotations: v.object({
    summary: v.string(),
    description: v.string(),
    runbook_url: v.optional(v.string()),
    local_runbook_url: v.optional(v.string()),
  }),
});

/** A damaged list is read as empty. That can repeat or lose a message, but never sends a false one. */
export const outboxSchema = v.object({
  /** Open alerts that have been sent. */
  announced: v.fallback(v.array(announcedAlertSchema), []),
  /** The keys of open alerts that may have arrived, although no response has confirmed it. */
  attempted: v.fallback(v.array(v.string()), []),
  /** Resolved messages that are still to be sent, oldest first. */
  resolved: v.fallback(v.pipe(v.array(resolvedMessageSchema), v.maxLength(MAX_RESOLVED_MESSAGES)), []),
});

export type Outbox = Parsed<typeof outboxSchema>;
export type ResolvedMessage = Parsed<typeof resolvedMessageSchema>;

export interface WebhookMessage extends Notification {
  /** The key of its alert, from `alertKey`. */
  readonly key: string;
}

export const emptyOutbox: Outbox = { announced: [], attempted: [], resolved: [] };

/**
 * Merges the outbox from the journal (`saved`) with what this process has recorded before it read the journal
 * (`present`). If both have an entry for the same alert, the one in `present` is newer and is kept.
 */
export function mergeOutboxes(present: Outbox, saved: Outbox): Outbox {
  const ownKeys = [...present.announced, ...present.resolved].map(({ key }) => key);
  const isOther = ({ key }: { readonly key: string }) => !ownKeys.includes(key);
  return {
    announced: [...saved.announced.filter(isOther), ...present.announced],
    attempted: [...new Set([...saved.attempted, ...present.attempted])],
    resolved: [...saved.resolved.filter(isOther), ...present.resolved].slice(-MAX_RESOLVED_MESSAGES),
  };
}

/** The messages to send to the webhook now, the most urgent first. */
export function dueMessages(outbox: Outbox, alerts: readonly Alert[], routes: AlertRoutes): readonly WebhookMessage[] {
  const firing = alerts.flatMap((alert) => {
    const { text, openedAtMs: startsAtMs } = alert;
    const announcement = findAnnouncedAlert(alert, outbox);
    const isDue = announcement === undefined ? routeOfAlert(alert, routes).toWebhooks : announcement.isInDoubt === true;
    if (!isDue || alert.phase.kind !== "firing" || text === undefined) return [];
    return [{ ...text, key: alertKey(alert), startsAtMs, endsAtMs: undefined }];
  });
  const ends = outbox.resolved.filter(({ key }) => isStillResolved(key, alerts));
  return [...firing, ...ends];
}

/**
 * Whether a queued "resolved" message is still true, and may be sent. Any one of these holds it back: the same alert is
 * open or pending again, other alerts show that all the peers in `key` are away again, or the cluster does not work on
 * this node.
 */
function isStillResolved(key: string, alerts: readonly Alert[]): boolean {
  const [name, ...peerIds] = key.split("/");
  if (name === "test") return true;
  const active = alerts.filter((alert) => isOpen(alert) || alert.phase.kind === "pending");
  const awayIds = active.flatMap(peersStillAway).map(({ nodeId }) => nodeId);
  const hasFailedAgain =
    active.some((alert) => alertKey(alert) === key) ||
    (peerIds.length > 0 && peerIds.every((id) => awayIds.includes(Number(id))));
  return isQuorumLossGone(alerts) && !hasFailedAgain;
}

/**
 * Whether the cluster works on this node, or the node has left it. The alerts show that, because the condition of
 * CorosyncQuorumLost is `gone` only then.
 */
export function isQuorumLossGone(alerts: readonly Alert[]): boolean {
  return alerts.every(({ name, condition }) => name !== "CorosyncQuorumLost" || condition === "gone");
}

export function findAnnouncedAlert(alert: Alert, { announced }: Outbox): Outbox["announced"][number] | undefined {
  return announced.find(({ key, startsAtMs }) => key === alertKey(alert) && startsAtMs === alert.openedAtMs);
}

export function markAttempted(outbox: Outbox, { key }: WebhookMessage): Outbox {
  return { ...outbox, attempted: [...new Set([...outbox.attempted, key])] };
}

/** Whether a message with this key has been attempted or is queued, and is not confirmed yet. */
export function isAwaitingAnswer(key: string, outbox: Outbox): boolean {
  return outbox.attempted.includes(key) || outbox.resolved.some((each) => each.key === key);
}

/** Records that a message needs no further attempt. */
export function markMessageDone({ announced, attempted, resolved }: Outbox, message: WebhookMessage): Outbox {
  const { key, startsAtMs, endsAtMs, labels } = message;
  if (endsAtMs !== undefined) {
    return {
      // If the same alert has fired again, its "firing" did not wait for this "resolved", and may have arrived first.
      // The receiver would then show the alert as resolved, so mark "firing" to be sent again.
      announced: announced.map((each) => (each.key === key ? { ...each, isInDoubt: true } : each)),
      attempted,
      resolved: resolved.filter((each) => each !== message),
    };
  }
  return {
    announced: [...withoutKey(key, announced), { key, startsAtMs, labels }],
    attempted,
    // Drop the queued "resolved" of an earlier incident, which the receiver would take for the end of this one.
    resolved: withoutKey(key, resolved),
  };
}

/** Returns the message about an alert that has just resolved, or undefined if this webhook needs none. */
export function resolvedMessage(outbox: Outbox, alert: Alert, routes: AlertRoutes): ResolvedMessage | undefined {
  const { text, phase } = alert;
  const { toWebhooks, coveredBy } = routeOfAlert(alert, routes);
  if (text === undefined || phase.kind !== "resolved") return undefined;
  const { labels, annotations } = text;
  const { endsAtMs } = phase;
  const announcement = findAnnouncedAlert(alert, outbox);
  if (announcement !== undefined) return { ...announcement, annotations, endsAtMs };
  const isOwed = outbox.attempted.includes(alertKey(alert)) || (toWebhooks && coveredBy === undefined);
  if (!isOwed) return undefined;
  const description = `${LATE_DELIVERY_NOTE} ${annotations.description}`;
  return {
    key: alertKey(alert),
    labels,
    annotations: { ...annotations, description },
    startsAtMs: alert.openedAtMs,
    endsAtMs,
  };
}

/**
 * Queues a "resolved" message in place of any queued one about the same alert. A webhook that was unreachable for long
 * thus gets one message per alert, rather than one per incident.
 */
export function enqueueResolvedMessage(outbox: Outbox, message: ResolvedMessage): Outbox {
  const resolved = [...withoutKey(message.key, outbox.resolved), message];
  return { ...outbox, resolved: resolved.slice(-MAX_RESOLVED_MESSAGES) };
}

/** Removes the alerts that are no longer open from `announced` and `attempted`. */
export function pruneClosedAlerts(outbox: Outbox, alerts: readonly Alert[]): Outbox {
  const openKeys = alerts.filter(isOpen).map(alertKey);
  const announced = outbox.announced.filter(({ key }) => openKeys.includes(key));
  const attempted = outbox.attempted.filter((key) => openKeys.includes(key));
  return { ...outbox, announced, attempted };
}

function withoutKey<Entry extends { readonly key: string }>(key: string, entries: readonly Entry[]): readonly Entry[] {
  return entries.filter((entry) => entry.key !== key);
}
