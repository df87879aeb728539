// Monitors corosync, also while it restarts, hangs or refuses access, and passes on its events.
import { existsSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import type { Config } from "../config/config.ts";
import { exists } from "../config/files/read.ts";
import { createSerialTask, repeatInStep } from "../runtime/background.ts";
import { CMAP_INTERVAL_MS } from "../state/cmap/cmap-stats.ts";
import type { CorosyncEvent, Installation } from "../state/quorum/corosync-event.ts";
import { errorText } from "../text.ts";
import { loadAddon, type NativeThread, type VotequorumEvent } from "./addon.ts";
import { type CorosyncDeps, createCmapReader } from "./cmap.ts";
import { createFailureLog, addonLoadFailure } from "./errors.ts";
import { COROSYNC_CONF, hasContainerVariable, PID_FILE, readInstallation } from "./installation.ts";

export interface CorosyncOptions extends Pick<Config, "pollIntervalMs" | "timeoutMs" | "collectCmap"> {
  /** Folder of the native addons. */
  readonly addonDirectory: string;
  readonly bootId: string;
}

interface CorosyncWatch {
  /** Processes the queue of the native thread now. */
  readonly pump: () => void;
  /** Resolves when the threads have ended, but after 300 ms at the latest: corosync may block them. */
  readonly close: () => Promise<void>;
}

const CLOSE_TIMEOUT_MS = 300;
const POLL_GRACE_MS = 100;
/** The longest pause between two connection attempts of the native thread: see `RetryMs()` in native/votequorum.cc. */
const MAX_RECONNECT_DELAY_MS = 10_000;
/** How often to look for a missing library. */
const ADDON_RETRY_INTERVAL_MS = 10_000;

export function watchCorosync(options: CorosyncOptions, deps: CorosyncDeps): CorosyncWatch {
  const { isQuiet = () => false, log, now } = deps;
  const { pollIntervalMs, timeoutMs, bootId, addonDirectory } = options;
  const failures = createFailureLog(log, "Cannot monitor corosync");
  const cmap = createCmapReader(options, { ...deps, apply: applyAfterQueue });
  const stopReadingCmap = repeatInStep(CMAP_INTERVAL_MS, now, () => {
    if (hasAnswered || isRefused) cmap.read();
  });
  let thread: NativeThread<VotequorumEvent> | undefined;
  let loadTimer: NodeJS.Timeout | undefined;
  let pollTimer: NodeJS.Timeout | undefined;
  /** The time from which `pollTimer` counts, by CLOCK_MONOTONIC. */
  let awaitedSinceMs = -Infinity;
  let lastPoll: Extract<CorosyncEvent, { kind: "poll" }> | undefined;
  let hasAnswered = false;
  /**
   * Whether votequorum cannot be reached. cmap is still read then, to find out whether corosync runs without votequorum.
   */
  let isRefused = false;
  /** Whether the corosync that was last connected had a PID file, and no event has shown it gone. */
  let hadPidFile = false;
  /** It is read in the background after each failed connection, because no event may wait for the disk. */
  let installation: Installation | undefined;
  const installationReading = createSerialTask(async () => {
    installation = await readInstallation();
  });
  const confCheck = createSerialTask(async () => {
    const isPresent = await exists(COROSYNC_CONF);
    applyAfterQueue([{ kind: "conf-checked", at: now(), isPresent }]);
  });
  start();

  function start(): void {
    try {
      const { watch } = loadAddon(addonDirectory, "votequorum");
      // Process the events in a microtask, because Node.js 20 only warns about errors in functions that an addon calls.
      const notify = () => queueMicrotask(pump);
      thread = watch({ pollIntervalMs, bootId }, notify);
      awaitPoll();
    } catch (error) {
      const failure = addonLoadFailure(error);
      failures.warn(failure, errorText(error));
      apply([{ kind: "disconnected", at: now(), ...failure }]);
      loadTimer = setTimeout(start, ADDON_RETRY_INTERVAL_MS);
    }
  }

  function apply(events: readonly CorosyncEvent[]): void {
    deps.apply(events);
    thread?.setQuiet(isQuiet());
  }

  /** Without the polls that wait in the queue, `events` would meet a state that seems to have expired. */
  function applyAfterQueue(events: readonly CorosyncEvent[]): void {
    pump();
    apply(events);
  }

  function pump(): void {
    if (thread === undefined) return;
    const hasOverflowed = thread.hasOverflowed();
    const events = thread.take().map(withNodes).map(addPidFilePresence).map(addInstallation);
    if (hasOverflowed) reconnect();
    if (events.length === 0) return;
    for (const event of events) follow(event);
    apply(events);
    // Read cmap right after a quorum callback, to get the node names at once, and the links as they were when a node
    // left.
    if (events.some(({ kind }) => kind === "quorum")) cmap.read();
  }

  /** Starts a new thread after the event queue has overflowed. The time since the last event counts as unobserved. */
  function reconnect(): void {
    log.warn("The exporter hung for so long that it missed events of corosync, so it connects again");
    start();
  }

  function withNodes(event: VotequorumEvent): CorosyncEvent {
    if (event.kind !== "poll") return event;
    const nodes = event.nodes ?? lastPoll?.nodes;
    if (nodes === undefined) throw new Error("The first poll has no answers");
    lastPoll = { ...event, nodes };
    return lastPoll;
  }

  function addInstallation(event: CorosyncEvent): CorosyncEvent {
    return event.kind === "disconnected" && installation !== undefined ? { ...event, installation } : event;
  }

  function follow(event: CorosyncEvent): void {
    cmap.follow(event);
    if (event.kind === "connected") {
      hadPidFile = event.hasPidFile === true;
      confCheck.start();
      awaitPoll();
    } else if (event.kind === "poll") {
      // Log the connection only after the first answer, because a corosync that cannot be polled is connected to again
      // and again.
      if (!hasAnswered) log.info("Connected to corosync");
      hasAnswered = true;
      isRefused = false;
      installation = undefined;
      failures.clear();
      if (isQuiet()) awaitPollAfter(event.at.monotonicMs);
      else awaitPoll();
    } else if (event.kind === "disconnected") {
      awaitPoll(MAX_RECONNECT_DELAY_MS);
      installationReading.start();
      // Do not log the loss of a working connection, because the error of the next attempt to connect explains more.
      if (!hasAnswered) logFailure(event);
      hasAnswered = false;
      hadPidFile &&= event.hasPidFile === true;
      isRefused = event.code === "CS_ERR_LIBRARY";
    }
  }

  /**
   * A container that has never reached corosync probably lacks an option. Only the installation shows that, so the line
   * waits for an attempt at which it has been read.
   */
  function logFailure(event: Extract<CorosyncEvent, { kind: "disconnected" }>): void {
    const mayLackOption = lastPoll === undefined && hasContainerVariable();
    if (!mayLackOption) failures.warn({ call: event.call, code: event.code });
    else if (event.installation !== undefined) failures.warn(event);
  }

  /** Restarts the timeout from a poll that may have waited in the queue. Returns false if it runs from then already. */
  function awaitPollAfter(polledMs: number): boolean {
    if (polledMs <= awaitedSinceMs) return false;
    awaitPoll(pollIntervalMs, polledMs);
    return true;
  }

  function awaitPoll(dueMs = pollIntervalMs, sinceMs = now().monotonicMs): void {
    clearTimeout(pollTimer);
    awaitedSinceMs = sinceMs;
    const deadlineMs = sinceMs + dueMs + timeoutMs;
    const waitMs = Math.max(0, Math.ceil(deadlineMs - now().monotonicMs));
    pollTimer = setTimeout(() => {
      if (awaitPollAfter(thread?.newestQueuedMs() ?? -Infinity)) return;
      // Wait longer if this process was stopped, because corosync may have been stopped too.
      const stoppedMs = now().monotonicMs - deadlineMs;
      const graceMs = Math.max(POLL_GRACE_MS, Math.min(stoppedMs, timeoutMs));
      pollTimer = setTimeout(reportTimeout, graceMs);
    }, waitMs);
  }

  function reportTimeout(): void {
    // An answer that is applied after the timeout must also be dated after it, or the hang would never seem to end. So
    // take the time first, and then the queued events, which restart the timer if corosync has answered.
    const at = now();
    const expiredTimer = pollTimer;
    pump();
    if (pollTimer !== expiredTimer) return;
    failures.warn({ call: "votequorum_getinfo", code: "TIMEOUT" });
    awaitPoll();
    apply([{ kind: "timeout", at }]);
  }

  /**
   * At shutdown, reports a clean stop of corosync if its PID file is gone. Otherwise that shows only with the next
   * event of the native thread, which can take 2 s, and a host that shuts down does not wait for it.
   */
  function noticeStop(): void {
    if (!hadPidFile || existsSync(PID_FILE)) return;
    const failure = { call: "votequorum_getinfo", code: "CS_ERR_LIBRARY" };
    apply([{ kind: "disconnected", at: now(), ...failure, hasPidFile: false }]);
  }

  return {
    pump,
    async close() {
      pump();
      noticeStop();
      stopReadingCmap();
      clearTimeout(loadTimer);
      clearTimeout(pollTimer);
      const threads = [thread, cmap];
      thread = undefined;
      for (const each of threads) each?.stop();
      const isRunning = () => threads.some((each) => each?.isRunning());
      for (let ms = 0; ms < CLOSE_TIMEOUT_MS && isRunning(); ms += 10) {
        await delay(10);
      }
    },
  };
}

function addPidFilePresence(event: CorosyncEvent): CorosyncEvent {
  if (event.kind === "connected") return { ...event, hasPidFile: existsSync(PID_FILE) };
  return event.kind === "disconnected" && event.code === "CS_ERR_LIBRARY"
    ? { ...event, hasPidFile: existsSync(PID_FILE) }
    : event;
}
