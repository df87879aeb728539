// Simulated receivers, and their outages.
import type { Notification } from "../../../lab/monitoring.ts";
import type { HttpRequest, HttpResponse } from "../../../src/net/client.ts";
import { type Clock, EPOCH_MS } from "../../helpers/clock.ts";
import type { Outage } from "./history.ts";
import { type Told, type Word, wordOf } from "./recording.ts";

export interface SimulatedReceiver {
  /** Its host name. */
  readonly name: string;
  /** Called for each request that gets through. */
  readonly answer: (request: HttpRequest, sender: number) => Partial<HttpResponse>;
  /** Called for each request that it reads, but neither acts on nor answers. */
  readonly lose?: (request: HttpRequest, sender: number) => void;
  readonly restart?: () => void;
  /** Missing if it has a judge of its own. */
  readonly told?: Told;
}

const TIMEOUT_MS = 9_000;
const GROUP_INTERVAL_MS = 5_000;

/** An alert as Alertmanager's API takes it. */
export interface Posted {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorURL: string;
}

export function respond(fields: Partial<HttpResponse> = {}): Promise<HttpResponse> {
  return Promise.resolve({
    status: 200,
    text: "",
    contentType: "",
    date: undefined,
    retryAfterMs: undefined,
    ...fields,
  });
}

export function simulateWebhook({ nowMs }: Clock): SimulatedReceiver {
  const name = "webhook";
  const words: Word[] = [];
  const lost: Word[] = [];
  const wordsOf = ({ body = "" }: HttpRequest) =>
    (JSON.parse(body) as Notification).alerts.map((alert) => wordOf(alert, nowMs()));
  return {
    name,
    told: { name, kind: name, words, lost },
    answer(request) {
      words.push(...wordsOf(request));
      return {};
    },
    lose: (request) => void lost.push(...wordsOf(request)),
  };
}

/** With `group_by: ['...']`. A restart loses its alerts, but not its log of notifications. */
export function simulateAlertmanager({ nowMs }: Clock): SimulatedReceiver {
  const name = "alertmanager";
  const words: Word[] = [];
  const alerts = new Map<string, Posted>();
  const expiries = new Map<string, NodeJS.Timeout>();
  const notified = new Set<string>();
  let restarts = 0;

  function remainingMs({ endsAt }: Posted): number {
    return Date.parse(endsAt) - EPOCH_MS - nowMs();
  }

  function flush(id: string): void {
    const alert = alerts.get(id);
    if (alert === undefined) return;
    const isFiring = remainingMs(alert) > 0;
    if (isFiring === notified.has(id)) return;
    if (isFiring) notified.add(id);
    else notified.delete(id);
    const status = isFiring ? "firing" : "resolved";
    words.push(wordOf({ ...alert, status }, nowMs()));
  }

  function put(alert: Posted): void {
    const id = JSON.stringify(Object.entries(alert.labels).sort());
    alerts.set(id, alert);
    setTimeout(flush, GROUP_INTERVAL_MS, id);
    clearTimeout(expiries.get(id));
    if (remainingMs(alert) > 0) expiries.set(id, setTimeout(flush, remainingMs(alert), id));
  }

  function hasFiring(url: string): boolean {
    const firing = [...alerts.values()].filter((each) => remainingMs(each) > 0);
    if (firing.length === 0) return false;
    const filters = new URL(url).searchParams.getAll("filter").map((filter) => filter.slice(0, -1).split('="'));
    return firing.some(({ labels }) => filters.every(([label = "", value]) => labels[label] === value));
  }

  return {
    name,
    told: { name, kind: name, words, lost: [] },
    answer({ method, url, body = "" }) {
      const date = new Date(EPOCH_MS + nowMs()).toUTCString();
      if (method === "POST") {
        for (const alert of JSON.parse(body) as Posted[]) put(alert);
        return { date };
      }
      if (!url.endsWith("/status")) return { date, text: hasFiring(url) ? "[{}]" : "[]" };
      const cluster = { name: String(restarts).padStart(26, "0") };
      return { date, text: JSON.stringify({ cluster }) };
    },
    restart() {
      alerts.clear();
      restarts += 1;
    },
  };
}

export function exchange(
  request: HttpRequest,
  sender: number,
  receiver: SimulatedReceiver,
  outage: Outage | undefined,
): Promise<HttpResponse> {
  if (outage === "refuses" || outage === "restarts") return Promise.reject(new Error("connection refused"));
  request.onSent?.();
  switch (outage) {
    case undefined:
      return respond(receiver.answer(request, sender));
    case "swallows":
    case "hangs":
      if (outage === "swallows") receiver.answer(request, sender);
      else receiver.lose?.(request, sender);
      return new Promise((_, reject) => setTimeout(reject, TIMEOUT_MS, new Error("no answer")));
    case "answers 429":
      return respond({ status: 429, retryAfterMs: 86_400_000 });
    case "answers 401":
    case "answers 404":
    case "answers 503":
      return respond({ status: Number(outage.slice(-3)) });
  }
}
