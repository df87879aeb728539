// The connection to one receiver of any kind. It reloads secrets, sends requests, follows Retry-After and tracks errors.
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { ReceiverStatus } from "../../api/status.ts";
import type { EndpointConfig, ReceiverTarget } from "../../config/receivers/endpoint-config.ts";
import { type HttpRequest, type HttpResponse, type HttpSender, isSuccess } from "../../net/client.ts";
import { withBoundedWait } from "../../runtime/background.ts";
import { errorText } from "../../text.ts";
import { tryKnownAddresses } from "./addresses.ts";
import {
  assertAccepted,
  doubtAboutSuccess,
  type RefusalExplainer,
  RejectedError,
  noResponseError,
  type RequestPath,
  UnconfirmedError,
} from "./answer.ts";
import { createReceiverLog } from "./receiver-log.ts";
import type { ReceiverDeps, ReceiverKind } from "./receiver.ts";

/**
 * The longest wait that a `Retry-After` header can cause. While a receiver is down, its proxy may ask for a wait of an
 * hour. Without a limit, a page would be held back long after the receiver works again.
 */
const LONGEST_RETRY_AFTER_MS: Readonly<Record<ReceiverKind, number>> = {
  alertmanager: 30_000,
  webhook: 120_000,
  notify: 120_000,
  heartbeat: 120_000,
};
/**
 * For these kinds of receivers, a successful status with a doubtful body, such as a web page, causes only a warning.
 * They can be somebody's own script, which may answer anything and still work, and retries would flood it. All other
 * receivers have a known API, so such an answer counts as a rejection.
 */
const MAY_ANSWER_ANYTHING: readonly ReceiverKind[] = ["webhook", "heartbeat"];
/** How long a request waits for the receiver's secret files to be read again. A stuck disk must not hold up a page. */
const RELOAD_TIMEOUT_MS = 250;

/**
 * Describes what went wrong with a message that the receiver has still accepted. For example, a mail server has refused
 * some of the recipients.
 */
export type DeliveryWarning = string | undefined;

export type DeliveryOutcome =
  | { readonly kind: "accepted"; readonly reason?: DeliveryWarning }
  /** The kind is "rejected" if the attempt threw a `RejectedError`, and "unconfirmed" if it threw an `UnconfirmedError`. */
  | { readonly kind: "failed" | "rejected" | "unconfirmed"; readonly reason: string };

export interface ReceiverEndpoint<To extends ReceiverTarget = ReceiverTarget> {
  /** Identifies the current URL without revealing it. The same on every node. */
  readonly id: () => string;
  /** Returns the ID under which this receiver was saved, given all receiver IDs in the journal. */
  readonly savedId: (ids: readonly string[]) => string;
  /** Returns the receiver's current settings. */
  readonly target: () => To;
  /** Takes new settings for the same URL. */
  readonly adopt: (config: EndpointConfig<To>) => void;
  /** Reads the files of the receiver again, so that a renewed secret needs no restart. */
  readonly reload: () => Promise<To>;
  /** Sends a request, and rejects unless the receiver accepts it. */
  readonly request: (request: HttpRequest, objection: RefusalExplainer) => Promise<HttpResponse>;
  /** Sends a request whose answer has no effect on deliveries: neither its `Retry-After` nor its address is kept. */
  readonly query: HttpSender;
  /** Counts an attempt to deliver as sent or failed. */
  readonly count: <Result>(attempt: Promise<Result>) => Promise<Result>;
  /** Logs an error and shows it in the status. null reports that the receiver works. */
  readonly report: (error: string | null) => void;
  /**
   * Removes the error from the status without logging a recovery. Call it when the error is outdated, as after an
   * outage of this node.
   */
  readonly forgetError: () => void;
  /** Makes one attempt: it reloads the secrets, calls `send`, and counts and reports the outcome. Never rejects. */
  readonly deliver: (send: (target: To) => Promise<DeliveryWarning>) => Promise<DeliveryOutcome>;
  /** How much longer `Retry-After` applies. */
  readonly waitMs: () => number;
  readonly status: () => Omit<ReceiverStatus, "pending">;
  readonly onError: ReceiverDeps["onError"];
}

