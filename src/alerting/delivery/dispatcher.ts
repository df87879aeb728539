// The loop that sends and retries requests, for every kind of receiver. It has no queue: before each attempt, it compares
// the current alerts with those that the receiver has accepted. So a retry never reports a state that is over, and an
// accepted request is not retried.
import { isDeepStrictEqual } from "node:util";
import type { ReceiverEndpoint, DeliveryOutcome } from "./endpoint.ts";

/** The pauses after failed attempts. */
interface RetryDelays {
  /** The pause after the first temporary failure. It doubles with each further failure, up to `longestMs`. */
  readonly firstMs: number;
  readonly longestMs: number;
  /** Even a rejected request is retried, because a proxy can answer 404 or 401 for a moment. */
  readonly rejectedMs: number;
  readonly rejectedAgainMs: number;
}

/** These stay below the rate limits of public services. ntfy allows one failed login a minute. */
const usualDelays: RetryDelays = { firstMs: 250, longestMs: 30_000, rejectedMs: 60_000, rejectedAgainMs: 60_000 };
/**
 * Messages with the priority "quiet" are retried slowly. They can wait, and they are often warnings about the very
 * receiver that refuses them. A server may ban a host that keeps sending a wrong login, as fail2ban does after five
 * attempts in 10 minutes. Such a ban would also block the pages of this node.
 */
const quietDelays: RetryDelays = {
  firstMs: 60_000,
  longestMs: 300_000,
  rejectedMs: 600_000,
  rejectedAgainMs: 7_200_000,
};

export interface DueRequest {
  /** Requests with the same key keep their order. Those with different keys do not wait for each other. */
  readonly key: string;
  /**
   * Stands for the content of the request, and is compared deeply with its previous value. If the content changes while
   * the request waits for a retry, that wait is cancelled.
   */
  readonly version?: unknown;
  /** A firing alert may overtake a non-firing request with the same key, such as the previous "resolved". */
  readonly isFiring?: boolean;
  /** A quiet message is retried much more slowly. */
  readonly isQuiet?: boolean;
  /** How long to wait before the first attempt, as Alertmanager's `group_wait`. */
  readonly groupWaitMs?: number;
  /** The earliest time for the request, on the monotonic clock. */
  readonly notBeforeMs?: number;
}

/** The functions that each kind of receiver gives to the dispatcher. */
interface ReceiverCallbacks<Item extends DueRequest, Result extends DeliveryOutcome> {
  readonly due: () => readonly Item[];
  /** Makes one attempt, and never rejects. */
  readonly send: (item: Item) => Promise<Result>;
  /**
   * Records the outcome of an attempt. After an item was accepted, `due` must either stop returning it, or return it
   * with a `notBeforeMs` in the future.
   */
  readonly record: (item: Item, result: Result) => void;
  readonly longestRetryMs?: number;
  /**
   * Whether the cluster works on this node. When an outage ends, a temporary delivery error from that outage is
   * cleared. A receiver that gets no requests between incidents would otherwise show the error until the next incident.
   */
  readonly isWorking?: () => boolean;
}

interface Dispatcher {
  /** Call when the result of `due` may have changed. Requests that need not wait start in this tick. */
  readonly wake: () => void;
  /**
   * Makes one last attempt at the due requests, because the host may be going down for good. It skips their retry
   * delays and `groupWaitMs`, and resolves when all requests in flight have ended.
   */
  readonly close: () => Promise<void>;
  /** Starts no further request. */
  readonly cancel: () => void;
}

/** The retry state for one request key. It is kept for as long as a request with that key is due. */
interface RetryState {
  readonly version: unknown;
  readonly isFiring: boolean;
  readonly failures: number;
  readonly wasRejected?: boolean;
  readonly nextAttemptMs: number;
}

