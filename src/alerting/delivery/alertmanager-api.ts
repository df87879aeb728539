// The requests to version 2 of Alertmanager's API. Only the start of each response is read. Callers pass the labels of
// an alert as they are before relabelling, and this file applies `alert_relabel_configs` to them.
import type { RelabelRule } from "../../config/receivers/relabel.ts";
import type { Labels, Notification } from "../rules/alert.ts";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import { printable } from "../../text.ts";
import { RejectedError, httpStatusAdvice, webPageText } from "./answer.ts";
import type { ReceiverEndpoint } from "./endpoint.ts";
import type { ReceiverDeps } from "./receiver.ts";
import { createRelabelling, type Relabelling } from "./relabelling.ts";

/**
 * An open alert is sent with an `endsAt` this far in the future. Alertmanager resolves the alert at that time unless it
 * is sent again. The time is long because a fenced node cannot send its alerts again.
 */
const ALERT_EXPIRY_MS = 4 * 3_600_000;
const MAX_CLOCK_SKEW_MS = 60_000;
const CHECK_URL_ADVICE =
  "check the port, and that the path in the URL is Alertmanager's --web.route-prefix, without /api/v2/alerts";
export const DROPPED_BY_RELABEL_ERROR =
  "not sent, because alert_relabel_configs drops it: check the rules that keep or drop alerts, and note that a node's alerts have neither job nor instance";

export interface AlertmanagerApi extends Pick<Relabelling, "saved" | "restore" | "unpinAll"> {
  /** Whether `alert_relabel_configs` drops an alert with these labels. `post` rejects such an alert. */
  readonly drops: (labels: Labels) => boolean;
  readonly post: (notification: Notification) => Promise<void>;
  /**
   * Whether an alert with these labels is firing. If `ignored` names a label, that label may have any value. For
   * example, with "node_name" the same alert of any node matches.
   */
  readonly hasAlert: (labels: Labels, ignored?: string) => Promise<boolean>;
  /**
   * The random name of this Alertmanager process, which changes with each restart. Resolves with undefined if
   * Alertmanager runs without clustering or does not answer.
   */
  readonly processName: () => Promise<string | undefined>;
  /**
   * How far Alertmanager's clock is ahead of this node's clock; negative if it is behind. Returns null unless the
   * clocks are known to differ by more than a minute.
   */
  readonly clockSkewSeconds: () => number | null;
  /** The time since Alertmanager last accepted a request, or null before the first. */
  readonly answerAgeSeconds: () => number | null;
}

