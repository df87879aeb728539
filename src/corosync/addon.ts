// Types of the native addons, and how to load them.
import { createRequire } from "node:module";
import { join } from "node:path";
import type { CmapValues } from "../state/cmap/cluster-config.ts";
import type { Instant } from "../instant.ts";
import type { CorosyncEvent } from "../state/quorum/corosync-event.ts";
import type { CmapName } from "../state/cmap/cmap-stats.ts";
import type { RawTokenSample, TokenSamplingOptions } from "../state/cmap/token-sample.ts";

/** A thread that is connected to corosync, and its queue of events. */
export interface NativeThread<Event> {
  /** Empties the queue. Returns its events, oldest first. */
  readonly take: () => readonly Event[];
  /** The time of the newest event in the queue, by CLOCK_MONOTONIC. */
  readonly newestQueuedMs: () => number | undefined;
  /** While the cluster is quiet, a poll with unchanged answers is queued without a call of `notify`. */
  readonly setQuiet: (isQuiet: boolean) => void;
  /** Asks the thread to end without waiting for it. A frozen corosync can block it for ever. */
  readonly stop: () => void;
  readonly isRunning: () => boolean;
  /**
   * Whether the queue has overflowed because this process hung. The thread has then stopped, and reports nothing further.
   */
  readonly hasOverflowed: () => boolean;
}

export type VotequorumEvent = CorosyncEvent | UnchangedPoll;

/** A poll whose result equals that of the last poll that `take` returned, so that `nodes` is left out. */
interface UnchangedPoll {
  readonly kind: "poll";
  readonly at: Instant;
  readonly askedAt: Instant;
  readonly nodes?: undefined;
}

export interface CmapThread extends NativeThread<CmapAnswer | CmapSample> {
  /** Reads keys, and answers with one event. Only one read may run at a time. */
  readonly read: (map: CmapName, names: readonly string[]) => void;
  /**
   * Samples keys of a map that was just read, until its connection ends. The first sample of a connection is always
   * reported, and with `mustReport` the next one too.
   */
  readonly sample: (sampling: TokenSamplingOptions, mustReport: boolean) => void;
  /** While paused, the thread sends no request to corosync: reads and samples wait. */
  readonly setPaused: (isPaused: boolean) => void;
}

export interface CmapSample extends RawTokenSample {
  readonly kind: "sample";
  readonly at: Instant;
}

export type CmapAnswer =
  /** The values that were read, without keys that do not exist. */
  | { readonly kind: "read"; readonly at: Instant; readonly values: CmapValues }
  | { readonly kind: "failed"; readonly at: Instant; readonly call: string; readonly code: string };

/** The functions of native/process.cc. */
export interface ProcessAddon {
  /** Locks a file until it is closed. Returns false if another process holds the lock. */
  readonly flock: (fd: number) => boolean;
  /** Ends the process immediately, even if a disk or a thread is stuck. */
  readonly exit: (code: number) => never;
  /** Sends `text` as sd_notify(3) does. Returns the error, if any. */
  readonly notify: (address: string, text: string) => string | undefined;
}

/** `notify` is called when there are events to take. */
interface Addons {
  readonly votequorum: {
    readonly watch: (
      options: { readonly pollIntervalMs: number; readonly bootId: string },
      notify: () => void,
    ) => NativeThread<VotequorumEvent>;
  };
  readonly cmap: { readonly open: (notify: () => void) => CmapThread };
  readonly process: ProcessAddon;
}

const requireAddon = createRequire(import.meta.url);

/** Throws if the addon or one of its libraries is missing. `directory` is absolute. */
export function loadAddon<Name extends keyof Addons>(directory: string, name: Name): Addons[Name] {
  return requireAddon(join(directory, `${name}.node`)) as Addons[Name];
}
