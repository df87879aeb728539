// Reads cmap on request: first the configuration with the names of the nodes, then the statistics. In between,
// the native thread samples the token.
import { inBackground } from "../background.ts";
import type { Log } from "../log.ts";
import type { CorosyncEvent, Instant } from "../quorum/corosync-event.ts";
import {
  type CmapAnswer,
  type CmapSample,
  type CmapThread,
  loadAddon,
} from "./addon.ts";
import {
  boundAddressesName,
  clusterConfig,
  type CmapValues,
  configNames,
} from "../quorum/cluster-config.ts";
import {
  type CmapName,
  cmapStats,
  statsNames,
  statsSource,
} from "../quorum/cmap-stats.ts";
import { tokenSample, tokenSampling } from "../quorum/token-sample.ts";
import { createFailureLog, loadFailure } from "./errors.ts";

export interface CorosyncDeps {
  /** Called with all new events, oldest first. */
  readonly apply: (events: readonly CorosyncEvent[]) => void;
  readonly log: Log;
  readonly now: () => Instant;
}

export interface CmapReader {
  /** Starts a read, or another one after the current one. */
  readonly read: () => void;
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
  const failures = createFailureLog(
    log,
    "Cannot read names and links from cmap",
  );

  const reading = inBackground(async () => {
    const timer = setTimeout(() => {
      apply([{ kind: "cmap-timeout", at: now() }]);
    }, TIMEOUT_MS);
    const event = await read();
    clearTimeout(timer);
    if (event !== undefined) apply([event]);
  });

  async function read(): Promise<CorosyncEvent | undefined> {
    const config = await readConfig();
    if (config.kind === "failed") {
      warn(config);
      return undefined;
    }
    const stats = options.collectCmap
      ? await ask(statsSource(config.values).map, statsNames(config.values))
      : undefined;
    if (stats?.kind === "failed") warn(stats);
    else failures.clear();
    if (stats?.kind === "read") sampleToken(config.values);
    return {
      kind: "cmap",
      at: (stats ?? config).at,
      config: clusterConfig(config.values),
      stats:
        stats?.kind === "read"
          ? cmapStats(config.values, stats.values)
          : undefined,
    };
  }

  async function readConfig(): Promise<CmapAnswer> {
    const config = await ask("icmap", configNames);
    if (config.kind === "failed") return config;
    const bound = await ask("icmap", [boundAddressesName(config.values)]);
    if (bound.kind === "failed") return bound;
    return { ...bound, values: { ...config.values, ...bound.values } };
  }

  function sampleToken(config: CmapValues): void {
    sampled = config;
    const sampling = tokenSampling(config);
    if (sampling !== undefined) thread?.sample(sampling);
  }

  /** Does not settle while corosync is frozen. */
  function ask(map: CmapName, names: readonly string[]): Promise<CmapAnswer> {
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

  function warn(failure: CmapAnswer & { readonly kind: "failed" }): void {
    // CS_ERR_LIBRARY means that corosync has ended, which watch.ts logs.
    if (failure.code !== "CS_ERR_LIBRARY") failures.warn(failure);
  }

  return {
    read: reading.start,
    stop: () => thread?.stop(),
    isRunning: () => thread?.isRunning() ?? false,
  };
}
