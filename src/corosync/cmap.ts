// Reads cmap on request: first the configuration with the names of the nodes, then the statistics. In between,
// the native thread samples the token. Both wait while corosync is in a sync.
import { createSerialTask } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";
import type { Instant } from "../instant.ts";
import type { CorosyncEvent, NodeInfo } from "../state/quorum/corosync-event.ts";
import { type CmapAnswer, type CmapSample, type CmapThread, loadAddon } from "./addon.ts";
import { parseClusterConfig, type CmapValues, cmapNumber } from "../state/cmap/cluster-config.ts";
import { type CmapName, membershipCountKey, statsSource } from "../state/cmap/cmap-stats.ts";
import { parseTokenSample, tokenSamplingOptions } from "../state/cmap/token-sample.ts";
import { type CmapReply, type ConfigReading, readCmapConfig } from "./config-reading.ts";
import { createFailureLog, addonLoadFailure } from "./errors.ts";
import { readCmapStats, type StatsReading } from "./stats-reading.ts";
import { type SyncState, syncStateAfterMembershipCount, syncStateAfterEvent } from "./sync.ts";

export interface CorosyncDeps {
  /** Called with all new events, oldest first. */
  readonly apply: (events: readonly CorosyncEvent[]) => void;
  /**
   * Whether the cluster was healthy and unchanged for a while when `apply` was last called. Without this function, the
   * cluster never counts as quiet.
   */
  readonly isQuiet?: () => boolean;
  readonly log: Log;
  readonly now: () => Instant;
}

interface CmapReader {
  /** Call with each votequorum event, so that the reader knows when a sync begins and ends. */
  readonly follow: (event: CorosyncEvent) => void;
  /** Starts a read, or another one after the current one. */
  readonly read: () => void;
  readonly stop: () => void;
  readonly isRunning: () => boolean;
}

const CMAP_READ_TIMEOUT_MS = 2_000;

export function createCmapReader(
  options: { readonly collectCmap: boolean; readonly addonDirectory: string },
  { apply, isQuiet = () => false, log, now }: CorosyncDeps,
): CmapReader {
  let thread: CmapThread | undefined;
  let answer: (answer: CmapAnswer) => void = () => undefined;
  /** The configuration for which the token is sampled. */
  let sampled: CmapValues = {};
  let config: ConfigReading | undefined;
  /** The decoded values of `config`. */
  let decoded = parseClusterConfig({});
  let stats: StatsReading | undefined;
  let sync: SyncState = { kind: "unknown" };
  let mustReadCompletely = false;
  /** The nodes that the last votequorum poll returned. */
  let polled: readonly NodeInfo[] = [];
  const failures = createFailureLog(log, "Cannot read names and links from cmap");

  const reading = createSerialTask(async () => {
    const timer = setTimeout(() => {
      apply([{ kind: "cmap-timeout", at: now() }]);
    }, CMAP_READ_TIMEOUT_MS);
    const event = await read();
    clearTimeout(timer);
    if (event !== undefined) apply([event]);
  });

  async function read(): Promise<CorosyncEvent | undefined> {
    const { collectCmap } = options;
    const last = mustReadCompletely ? undefined : config;
    mustReadCompletely = false;
    const seenNodeIds = polled.map(({ nodeId }) => nodeId);
    config = await readCmapConfig(ask, last, collectCmap, seenNodeIds);
    if (config === undefined) return undefined;
    const { at, values } = config;
    const isUnchanged = values === last?.values;
    if (!isUnchanged) decoded = parseClusterConfig(values);
    const isCounted = await countMemberships(values);
    const lastStats = isUnchanged ? stats : undefined;
    stats = collectCmap && isCounted ? await readCmapStats(ask, values, lastStats) : undefined;
    if (collectCmap ? stats !== undefined : isCounted) failures.clear();
    if (stats !== undefined) sampleToken(values);
    return { kind: "cmap", at: stats?.at ?? at, config: decoded, stats: stats?.stats };
  }

  /** Returns whether corosync has answered. */
  async function countMemberships(values: CmapValues): Promise<boolean> {
    const { map, lagMs } = statsSource(values);
    const name = membershipCountKey(values);
    const countedMs = now().monotonicMs - lagMs;
    const counted = await ask(map, [name]);
    const memberships = counted && cmapNumber(counted.values, name);
    if (memberships !== undefined) setSync(syncStateAfterMembershipCount(sync, memberships, countedMs));
    return counted !== undefined;
  }

  function setSync(next: SyncState): void {
    const hasChanged = next.kind !== sync.kind;
    sync = next;
    if (!hasChanged) return;
    thread?.setPaused(sync.kind === "running");
    // Start a read, which blocks until the sync ends. If the sync takes long, the read's timeout reports that.
    if (sync.kind === "running") reading.start();
  }

  function sampleToken(values: CmapValues): void {
    sampled = values;
    const sampling = tokenSamplingOptions(values);
    // The order is repeated after each read, because the sampling ends with its connection.
    if (sampling !== undefined) thread?.sample(sampling, !isQuiet());
  }

  async function ask(map: CmapName, names: readonly string[]): Promise<CmapReply | undefined> {
    const answered = await askThread(map, names);
    if (answered.kind === "read") return answered;
    // CS_ERR_LIBRARY means that corosync has exited, which watch.ts logs.
    if (answered.code !== "CS_ERR_LIBRARY") failures.warn(answered);
    return undefined;
  }

  /** Does not settle while corosync is frozen or in a sync. */
  function askThread(map: CmapName, names: readonly string[]): Promise<CmapAnswer> {
    return new Promise((resolve) => {
      try {
        thread ??= openThread();
      } catch (error) {
        resolve({ kind: "failed", at: now(), ...addonLoadFailure(error) });
        return;
      }
      answer = resolve;
      thread.read(map, names);
    });
  }

  function openThread(): CmapThread {
    // Process the events in a microtask, because Node.js 20 only warns about errors in functions that an addon calls.
    const notify = () => queueMicrotask(pump);
    const opened = loadAddon(options.addonDirectory, "cmap").open(notify);
    opened.setPaused(sync.kind === "running");
    return opened;
  }

  function pump(): void {
    for (const event of thread?.take() ?? []) {
      if (event.kind === "sample") applySample(event);
      else answer(event);
    }
    if (thread?.hasOverflowed() !== true) return;
    // The overflow may have dropped the answer to a read. The next read starts a new thread.
    thread = undefined;
    const failure = { call: "cmap_get", code: "CS_ERR_QUEUE_FULL" };
    answer({ kind: "failed", at: now(), ...failure });
  }

  function applySample(event: CmapSample): void {
    const sample = parseTokenSample(sampled, event);
    if (sample === undefined) return;
    setSync(syncStateAfterMembershipCount(sync, sample.memberships));
    // A sample during a sync would show the new membership before votequorum has named its members.
    if (sync.kind !== "running") apply([{ kind: "token", at: event.at, sample }]);
  }

  return {
    follow(event) {
      // Read the whole configuration after a reconnect: the counters that show a change can be equal by chance in a new
      // corosync.
      if (event.kind === "connected" || event.kind === "disconnected") mustReadCompletely = true;
      if (event.kind === "poll") polled = event.nodes;
      setSync(syncStateAfterEvent(sync, event));
    },
    read: reading.start,
    stop: () => thread?.stop(),
    isRunning: () => thread?.isRunning() ?? false,
  };
}
