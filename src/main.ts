#!/usr/bin/env node
// Runs what the command line asks for, and turns the result into an exit code.
import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { now } from "./clock.ts";
import { controlSocketPath } from "./cluster/client.ts";
import type { Command } from "./commands/command.ts";
import { readCommandLine } from "./config/command-line.ts";
import { type Config, readExporterFlags, settingsOf } from "./config/config.ts";
import { HELP } from "./config/help.ts";
import { UsageError } from "./config/usage-error.ts";
import { readWebConfig } from "./config/web-config.ts";
import { loadAddon } from "./corosync/addon.ts";
import { type Saved, startExporter } from "./exporter.ts";
import { openJournal } from "./journal/journal.ts";
import { runService } from "./service.ts";

/** The parent of src/ in a checkout and of dist/ in a package. */
const root = new URL("..", import.meta.url);
const addonDirectory = fileURLToPath(new URL("native/build/Release", root));
const { version, revision = "unknown" } = JSON.parse(
  readFileSync(new URL("package.json", root), "utf8"),
) as { readonly version: string; readonly revision?: string };
const build = { version, revision };

/** Loaded when they are called, so that the exporter does not carry them. */
const commands = new Map<string, () => Promise<{ command: Command }>>([
  ["status", () => import("./commands/status.ts")],
  ["why", () => import("./commands/why.ts")],
  ["ok-to-stop", () => import("./commands/ok-to-stop.ts")],
  ["doctor", () => import("./commands/doctor.ts")],
  ["test-alert", () => import("./commands/test-alert.ts")],
  ["qnetd", () => import("./qnetd/command.ts")],
]);

const VERSION = `votequorum-exporter, version ${version} (revision: ${revision})
  node version:     ${process.version}
  platform:         ${process.platform}/${process.arch}`;

try {
  const exitCode = await run(process.argv.slice(2));
  // process.exit() would wait for threads that are blocked by a stuck disk, a name server or a frozen corosync.
  loadAddon(addonDirectory, "process").exit(exitCode);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`votequorum-exporter: ${error.message}\n`);
  process.exitCode = 2;
}

async function run(argv: readonly string[]): Promise<number> {
  if (argv.includes("--help") || argv.includes("-h")) {
    print(HELP);
    return 0;
  }
  if (argv.includes("--version")) {
    print(VERSION);
    return 0;
  }
  const [word = "--", ...rest] = argv;
  if (!word.startsWith("-")) return runCommand(word, rest);
  const config = await readExporterFlags(argv, process.env);
  if (!config.isCheck) return runExporter(config);
  await check(config);
  return 0;
}

async function runCommand(
  name: string,
  argv: readonly string[],
): Promise<number> {
  const load = commands.get(name);
  if (load === undefined) {
    const names = [...commands.keys()].join(", ");
    throw new UsageError(
      `Unknown argument "${name}": expected flags, or one of the commands ${names}`,
    );
  }
  const { command } = await load();
  try {
    const line = readCommandLine(argv, command.flags);
    const { env } = process;
    return await command.run(line, { env, addonDirectory, build, print });
  } catch (error) {
    if (!(error instanceof UsageError && command.isPlugin)) throw error;
    print(`VOTEQUORUM UNKNOWN: ${error.message}`);
    return 3;
  }
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** The Alertmanager configuration was already checked with the flags. */
async function check(config: Config): Promise<void> {
  const { webConfigFile, alertmanagers, externalLabels } = config;
  print("The flags are valid");
  for (const { url } of alertmanagers) print(`Alertmanager: ${url}`);
  for (const [name, value] of Object.entries(externalLabels)) {
    print(`External label: ${name}=${JSON.stringify(value)}`);
  }
  if (webConfigFile === undefined) return;
  await readWebConfig(webConfigFile);
  print(`${webConfigFile} is valid`);
}

/** Resolves after SIGTERM or SIGINT. */
function runExporter(config: Config): Promise<number> {
  const addon = loadAddon(addonDirectory, "process");
  return runService(config, { env: process.env, addon, build }, async (log) => {
    log.info(settingsOf(config), "Settings");
    const journal = openJournal<Saved>(
      { path: config.journalPath },
      { log, now, lock: addon.flock },
    );
    const controlSocket = controlSocketPath(process.env);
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
