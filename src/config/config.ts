// The flags of the exporter.
import { join } from "node:path";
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
  readonly receiverFiles: readonly string[];
  readonly pollIntervalMs: number;
  /** How long a poll may take. */
  readonly timeoutMs: number;
  /** Links, token and configuration. Names are always read. */
  readonly collectCmap: boolean;
  readonly journalPath: string;
}

/** Also reads the files with receivers. Rejects with a `UsageError` with flag, value and what is accepted. */
export async function readExporterFlags(
  argv: readonly string[],
  env: Environment,
): Promise<Config> {
  const line = readCommandLine(argv, flagTable.exporter);
  const { flags } = line;
  const server = readServerFlags(line, env);
  const receiverFiles = flags["alertmanager.config.file"];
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
      ...misfits(receivers),
      ...externalLabelWarnings(receivers.externalLabels),
    ],
  };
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

/** In the folder that systemd creates for `StateDirectory=`. */
function defaultJournalPath({ STATE_DIRECTORY }: Environment): string {
  const [folder = ""] = STATE_DIRECTORY?.split(":") ?? [];
  return join(folder || "/var/lib/votequorum-exporter", "journal.jsonl");
}
