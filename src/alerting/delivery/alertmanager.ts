// Keeps one Alertmanager up to date. Each alert is retried until it is accepted, and resent every minute while it is open.
// A firing alert waits neither for a query nor for another alert.
import { isDeepStrictEqual } from "node:util";
import {
  type Alert,
  keyOf,
  type Labels,
  type Notification,
} from "../rules/alert.ts";
import type { AlertmanagerStatus } from "../../api/status.ts";
import type { AlertmanagerConfig } from "../../config/receivers/alertmanager-config.ts";
import { errorText } from "../../text.ts";
import { connectAlertmanager } from "./alertmanager-api.ts";
import { connectEndpoint } from "./endpoint.ts";
import { backoffMs, type Receiver, type ReceiverDeps } from "./receiver.ts";

const LONGEST_RETRY_MS = 5_000;
const RESEND_MS = 60_000;
/** How often to query Alertmanager while all is well, to find problems before they matter. */
const CHECK_MS = 300_000;
/** For how long a resolved alert is resent to an Alertmanager that was restarted. */
const RESEND_RESOLVED_FOR_MS = 600_000;
/** Longer than the usual `group_wait` of tickets and of pages, so that a notification is sent. */
const TEST_TICKET_MS = 300_000;
const TEST_PAGE_MS = 60_000;
const DROPPED =
  "accepted the alert but dropped it: check its flag --alerts.per-alertname-limit, and do not use a load balancer";

export interface Alertmanager extends Receiver {
  /** The requests for alerts that have changed start in this tick. */
  readonly update: (alerts: readonly Alert[]) => void;
  readonly details: () => AlertmanagerStatus;
}

export interface AlertmanagerDeps extends ReceiverDeps {
  /** Called when Alertmanager has accepted an open alert. */
  readonly onAccepted: (key: string, labels: Labels) => void;
}

interface Version extends Notification {
  /** If not, it must not page anybody, and is sent only to update or resolve what Alertmanager already has. */
  readonly isFiring: boolean;
  /** Whether it is resolved, and somebody may be waiting to hear that. */
  readonly isAwaited: boolean;
}

/** The delivery of one alert. */
interface Delivery {
  readonly key: string;
  latest: Version;
  /** Counts up. An attempt that has been overtaken leaves the outcome to the newer one. */
  attempt: number;
  /** POST requests in flight. */
  readonly posting: Set<Version>;
  /** What Alertmanager accepted last. */
  accepted:
    | { readonly kind: "nothing" | "open" }
    | { readonly kind: "resolved"; readonly processName: string | undefined };
  isPending: boolean;
  /** Whether the cause is back, so that an end which is still to be sent would be a false all-clear. */
  hasRelapsed: boolean;
  failure?: { readonly reason: string; readonly count: number } | undefined;
  timer?: NodeJS.Timeout;
}

