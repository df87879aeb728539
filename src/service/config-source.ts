// Reads the configuration of the running service. A mistake in the default file can go unnoticed until the next reboot,
// when nobody watches, so the service has to start all the same, with its last valid receivers.
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Config,
  defaultConfigFile,
  defaultJournalPath,
  readExporterConfig,
  readConfigWithReceivers,
} from "../config/config.ts";
import { exists } from "../config/files/read.ts";
import { type Environment, readCommandLine } from "../config/flags/command-line.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { readReceiversFile, type ReceiversFile } from "../config/receivers/receivers-file.ts";
import { UsageError } from "../config/usage-error.ts";
import type { Log } from "../runtime/log.ts";
import { configCopyPath, hasNoSettings, readConfigCopy, saveConfigCopy } from "./last-valid-config.ts";

/**
 * If reading takes longer at startup, the last valid copy is used. The file may be on a cluster file system that hangs,
 * and corosync waits only 10 s for this service to start.
 */
const READ_TIMEOUT_MS = 4_000;

export interface ConfigSource {
  /** Reads the configuration at startup. Rejects with a `UsageError` if a flag, or a file that it names, is invalid. */
  readonly start: () => Promise<StartupConfig>;
  /** Reads the configuration for a reload. Rejects with a `UsageError` if any file is missing or invalid. */
  readonly read: () => Promise<Config>;
  /** Saves a copy of the valid `--config.file`, as a fallback for the next start. Warns if that file has lost its settings. */
  readonly keep: (config: Config, log: Pick<Log, "warn">) => Promise<void>;
}

export interface StartupConfig {
  readonly config: Config;
  /** Why `--config.file` could not be loaded, and which fallback is used. It is undefined if the file was loaded. */
  readonly refusal?: ConfigLoadFailure | undefined;
}

export interface ConfigLoadFailure {
  readonly reason: string;
  readonly inForce: "last valid file" | "valid parts";
}

export function createConfigSource(argv: readonly string[], env: Environment): ConfigSource {
  const { flags } = readCommandLine(argv, flagTable.exporter);
  const isDefault = flags["config.file"] === undefined;
  const path = flags["config.file"] ?? defaultConfigFile(env);
  const copyPath = configCopyPath(flags["journal.path"] ?? defaultJournalPath(env));
  const readFiles = () => readExporterConfig(argv, env, defaultConfigFile(env));
  const missing = `--config.file: ${path} does not exist`;

  async function start(): Promise<StartupConfig> {
    const reading = readFiles();
    try {
      const copy = (await exceedsReadTimeout(reading)) ? await lastValid() : undefined;
      if (copy !== undefined)
        return await fallBack(
          `Cannot read ${path} and the files that it names within ${READ_TIMEOUT_MS / 1_000} s`,
          copy,
        );
      const config = await reading;
      if (config.missingFile === undefined) return { config };
    } catch (error) {
      if (!(error instanceof UsageError && isDefault)) throw error;
      return fallBack(error.message, await lastValid());
    }
    return fallBack(missing, await lastValid());
  }

  function lastValid(): Promise<ReceiversFile | undefined> {
    return readConfigCopy(copyPath, path, env).catch(() => undefined);
  }

  /**
   * Uses the last valid copy of `--config.file`, or else its valid parts. Rejects if a flag or another file is invalid.
   */
  async function fallBack(reason: string, copy: ReceiversFile | undefined): Promise<StartupConfig> {
    const main = copy ?? (await readReceiversFile(path, env, { skipsMistakes: true }).catch(() => undefined));
    return {
      config: await readConfigWithReceivers(argv, env, main),
      refusal: { reason, inForce: copy ? "last valid file" : "valid parts" },
    };
  }

  return {
    start,
    async read() {
      const config = await readFiles();
      if (config.missingFile !== undefined) throw new UsageError(missing);
      return config;
    },
    async keep({ receiverFiles }, log) {
      const file = receiverFiles.find((each) => each.path === path);
      if ((file === undefined || hasNoSettings(file)) && (await exists(copyPath)))
        log.warn(
          `${path} is empty or missing, so the earlier receivers and labels are gone. If that is not intended, restore the file and reload.`,
        );
      await saveConfigCopy(copyPath, file);
    },
  };
}

function exceedsReadTimeout(reading: Promise<Config>): Promise<boolean> {
  return Promise.race([reading.then(() => false), sleep(READ_TIMEOUT_MS, true, { ref: false })]);
}
