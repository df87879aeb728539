// Decides when the alerts of a node start and end. Pure functions.
import { isDeepStrictEqual } from "node:util";
import type { Change } from "../quorum/change.ts";
import type { Instant } from "../quorum/corosync-event.ts";
import { current } from "../quorum/current.ts";
import {
  alertLabels,
  type Annotations,
  annotate,
  describeReset,
  type Facts,
  type Labels,
} from "./text.ts";

/**
 * How long the reason must be gone before the alert ends. If it is back earlier, it belongs to the same alert. With two
 * `group_interval` of Alertmanager, this is the time after which it is sure to page again.
 */
export const END_AFTER_MS = 30_000;
const RESET_ENDS_AFTER_MS = 3_600_000;
/** How long after an end a restarted Alertmanager may not have reported it. */
const RECENT_MS = 900_000;

/** Plain JSON, because the journal keeps it. */
export interface Alert {
  /** Empty while it cannot be sent: the cluster has no name, or an earlier process may know more. */
  readonly labels: Labels;
  readonly annotations: Annotations;
  /** The last time that its reason began. Alertmanager keeps the first one. */
  readonly startsAtMs: number;
  /** undefined while the alert is firing. */
  readonly endsAtMs?: number | undefined;
  /** False if it is over or corosync was restarted. Then an alert that was not sent yet is not sent any more. */
  readonly isLasting: boolean;
  /** Set once an Alertmanager accepted it, so that somebody may wait for its end. Kept even if cluster or node are renamed. */
  readonly acceptedLabels?: Labels | undefined;
  /** `State.life` at the beginning. */
  readonly life?: string | undefined;
  /** Only of a reset. */
  readonly details?: string | undefined;
  /** These two are unknown after a restart until corosync answers. */
  readonly beganAt?: Instant | undefined;
  readonly overSince?: Instant | undefined;
}

const alertNames = [
  "CorosyncQuorumLost",
  "CorosyncMembershipStuck",
  "CorosyncNodeReset",
] as const;
type AlertName = (typeof alertNames)[number];

export interface Paging {
  /** The newest of each name. */
  readonly alerts: Readonly<Record<AlertName, Alert>>;
  /** Quorum losses that ended before any Alertmanager accepted an alert about them. */
  readonly missed: number;
}

export interface SavedPaging extends Partial<Paging> {
  /** Only in journals of version 0.1.0 and older: an open alert. */
  readonly loss?: Omit<Alert, "labels" | "annotations">;
}

export interface Update extends Facts {
  readonly changes: readonly Change[];
  readonly externalLabels: Labels;
  /** Whether there is an Alertmanager. */
  readonly canSend: boolean;
}

/** Continues after an earlier process, if any. Nothing is sent until it is known which alerts are over. */
export function resume(
  { alerts, loss, missed = 0 }: SavedPaging,
  now: Instant,
): Paging {
  const saved: Partial<Paging["alerts"]> = {
    ...(loss && { CorosyncQuorumLost: { ...unsent, ...loss } }),
    ...alerts,
  };
  const resumed = alertNames.map((name) => {
    const { [name]: alert = ended(now) } = saved;
    const { endsAtMs, acceptedLabels } = alert;
    if (endsAtMs === undefined) return [name, { ...alert, ...unknown }];
    const isRecent = now.realtimeMs - endsAtMs < RECENT_MS;
    // The earlier process may have been killed before it wrote that it sent another alert.
    return [name, ended(now, isRecent ? acceptedLabels : undefined)];
  });
  return { alerts: Object.fromEntries(resumed) as Paging["alerts"], missed };
}

const unknown = { isLasting: false, beganAt: undefined, overSince: undefined };
const unsent = {
  ...unknown,
  labels: {},
  annotations: { summary: "", description: "" },
};

/** An end that is still to be sent. It is in the past on Alertmanager's clock as well. */
function ended({ realtimeMs }: Instant, acceptedLabels?: Labels): Alert {
  const ms = realtimeMs - END_AFTER_MS;
  return { ...unsent, startsAtMs: ms, endsAtMs: ms, acceptedLabels };
}

