// The configuration of the exporter: its flags, and the files with receivers.
import { realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import { codeOf } from "../text.ts";
import {
  readAlertmanagerFile,
  type ReceiversConfig,
  type ReceiversSource,
} from "./receivers/alertmanager-config.ts";
import { type Environment, readCommandLine } from "./flags/command-line.ts";
import { distinct } from "./receivers/endpoint-config.ts";
import { type FlagsOf, flagTable } from "./flags/flag-table.ts";
import { readServerFlags, type ServerConfig } from "./flags/server-flags.ts";
import { formatListenAddress } from "./flags/listen-address.ts";
import { externalLabelWarnings } from "./receivers/relabel-config.ts";
import { webhookMisfit } from "./receivers/services.ts";

export interface Config extends ServerConfig, ReceiversConfig {
  /** Ends with a slash. */
  readonly externalUrl: string | undefined;
  /** Those that were read. */
  readonly receiverFiles: readonly string[];
  readonly pollIntervalMs: number;
  /** How long a poll may take. */
  readonly timeoutMs: number;
  /** Links, token and configuration. Names are always read. */
  readonly collectCmap: boolean;
  readonly journalPath: string;
}

/**
 * Also reads the files with receivers. Rejects with a `UsageError` with flag, value and what is accepted.
 * @param defaultFile for `--config.file`. Without it, only files that the flags name are read.
 */
export async function readExporterFlags(
  argv: readonly string[],
  env: Environment,
  defaultFile?: string,
): Promise<Config> {
  const line = readCommandLine(argv, flagTable.exporter);
  const { flags } = line;
  const server = readServerFlags(line, env);
  const main = await mainFile(flags, defaultFile);
  const receiverFiles = [...main.paths, ...flags["alertmanager.config.file"]];
  const files = await Promise.all(
    receiverFiles.map((path) => readAlertmanagerFile(path, env)),
  );
  const receivers = merged([receiversOfFlags(flags), ...files]);
  return {
    ...server,
    externalUrl: flags["web.external-url"],
    pollIntervalMs: flags["corosync.poll-interval"],
    timeoutMs: flags["corosync.timeout"],
    collectCmap: !flags["no-collector.cmap"],
    journalPath: flags["journal.path"] ?? defaultJournalPath(env),
    receiverFiles,
    ...receivers,
    warnings: [
      ...server.warnings,
      ...main.warnings,
      ...misfits(receivers),
      ...externalLabelWarnings(receivers.externalLabels),
    ],
  };
}

/** The file of `--config.file`, if there is one to read. */
async function mainFile(
  flags: FlagsOf<"exporter">,
  defaultFile: string | undefined,
): Promise<{ paths: readonly string[]; warnings: readonly string[] }> {
  const none = { paths: [], warnings: [] };
  const chosen = flags["config.file"];
  const path = chosen ?? defaultFile;
  if (path === undefined) return none;
  if (await isMissing(path)) {
    if (chosen === undefined) return none;
    const warning = `--config.file: ${path} does not exist, so it adds no receivers`;
    return { paths: [], warnings: [warning] };
  }
  // An installation from before there was a default can have a file of that name, even as its web configuration.
  const named = [
    flags["web.config.file"] ?? [],
    flags["alertmanager.config.file"],
  ].flat();
  if (chosen === undefined && (await isAmong(path, named))) return none;
  return { paths: [path], warnings: [] };
}

/** A file in a folder that cannot be entered is not missing: reading it reports that. */
function isMissing(path: string): Promise<boolean> {
  return stat(path).then(
    () => false,
    (error: unknown) => codeOf(error) === "ENOENT",
  );
}

async function isAmong(
  path: string,
  others: readonly string[],
): Promise<boolean> {
  const resolve = (each: string) => realpath(each).catch(() => each);
  return (await Promise.all(others.map(resolve))).includes(await resolve(path));
}

function receiversOfFlags(flags: FlagsOf<"exporter">): ReceiversConfig {
  return {
    alertmanagers: flags["alertmanager.url"],
    notifiers: flags["notify.url"],
    webhooks: flags["webhook.url"],
    heartbeats: flags["heartbeat.url"],
    externalLabels: {},
  };
}

/** For the same URL or label, the last source wins. */
function merged(sources: readonly ReceiversSource[]): ReceiversConfig {
  const commonRules = sources.flatMap((each) => each.relabelRules ?? []);
  const alertmanagers = distinct(sources.map((each) => each.alertmanagers)).map(
    (each) => ({
      ...each,
      relabelRules: [...commonRules, ...(each.relabelRules ?? [])],
    }),
  );
  return {
    alertmanagers,
    notifiers: distinct(sources.map((each) => each.notifiers)),
    webhooks: distinct(sources.map((each) => each.webhooks)),
    heartbeats: distinct(sources.map((each) => each.heartbeats)),
    externalLabels: Object.fromEntries(
      sources.flatMap((each) => Object.entries(each.externalLabels)),
    ),
  };
}

function misfits({ webhooks }: ReceiversConfig): readonly string[] {
  return webhooks.flatMap(({ name, url }) => {
    const misfit = webhookMisfit(url);
    return misfit === undefined ? [] : [`Webhook ${name}: ${misfit}`];
  });
}

/** What is in force, without secrets. For the log. */
export function settingsOf(config: Config): Readonly<Record<string, unknown>> {
  return {
    ...config,
    // Each has its own line.
    warnings: undefined,
    listen: config.listen.map(formatListenAddress),
    alertmanagers: config.alertmanagers.map(({ url }) => url),
    notifiers: config.notifiers.map(({ name }) => name),
    webhooks: config.webhooks.map(({ name }) => name),
    heartbeats: config.heartbeats.map(({ name }) => name),
    // A value is empty if its environment variable is not set.
    externalLabels: JSON.stringify(config.externalLabels),
  };
}

/** In the folder that systemd names for `ConfigurationDirectory=`. */
export function defaultConfigFile({
  CONFIGURATION_DIRECTORY,
}: Environment): string {
  const [folder = ""] = CONFIGURATION_DIRECTORY?.split(":") ?? [];
  return join(folder || "/etc/votequorum-exporter", "config.yml");
}

/** In the folder that systemd creates for `StateDirectory=`. */
function defaultJournalPath({ STATE_DIRECTORY }: Environment): string {
  const [folder = ""] = STATE_DIRECTORY?.split(":") ?? [];
  return join(folder || "/var/lib/votequorum-exporter", "journal.jsonl");
}
