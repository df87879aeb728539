// Tracks which alerts one Alertmanager has accepted, and which are due to be sent, in pure functions. Alertmanager
// deduplicates alerts but forgets them in a restart, so each alert is resent at intervals.
import { isDeepStrictEqual } from "node:util";
import type { Instant } from "../../instant.ts";
import { type Alert, alertKey, type Labels, type Notification } from "../rules/alert.ts";
import { routeOfAlert, type AlertRoutes } from "../rules/routes.ts";
import { heldOpenAlertText } from "../rules/text.ts";
import type { DueRequest } from "./dispatcher.ts";

const RESEND_INTERVAL_MS = 60_000;
/**
 * Alertmanager is queried this often even without an alert, so that a wrong URL or login is noticed before a page
 * depends on it.
 */
const CHECK_INTERVAL_MS = 300_000;

export interface AlertVersion extends Notification {
  /**
   * An alert that is not firing must not page anybody, so it is sent only to update or resolve what Alertmanager already
   * has.
   */
  readonly isFiring: boolean;
  /** Whether the alert has resolved after firing, so that somebody may expect a "resolved" notification. */
  readonly isAwaited: boolean;
}

export type AcceptedState =
  { readonly kind: "nothing" | "open" } | { readonly kind: "resolved"; readonly processName: string | undefined };

interface RecordedAlert {
  readonly key: string;
  readonly version: AlertVersion;
  /**
   * Whether `version` says "resolved" although the alert's condition is no longer `gone`. Such a version is not sent,
   * because it would be a false all-clear.
   */
  readonly hasRelapsed: boolean;
  /** What Alertmanager accepted last. */
  readonly accepted: AcceptedState;
  /** When a request last confirmed that Alertmanager has the current `version`, on the monotonic clock. */
  readonly upToDateAtMs: number | undefined;
  /**
   * When a request about this alert last succeeded, on the wall clock. Unlike `upToDateAtMs`, this time is kept when
   * the alert changes.
   */
  readonly answeredAtMs: number | undefined;
  /** The error of the last attempt. */
  readonly error: string | undefined;
}

/**
 * The delivery state of each alert, by its key from `alertKey`. An entry is kept after its alert has ended, because the
 * "resolved" of that alert may still be unsent when the next incident begins.
 */
export type AlertmanagerRecord = ReadonlyMap<string, RecordedAlert>;

export type DueAlert = DueRequest & RecordedAlert;

export function updateAlertmanagerRecord(
  before: AlertmanagerRecord,
  alerts: readonly Alert[],
  routes: AlertRoutes,
): AlertmanagerRecord {
  const recorded = new Map(before);
  for (const alert of alerts) {
    const key = alertKey(alert);
    const known = before.get(key);
    const latest = routeOfAlert(alert, routes).toAlertmanagers ? toAlertVersion(alert) : undefined;
    // The previous exporter process may have resolved an alert, and exited before it could deliver "resolved". In this
    // process, such an alert has the phase `idle` until the cluster works, and still has its `acceptedLabels`.
    // Alertmanager may still have the alert open, so use `heldOpen` for it meanwhile.
    const restoredLabels = alert.phase.kind === "idle" ? alert.acceptedLabels : undefined;
    const wanted = latest ?? known?.version ?? (restoredLabels && heldOpen(alert, restoredLabels));
    if (wanted === undefined) continue;
    const hasRelapsed = wanted.endsAtMs !== undefined && (alert.condition ?? "gone") !== "gone";
    const isHeld = hasRelapsed && wanted.isAwaited && known?.accepted.kind !== "resolved";
    const next = isHeld ? heldOpen(alert, wanted.labels) : wanted;
    const isNew = known === undefined || !isDeepStrictEqual(next, known.version);
    const version = isNew ? next : known.version;
    recorded.set(key, {
      key,
      version,
      hasRelapsed: hasRelapsed && !isHeld,
      // When an alert begins to be held open, Alertmanager may already have resolved it, because a "resolved" request
      // that got no answer can still have arrived. Sending the alert as open would then page again. So forget what
      // Alertmanager had accepted. It is asked whether it still has the alert before anything is sent.
      accepted: isHeld && isNew ? { kind: "nothing" } : carryOverAcceptedState(known, version),
      upToDateAtMs: isNew ? undefined : known.upToDateAtMs,
      answeredAtMs: known?.answeredAtMs,
      error: known?.error,
    });
  }
  return recorded;
}

/**
 * An alert can have resolved on this node without "resolved" having reached Alertmanager. If the node is then no longer
 * known to work, "resolved" must not be sent. Sending nothing is not enough, because the alert would expire, and
 * Alertmanager would report it as resolved. So this function returns a version without an end, which keeps the alert
 * open in Alertmanager.
 */
function heldOpen({ name, beganAt }: Alert, labels: Labels): AlertVersion {
  const times = { startsAtMs: beganAt.realtimeMs, endsAtMs: undefined };
  return { ...heldOpenAlertText(name, labels), ...times, isFiring: false, isAwaited: false };
}

