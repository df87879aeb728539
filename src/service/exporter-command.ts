// What the program does without a command: runs the exporter, or checks its configuration.
import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { now } from "../runtime/clock.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import type { CommandDeps } from "../runtime/command.ts";
import {
  type Config,
  defaultConfigFile,
  readExporterFlags,
  settingsOf,
} from "../config/config.ts";
import { UsageError } from "../config/usage-error.ts";
import { loadAddon } from "../corosync/addon.ts";
import { checkFlags, checkService } from "./config-check.ts";
import { startExporter } from "./exporter.ts";
import { openJournal } from "../journal/journal.ts";
import { runService } from "./lifecycle.ts";

/** Returns the exit code. */
export async function run(
  argv: readonly string[],
  deps: CommandDeps,
): Promise<number> {
  if (argv.length === 1 && argv[0] === "--config.check") {
    await checkService(deps);
    return 0;
  }
  const ofFlags = await readExporterFlags(argv, deps.env);
  if (!ofFlags.isCheck) return runExporter(argv, ofFlags, deps);
  await checkFlags(ofFlags, deps);
  return 0;
}

/**
 * Resolves after SIGTERM or SIGINT.
 * @param ofFlags the configuration without the default file
 */
async function runExporter(
  argv: readonly string[],
  ofFlags: Config,
  { env, addonDirectory, build }: CommandDeps,
): Promise<number> {
  const readConfig = () => readExporterFlags(argv, env, defaultConfigFile(env));
  // A mistake in the default file can lie there until the next reboot or upgrade, when nobody watches. The node must
  // not go unmonitored then.
  const { config, configError } = await readConfig().then(
    (complete) => ({ config: complete, configError: undefined }),
    (error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      return { config: ofFlags, configError: error.message };
    },
  );
  const addon = loadAddon(addonDirectory, "process");
  return runService(config, { env, addon, build }, async (log) => {
    log.info(settingsOf(config), "Settings");
    const journal = openJournal(
      { path: config.journalPath },
      { log, now, lock: addon.flock },
    );
    const controlSocket = controlSocketPath(env);
    const exporter = await startExporter(config, {
      build,
      addonDirectory,
      bootId: readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim(),
      hostname: hostname(),
      // systemd creates the folder. Without it there is no control socket, and commands use the port.
      controlSocket: existsSync(dirname(controlSocket))
        ? controlSocket
        : undefined,
      readConfig,
      configError,
      journal,
      log,
      now,
    });
    // Rejects if the file is not a journal.
    return { ...exporter, ready: journal.restored };
  });
}