export function createAlertmanagerApi(
  endpoint: ReceiverEndpoint,
  { log, now, generatorUrl }: ReceiverDeps,
  rules: () => readonly RelabelRule[] = () => [],
): AlertmanagerApi {
  const relabelling = createRelabelling(rules);
  let clockSkewSeconds: number | null = null;
  let answeredAtMs: number | undefined;
  /** Alertmanager's time minus the monotonic clock, which stays right when the clock of this node is set. */
  let dateOffsetMs = -Infinity;

  async function request(method: "GET" | "POST", path: string, body?: string): Promise<string> {
    const { url } = await endpoint.reload();
    const response = await endpoint.request({ method, url: url + path, body }, explainRefusal);
    answeredAtMs = now().monotonicMs;
    compareClocks(response);
    return response.text;
  }

  /** The header `Date` can come from a proxy with another clock, so the start and end of an alert are not corrected. */
  function compareClocks({ date = "" }: HttpResponse): void {
    const dateMs = Date.parse(date);
    dateOffsetMs = Number.isNaN(dateMs) ? -Infinity : dateMs - now().monotonicMs;
    // The header is cut to whole seconds, so the true time is half a second later on average.
    const skewMs = dateMs + 500 - now().realtimeMs;
    const wasSkewed = clockSkewSeconds !== null;
    const isSkewed = Math.abs(skewMs) > MAX_CLOCK_SKEW_MS;
    clockSkewSeconds = isSkewed ? Math.round(skewMs / 1_000) : null;
    if (isSkewed && !wasSkewed) {
      log.warn(
        { alertmanager: endpoint.status().name, clockSkewSeconds },
        "The clocks of this node and Alertmanager differ: alerts may resolve late or not at all",
      );
    }
  }

  /** Counts from the later of the two clocks, because an early expiry would resolve the page of a node that is down. */
  function expiryTimeMs(): number {
    const { realtimeMs, monotonicMs } = now();
    return Math.max(realtimeMs, monotonicMs + dateOffsetMs) + ALERT_EXPIRY_MS;
  }

  async function isFiring(labels: Labels | undefined): Promise<boolean> {
    if (labels === undefined) return false;
    const alerts = await request("GET", `/api/v2/alerts?${filterQuery(labels)}`);
    if (!alerts.startsWith("[")) throw new Error(`is not an Alertmanager: ${CHECK_URL_ADVICE}`);
    return !/^\[\s*\]/.test(alerts);
  }

  return {
    drops: (own) => relabelling.labelsOf(own) === undefined,
    async post({ labels: own, annotations, startsAtMs, endsAtMs }) {
      const labels = relabelling.labelsOf(own);
      if (labels === undefined) throw new RejectedError(DROPPED_BY_RELABEL_ERROR);
      const untilMs = endsAtMs ?? expiryTimeMs();
      const alert = {
        labels,
        annotations,
        // Alertmanager refuses an alert that ends before it starts, as it would after the clock was set back.
        startsAt: new Date(Math.min(startsAtMs, untilMs)),
        endsAt: new Date(untilMs),
        generatorURL: generatorUrl(),
      };
      await request("POST", "/api/v2/alerts", JSON.stringify([alert]));
      if (endsAtMs === undefined) relabelling.pin(own, labels);
      else relabelling.unpin(own);
    },
    async hasAlert(own, ignored) {
      if (ignored !== undefined) return isFiring(relabelling.labelsExcept(own, ignored));
      const isOpen = await isFiring(relabelling.labelsOf(own));
      // If the alert has expired, or Alertmanager has lost it in a restart, the labels with which it was sent no longer
      // need to be kept.
      if (!isOpen) relabelling.unpin(own);
      return isOpen;
    },
    async processName() {
      const status = await request("GET", "/api/v2/status").catch(() => "");
      return /^\{"cluster":\{"name":"([\dA-Z]{26})"/.exec(status)?.[1];
    },
    clockSkewSeconds: () => clockSkewSeconds,
    answerAgeSeconds: () => (answeredAtMs === undefined ? null : Math.round((now().monotonicMs - answeredAtMs) / 1e3)),
    unpinAll: relabelling.unpinAll,
    saved: relabelling.saved,
    restore: relabelling.restore,
  };
}

/** The query string that selects the alerts with these labels. */
function filterQuery(labels: Labels): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(labels)) query.append("filter", `${name}=${quoted(value)}`);
  return query.toString();
}

/** Alertmanager's filters know only these three escapes, so they would misread the `\t` of JSON. */
function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;
}

function explainRefusal(response: HttpResponse): string | undefined {
  const { status, contentType, text } = response;
  const isPage = /html/i.test(contentType);
  // Alertmanager's API answers with JSON or nothing, so the content type is enough to tell a web page.
  if (isSuccess(response)) return isPage ? webPageText(response) : undefined;
  // A response can repeat the URL of the request. Unlike the URLs of other receivers, that of an Alertmanager holds no
  // secret, so the response may be quoted in the error.
  const excerpt = isPage ? "" : printable(text.replace(/\s+/g, " ").trim().slice(0, 200));
  return `answered ${status}${excerpt && ` (${excerpt})`}: ${alertmanagerErrorAdvice(response)}`;
}

function alertmanagerErrorAdvice(response: HttpResponse): string {
  const { status, text } = response;
  if (status === 404 || status === 405) return CHECK_URL_ADVICE;
  // Unlike the URLs of other receivers, that of an Alertmanager cannot hold a login.
  if (status === 401) return "set basic_auth or authorization in its entry of the configuration file, or correct them";
  if (text.includes("invalid label set")) return "check the names that alert_relabel_configs gives to labels";
  return httpStatusAdvice(response);
}