/**
 * Returns the value of `accepted` for the next version of an alert, which is normally the previous value. There is one
 * exception: Alertmanager has accepted "resolved", and a correction of this node's clock has since moved `endsAt` to an
 * earlier time. The old `endsAt` may still be in the future on Alertmanager's clock, which keeps the alert firing. The
 * result is then "nothing", so that "resolved" is sent again.
 */
function carryOverAcceptedState(
  known: RecordedAlert | undefined,
  { endsAtMs = Infinity }: AlertVersion,
): AcceptedState {
  if (known === undefined) return { kind: "nothing" };
  const { accepted, version } = known;
  const hasMovedBack = endsAtMs < (version.endsAtMs ?? -Infinity);
  return accepted.kind === "resolved" && hasMovedBack ? { kind: "nothing" } : accepted;
}

export function dueAlerts(recorded: AlertmanagerRecord, realtimeMs: number): readonly DueAlert[] {
  const alerts = sendableAlerts(recorded);
  // While a page is undelivered, skip the alerts that need a query to Alertmanager first. DNS lookups share a few
  // threads, so the lookup for such a query could delay the next attempt at the page.
  const hasPage = alerts.some(isUndeliveredPage);
  return alerts
    .filter((alert) => !hasPage || !needsQueryBeforeSend(alert))
    .map((alert) => ({
      ...alert,
      isFiring: alert.version.isFiring,
      notBeforeMs: (alert.upToDateAtMs ?? -Infinity) + resendDelayMs(alert, realtimeMs),
    }));
}

interface SendAttempt {
  /** undefined if Alertmanager has accepted nothing in this attempt. */
  readonly accepted: AcceptedState | undefined;
  readonly error: string | undefined;
  readonly endedAt: Instant;
}

export function recordAttempt(
  recorded: AlertmanagerRecord,
  { key, version }: DueAlert,
  { accepted, error, endedAt }: SendAttempt,
): AlertmanagerRecord {
  const known = recorded.get(key);
  if (known === undefined) return recorded;
  const answeredAt = error === undefined ? endedAt : undefined;
  const answeredAtMs = answeredAt?.realtimeMs ?? known.answeredAtMs;
  // If the alert changed while this request was in flight, a request with the new version may have overtaken it.
  // Alertmanager would then be left with the old version. So clear `upToDateAtMs`, which makes the new version due
  // again.
  const outcome =
    known.version === version
      ? { accepted: accepted ?? known.accepted, upToDateAtMs: answeredAt?.monotonicMs, error }
      : { accepted: accepted?.kind === "open" ? accepted : known.accepted, upToDateAtMs: undefined };
  return new Map(recorded).set(key, { ...known, ...outcome, answeredAtMs });
}

/**
 * Whether to check that Alertmanager still has the alert before sending it. Alertmanager loses its alerts in a restart.
 * It would then take a renewal for a new alert, and page although the alert no longer fires.
 */
export function needsQueryBeforeSend({ version, accepted }: RecordedAlert): boolean {
  return !version.isFiring && (accepted.kind !== "open" || version.endsAtMs === undefined);
}

export function hasPendingAlerts(recorded: AlertmanagerRecord): boolean {
  return sendableAlerts(recorded).some(({ upToDateAtMs }) => upToDateAtMs === undefined);
}

/**
 * Returns the error to show for this Alertmanager, or null if no alert has one. Errors are kept per alert, so that a
 * successful query about one alert cannot hide that the page of another is being refused. If several alerts have
 * errors, that of a firing alert is chosen.
 */
export function worstError(recorded: AlertmanagerRecord): string | null {
  const failing = sendableAlerts(recorded).filter(({ error }) => error !== undefined);
  const worst = failing.find(({ version }) => version.isFiring) ?? failing[0];
  return worst?.error ?? null;
}

function sendableAlerts(recorded: AlertmanagerRecord): readonly RecordedAlert[] {
  return [...recorded.values()].filter(({ hasRelapsed }) => !hasRelapsed);
}

function toAlertVersion({ text, phase, beganAt, life, acceptedLabels }: Alert): AlertVersion | undefined {
  if (text === undefined) return undefined;
  // `life` is set when the alert's condition begins. From then on the alert counts as having fired, even if no
  // Alertmanager has accepted it in this incident. An Alertmanager may still have the same alert open from the previous
  // incident, and then needs the "resolved" of this one.
  const hasFired = acceptedLabels !== undefined || life !== undefined;
  return {
    ...text,
    startsAtMs: beganAt.realtimeMs,
    endsAtMs: phase.kind === "resolved" ? phase.endsAtMs : undefined,
    isFiring: phase.kind === "firing",
    isAwaited: phase.kind === "resolved" && hasFired,
  };
}

function isUndeliveredPage({ version, accepted }: RecordedAlert): boolean {
  return version.isFiring && version.labels["severity"] === "critical" && accepted.kind !== "open";
}

function resendDelayMs({ version, accepted }: RecordedAlert, realtimeMs: number): number {
  // Keep resending a recently resolved alert, because Alertmanager may restart before it has sent its notification.
  const isRecent = realtimeMs - (version.endsAtMs ?? realtimeMs) <= 2 * RESEND_INTERVAL_MS;
  const isOwed = version.isAwaited && accepted.kind !== "resolved";
  return isRecent || isOwed ? RESEND_INTERVAL_MS : CHECK_INTERVAL_MS;
}
