// Requests to the secret URL of a webhook or heartbeat, and what their outcome means for the next one.
import { STATUS_CODES } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { ReceiverStatus } from "../api/status.ts";
import { inBackground } from "../background.ts";
import type { Endpoint, EndpointConfig } from "../config/webhook-config.ts";
import {
  type HttpRequest,
  type HttpResponse,
  isSuccess,
} from "../net/client.ts";
import { errorText } from "../text.ts";
import { createOutageLog } from "./outage-log.ts";
import type { ReceiverDeps } from "./receiver.ts";

/** Long enough to stay below the rate limits of public services. */
export const LONGEST_RETRY_MS = 30_000;
/** A wrong header must not silence a node for days. */
const LONGEST_RETRY_AFTER_MS = 3_600_000;
/** A disk can be stuck. */
const RELOAD_TIMEOUT_MS = 500;

export type Outcome =
  | { readonly kind: "accepted" }
  /** The same request would be rejected again. */
  | { readonly kind: "rejected"; readonly reason: string }
  /** Worth retrying, but not before `retryAfterMs`. */
  | {
      readonly kind: "failed";
      readonly reason: string;
      readonly retryAfterMs: number;
    };

type Request = Pick<HttpRequest, "method" | "body" | "onSent">;

export interface EndpointClient {
  /** Never rejects. */
  readonly request: (request: Request) => Promise<Outcome>;
  readonly status: () => Omit<ReceiverStatus, "pending">;
}

export function connectEndpoint(
  kind: "webhook" | "heartbeat",
  config: EndpointConfig,
  { log, createClient }: ReceiverDeps,
): EndpointClient {
  const outageLog = createOutageLog(log, kind, config.name);
  let endpoint: Endpoint = { url: config.url, client: config.client };
  let send = createClient(endpoint);
  let error: string | null = null;
  let sent = 0;
  let failed = 0;

  const reloading = inBackground(async () => {
    // The last valid settings stay in use.
    const next = await config.reload().catch(() => endpoint);
    if (isDeepStrictEqual(next, endpoint)) return;
    endpoint = next;
    send = createClient(next);
  });

  async function attempt(request: Request): Promise<Outcome> {
    const used = endpoint;
    const outcome = await send({
      ...request,
      url: used.url,
      ignoresBody: true,
    }).then(outcomeOf, failureOf);
    if (outcome.kind !== "accepted") reloading.start();
    if (outcome.kind !== "rejected") return outcome;
    // A page must not be lost because a token was renewed since the last one.
    await Promise.race([
      reloading.ended(),
      sleep(RELOAD_TIMEOUT_MS, undefined, { ref: false }),
    ]);
    return endpoint === used ? outcome : failureOf(outcome.reason);
  }

  return {
    async request(request) {
      const outcome = await attempt(request);
      if (outcome.kind === "accepted") {
        sent += 1;
        error = null;
        outageLog.recovered();
      } else {
        failed += 1;
        error = outcome.reason;
        outageLog.failed(error);
      }
      return outcome;
    },
    status: () => ({ kind, name: config.name, error, sent, failed }),
  };
}

function outcomeOf(response: HttpResponse): Outcome {
  if (isSuccess(response)) return { kind: "accepted" };
  const { status, retryAfterMs = 0 } = response;
  // Without the body, because error pages quote the path.
  const reason = `answered ${status} ${STATUS_CODES[status] ?? ""}`.trim();
  const isTemporary = status === 408 || status === 429 || status >= 500;
  if (!isTemporary)
    return {
      kind: "rejected",
      reason: `${reason}: check the URL and the login`,
    };
  return {
    kind: "failed",
    reason,
    retryAfterMs: Math.min(retryAfterMs, LONGEST_RETRY_AFTER_MS),
  };
}

function failureOf(error: unknown): Outcome {
  return { kind: "failed", reason: errorText(error), retryAfterMs: 0 };
}