export function startDispatcher<Item extends DueRequest, Result extends DeliveryOutcome>(
  integration: ReceiverCallbacks<Item, Result>,
  endpoint: Pick<ReceiverEndpoint, "waitMs" | "forgetError" | "target" | "onError">,
  nowMs: () => number,
): Dispatcher {
  const { isWorking = () => true, longestRetryMs = usualDelays.longestMs } = integration;
  const inFlight = new Map<Promise<void>, Item>();
  let deliveries = new Map<string, RetryState>();
  let timer: NodeJS.Timeout | undefined;
  let hasFailedInOutage = false;
  let isClosed = false;

  function wake(): void {
    if (isClosed) return;
    const items = integration.due();
    deliveries = new Map(items.map((item) => [item.key, deliveryOf(item)]));
    const delaysMs = items.filter(canStart).flatMap((item) => {
      const nextMs = deliveries.get(item.key)?.nextAttemptMs ?? 0;
      const delayMs = Math.max(nextMs - nowMs(), holdMs(item));
      if (delayMs > 0) return delayMs;
      start(item);
      return [];
    });
    clearTimeout(timer);
    if (delaysMs.length > 0) timer = setTimeout(wakeInBackground, Math.ceil(Math.min(...delaysMs)));
    if (hasFailedInOutage && items.length === 0 && isWorking()) {
      hasFailedInOutage = false;
      endpoint.forgetError();
    }
  }

  function wakeInBackground(): void {
    try {
      wake();
    } catch (error) {
      endpoint.onError(error);
    }
  }

  /**
   * Returns the content of the request together with the receiver's URL and client settings. When any of them changes,
   * the retry delay is dropped. Correcting a URL or token therefore ends the long wait after a rejection.
   */
  function versionOf({ version }: Item): unknown {
    const { url, client } = endpoint.target();
    return { version, url, client };
  }

  function deliveryOf(item: Item): RetryState {
    const { key, groupWaitMs = 0, isFiring = false } = item;
    const version = versionOf(item);
    const known = deliveries.get(key);
    if (known && isDeepStrictEqual(known.version, version)) return known;
    // A new page gets the quick retries again, however often the requests before it have failed.
    const hasBegun = isFiring && known?.isFiring === false;
    const failures = hasBegun ? 0 : (known?.failures ?? 0);
    return { version, isFiring, failures, nextAttemptMs: nowMs() + groupWaitMs };
  }

  /** Whether the request can start now, without waiting for one that is in flight. */
  function canStart({ key, isFiring = false }: Item): boolean {
    return [...inFlight.values()].every((other) => other.key !== key || (isFiring && other.isFiring !== true));
  }

  /**
   * Returns how long the request must still wait because of its `notBeforeMs` or the receiver's `Retry-After`. Unlike
   * the retry delay, this wait also applies to the last attempt at shutdown.
   */
  function holdMs({ notBeforeMs = -Infinity }: Item): number {
    return Math.max(notBeforeMs - nowMs(), endpoint.waitMs());
  }

  function start(item: Item): void {
    const wasWorking = isWorking();
    const version = versionOf(item);
    const request = integration
      .send(item)
      .then((result): DeliveryOutcome["kind"] => {
        if (result.reason !== undefined) hasFailedInOutage = !wasWorking && isTransientFailure(result);
        integration.record(item, result);
        return result.kind;
      })
      .catch((error: unknown) => {
        endpoint.onError(error);
        // An exception here is a bug in the exporter, and the receiver may have got the request. Treat the attempt as
        // rejected, which has the longest retry delay, because quick retries could send many duplicates.
        return "rejected" as const;
      })
      .then((kind) => {
        inFlight.delete(request);
        backOff({ ...item, version }, kind);
        wake();
      })
      .catch(endpoint.onError);
    inFlight.set(request, item);
  }

  function backOff({ key, version, isQuiet = false }: DueRequest, kind: DeliveryOutcome["kind"]): void {
    const delivery = deliveries.get(key);
    // Ignore the outcome if the content has changed since this attempt began: it says nothing about the new version.
    if (!delivery || !isDeepStrictEqual(delivery.version, version)) return;
    if (kind === "accepted") {
      deliveries.delete(key);
      return;
    }
    const delays = isQuiet ? quietDelays : { ...usualDelays, longestMs: longestRetryMs };
    const rejectedMs = delivery.wasRejected ? delays.rejectedAgainMs : delays.rejectedMs;
    const wasRejected = kind === "rejected";
    const delayMs = wasRejected ? rejectedMs : Math.min(delays.firstMs * 2 ** delivery.failures, delays.longestMs);
    const failures = delivery.failures + 1;
    deliveries.set(key, { ...delivery, failures, wasRejected, nextAttemptMs: nowMs() + delayMs });
  }

  function cancel(): void {
    isClosed = true;
    clearTimeout(timer);
  }

  return {
    wake,
    cancel,
    async close() {
      const items = isClosed ? [] : integration.due();
      cancel();
      for (const item of items) if (canStart(item) && holdMs(item) <= 0) start(item);
      await Promise.all(inFlight.keys());
    },
  };
}

/** Whether the outcome is a failure that can end without anybody changing the settings. */
function isTransientFailure({ kind }: DeliveryOutcome): boolean {
  return kind === "failed" || kind === "unconfirmed";
}