export function createReceiverEndpoint<To extends ReceiverTarget>(
  kind: ReceiverKind,
  firstConfig: EndpointConfig<To>,
  { log, now, network, createClient, onError }: ReceiverDeps,
): ReceiverEndpoint<To> {
  const receiverLog = createReceiverLog(log, kind);
  let config = firstConfig;
  let target: To = config;
  /** The digest of the URL is cached, because computing it for the status at every poll would be too costly. */
  let urlId = receiverIdOfUrl(target.url);
  let send = createClient(target, network);
  /** When `Retry-After` ends, on the monotonic clock. */
  let notBeforeMs = 0;
  let error: string | null = null;
  let warning: string | undefined;
  let sent = 0;
  let failed = 0;

  const readFiles = withBoundedWait(RELOAD_TIMEOUT_MS, async () => {
    const read = config.reload;
    // If the files cannot be read, the last valid settings stay in use.
    const next = await read?.().catch(() => undefined);
    // If `adopt` has replaced `config` while the files were being read, `next` is outdated and must not be used.
    if (next !== undefined && read === config.reload) use(next);
  });

  function use(next: To): void {
    if (!isDeepStrictEqual(next.client, target.client)) send = createClient(next, network);
    target = next;
    urlId = receiverIdOfUrl(next.url);
  }

  /**
   * Receivers that share a URL are told apart by a digest of their headers. Their position in the configuration would
   * not be a stable ID, because it can change with any reload.
   */
  function id(): string {
    return config.copy === undefined ? urlId : `${urlId} ${shortDigest(JSON.stringify(target.client.headers))}`;
  }

  async function reload(): Promise<To> {
    if (config.reload !== undefined) await readFiles();
    return target;
  }

  function noteRetryAfter({ retryAfterMs = 0 }: HttpResponse): void {
    const delayMs = Math.min(retryAfterMs, LONGEST_RETRY_AFTER_MS[kind]);
    notBeforeMs = Math.max(notBeforeMs, now().monotonicMs + delayMs);
  }

  function judge(response: HttpResponse, objection: RefusalExplainer, path: RequestPath): void {
    assertAccepted(response, objection, path);
    const doubt = doubtAboutSuccess(response);
    if (doubt === undefined) warning = undefined;
    else if (!MAY_ANSWER_ANYTHING.includes(kind)) throw new RejectedError(doubt);
    else {
      warning = `${doubt}; if this is your own script and it gets the requests, ignore this or let it answer with plain text`;
      receiverLog.doubted(target.name, warning);
    }
  }

  async function count<Result>(attempt: Promise<Result>): Promise<Result> {
    try {
      const result = await attempt;
      sent += 1;
      return result;
    } catch (failure) {
      failed += 1;
      throw failure;
    }
  }

  function report(latest: string | null): void {
    error = latest;
    if (error === null) receiverLog.recovered(target.name);
    else receiverLog.failed(target.name, error);
  }

  return {
    id,
    savedId(ids) {
      // Journals from before 0.5.0 store receivers that share a URL as `urlId`, `urlId 2`, `urlId 3` and so on. If the
      // journal has such IDs and lacks the current one, look this receiver up by its position.
      const { copy = 1 } = config;
      if (ids.includes(id()) || !ids.includes(`${urlId} 2`)) return id();
      return copy === 1 ? urlId : `${urlId} ${copy}`;
    },
    target: () => target,
    adopt(next) {
      config = next;
      use(next);
    },
    reload,
    request: (request, objection) =>
      tryKnownAddresses(network.names, async ({ connect, isAtFormerAddress }) => {
        const path = { proxy: target.client.proxy, isTls: new URL(request.url).protocol === "https:" };
        let wasSent = false;
        const onSent = () => {
          wasSent = true;
          try {
            request.onSent?.();
          } catch (failure) {
            onError(failure);
          }
        };
        const response = await send({ ...request, connect, onSent }).catch((failure: unknown) => {
          throw noResponseError(failure, wasSent, path);
        });
        if (!isSuccess(response) && !isAtFormerAddress()) noteRetryAfter(response);
        judge(response, objection, path);
        return response;
      }),
    query: (request) => send(request),
    count,
    report,
    forgetError() {
      error = null;
    },
    async deliver(sendTo) {
      try {
        const reason = await count(reload().then(sendTo));
        report(reason ?? null);
        return { kind: "accepted", reason };
      } catch (failure) {
        const reason = errorText(failure);
        report(reason);
        return { kind: failureKind(failure), reason };
      }
    },
    onError,
    waitMs: () => Math.max(0, notBeforeMs - now().monotonicMs),
    status: () => ({ kind, id: id(), name: target.name, error, sent, failed, ...(warning && { warning }) }),
  };
}

function failureKind(failure: unknown): "failed" | "rejected" | "unconfirmed" {
  if (failure instanceof RejectedError) return "rejected";
  return failure instanceof UnconfirmedError ? "unconfirmed" : "failed";
}

/** Throws unless the message was accepted without a caveat, as `test-alert` requires. */
export function assertAcceptedWithoutWarning({ reason }: DeliveryOutcome): void {
  if (reason !== undefined) throw new Error(reason);
}

function receiverIdOfUrl(url: string): string {
  const { protocol, host } = new URL(url);
  return `${protocol}//${host} ${shortDigest(url)}`;
}

/** The digest is too short to reveal the secret. */
function shortDigest(secret: string): string {
  return createHash("sha256").update(secret).digest("hex").slice(0, 4);
}
