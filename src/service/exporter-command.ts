// What the program does without a command: runs the exporter, or checks its configuration.
import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { now } from "../runtime/clock.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import type { CommandDeps } from "../runtime/command.ts";
import { readExporterConfig, loggableSettings } from "../config/config.ts";
import { readCommandLine } from "../config/flags/command-line.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { readWebConfig } from "../config/web/web-config.ts";
import { loadAddon } from "../corosync/addon.ts";
import { createConfigSource } from "./config-source.ts";
import { startExporter } from "./exporter.ts";
import { openJournal } from "../journal/journal.ts";
import { runService } from "./lifecycle.ts";
import { createParts, loadLibraries } from "./parts/all.ts";

/** Returns the exit code. */
export async function run(argv: readonly string[], deps: CommandDeps): Promise<number> {
  const { flags } = readCommandLine(argv, flagTable.exporter);
  if (!flags["config.check"]) return runExporter(argv, deps);
  const { checkFlags, checkServiceConfig } = await import("./config-check.ts");
  if (argv.length === 1) return checkServiceConfig(deps);
  await checkFlags(await readExporterConfig(argv, deps.env), deps);
  return 0;
}

/** Resolves after SIGTERM or SIGINT. */
async function runExporter(argv: readonly string[], { env, addonDirectory, build }: CommandDeps): Promise<number> {
  const configSource = createConfigSource(argv, env);
  const { config, refusal: configRefusal } = await configSource.start();
  const addon = loadAddon(addonDirectory, "process");
  return runService(config, { env, addon, build }, async (log) => {
    log.info(loggableSettings(config), "Settings");
    // Validate the web config first. systemd retries a failed start, so it must fail before alerts or events are written.
    const webConfig = config.webConfigFile === undefined ? undefined : await readWebConfig(config.webConfigFile);
    await loadLibraries(config);
    loadCmapAddon(addonDirectory);
    const journal = openJournal({ path: config.journalPath }, { log, now, lock: addon.flock });
    const controlSocket = controlSocketPath(env);
    const exporter = await startExporter(config, {
      build,
      addonDirectory,
      bootId: readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim(),
      hostname: hostname(),
      // systemd creates the folder. Without it there is no control socket, and commands use the port.
      controlSocket: existsSync(dirname(controlSocket)) ? controlSocket : undefined,
      configSource: { read: () => configSource.read().then(loadLibraries), keep: configSource.keep },
      configRefusal,
      webConfig,
      journal,
      log,
      now,
      createParts,
    });
    // `ready` rejects, and so ends the service, if the file at --journal.path is not a journal.
    return { ...exporter, ready: journal.ready };
  });
}

/** corosync may first answer after an upgrade, which would then bring the addon of another version into this process. */
function loadCmapAddon(directory: string): void {
  try {
    loadAddon(directory, "cmap");
  } catch {
    // libcmap may be installed later. The first read of cmap tries again, and reports a failure.
  }
}
