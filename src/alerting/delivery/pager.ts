// Evaluates the alerts of this node, and hands them to every receiver.
import { setTimeout as sleep } from "node:timers/promises";
import type { Labels } from "../rules/alert.ts";
import { type Explainer, failSafe } from "../rules/explainer.ts";
import { markAccepted, noAlerts, updatePaging } from "../rules/paging.ts";
import { savePaging } from "../rules/saved.ts";
import { nodeLabels, testText } from "../rules/text.ts";
import type { Report } from "../../api/messages.ts";
import type { AlertmanagerStatus, ReceiverStatus } from "../../api/status.ts";
import type { TestResult } from "../../api/test-alert.ts";
import type { ReceiversConfig } from "../../config/receivers/alertmanager-config.ts";
import type { SavedMessages } from "../messages/saved.ts";
import { viewOf } from "../messages/view.ts";
import { followWarnings, noWarnings } from "../messages/warnings.ts";
import type { Change } from "../../state/quorum/change.ts";
import { current } from "../../state/quorum/current.ts";
import type { Severity } from "../../state/health/finding.ts";
import type { State } from "../../state/quorum/state.ts";
import { errorText } from "../../text.ts";
import { startAlertmanager } from "./alertmanager.ts";
import { startHeartbeat } from "./heartbeat.ts";
import { type MessengerDeps, startMessenger } from "./messenger.ts";
import { emptyOutbox } from "./outbox.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";
import { type RestoreOptions, restorePager, type SavedPager } from "./saved.ts";
import { startWebhook } from "./webhook.ts";

export interface PagerDeps
  extends ReceiverDeps, Pick<MessengerDeps, "askPeer"> {
  /** Called when `saved()` may have changed. */
  readonly onChange: () => void;
  /** It may throw. */
  readonly explainer: Explainer;
}

export interface Pager {
  /** Call after each batch of events. Requests to Alertmanagers start in the same tick. */
  readonly update: (changes: readonly Change[], state: State) => void;
  /** The state for the journal, as plain JSON. */
  readonly saved: () => SavedPager & SavedMessages;
  /** Call before the first `update`, with whatever the journal holds. */
  readonly restore: (saved: unknown, options: RestoreOptions) => void;
  readonly alertmanagers: () => readonly AlertmanagerStatus[];
  /** For peers: what each `--notify.url` has been told. */
  readonly reports: () => readonly Report[];
  /** Of all kinds. */
  readonly receivers: () => readonly ReceiverStatus[];
  /** Quorum losses that ended before any Alertmanager accepted the alert. */
  readonly missed: () => number;
  /** Sends a test alert, which resolves by itself, to every receiver. */
  readonly test: (severity: Severity) => Promise<readonly TestResult[]>;
  /** Waits for requests in flight, for at most 2 s. */
  readonly close: () => Promise<void>;
}

const CLOSE_TIMEOUT_MS = 2_000;
const NO_NAMES =
  "not sent, because corosync has not reported the names of cluster and node yet";

export function createPager(config: ReceiversConfig, deps: PagerDeps): Pager {
  const { externalLabels } = config;
  const { now, onChange } = deps;
  let paging = noAlerts;
  let warnings = noWarnings;
  let latestState: State | undefined;
  let hasExplainerFailed = false;
  const explainer = failSafe(deps.explainer, (error) => {
    // Texts are renewed at each poll, so the same bug would be logged every second.
    if (hasExplainerFailed) return;
    hasExplainerFailed = true;
    deps.log.error(
      { error: errorText(error) },
      "Cannot explain an alert, so it names no cause: please report this bug",
    );
  });

  const alertmanagers = config.alertmanagers.map((each) =>
    startAlertmanager(each, { ...deps, onAccepted }),
  );
  const webhooks = config.webhooks.map((each) => startWebhook(each, deps));
  const quorum = () => latestState && current(latestState, now());
  const heartbeats = config.heartbeats.map((each) =>
    startHeartbeat(each, { ...deps, quorum }),
  );
  const messengers = config.notifiers.map((each) => startMessenger(each, deps));
  const receivers = [
    ...alertmanagers,
    ...webhooks,
    ...messengers,
    ...heartbeats,
  ];

  function updateMessengers(changes: readonly Change[], state: State): void {
    const view = viewOf({
      alerts: paging.alerts,
      outage: paging.outage,
      changes,
      state,
      quorum: quorum(),
      now: now(),
      externalLabels,
    });
    if (view === undefined) return;
    warnings = followWarnings(warnings, state, view.quorum, now());
    for (const each of messengers) each.update(view, warnings.present);
  }

  function onAccepted(key: string, labels: Labels): void {
    const before = paging;
    paging = markAccepted(before, key, labels);
    if (paging !== before) onChange();
  }

  async function test(
    receiver: Receiver,
    severity: Severity,
  ): Promise<TestResult> {
    const { kind, name } = receiver.status();
    const result = { url: name, kind, severity };
    const labels = latestState && nodeLabels(latestState, externalLabels);
    if (labels === undefined) return { ...result, error: NO_NAMES };
    try {
      await receiver.test({
        ...testText(labels, severity),
        startsAtMs: now().realtimeMs,
        endsAtMs: undefined,
      });
      return result;
    } catch (error) {
      return { ...result, error: errorText(error) };
    }
  }

  return {
    update(changes, state) {
      latestState = state;
      const updated = updatePaging(paging, {
        changes,
        state,
        now: now(),
        explainer,
        externalLabels,
        exporterUrl: deps.generatorUrl(),
        hasAlertmanagers: alertmanagers.length > 0,
      });
      const hasChanged = updated.paging.alerts !== paging.alerts;
      paging = updated.paging;
      for (const each of webhooks) each.update(paging.alerts, updated.resolved);
      if (messengers.length > 0) updateMessengers(changes, state);
      if (!hasChanged) return;
      for (const each of alertmanagers) each.update(paging.alerts);
      onChange();
    },
    saved: () => ({
      ...savePaging(paging),
      webhooks: Object.fromEntries(
        webhooks.map(({ id, saved }) => [id, saved()]),
      ),
      ...(messengers.length > 0 && {
        messages: Object.fromEntries(
          messengers.map(({ id, saved }) => [id(), saved()]),
        ),
      }),
    }),
    restore(saved, options) {
      const restored = restorePager(saved, options, now());
      paging = restored.paging;
      for (const each of webhooks)
        each.restore(restored.outboxes.get(each.id) ?? emptyOutbox);
      for (const each of messengers) each.restore(saved);
    },
    reports: () => messengers.map((each) => each.report()),
    alertmanagers: () => alertmanagers.map((each) => each.details()),
    receivers: () => receivers.map((each) => each.status()),
    missed: () => paging.missed,
    test: (severity) =>
      Promise.all(receivers.map((each) => test(each, severity))),
    async close() {
      await Promise.race([
        Promise.all(receivers.map((each) => each.close())),
        sleep(CLOSE_TIMEOUT_MS, undefined, { ref: false }),
      ]);
    },
  };
}
