// Sends the alerts of this node to one Alertmanager. alertmanager-record.ts decides which alerts have to be sent, and
// when.
import { type Alert, type Labels, type Notification, pastEndTimeMs } from "../rules/alert.ts";
import type { AlertRoutes } from "../rules/routes.ts";
import type { SilenceReport } from "../../api/silences.ts";
import type { AlertmanagerStatus } from "../../api/status.ts";
import type { AlertmanagerConfig } from "../../config/receivers/receivers-file.ts";
import { relabel } from "../../config/receivers/relabel.ts";
import { errorText } from "../../text.ts";
import { createAlertmanagerApi, DROPPED_BY_RELABEL_ERROR } from "./alertmanager-api.ts";
import {
  type AcceptedState,
  type AlertVersion,
  type DueAlert,
  dueAlerts,
  updateAlertmanagerRecord,
  hasPendingAlerts,
  needsQueryBeforeSend,
  recordAttempt,
  type AlertmanagerRecord,
  worstError,
} from "./alertmanager-record.ts";
import { startDispatcher } from "./dispatcher.ts";
import { assertAcceptedWithoutWarning, createReceiverEndpoint, type DeliveryOutcome } from "./endpoint.ts";
import type { ConfiguredReceiver, ReceiverDeps, Recorder } from "./receiver.ts";
import { findSilences } from "./silences.ts";

/** Alertmanager has no rate limit, and a repeated alert notifies nobody, so every failure is retried soon. */
const MAX_RETRY_DELAY_MS = 5_000;
/**
 * With the default `group_interval`, Alertmanager passes "resolved" on to its own receivers within this time. If
 * Alertmanager restarts before it has done so, the notification is lost. So this node sends "resolved" again after each
 * restart of Alertmanager. It stops once a request has succeeded at least this long after the end of the alert.
 */
const RESOLVED_IS_PASSED_ON_MS = 300_000;
/** A test alert lasts longer than the usual `group_wait` of tickets and of pages, so that a notification is sent. */
const WARNING_TEST_DURATION_MS = 300_000;
const CRITICAL_TEST_DURATION_MS = 60_000;
const ALERT_DROPPED_ERROR =
  "accepted the alert but dropped it: check its flag --alerts.per-alertname-limit, and do not use a load balancer";

export interface Alertmanager extends ConfiguredReceiver<AlertmanagerConfig>, Recorder<"alertmanagers"> {
  readonly kind: "alertmanager";
  /** Takes the current alerts. For those that have changed, requests start in the same tick of the event loop. */
  readonly update: (alerts: readonly Alert[], routes: AlertRoutes) => void;
  /** Forgets all alerts, and the labels with which they were sent, without resolving them. */
  readonly forget: () => void;
  readonly details: () => AlertmanagerStatus;
  /** Takes the labels of some alerts. There is no report if this Alertmanager is failing, or gets none of them. */
  readonly silences: (alerts: readonly Labels[]) => Promise<SilenceReport | undefined>;
}

export interface AlertmanagerDeps extends ReceiverDeps {
  /** Called when Alertmanager has accepted an open alert. */
  readonly onAccepted: (key: string, labels: Labels) => void;
}

type AlertOutcome = DeliveryOutcome & { readonly accepted?: AcceptedState };

