// The flags of the exporter.
import { join } from "node:path";
import {
  alertmanagerUrl,
  normalUrl,
  readAlertmanagerFile,
  type ReceiversConfig,
} from "./receivers/alertmanager-config.ts";
import {
  anyText,
  type CommandLine,
  type Environment,
  type Format,
  readCommandLine,
  textOf,
  valueOf,
  valuesOf,
} from "./flags/command-line.ts";
import { parseDuration } from "./duration.ts";
import { distinct } from "./receivers/endpoint-config.ts";
import { flagTable } from "./flags/flag-table.ts";
import { readServerFlags, type ServerConfig } from "./flags/server-flags.ts";
import { formatListenAddress } from "./flags/listen-address.ts";
import { notifyUrl } from "./receivers/notify-config.ts";
import { webhookMisfit } from "./receivers/services.ts";
import { endpointUrl, webhookUrl } from "./receivers/webhook-config.ts";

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

const interval: Format<number> = {
  accepted: "a duration from 100ms to 1m, such as 1s",
  parse(text) {
    const ms = parseDuration(text) ?? 0;
    return ms >= 100 && ms <= 60_000 ? ms : undefined;
  },
};

const externalUrl: Format<string> = {
  accepted:
    "a URL such as https://node1.example.com:10064, without login, query or fragment",
  parse: (text) => normalUrl(text)?.concat("/"),
};

/** Also reads the files with receivers. Rejects with a `UsageError` with flag, value and what is accepted. */
export async function readExporterFlags(
  argv: readonly string[],
  env: Environment,
): Promise<Config> {
  const line = readCommandLine(argv, flagTable.exporter);
  const server = readServerFlags(line, env);
  const receiverFiles = valuesOf(line, "alertmanager.config.file", anyText);
  const files = await Promise.all(
    receiverFiles.map((path) => readAlertmanagerFile(path, env)),
  );
  const receivers = merged([receiversOfFlags(line), ...files]);
  return {
    ...server,
    externalUrl: valuesOf(line, "web.external-url", externalUrl).at(-1),
    pollIntervalMs: valueOf(line, "corosync.poll-interval", interval),
    timeoutMs: valueOf(line, "corosync.timeout", interval),
    collectCmap: !line.flags.has("no-collector.cmap"),
    journalPath: textOf(line, "journal.path") ?? defaultJournalPath(env),
    receiverFiles,
    ...receivers,
    warnings: [...server.warnings, ...misfits(receivers)],
  };
}

function receiversOfFlags(line: CommandLine): ReceiversConfig {
  return {
    alertmanagers: valuesOf(line, "alertmanager.url", alertmanagerUrl),
    notifiers: valuesOf(line, "notify.url", notifyUrl),
    webhooks: valuesOf(line, "webhook.url", webhookUrl),
    heartbeats: valuesOf(line, "heartbeat.url", endpointUrl),
    externalLabels: {},
  };
}

/** For the same URL or label, the last source wins. */
function merged(sources: readonly ReceiversConfig[]): ReceiversConfig {
  return {
    alertmanagers: distinct(sources.flatMap((each) => each.alertmanagers)),
    notifiers: distinct(sources.flatMap((each) => each.notifiers)),
    webhooks: distinct(sources.flatMap((each) => each.webhooks)),
    heartbeats: distinct(sources.flatMap((each) => each.heartbeats)),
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
