// Sends the newest alerts to one Alertmanager: retried until accepted, and repeated every minute while firing.
import type { Log } from "../log.ts";
import type { Instant } from "../quorum/corosync-event.ts";
import { errorText } from "../text.ts";
import type { Alert } from "../alerting/alert.ts";
import type { Request } from "../net/connection.ts";
import type { Labels } from "../alerting/text.ts";

/** State of the connection to one Alertmanager. */
export type AlertmanagerStatus = ReturnType<
  ReturnType<typeof startSender>["status"]
>;

export interface SenderOptions {
  readonly url: string;
  readonly request: Request;
  /** URL of this exporter. */
  readonly generatorUrl: () => string;
  readonly log: Log;
  readonly now: () => Instant;
  /** Called when Alertmanager accepted a firing alert. */
  readonly onAccepted: (alert: Alert) => void;
}

const FIRST_RETRY_MS = 250;
const LONGEST_RETRY_MS = 5_000;
const RESEND_MS = 60_000;
/** For so long an end is repeated like an open alert, because Alertmanager can restart before it has reported it. */
const ENDS_FOR_MS = 60_000;
/** How often to query Alertmanager without an alert, to find problems before they matter. */
const CHECK_MS = 300_000;
/** `endsAt` of a firing alert. Long, so that the alert of a node that was powered off does not resolve. */
const FIRES_FOR_MS = 4 * 3_600_000;
/** How long after its end an alert is sent to an Alertmanager that was restarted. */
const REPEAT_ENDS_FOR_MS = 600_000;
const OPEN = "open";
const MAX_CLOCK_SKEW_MS = 60_000;
/** Different errors that are logged during an outage. */
const MAX_REASONS = 5;
const DROPPED =
  "accepted the alert and dropped it: see its flag --alerts.per-alertname-limit, and use no load balancer";

