// What all receivers have in common.
import type { Notification } from "../rules/alert.ts";
import type { ReceiverStatus } from "../../api/status.ts";
import type { Log } from "../../runtime/log.ts";
import type { HasClientConfig, HttpSender } from "../../net/client.ts";
import type { Network } from "../../net/network.ts";
import type { ReceiverTarget } from "../../config/receivers/endpoint-config.ts";
import type { Instant } from "../../instant.ts";
import type { RecordKey, RecordValues } from "./records.ts";

export type ReceiverKind = "alertmanager" | "webhook" | "notify" | "heartbeat";

/** Each receiver has its own dispatcher, so that none can delay another. */
export interface Receiver {
  readonly status: () => ReceiverStatus;
  /** Returns the receiver's current settings. */
  readonly target: () => ReceiverTarget;
  /** Reads the receiver's files again. It neither rejects, nor waits for a stuck disk. */
  readonly reload: () => Promise<ReceiverTarget>;
  /** Sends one test notification, and rejects with the reason if that fails. */
  readonly test: (notification: Notification) => Promise<void>;
  /** Stops retrying. Resolves when the requests in flight have ended. */
  readonly close: () => Promise<void>;
}

export interface ConfiguredReceiver<Config> extends Receiver {
  /** Takes new settings for the same URL. */
  readonly adopt: (config: Config) => void;
  /** Stops a receiver that has left the configuration. Unlike `close`, this makes no last attempt. */
  readonly remove: () => void;
}

/** A receiver whose deliveries are kept in the journal. */
export type Recorder<Key extends RecordKey = RecordKey> = {
  [Each in Key]: {
    readonly recordKey: Each;
    /** Identifies the receiver, whatever its position in the configuration. */
    readonly id: () => string;
    /** Returns the ID under which this receiver was saved. `ids` lists all saved records with the same `recordKey`. */
    readonly savedId: (ids: readonly string[]) => string;
    readonly saved: () => RecordValues[Each];
    /** Merges a saved record into what this process has recorded since its start. */
    readonly restore: (saved: RecordValues[Each]) => void;
  };
}[Key];

export interface ReceiverDeps {
  readonly log: Log;
  readonly now: () => Instant;
  /** URL of this exporter. */
  readonly generatorUrl: () => string;
  /** Takes an exception from a timer or a callback, where no caller could catch it. */
  readonly onError: (error: unknown) => void;
  readonly network: Network;
  readonly createClient: (source: HasClientConfig, network: Network) => HttpSender;
}