/** Returns `before` if there is nothing new to send. */
export function updatePaging(before: Paging, update: Update): Paging {
  const { changes, state, now, canSend } = update;
  const {
    CorosyncQuorumLost: known,
    CorosyncMembershipStuck: stuck,
    CorosyncNodeReset: reset,
  } = before.alerts;
  const quorum = current(state, now);
  const isStuck = quorum?.blockedSince !== undefined;
  const isWell = quorum && quorum.quorate && !isStuck;
  const lostAt = changes.findLast(({ kind }) => kind === "quorum-lost")?.at;
  const boot = changes.find(
    (change) => change.kind === "host-booted" && !change.wasStopped,
  );
  const resetMs = boot?.at.realtimeMs ?? reset.startsAtMs;
  const isResetOver = now.realtimeMs - resetMs >= RESET_ENDS_AFTER_MS;
  const lostMs = known.endsAtMs === undefined ? known.startsAtMs : undefined;
  // The alert about a reset also reports a loss before it that could not be sent.
  const isReported = boot && canSend && known.acceptedLabels === undefined;
  const loss = isReported ? ended(now) : known;
  const alerts = {
    CorosyncQuorumLost: updateAlert("CorosyncQuorumLost", loss, update, {
      began: lostAt,
      // A restarted corosync has no quorum at first, which is not a loss.
      isLasting:
        state.known.quorate === false &&
        (lostAt !== undefined || loss.life === state.life),
      isOver: isWell,
    }),
    CorosyncMembershipStuck: updateAlert(
      "CorosyncMembershipStuck",
      stuck,
      update,
      {
        began: isStuck && !stuck.isLasting ? now : undefined,
        isLasting: isStuck,
        isOver: isWell,
      },
    ),
    CorosyncNodeReset: updateAlert("CorosyncNodeReset", reset, update, {
      began: boot?.at,
      details: boot && describeReset(boot, lostMs, update),
      isLasting: !isResetOver,
      isOver: isResetOver,
    }),
  };
  if (isDeepStrictEqual(alerts, before.alerts)) return before;
  const isMissed =
    loss.endsAtMs === undefined &&
    loss.acceptedLabels === undefined &&
    alerts.CorosyncQuorumLost.endsAtMs !== undefined;
  return { alerts, missed: before.missed + Number(isMissed) };
}

interface Observed {
  /** Set if it began just now. */
  readonly began: Instant | undefined;
  readonly details?: string | undefined;
  readonly isLasting: boolean;
  /** undefined while corosync does not answer. */
  readonly isOver: boolean | undefined;
}

function updateAlert(
  name: AlertName,
  known: Alert,
  update: Update,
  { began, details, isLasting, isOver }: Observed,
): Alert {
  const { state, now, externalLabels } = update;
  const wasEnded = known.endsAtMs !== undefined;
  if (began === undefined) {
    // During a sync, members are new but votes are old. Update the text afterwards.
    if (isOver !== undefined && state.sync !== "none") return known;
    if (wasEnded && (isSendable(known) || isOver !== true)) return known;
  }
  const alert: Alert = began
    ? {
        ...(wasEnded ? unsent : known),
        startsAtMs: began.realtimeMs,
        endsAtMs: undefined,
        life: state.life,
        details,
        beganAt: began,
      }
    : known;
  const isKnown = began !== undefined || isOver !== undefined;
  const since = isOver === true ? (alert.overSince ?? now) : undefined;
  const next = isKnown ? { ...alert, isLasting, overSince: since } : alert;
  const isEnded = since && now.monotonicMs - since.monotonicMs >= END_AFTER_MS;
  const labels =
    alert.acceptedLabels ?? alertLabels(state, externalLabels, name) ?? {};
  return {
    ...next,
    labels,
    annotations: annotate(name, labels, update, next),
    endsAtMs: alert.endsAtMs ?? (isEnded ? since.realtimeMs : undefined),
  };
}

export function isSendable({ labels }: Alert): boolean {
  return "alertname" in labels;
}

export function markAccepted(paging: Paging, { labels }: Alert): Paging {
  const name = labels["alertname"] as AlertName;
  const known = paging.alerts[name];
  if (known.acceptedLabels !== undefined) return paging;
  const accepted = { ...known, acceptedLabels: labels };
  return { ...paging, alerts: { ...paging.alerts, [name]: accepted } };
}
