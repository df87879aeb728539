// `--config.check`: reads flags and files as the exporter would, and prints what it found.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import {
  type Config,
  defaultConfigFile,
  readExporterFlags,
} from "../config/config.ts";
import { readFailure } from "../config/files/read.ts";
import type { Environment } from "../config/flags/command-line.ts";
import {
  ENVIRONMENT_FILES,
  parseEnvironmentFile,
  SERVICE,
  splitWords,
} from "../config/flags/environment-file.ts";
import { UsageError } from "../config/usage-error.ts";
import { readWebConfig } from "../config/web/web-config.ts";
import type { CommandDeps } from "../runtime/command.ts";

/** What the service would load at its next start. Returns the exit code, or rejects with a `UsageError`. */
export async function checkService({
  env,
  print,
}: CommandDeps): Promise<number> {
  // The user of the service may be unable to read these files, so it gets their variables from its parent.
  const hasVariables = env["USER"] === SERVICE && env["ARGS"] !== undefined;
  const files = hasVariables ? [] : ENVIRONMENT_FILES.filter(existsSync);
  const variables = Object.fromEntries(
    files.flatMap((path) => Object.entries(readEnvironmentFile(path))),
  );
  const ARGS = (hasVariables ? env : variables)["ARGS"] ?? "";
  const serviceEnv = { ...env, ...variables, ARGS };
  if (files.length > 0 && canBecomeService()) return checkAsService(serviceEnv);
  const config = await readExporterFlags(
    ["--config.check", ...splitWords(ARGS)],
    serviceEnv,
    defaultConfigFile(serviceEnv),
  );
  await report(config, print);
  if (pagesNobody(config)) print("Warning: this node will page nobody");
  return 0;
}

/** The flags of the command line, and only the files that they name. Rejects with a `UsageError`. */
export async function checkFlags(
  config: Config,
  { print }: CommandDeps,
): Promise<void> {
  await report(config, print);
  // Whoever checks only the web configuration has left out the other flags of the service.
  const isWebOnly =
    config.webConfigFile !== undefined && config.receiverFiles.length === 0;
  if (!isWebOnly && pagesNobody(config))
    print("Warning: with these flags alone, this node will page nobody");
}

function readEnvironmentFile(path: string): Readonly<Record<string, string>> {
  try {
    return parseEnvironmentFile(readFileSync(path, "utf8"));
  } catch (error) {
    throw new UsageError(`Cannot read ${path}: ${readFailure(error)}`);
  }
}

/** Without the package, the service has a user of another name. */
function canBecomeService(): boolean {
  return process.geteuid?.() === 0 && spawnSync("id", [SERVICE]).status === 0;
}

/**
 * root can read files that the service cannot. The check runs in a new process, because Node.js refuses to change its
 * user where libuv may use io_uring, as on Debian 13. Returns the exit code.
 */
function checkAsService(env: Environment): number {
  const user = [`--reuid=${SERVICE}`, `--regid=${SERVICE}`, "--init-groups"];
  const { status, error } = spawnSync("setpriv", [...user, ...process.argv], {
    env: { ...env, USER: SERVICE },
    cwd: "/",
    stdio: "inherit",
  });
  if (error !== undefined) throw error;
  return status ?? 1;
}

/** The files with the receivers were already read with the flags. */
async function report(
  config: Config,
  print: CommandDeps["print"],
): Promise<void> {
  print("The flags are valid");
  for (const path of config.receiverFiles) print(`${path} is valid`);
  for (const { name } of config.alertmanagers) print(`Alertmanager: ${name}`);
  for (const { name, service } of config.notifiers)
    print(`Notify: ${name} (${service})`);
  for (const { name } of config.webhooks) print(`Webhook: ${name}`);
  for (const { name } of config.heartbeats) print(`Heartbeat: ${name}`);
  for (const [name, value] of Object.entries(config.externalLabels)) {
    print(`External label: ${name}=${JSON.stringify(value)}`);
  }
  for (const warning of config.warnings) print(`Warning: ${warning}`);
  if (config.webConfigFile === undefined) return;
  await readWebConfig(config.webConfigFile);
  print(`${config.webConfigFile} is valid`);
}

function pagesNobody({ alertmanagers, notifiers, webhooks }: Config): boolean {
  return [...alertmanagers, ...notifiers, ...webhooks].length === 0;
}
