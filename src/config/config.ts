// The flags of the exporter.
import { join } from "node:path";
import {
  alertmanagerUrl,
  readAlertmanagerFile,
  type ReceiversConfig,
} from "./alertmanager-config.ts";
import {
  type Environment,
  type Format,
  readCommandLine,
  textOf,
  valueOf,
  valuesOf,
} from "./command-line.ts";
import { parseDuration } from "./duration.ts";
import { distinct } from "./endpoint-config.ts";
import { flagTable } from "./flag-table.ts";
import { readServerFlags, type ServerConfig } from "./flags.ts";
import { formatListenAddress } from "./listen-address.ts";
import { endpointUrl, webhookUrl } from "./webhook-config.ts";

export interface Config extends ServerConfig, ReceiversConfig {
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

/** Also reads the Alertmanager configuration. Rejects with a `UsageError` with flag, value and what is accepted. */
export async function readExporterFlags(
  argv: readonly string[],
  env: Environment,
): Promise<Config> {
  const line = readCommandLine(argv, flagTable.exporter);
  const alertmanagerFile = textOf(line, "alertmanager.config.file");
  const fromFile =
    alertmanagerFile === undefined
      ? { alertmanagers: [], webhooks: [], heartbeats: [], externalLabels: {} }
      : await readAlertmanagerFile(alertmanagerFile, env);
  return {
    ...readServerFlags(line, env),
    pollIntervalMs: valueOf(line, "corosync.poll-interval", interval),
    timeoutMs: valueOf(line, "corosync.timeout", interval),
    collectCmap: !line.flags.has("no-collector.cmap"),
    journalPath: textOf(line, "journal.path") ?? defaultJournalPath(env),
    alertmanagers: [
      ...valuesOf(line, "alertmanager.url", alertmanagerUrl),
      ...fromFile.alertmanagers,
    ],
    webhooks: distinct([
      ...valuesOf(line, "webhook.url", webhookUrl),
      ...fromFile.webhooks,
    ]),
    heartbeats: distinct([
      ...valuesOf(line, "heartbeat.url", endpointUrl),
      ...fromFile.heartbeats,
    ]),
    externalLabels: fromFile.externalLabels,
  };
}

/** What is in force, without secrets. For the log. */
export function settingsOf(config: Config): Readonly<Record<string, unknown>> {
  return {
    ...config,
    listen: config.listen.map(formatListenAddress),
    alertmanagers: config.alertmanagers.map(({ url }) => url),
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
