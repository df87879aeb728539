// Evaluates the alerts of this node, and hands them to every receiver.
import { setTimeout as sleep } from "node:timers/promises";
import type { Labels } from "../rules/alert.ts";
import { type Explainer, failSafe } from "../rules/explainer.ts";
import { markAccepted, noAlerts, evaluate } from "../rules/evaluation.ts";
import { saveEvaluation } from "../rules/saved.ts";
import { nodeLabels, testText } from "../rules/text.ts";
import type { Report } from "../../api/messages.ts";
import type { AlertmanagerStatus, ReceiverStatus } from "../../api/status.ts";
import type { TestResult } from "../../api/test-alert.ts";
import type { ReceiversConfig } from "../../config/receivers/alertmanager-config.ts";
import type { Target } from "../../config/receivers/endpoint-config.ts";
import type { SavedMessages } from "../messages/saved.ts";
import { viewOf } from "../messages/view.ts";
import { followWarnings, noWarnings } from "../messages/warnings.ts";
import type { Change } from "../../state/quorum/change.ts";
import { current } from "../../state/quorum/current.ts";
import type { Severity } from "../../state/health/finding.ts";
import type { State } from "../../state/quorum/state.ts";
import { errorText } from "../../text.ts";
import { type Alertmanager, startAlertmanager } from "./alertmanager.ts";
import { type Heartbeat, startHeartbeat } from "./heartbeat.ts";
import {
  type NotifyDeps,
  type NotifyReceiver,
  startNotifyReceiver,
} from "./notify.ts";
import { emptyOutbox } from "./outbox.ts";
import type { ConfiguredReceiver, Receiver, ReceiverDeps } from "./receiver.ts";
import {
  type RestoreOptions,
  restorePager,
  savedForAlertmanager,
  type SavedPager,
} from "./saved.ts";
import { startWebhook, type Webhook } from "./webhook.ts";

export interface PagerDeps extends ReceiverDeps, Pick<NotifyDeps, "askPeer"> {
  /** Called when `saved()` may have changed. */
  readonly onChange: () => void;
  /** It may throw. */
  readonly explainer: Explainer;
}

export interface Pager {
  /** Call after each batch of events. Requests to Alertmanagers start in the same tick. */
  readonly update: (changes: readonly Change[], state: State) => void;
  /** A receiver that stays keeps its record and its requests in flight. A new one is told what is open. */
  readonly reconfigure: (config: ReceiversConfig) => void;
  /** Reads the files of all receivers again. Neither rejects, nor waits for a stuck disk. */
  readonly reloadTargets: () => Promise<readonly Target[]>;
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

export function createPager(
  firstConfig: ReceiversConfig,
  deps: PagerDeps,
): Pager {
  const { now, onChange } = deps;
  let externalLabels: Labels = {};
  let evaluation = noAlerts;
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

  const quorum = () => latestState && current(latestState, now());
  let alertmanagers: readonly Alertmanager[] = [];
  let webhooks: readonly Webhook[] = [];
  let notifyReceivers: readonly NotifyReceiver[] = [];
  let heartbeats: readonly Heartbeat[] = [];
  const receivers = () => [
    ...alertmanagers,
    ...webhooks,
    ...notifyReceivers,
    ...heartbeats,
  ];

  function configure(config: ReceiversConfig): void {
    ({ externalLabels } = config);
    alertmanagers = reconcile(alertmanagers, config.alertmanagers, (each) =>
      startAlertmanager(each, { ...deps, onAccepted }),
    );
    webhooks = reconcile(webhooks, config.webhooks, (each) =>
      startWebhook(each, deps),
    );
    notifyReceivers = reconcile(notifyReceivers, config.notifiers, (each) =>
      startNotifyReceiver(each, deps),
    );
    heartbeats = reconcile(heartbeats, config.heartbeats, (each) =>
      startHeartbeat(each, { ...deps, quorum }),
    );
  }

  function update(changes: readonly Change[], state: State): void {
    latestState = state;
    const before = evaluation;
    const updated = evaluate(before, {
      changes,
      state,
      now: now(),
      explainer,
      externalLabels,
      exporterUrl: deps.generatorUrl(),
      hasAlertmanagers: alertmanagers.length > 0,
    });
    ({ evaluation } = updated);
    const { alerts, routes } = evaluation;
    const hasChanged = alerts !== before.alerts || routes !== before.routes;
    if (hasChanged) updateAlertmanagers();
    for (const each of webhooks) each.update(alerts, routes, updated.resolved);
    if (notifyReceivers.length > 0) updateMessages(changes, state);
    for (const each of heartbeats) each.update();
    if (hasChanged) onChange();
  }

  function updateAlertmanagers(): void {
    for (const each of alertmanagers)
      each.update(evaluation.alerts, evaluation.routes);
  }

  function updateMessages(changes: readonly Change[], state: State): void {
    const view = viewOf({
      ...evaluation,
      changes,
      state,
      quorum: quorum(),
      now: now(),
      externalLabels,
    });
    if (view === undefined) return;
    warnings = followWarnings(warnings, state, view.quorum, now());
    for (const each of notifyReceivers) each.update(view, warnings.present);
  }

  function onAccepted(key: string, labels: Labels): void {
    const before = evaluation;
    evaluation = markAccepted(before, key, labels);
    if (evaluation !== before) onChange();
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

  configure(firstConfig);
  return {
    update,
    reconfigure(config) {
      configure(config);
      if (latestState === undefined) return;
      update([], latestState);
      updateAlertmanagers();
    },
    reloadTargets: () => Promise.all(receivers().map((each) => each.reload())),
    saved: () => ({
      ...saveEvaluation(evaluation),
      webhooks: Object.fromEntries(
        webhooks.map(({ id, saved }) => [id(), saved()]),
      ),
      ...(alertmanagers.length > 0 && {
        alertmanagers: Object.fromEntries(
          alertmanagers.map(({ details, saved }) => [details().url, saved()]),
        ),
      }),
      ...(notifyReceivers.length > 0 && {
        messages: Object.fromEntries(
          notifyReceivers.map(({ id, saved }) => [id(), saved()]),
        ),
      }),
    }),
    restore(saved, options) {
      const restored = restorePager(saved, options, now());
      evaluation = restored.evaluation;
      for (const each of webhooks)
        each.restore(restored.outboxes.get(each.id()) ?? emptyOutbox);
      for (const each of alertmanagers)
        each.restore(savedForAlertmanager(saved, each.details().url));
      for (const each of notifyReceivers) each.restore(saved);
    },
    reports: () => notifyReceivers.map((each) => each.report()),
    alertmanagers: () => alertmanagers.map((each) => each.details()),
    receivers: () => receivers().map((each) => each.status()),
    missed: () => evaluation.missed,
    test: (severity) =>
      Promise.all(receivers().map((each) => test(each, severity))),
    async close() {
      await Promise.race([
        Promise.all(receivers().map((each) => each.close())),
        sleep(CLOSE_TIMEOUT_MS, undefined, { ref: false }),
      ]);
    },
  };
}

/** The receivers for these settings, in their order. Closes the running ones that are left over. */
function reconcile<Config, Kind extends ConfiguredReceiver<Config>>(
  running: readonly Kind[],
  configs: readonly Config[],
  start: (config: Config) => Kind,
): readonly Kind[] {
  const next = configs.map(
    (config) => running.find((each) => each.adopt(config)) ?? start(config),
  );
  for (const each of running) if (!next.includes(each)) void each.close();
  return next;
}
