// What all receivers have in common.
import type { Notification } from "../rules/alert.ts";
import type { ReceiverStatus } from "../../api/status.ts";
import type { Log } from "../../runtime/log.ts";
import type { ClientSource, Send } from "../../net/client.ts";
import type { Instant } from "../../instant.ts";

export type ReceiverKind = "alertmanager" | "webhook" | "notify" | "heartbeat";

/** Each receiver has its own requests and timers, so that none can delay another. */
export interface Receiver {
  readonly status: () => ReceiverStatus;
  /** Makes one attempt. Rejects with the reason if it fails. */
  readonly test: (notification: Notification) => Promise<void>;
  /** Stops retrying. Resolves when the requests in flight have ended. */
  readonly close: () => Promise<void>;
}

export interface ReceiverDeps {
  readonly log: Log;
  readonly now: () => Instant;
  /** URL of this exporter. */
  readonly generatorUrl: () => string;
  readonly createClient: (source: ClientSource) => Send;
}

const FIRST_RETRY_MS = 250;
/** Long enough to stay below the rate limits of public services. */
const LONGEST_RETRY_MS = 30_000;

/** The delay after this many failures in a row. */
export function backoffMs(
  failures: number,
  longestMs = LONGEST_RETRY_MS,
): number {
  return Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), longestMs);
}
