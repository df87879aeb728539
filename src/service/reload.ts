// Reloads the configuration files. If one is invalid, the current configuration stays, and the reload is retried until it
// succeeds.
import { isDeepStrictEqual } from "node:util";
import { configFallbackText, type ConfigReport, invalidConfigProblem } from "../api/config.ts";
import { type Config, receiverLines, loggableSettings } from "../config/config.ts";
import { allReceivers } from "../config/receivers/receivers-file.ts";
import { UsageError } from "../config/usage-error.ts";
import { createSerialTask, waitAtMost } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";
import { errorText } from "../text.ts";
import type { ConfigLoadFailure, ConfigSource, StartupConfig } from "./config-source.ts";
import { hasNoSettings } from "./last-valid-config.ts";

const RETRY_MS = 15_000;
/** Secrets are renewed without a reload, so the copy of the last valid configuration is refreshed this often. */
const CONFIG_COPY_INTERVAL_MS = 3_600_000;
const CLOSE_TIMEOUT_MS = 500;

export interface Reloader {
  /**
   * Saves the fallback copy of the configuration and starts the timer. Call it only after binding the port, so that a
   * second instance fails before it can overwrite the first one's copy.
   */
  readonly start: () => void;
  /** Reads the files and applies them, and never rejects. */
  readonly reload: () => Promise<ConfigReport>;
  /** Reads the files without applying them. Never rejects. */
  readonly check: () => Promise<ConfigReport>;
  /** False while the files cannot be loaded: at the start, in a reload, or in both the hourly read and its retry. */
  readonly isLoaded: () => boolean;
  /** Messages for operators. They omit the error's details, because the status may be readable without a login. */
  readonly problems: () => readonly string[];
  /** Stops the timer, and waits up to `CLOSE_TIMEOUT_MS` for the copy of the configuration to be written. */
  readonly close: () => Promise<void>;
}

interface ReloaderDeps extends Pick<ConfigSource, "read" | "keep"> {
  readonly apply: (config: Config) => void;
  readonly log: Log;
}

export function createReloader(first: StartupConfig, { read, keep, apply, log }: ReloaderDeps): Reloader {
  let { config, refusal } = first;
  let isRequested = false;
  /** Whether the hourly read has failed. If its retry fails too, that counts as a failed reload. */
  let hasRenewalFailed = false;
  let timer: NodeJS.Timeout | undefined;
  let isClosed = false;
  // Run one read at a time, so that reads do not pile up on a stuck disk. The fallback copy is written by a separate
  // task, so that it cannot delay a reload.
  const reading = createSerialTask(readAgain);
  const copying = createSerialTask(() =>
    keep(config, log).catch((error: unknown) => {
      log.warn(
        { error: errorText(error) },
        "Cannot update the copy of the configuration beside the journal, which a start with an invalid file would use",
      );
    }),
  );

  async function readAgain(): Promise<void> {
    const wasRequested = isRequested;
    isRequested = false;
    if (wasRequested || refusal !== undefined) await load({ wasRequested });
    else await renewCopy();
    schedule();
  }

  async function load({ wasRequested }: { readonly wasRequested: boolean }): Promise<void> {
    try {
      const next = await read();
      if (!wasRequested) assertNoFileEmptied(config, next);
      apply(next);
      config = next;
      refusal = undefined;
      hasRenewalFailed = false;
      for (const warning of config.warnings) log.warn(warning);
      log.info(loggableSettings(config), "Configuration reloaded");
      copying.start();
    } catch (error) {
      refuse(error, { wasRequested });
    }
  }

  /** This also reports a new secret that cannot be read, for which its receiver goes on using the old one. */
  async function renewCopy(): Promise<void> {
    try {
      const next = await read();
      if (!hasConfigFileChanged(config, next)) config = next;
      hasRenewalFailed = false;
    } catch (error) {
      // One failure does not count, because the read may have met a file that was just being replaced.
      if (hasRenewalFailed) refuse(error, { wasRequested: false });
      hasRenewalFailed = true;
    }
    if (refusal === undefined) copying.start();
  }

  function refuse(error: unknown, { wasRequested }: { readonly wasRequested: boolean }): void {
    const reason = errorText(error);
    const isNews = wasRequested || reason !== refusal?.reason;
    refusal = { reason, inForce: refusal?.inForce ?? "last valid file" };
    if (isNews) logRefusal(refusal);
  }

  function schedule(): void {
    clearTimeout(timer);
    const hasFailed = refusal !== undefined || hasRenewalFailed;
    if (!isClosed) timer = setTimeout(reading.start, hasFailed ? RETRY_MS : CONFIG_COPY_INTERVAL_MS);
  }

  function logRefusal({ reason, inForce }: ConfigLoadFailure): void {
    log.error(`${configFallbackText(inForce)}: ${reason}`);
  }

  function report(): ConfigReport {
    const externalClusterName = config.externalLabels["cluster_name"];
    return {
      ...(externalClusterName && { externalClusterName }),
      ...(refusal && { fallback: refusal.inForce }),
      needsReload: false,
      receivers: receiverLines(config),
      warnings: config.warnings,
      timeoutMs: Math.max(0, ...allReceivers(config).map(({ client }) => client.timeoutMs)),
    };
  }

  if (refusal !== undefined) logRefusal(refusal);
  return {
    start() {
      if (refusal === undefined) copying.start();
      schedule();
    },
    async reload() {
      isRequested = true;
      reading.start();
      await reading.ended();
      return { ...report(), error: refusal?.reason };
    },
    check: () =>
      read().then(
        (next) => ({ ...report(), needsReload: hasConfigFileChanged(config, next) }),
        (error: unknown) => ({ ...report(), error: errorText(error) }),
      ),
    isLoaded: () => refusal === undefined,
    problems: () => (refusal ? [invalidConfigProblem(refusal.inForce)] : []),
    close() {
      isClosed = true;
      clearTimeout(timer);
      return waitAtMost(CLOSE_TIMEOUT_MS, copying.ended());
    },
  };
}

/**
 * Throws if a file that had settings is now empty or missing. An operator may move or empty a file while repairing it, so
 * an automatic retry must not remove its receivers. Only an explicit reload does.
 */
function assertNoFileEmptied(before: Config, after: Config): void {
  const filled = ({ receiverFiles }: Config) =>
    receiverFiles.filter((file) => !hasNoSettings(file)).map(({ path }) => path);
  const emptied = filled(before).find((path) => !filled(after).includes(path));
  if (emptied !== undefined) throw new UsageError(`${emptied} is empty or missing now; reload to remove its receivers`);
}

/**
 * Whether a configuration file has changed. The secrets that it names do not count, because they take effect without a
 * reload.
 */
function hasConfigFileChanged(before: Config, after: Config): boolean {
  const contents = ({ receiverFiles }: Config) => receiverFiles.map(({ path, files }) => files.get(path));
  return !isDeepStrictEqual(contents(before), contents(after));
}