export function startAlertmanager(
  config: AlertmanagerConfig,
  deps: AlertmanagerDeps,
): Alertmanager {
  const { now, onAccepted } = deps;
  const endpoint = connectEndpoint("alertmanager", config, deps);
  const api = connectAlertmanager(
    endpoint,
    deps,
    () => config.relabelRules ?? [],
  );
  const deliveries: Delivery[] = [];
  const running = new Set<Promise<void>>();
  let isClosed = false;

  /** Returns the alert's delivery if it has something new to send. */
  function note(alert: Alert): Delivery | undefined {
    const key = keyOf(alert);
    const latest = versionOf(alert);
    const known = deliveries.find((each) => each.key === key);
    const isEnd = (latest ?? known?.latest)?.endsAtMs !== undefined;
    const hasRelapsed = isEnd && (alert.condition ?? "gone") !== "gone";
    if (known !== undefined) known.hasRelapsed = hasRelapsed;
    if (latest === undefined || isDeepStrictEqual(latest, known?.latest))
      return undefined;
    if (api.drops(latest.labels)) return undefined;
    if (known !== undefined)
      return Object.assign(known, { latest, isPending: true });
    const delivery: Delivery = {
      key,
      latest,
      attempt: 0,
      posting: new Set(),
      accepted: { kind: "nothing" },
      isPending: true,
      hasRelapsed,
    };
    deliveries.push(delivery);
    return delivery;
  }

  function start(delivery: Delivery): void {
    clearTimeout(delivery.timer);
    delivery.attempt += 1;
    if (isClosed || isBehindPost(delivery)) return;
    // Queries give way to pages.
    const givesWay = needsQuery(delivery) && deliveries.some(isUndeliveredPage);
    const waitMs = givesWay ? LONGEST_RETRY_MS : endpoint.waitMs();
    if (waitMs > 0) {
      schedule(delivery, waitMs);
      return;
    }
    const attempt = run(delivery).finally(() => running.delete(attempt));
    running.add(attempt);
  }

  async function run(delivery: Delivery): Promise<void> {
    const { attempt } = delivery;
    const isOvertaken = () => delivery.attempt !== attempt;
    try {
      const isNeeded = !needsQuery(delivery) || (await isExpected(delivery));
      if (isOvertaken()) return;
      if (isNeeded && delivery.hasRelapsed) {
        schedule(delivery, LONGEST_RETRY_MS);
        return;
      }
      if (isNeeded) await endpoint.count(deliver(delivery));
      if (!isOvertaken()) finish(delivery, undefined);
    } catch (error) {
      if (!isOvertaken()) finish(delivery, errorText(error));
    }
  }

  /** Whether Alertmanager may have notified somebody of an alert that is not firing now. */
  async function isExpected({ latest, accepted }: Delivery): Promise<boolean> {
    const { labels, isAwaited, endsAtMs = 0 } = latest;
    // A previous process may have sent it.
    if (await api.hasAlert(labels)) return true;
    if (!isAwaited) return false;
    // A restarted Alertmanager has forgotten the alert but not whom it notified, and needs it to report it as resolved.
    if (accepted.kind === "resolved") {
      if (now().realtimeMs - endsAtMs >= RESEND_RESOLVED_FOR_MS) return false;
      const { processName } = accepted;
      if (
        processName !== undefined &&
        processName === (await api.processName())
      )
        return false;
    }
    // While other nodes have this alert open, it would repeat their notification.
    return !(await api.hasAlert(labels, "node_name"));
  }

  async function deliver(delivery: Delivery): Promise<void> {
    const { attempt, latest: version } = delivery;
    delivery.posting.add(version);
    try {
      await api.post(version);
    } finally {
      delivery.posting.delete(version);
      // A newer attempt has waited for this request, or may have been overwritten by it.
      if (delivery.attempt !== attempt) start(delivery);
    }
    if (version.endsAtMs === undefined) {
      await assertKept(version);
      delivery.accepted = { kind: "open" };
      onAccepted(delivery.key, version.labels);
    } else {
      const processName = await api.processName();
      if (delivery.latest === version)
        delivery.accepted = { kind: "resolved", processName };
    }
  }

  async function assertKept({ labels }: Notification): Promise<void> {
    // Without an answer there is no reason to doubt it.
    const isKept = await api.hasAlert(labels).catch(() => true);
    if (!isKept) throw new Error(DROPPED);
  }

  /** @param reason why the attempt failed, if it did */
  function finish(delivery: Delivery, reason: string | undefined): void {
    const count = (delivery.failure?.count ?? 0) + 1;
    delivery.failure = reason === undefined ? undefined : { reason, count };
    delivery.isPending = reason !== undefined;
    endpoint.report(worstFailure(deliveries));
    schedule(delivery, pauseMs(delivery, now().realtimeMs));
  }

  function schedule(delivery: Delivery, delayMs: number): void {
    if (!isClosed) delivery.timer = setTimeout(start, delayMs, delivery);
  }

  function health(): Omit<AlertmanagerStatus, "url" | "clockSkewSeconds"> {
    const { error, sent, failed } = endpoint.status();
    const pending = deliveries.some(({ isPending }) => isPending) ? 1 : 0;
    return { pending, error, sent, failed };
  }

  return {
    update(alerts) {
      const changed = alerts.flatMap((alert) => note(alert) ?? []);
      for (const delivery of changed) start(delivery);
    },
    test(notification) {
      const isPage = notification.labels["severity"] === "critical";
      const endsAtMs =
        notification.startsAtMs + (isPage ? TEST_PAGE_MS : TEST_TICKET_MS);
      const posted = api.post({ ...notification, endsAtMs });
      return endpoint.count(posted.then(() => assertKept(notification)));
    },
    status: () => ({ ...endpoint.status(), ...health() }),
    details: () => ({
      url: config.url,
      ...health(),
      clockSkewSeconds: api.clockSkewSeconds(),
    }),
    async close() {
      isClosed = true;
      for (const { timer } of deliveries) clearTimeout(timer);
      await Promise.all(running);
    },
  };
}

function versionOf({
  text,
  phase,
  beganAt,
  life,
  acceptedLabels,
  isForAlertmanagers,
}: Alert): Version | undefined {
  if (text === undefined || !isForAlertmanagers) return undefined;
  // Even if no Alertmanager has accepted this incident, one may have reported the previous one, and not its end.
  const hasFired = acceptedLabels !== undefined || life !== undefined;
  return {
    ...text,
    startsAtMs: beganAt.realtimeMs,
    endsAtMs: phase.kind === "resolved" ? phase.endsAtMs : undefined,
    isFiring: phase.kind === "firing",
    isAwaited: phase.kind === "resolved" && hasFired,
  };
}

/** The versions of an alert are sent in order, but a page does not wait for the end of the previous incident. */
function isBehindPost({ latest, posting }: Delivery): boolean {
  return [...posting].some(({ isFiring }) => isFiring || !latest.isFiring);
}

function worstFailure(deliveries: readonly Delivery[]): string | null {
  const failing = deliveries.filter(({ failure }) => failure !== undefined);
  const worst = failing.find(({ latest }) => latest.isFiring) ?? failing[0];
  return worst?.failure?.reason ?? null;
}

function needsQuery({ latest, accepted }: Delivery): boolean {
  return !latest.isFiring && accepted.kind !== "open";
}

function isUndeliveredPage({ latest, accepted }: Delivery): boolean {
  return (
    latest.isFiring &&
    latest.labels["severity"] === "critical" &&
    accepted.kind !== "open"
  );
}

function pauseMs(
  { latest, accepted, failure }: Delivery,
  nowMs: number,
): number {
  if (failure !== undefined) return backoffMs(failure.count, LONGEST_RETRY_MS);
  // Alertmanager can be restarted before it has reported that an alert is resolved.
  const isRecent = nowMs - (latest.endsAtMs ?? nowMs) <= RESEND_MS;
  const isOwed = latest.isAwaited && accepted.kind !== "resolved";
  return isRecent || isOwed ? RESEND_MS : CHECK_MS;
}
