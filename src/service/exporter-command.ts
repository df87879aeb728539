// What the program does without a command: runs the exporter, or checks its configuration.
import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { now } from "../runtime/clock.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import type { CommandDeps } from "../runtime/command.ts";
import {
  type Config,
  readExporterFlags,
  settingsOf,
} from "../config/config.ts";
import { readWebConfig } from "../config/web/web-config.ts";
import { loadAddon } from "../corosync/addon.ts";
import { startExporter } from "./exporter.ts";
import { openJournal } from "../journal/journal.ts";
import { runService } from "./lifecycle.ts";

/** Returns the exit code. */
export async function run(
  argv: readonly string[],
  deps: CommandDeps,
): Promise<number> {
  const config = await readExporterFlags(argv, deps.env);
  if (!config.isCheck) return runExporter(config, deps);
  await checkConfig(config, deps);
  return 0;
}

/** The files with the receivers were already read with the flags. */
async function checkConfig(
  config: Config,
  { print }: CommandDeps,
): Promise<void> {
  const {
    webConfigFile,
    alertmanagers,
    notifiers,
    webhooks,
    heartbeats,
    externalLabels,
  } = config;
  print("The flags are valid");
  for (const { url } of alertmanagers) print(`Alertmanager: ${url}`);
  // Their URLs are secrets.
  for (const { name, service } of notifiers)
    print(`Notify: ${name} (${service})`);
  for (const { name } of webhooks) print(`Webhook: ${name}`);
  for (const { name } of heartbeats) print(`Heartbeat: ${name}`);
  for (const [name, value] of Object.entries(externalLabels)) {
    print(`External label: ${name}=${JSON.stringify(value)}`);
  }
  for (const warning of config.warnings) print(`Warning: ${warning}`);
  // Whoever checks only the web configuration has left out the other flags of the service.
  const isWebOnly =
    webConfigFile !== undefined && config.receiverFiles.length === 0;
  if (!isWebOnly && [...alertmanagers, ...notifiers, ...webhooks].length === 0)
    print("Warning: with these flags alone, this node will page nobody");
  if (webConfigFile === undefined) return;
  await readWebConfig(webConfigFile);
  print(`${webConfigFile} is valid`);
}

/** Resolves after SIGTERM or SIGINT. */
async function runExporter(
  config: Config,
  { env, addonDirectory, build }: CommandDeps,
): Promise<number> {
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
      journal,
      log,
      now,
    });
    // Rejects if the file is not a journal.
    return { ...exporter, ready: journal.restored };
  });
}
