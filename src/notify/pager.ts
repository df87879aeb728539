// Sends the alerts of this node to every Alertmanager, and resolves them later.
import { setTimeout as sleep } from "node:timers/promises";
import type { AlertmanagerConfig } from "../config/alertmanager-config.ts";
import type { Log } from "../log.ts";
import type { Change, RecordedChange } from "../quorum/change.ts";
import type { Instant } from "../quorum/corosync-event.ts";
import type { State } from "../quorum/state.ts";
import { errorText } from "../text.ts";
import {
  type Alert,
  isSendable,
  markAccepted,
  resume,
  type SavedPaging,
  updatePaging,
} from "../alerting/alert.ts";
import { connectTo, type Request } from "../net/connection.ts";
import { type AlertmanagerStatus, startSender } from "./sender.ts";
import { alertLabels, type Labels } from "../alerting/text.ts";

export interface PagerOptions {
  readonly alertmanagers: readonly AlertmanagerConfig[];
  /** Added to alerts, unless they have such a label. */
  readonly externalLabels: Labels;
  /** URL of this exporter. */
  readonly generatorUrl: () => string;
}

export interface PagerDeps {
  readonly log: Log;
  readonly now: () => Instant;
  /** Called when `saved()` has changed. */
  readonly onChange: () => void;
  readonly connect?: (config: AlertmanagerConfig) => Request;
}

export type Pager = ReturnType<typeof createPager>;

export interface TestResult {
  readonly url: string;
  /** undefined if Alertmanager accepted it. */
  readonly error: string | undefined;
}

const CLOSE_TIMEOUT_MS = 2_000;
/** Longer than the usual `group_wait`, so that a notification is sent. */
const TEST_ALERT_MS = 300_000;
const NO_NAMES = "corosync has not told the names of cluster and node yet";

export function createPager(
  { alertmanagers, externalLabels, generatorUrl }: PagerOptions,
  { log, now, onChange, connect = connectTo }: PagerDeps,
) {
  let paging = resume({}, now());
  let labels: Labels | undefined;

  // By URL. The configuration file overrides the flag, because it can have a password.
  const configs = new Map(alertmanagers.map((each) => [each.url, each]));
  const senders = [...configs.values()].map((config) =>
    startSender({
      ...{ url: config.url, request: connect(config), generatorUrl },
      ...{ log, now, onAccepted },
    }),
  );

  function onAccepted(alert: Alert): void {
    const before = paging;
    paging = markAccepted(paging, alert);
    if (paging !== before) onChange();
  }

  return {
    /** Call after each batch of events. Sends alerts in the same tick. @param history the recorded changes, with these */
    update(
      changes: readonly Change[],
      state: State,
      history: readonly RecordedChange[],
    ): void {
      labels = alertLabels(state, externalLabels, "CorosyncTestAlert");
      const before = paging;
      paging = updatePaging(before, {
        ...{ changes, state, now: now(), history },
        ...{ externalLabels, canSend: senders.length > 0 },
      });
      if (paging === before) return;
      const alerts = Object.values(paging.alerts).filter(isSendable);
      for (const sender of senders) sender.send(alerts);
      onChange();
    },
    /** The state for the journal, as plain JSON. */
    saved: (): SavedPaging => paging,
    /** Call before the first `update`. */
    restore(saved: SavedPaging | undefined): void {
      if (saved !== undefined) paging = resume(saved, now());
    },
    alertmanagers: (): readonly AlertmanagerStatus[] =>
      senders.map((sender) => sender.status()),
    missed: () => paging.missed,
    /** Sends a test alert to each Alertmanager. */
    test: (): Promise<readonly TestResult[]> => {
      const alert = labels && testAlert(labels, now());
      return Promise.all(
        senders.map(async ({ status, post }) => ({
          url: status().url,
          error: alert
            ? await post(alert).then(() => undefined, errorText)
            : NO_NAMES,
        })),
      );
    },
    /** Waits for pending requests, for at most 2 s. */
    async close(): Promise<void> {
      const timeout = sleep(CLOSE_TIMEOUT_MS, undefined, { ref: false });
      await Promise.race([
        timeout,
        Promise.all(senders.map((sender) => sender.close())),
      ]);
    },
  };
}

/** With severity info, so that it does not page anybody. */
function testAlert(labels: Labels, { realtimeMs }: Instant): Alert {
  return {
    labels,
    annotations: {
      summary: "This is a test.",
      description:
        "Alertmanager receives alerts from this node. No action is needed.",
    },
    startsAtMs: realtimeMs,
    endsAtMs: realtimeMs + TEST_ALERT_MS,
    isLasting: false,
  };
}
