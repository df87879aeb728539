// What a release reported while it wrote its journal. `record.ts` stores both, as NAME.json and NAME.jsonl.gz.
import type { Labels } from "../../../lab/samples.ts";
import type { Recorder } from "../../helpers/recorder.ts";

export const FOLDER = "test/journal/releases";

/** A journal knows a receiver by its URL, so the URLs have to be the same when it is opened again. */
export const RECEIVER_HOST = "receiver.test";
export const RECEIVER_PORT = 18_080;
const origin = `http://${RECEIVER_HOST}:${RECEIVER_PORT}`;
export const receiverUrls = { alertmanager: origin, webhook: `${origin}/webhook`, phone: `ntfy+${origin}/phone` };

export interface Recording {
  /** A time after the exporter had stopped. */
  readonly stoppedAt: string;
  /** From /api/v1/events, oldest first. */
  readonly events: readonly unknown[];
  /** The lines of /metrics that have to outlast the process. */
  readonly counters: readonly string[];
  readonly received: Received;
}

export interface Received {
  readonly alertmanager: readonly ReceivedAlert[];
  readonly webhook: readonly ReceivedAlert[];
  /** The titles of the messages. */
  readonly phone: readonly string[];
}

export interface ReceivedAlert {
  readonly labels: Labels;
  readonly startsAt: string;
  readonly endsAt?: string;
}

/** Sorts the requests to `receiverUrls` by their receiver, oldest first. */
export function receivedBy({ requests }: Recorder): Received {
  const postedTo = (end: string) => requests.filter(({ method, path }) => method === "POST" && path?.endsWith(end));
  const brief = ({ labels, startsAt, endsAt }: ReceivedAlert) => ({ labels, startsAt, ...(endsAt && { endsAt }) });
  return {
    alertmanager: postedTo("/api/v2/alerts").flatMap(({ body }) => (JSON.parse(body) as ReceivedAlert[]).map(brief)),
    webhook: postedTo("/webhook").flatMap(({ body }) =>
      (JSON.parse(body) as { readonly alerts: ReceivedAlert[] }).alerts.map(brief),
    ),
    phone: postedTo("/phone").map(({ headers }) => String(headers["title"])),
  };
}
