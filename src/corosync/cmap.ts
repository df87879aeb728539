// Reads cmap on request: first the configuration with the names of the nodes, then the statistics. In between,
// the native thread samples the token.
import { inBackground } from "../background.ts";
import type { Log } from "../log.ts";
import type { Instant } from "../instant.ts";
import type { CorosyncEvent } from "../quorum/corosync-event.ts";
import {
  type CmapAnswer,
  type CmapSample,
  type CmapThread,
  loadAddon,
} from "./addon.ts";
import type { CmapValues } from "../cmap/cluster-config.ts";
import type { CmapName } from "../cmap/cmap-stats.ts";
import { tokenSample, tokenSampling } from "../cmap/token-sample.ts";
import { checkQuickly, readCompletely, type Reading } from "./cmap-reading.ts";
import { createFailureLog, loadFailure } from "./errors.ts";

export interface CorosyncDeps {
  /** Called with all new events, oldest first. */
  readonly apply: (events: readonly CorosyncEvent[]) => void;
  readonly log: Log;
  readonly now: () => Instant;
}

export interface CmapReader {
  /** Starts a complete read, or another one after the current one. */
  readonly read: () => void;
  /** The same, but a quick check may do. */
  readonly refresh: () => void;
  readonly stop: () => void;
  readonly isRunning: () => boolean;
}

const TIMEOUT_MS = 2_000;

export function createCmapReader(
  options: { readonly collectCmap: boolean; readonly addonDirectory: string },
  { apply, log, now }: CorosyncDeps,
): CmapReader {
  let thread: CmapThread | undefined;
  let answer: (answer: CmapAnswer) => void = () => undefined;
  /** The configuration for which the token is sampled. */
  let sampled: CmapValues = {};
  let last: Reading | undefined;
  let mustReadCompletely = false;
  const failures = createFailureLog(
    log,
    "Cannot read names and links from cmap",
  );

  const reading = inBackground(async () => {
    const timer = setTimeout(() => {
      apply([{ kind: "cmap-timeout", at: now() }]);
    }, TIMEOUT_MS);
    const previous = mustReadCompletely ? undefined : last;
    mustReadCompletely = false;
    last =
      (previous && (await checkQuickly(ask, previous))) ??
      (await readCompletely(ask, options.collectCmap));
    clearTimeout(timer);
    if (last === undefined) return;
    const { at, settings, config, stats } = last;
    if (stats !== undefined || !options.collectCmap) failures.clear();
    if (stats !== undefined) sampleToken(settings);
    apply([{ kind: "cmap", at, config, stats }]);
  });

  function sampleToken(config: CmapValues): void {
    sampled = config;
    const sampling = tokenSampling(config);
    if (sampling !== undefined) thread?.sample(sampling);
  }

  async function ask(
    map: CmapName,
    names: readonly string[],
  ): Promise<CmapAnswer> {
    const answered = await askThread(map, names);
    // CS_ERR_LIBRARY means that corosync has exited, which watch.ts logs.
    if (answered.kind === "failed" && answered.code !== "CS_ERR_LIBRARY")
      failures.warn(answered);
    return answered;
  }

  /** Does not settle while corosync is frozen. */
  function askThread(
    map: CmapName,
    names: readonly string[],
  ): Promise<CmapAnswer> {
    return new Promise((resolve) => {
      try {
        // As a microtask, for the same reason as in watch.ts.
        const notify = () => queueMicrotask(pump);
        thread ??= loadAddon(options.addonDirectory, "cmap").open(notify);
      } catch (error) {
        resolve({ kind: "failed", at: now(), ...loadFailure(error) });
        return;
      }
      answer = resolve;
      thread.read(map, names);
    });
  }

  function pump(): void {
    for (const event of thread?.take() ?? []) {
      if (event.kind === "sample") applySample(event);
      else answer(event);
    }
  }

  function applySample(event: CmapSample): void {
    const sample = tokenSample(sampled, event);
    if (sample !== undefined) apply([{ kind: "token", at: event.at, sample }]);
  }

  return {
    read() {
      mustReadCompletely = true;
      reading.start();
    },
    refresh: reading.start,
    stop: () => thread?.stop(),
    isRunning: () => thread?.isRunning() ?? false,
  };
}