export function startAlertmanager(config: AlertmanagerConfig, deps: AlertmanagerDeps): Alertmanager {
  const { now, onAccepted } = deps;
  const endpoint = createReceiverEndpoint("alertmanager", config, deps);
  let { relabelRules = [] } = config;
  const api = createAlertmanagerApi(endpoint, deps, () => relabelRules);
  let recorded: AlertmanagerRecord = new Map();
  const dispatcher = startDispatcher(
    { due: () => dueAlerts(undropped(), now().realtimeMs), send, record, longestRetryMs: MAX_RETRY_DELAY_MS },
    endpoint,
    () => now().monotonicMs,
  );

  function undropped(): AlertmanagerRecord {
    return new Map([...recorded].filter(([, { version }]) => !api.drops(version.labels)));
  }

  async function send(alert: DueAlert): Promise<AlertOutcome> {
    try {
      if (needsQueryBeforeSend(alert)) {
        const isNeeded = (await mayHaveNotified(alert)) && isStillTrue(alert);
        if (!isNeeded) return { kind: "accepted" };
      }
      const accepted = await endpoint.count(post(alert.version));
      return { kind: "accepted", accepted };
    } catch (error) {
      return { kind: "failed", reason: errorText(error) };
    }
  }

  function isStillTrue({ key, version }: DueAlert): boolean {
    const latest = recorded.get(key);
    return latest?.version === version && !latest.hasRelapsed;
  }

  /** Whether Alertmanager may have notified somebody of an alert that is not firing now. */
  async function mayHaveNotified({ version, accepted, answeredAtMs = 0 }: DueAlert): Promise<boolean> {
    const { labels, isAwaited, endsAtMs = 0 } = version;
    // A previous exporter process may have sent the alert.
    if (await api.hasAlert(labels)) return true;
    if (!isAwaited) return false;
    // Alertmanager keeps alerts only in memory. If it restarts after it has accepted "resolved", but before it has
    // notified its receivers, their page stays open until it gets "resolved" again. That cannot have happened if it
    // has had enough time to notify them, or if it is still the same process.
    if (accepted.kind === "resolved") {
      if (answeredAtMs - endsAtMs >= RESOLVED_IS_PASSED_ON_MS) return false;
      const { processName } = accepted;
      if (processName !== undefined && processName === (await api.processName())) return false;
    }
    // Alertmanager groups the alerts of all nodes, and notifies again when a group changes. While another node has this
    // alert open, a "resolved" from this node would therefore repeat the page about the other node.
    return !(await api.hasAlert(labels, "node_name"));
  }

  async function post(version: AlertVersion): Promise<AcceptedState> {
    // The clock can have been set back since the rules were last evaluated.
    const endsAtMs = version.endsAtMs && pastEndTimeMs(version.endsAtMs, now());
    await api.post({ ...version, endsAtMs });
    if (endsAtMs !== undefined) return { kind: "resolved", processName: await api.processName() };
    await assertNotDropped(version);
    return { kind: "open" };
  }

  async function assertNotDropped({ labels }: Notification): Promise<void> {
    // Alertmanager has already confirmed the POST. If this query fails, assume that Alertmanager has kept the alert.
    const isKept = await api.hasAlert(labels).catch(() => true);
    if (!isKept) throw new Error(ALERT_DROPPED_ERROR);
  }

  function record(alert: DueAlert, { accepted, reason }: AlertOutcome): void {
    recorded = recordAttempt(recorded, alert, { accepted, error: reason, endedAt: now() });
    endpoint.report(worstError(undropped()));
    if (accepted?.kind === "open") onAccepted(alert.key, alert.version.labels);
  }

  const pending = () => (hasPendingAlerts(undropped()) ? 1 : 0);
  // The `name` of an Alertmanager is its URL. That URL holds no secret, so it can serve as the ID.
  const id = () => endpoint.target().name;

  return {
    kind: "alertmanager",
    recordKey: "alertmanagers",
    id,
    savedId: id,
    target: endpoint.target,
    adopt(next) {
      endpoint.adopt(next);
      relabelRules = next.relabelRules ?? [];
    },
    remove() {
      recorded = new Map();
      dispatcher.cancel();
    },
    saved: api.saved,
    restore: api.restore,
    update(alerts, routes) {
      recorded = updateAlertmanagerRecord(recorded, alerts, routes);
      dispatcher.wake();
    },
    forget() {
      recorded = new Map();
      api.unpinAll();
    },
    async test(notification) {
      // An Alertmanager that is meant for other alerts only has not failed, so its status stays as it is.
      if (api.drops(notification.labels)) throw new Error(DROPPED_BY_RELABEL_ERROR);
      const isPage = notification.labels["severity"] === "critical";
      const endsAtMs = notification.startsAtMs + (isPage ? CRITICAL_TEST_DURATION_MS : WARNING_TEST_DURATION_MS);
      const outcome = await endpoint.deliver(async () => {
        await api.post({ ...notification, endsAtMs });
        await assertNotDropped(notification);
        return undefined;
      });
      assertAcceptedWithoutWarning(outcome);
    },
    async silences(own) {
      const alerts = own.map((labels) => relabel(labels, relabelRules)).filter((labels) => labels !== undefined);
      return alerts.length === 0 || endpoint.status().error !== null ? undefined : findSilences(endpoint, alerts);
    },
    reload: endpoint.reload,
    status: () => ({ ...endpoint.status(), pending: pending() }),
    details() {
      const { name: url, error, sent, failed } = endpoint.status();
      const clockSkewSeconds = api.clockSkewSeconds();
      const answerAgeSeconds = api.answerAgeSeconds();
      return { url, pending: pending(), error, sent, failed, clockSkewSeconds, answerAgeSeconds };
    },
    close: dispatcher.close,
  };
}