export function startSender(options: SenderOptions) {
  const { url, request, generatorUrl, log, now, onAccepted } = options;
  let newest: readonly Alert[] = [];
  /** The alerts of the latest attempt, and of the last one that is complete. */
  let started = newest;
  let settled = newest;
  /** By name of the alert: OPEN, or the process of Alertmanager that took the end. */
  const taken = new Map<string, string>();
  let attempt: Promise<void> | undefined;
  /** Whether this attempt sends alerts. Newer ones wait for it, so that they cannot arrive first. */
  let isPosting = false;
  let timer: NodeJS.Timeout | undefined;
  let isClosed = false;

  let error: string | null = null;
  let failures = 0;
  const reasons = new Set<string>();
  let clockSkewSeconds: number | null = null;
  let sent = 0;
  let failed = 0;

  function run(): void {
    if (newest.length === 0 || isPosting || isClosed) return;
    clearTimeout(timer);
    started = newest;
    attempt = deliverAll(newest);
  }

  async function deliverAll(alerts: readonly Alert[]): Promise<void> {
    const settle = (some: readonly Alert[]) =>
      Promise.allSettled(some.map((alert) => deliver(alert, alerts)));
    // What lasts is sent first. Questions about the others delay neither it nor the next attempt.
    let results = await settle(alerts.filter((each) => each.isLasting));
    if (results.every(({ status }) => status === "fulfilled")) {
      results = await settle(alerts.filter((each) => !each.isLasting));
    }
    // Newer alerts did not wait for the answers to questions.
    if (started !== alerts) return;
    isPosting = false;
    const failure = results.find((each) => each.status === "rejected");
    if (failure !== undefined) fail(failure.reason);
    else recover();
    settled = alerts;
    if (newest !== alerts) run();
    else if (!isClosed) timer = setTimeout(run, pauseMs());
  }

  async function deliver(
    alert: Alert,
    alerts: readonly Alert[],
  ): Promise<void> {
    const { alertname = "" } = alert.labels;
    const isNeeded = alert.isLasting || (await isMissing(alert));
    if (!isNeeded || started !== alerts) return;
    isPosting = true;
    await post(alert);
    if (alert.endsAtMs === undefined) {
      taken.set(alertname, OPEN);
      onAccepted(alert);
    } else {
      taken.set(alertname, await processOfAlertmanager());
    }
  }

  /** Whether to send an alert whose reason is gone: only if somebody may have been notified. */
  async function isMissing(alert: Alert): Promise<boolean> {
    const { labels, acceptedLabels, endsAtMs } = alert;
    const known = taken.get(labels["alertname"] ?? "");
    // An earlier process may have sent it.
    if (known === OPEN || (await hasAlert(labels))) return true;
    // A restarted Alertmanager has forgotten the alert, but not whom it notified, and needs the end to report it. While
    // alerts of other nodes are open, it would repeat their notification.
    return (
      acceptedLabels !== undefined &&
      endsAtMs !== undefined &&
      now().realtimeMs - endsAtMs < REPEAT_ENDS_FOR_MS &&
      known !== (await processOfAlertmanager()) &&
      !(await hasAlert(labels, "node_name"))
    );
  }

  /** Its random name in the cluster, which changes when it is restarted. Without one, it may always have been restarted. */
  async function processOfAlertmanager(): Promise<string> {
    const status = await ask("GET", "/api/v2/status").catch(() => "");
    const [, name] = /^\{"cluster":\{"name":"([\dA-Z]{26})"/.exec(status) ?? [];
    return name ?? `unknown at ${now().monotonicMs}`;
  }

  async function post(alert: Alert): Promise<void> {
    const { labels, annotations, startsAtMs, endsAtMs } = alert;
    const untilMs = endsAtMs ?? now().realtimeMs + FIRES_FOR_MS;
    const body = {
      labels,
      annotations,
      // The clock may have been set back.
      startsAt: new Date(Math.min(startsAtMs, untilMs)),
      endsAt: new Date(untilMs),
      generatorURL: generatorUrl(),
    };
    try {
      await ask("POST", "/api/v2/alerts", JSON.stringify([body]));
      const isFiring = untilMs > now().realtimeMs;
      // If it does not answer, this cannot be known.
      if (isFiring && !(await hasAlert(labels).catch(() => true))) {
        throw new Error(DROPPED);
      }
      sent += 1;
    } catch (reason) {
      failed += 1;
      throw reason;
    }
  }

  /** @param ignored a label that may have any value */
  async function hasAlert(labels: Labels, ignored?: string): Promise<boolean> {
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(labels)) {
      if (name === ignored) continue;
      query.append("filter", `${name}=${JSON.stringify(value)}`);
    }
    const alerts = await ask("GET", `/api/v2/alerts?${query.toString()}`);
    if (!alerts.startsWith("[")) throw new Error("is not an Alertmanager");
    return !/^\[\s*\]/.test(alerts);
  }

  async function ask(...what: Parameters<Request>): Promise<string> {
    const { text, date } = await request(...what);
    noteClock(date);
    return text;
  }

  /** Only reported, not corrected, because it can be the clock of a proxy. */
  function noteClock(date = ""): void {
    // The header has a resolution of one second.
    const skewMs = Date.parse(date) + 500 - now().realtimeMs;
    const wasOff = clockSkewSeconds !== null;
    const isOff = Math.abs(skewMs) > MAX_CLOCK_SKEW_MS;
    clockSkewSeconds = isOff ? Math.round(skewMs / 1_000) : null;
    if (isOff && !wasOff) {
      log.warn(
        { alertmanager: url, clockSkewSeconds },
        "The clocks of this node and Alertmanager differ: alerts may resolve late or not at all",
      );
    }
  }

  function recover(): void {
    if (reasons.size > 0) {
      log.info({ alertmanager: url }, "Alertmanager accepts alerts again");
    }
    reasons.clear();
    failures = 0;
    error = null;
  }

  function fail(reason: unknown): void {
    failures += 1;
    error = errorText(reason);
    if (reasons.has(error) || reasons.size === MAX_REASONS) return;
    reasons.add(error);
    log.warn(
      { alertmanager: url, reason: error },
      "Cannot send alerts to Alertmanager",
    );
  }

  function pauseMs(): number {
    const recentMs = now().realtimeMs - ENDS_FOR_MS;
    const isIdle = newest.every(({ endsAtMs = Infinity }) => {
      return endsAtMs < recentMs;
    });
    if (failures === 0) return isIdle ? CHECK_MS : RESEND_MS;
    return Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), LONGEST_RETRY_MS);
  }

  return {
    /** Replaces the alerts to send. The requests start in this tick, unless earlier alerts are being sent. */
    send(alerts: readonly Alert[]): void {
      newest = alerts;
      run();
    },
    /** Sends an alert once, independently of `send`. */
    post,
    status: () => ({
      url,
      pending: newest !== settled || failures > 0 ? 1 : 0,
      /** Why the last request failed; `null` if it succeeded or there was none. */
      error,
      /** Positive if its clock is ahead; `null` below one minute. */
      clockSkewSeconds,
      /** Accepted alerts, including repetitions. */
      sent,
      failed,
    }),
    /** Stops sending. Resolves when the pending request has ended. */
    async close(): Promise<void> {
      isClosed = true;
      clearTimeout(timer);
      await attempt;
    },
  };
}
