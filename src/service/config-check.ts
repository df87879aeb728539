// `--config.check`: reads flags and files as the exporter would, and prints what it found.
import { existsSync, readFileSync } from "node:fs";
import {
  type Config,
  defaultConfigFile,
  readExporterFlags,
} from "../config/config.ts";
import { readFailure } from "../config/files/read.ts";
import {
  ENVIRONMENT_FILES,
  parseEnvironmentFile,
  SERVICE,
  splitWords,
} from "../config/flags/environment-file.ts";
import { UsageError } from "../config/usage-error.ts";
import { readWebConfig } from "../config/web/web-config.ts";
import type { CommandDeps } from "../runtime/command.ts";
import { codeOf } from "../text.ts";

/** What the service would load at its next start. Rejects with a `UsageError`. */
export async function checkService({ env, print }: CommandDeps): Promise<void> {
  const files = ENVIRONMENT_FILES.filter((path) => existsSync(path));
  const variables = Object.fromEntries(
    files.flatMap((path) => Object.entries(readEnvironmentFile(path))),
  );
  const serviceEnv = { ...env, ...variables };
  if (files.length > 0) {
    print(`Checking the service, with ARGS of ${files.join(" and ")}`);
    becomeServiceUser();
  }
  const config = await readExporterFlags(
    ["--config.check", ...splitWords(variables["ARGS"] ?? "")],
    serviceEnv,
    defaultConfigFile(serviceEnv),
  );
  await report(config, print);
  if (pagesNobody(config)) print("Warning: this node will page nobody");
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

/** root can read files that the service cannot. */
function becomeServiceUser(): void {
  if (process.geteuid?.() !== 0) return;
  // @types/node lacks initgroups.
  const { initgroups } = process as unknown as {
    readonly initgroups: (user: string, group: string) => void;
  };
  try {
    initgroups(SERVICE, SERVICE);
    process.setgid?.(SERVICE);
    process.setuid?.(SERVICE);
  } catch (error) {
    // Without the package, the service has a user of another name.
    if (codeOf(error) !== "ERR_UNKNOWN_CREDENTIAL") throw error;
  }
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
