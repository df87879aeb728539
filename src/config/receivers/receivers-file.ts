// The configuration file: Alertmanagers and external labels as in prometheus.yml, and all other receivers.
import { isIPv4 } from "node:net";
import { type Environment, type ValueFormat, closestName, parseOrThrow } from "../flags/command-line.ts";
import { type EndpointConfig, readReceiverKeys } from "./endpoint-config.ts";
import { defaultClient, httpClientKeys, readHttpClient } from "../client/http-client.ts";
import {
  readMapEntries,
  type YamlItem,
  type YamlFields,
  readKnownKeys,
  readList,
  invalidItemError,
  readString,
  readChoice,
} from "../files/item.ts";
import { type NotifierConfig, readNotifier } from "./notify-config.ts";
import { readRelabelRules } from "./relabel-config.ts";
import type { RelabelRule } from "./relabel.ts";
import { readHeartbeat, readWebhook, type WebhookConfig } from "./webhook-config.ts";
import { InvalidValueError, UsageError } from "../usage-error.ts";
import { type ReadOptions, readYaml } from "../files/yaml.ts";

/** The receivers that a node notifies, by kind. */
export interface ReceiversConfig {
  readonly alertmanagers: readonly AlertmanagerConfig[];
  readonly notifiers: readonly NotifierConfig[];
  readonly webhooks: readonly WebhookConfig[];
  readonly heartbeats: readonly EndpointConfig[];
  /** These labels are added to each alert, unless it has such a label. */
  readonly externalLabels: Readonly<Record<string, string>>;
}

/** The receivers, labels and relabel rules from one source: the flags, or one file. */
export interface ReceiversSource extends ReceiversConfig {
  /** Relabel rules that apply to every Alertmanager, wherever it is configured, before that Alertmanager's own rules. */
  readonly relabelRules?: readonly RelabelRule[];
}

export interface ReceiversFile extends ReceiversSource {
  readonly path: string;
  /** The content of the file, and of the secrets and certificates that it names, by path. */
  readonly files: ReadonlyMap<string, Buffer>;
}

/** An Alertmanager's URL has no credentials, so it also serves as its name: `http://10.0.0.9:9093/prefix`. */
export interface AlertmanagerConfig extends EndpointConfig {
  /** The rules of `alert_relabel_configs`. */
  readonly relabelRules?: readonly RelabelRule[];
}

/** The format of `--alertmanager.url`. */
export const alertmanagerUrlFormat: ValueFormat<AlertmanagerConfig> = {
  accepted: "one http://HOST:PORT or https://HOST:PORT, then a path if it has one",
  parse(text) {
    if (!text.includes("@")) return alertmanagerFromUrl(text);
    throw new InvalidValueError("a URL without user and password: put them under basic_auth in the configuration file");
  },
};

/** Returns undefined if the URL is invalid. */
export function alertmanagerFromUrl(text: string): AlertmanagerConfig | undefined {
  const url = normalizeUrl(text);
  return url === undefined ? undefined : { name: url, url, client: defaultClient };
}

/** The URL without a slash at the end. Returns undefined if invalid. */
export function normalizeUrl(text: string): string | undefined {
  const [, typed] = /^https?:\/\/([^@?#\s,/]+)[^@?#\s,]*$/i.exec(text) ?? [];
  if (typed === undefined || !URL.canParse(text)) return undefined;
  const { origin, hostname, pathname } = new URL(text);
  // Refuse an IPv4 address that the URL parser changed: it reads a leading zero as octal, so 10.0.0.010 becomes 10.0.0.8.
  if (isIPv4(hostname) && !typed.startsWith(hostname)) return undefined;
  return origin + pathname.replace(/\/+$/, "");
}

const topLevelKeys = [
  "notify",
  "alertmanagers",
  "webhooks",
  "heartbeats",
  "external_labels",
  "alerting",
  "global",
] as const;

/** Each receiver takes memory and time for as long as the exporter runs. Real files have fewer than ten. */
const MAX_RECEIVERS_PER_LIST = 1_000;

/** Sections of prometheus.yml that only Prometheus needs. */
export const ignoredKeys = [
  "rule_files",
  "scrape_configs",
  "scrape_config_files",
  "storage",
  "remote_write",
  "remote_read",
  "tracing",
  "otlp",
  "runtime",
] as const;

/** Reads a file with receivers. It can be a complete prometheus.yml, whose unrelated sections are ignored. */
export async function readReceiversFile(
  path: string,
  env: Environment,
  options: ReadOptions = {},
): Promise<ReceiversFile> {
  const { skipsMistakes = false } = options;

  /** Reads one part of the file. With `skipsMistakes`, an invalid part yields undefined instead of an error. */
  async function part<Value>(read: () => Value | Promise<Value>): Promise<Value | undefined> {
    try {
      return await read();
    } catch (error) {
      if (skipsMistakes && error instanceof UsageError) return undefined;
      throw error;
    }
  }

  async function entries<Entry>(
    list: YamlItem | undefined,
    read: (item: YamlItem) => Promise<Entry>,
  ): Promise<readonly Entry[]> {
    const items = (await part(() => limitReceivers(list, readList(list)))) ?? [];
    const all = await Promise.all(items.map((item) => part(() => read(item))));
    return all.filter((entry) => entry !== undefined);
  }

  /** One entry can have many targets. */
  async function alertmanagers(list: YamlItem | undefined): Promise<readonly AlertmanagerConfig[]> {
    const all = (await entries(list, readAlertmanager)).flat();
    return (await part(() => limitReceivers(list, all))) ?? [];
  }

  const root = await readYaml(path, options);
  const unknownKeys = [...readMapEntries(skipsMistakes ? root : undefined).keys()].filter(
    (key) => !topLevelKeys.some((section) => section === key),
  );
  const map = readKnownKeys(root, topLevelKeys, [...ignoredKeys, ...unknownKeys]);
  const alerting = await part(() => readKnownKeys(map.alerting, ["alertmanagers", "alert_relabel_configs"]));
  return {
    path,
    alertmanagers: [...(await alertmanagers(map.alertmanagers)), ...(await alertmanagers(alerting?.alertmanagers))],
    notifiers: await entries(map.notify, readNotifier),
    webhooks: await entries(map.webhooks, readWebhook),
    heartbeats: await entries(map.heartbeats, readHeartbeat),
    externalLabels: {
      ...(await part(() => readGlobalLabels(map.global, env))),
      ...(await part(() => readLabels(map.external_labels, env))),
    },
    relabelRules: (await part(() => readRelabelRules(alerting?.alert_relabel_configs))) ?? [],
    // Copy the map to keep the files as they were validated, because receivers overwrite its entries when they read their
    // secrets again.
    files: new Map(root.files),
  };
}

function limitReceivers<Entry>(list: YamlItem | undefined, entries: readonly Entry[]): readonly Entry[] {
  if (list === undefined || entries.length <= MAX_RECEIVERS_PER_LIST) return entries;
  throw invalidItemError(list, `at most ${MAX_RECEIVERS_PER_LIST} receivers`);
}

export function allReceivers(config: ReceiversConfig): readonly EndpointConfig[] {
  const { alertmanagers, notifiers, webhooks, heartbeats } = config;
  return [...alertmanagers, ...notifiers, ...webhooks, ...heartbeats];
}

/**
 * Reads `global.external_labels`. Other keys of `global` are ignored, because each Prometheus release adds some, unless
 * they look like a misspelt `external_labels`.
 */
function readGlobalLabels(item: YamlItem | undefined, env: Environment): Readonly<Record<string, string>> {
  const global = readMapEntries(item);
  for (const [key, value] of global) {
    const meant = closestName(key, ["external_labels"]);
    if (meant && meant !== key) throw invalidItemError(value, meant, key);
  }
  return readLabels(global.get("external_labels"), env);
}

/** Reads one entry, and returns an Alertmanager for each of its targets. */
async function readAlertmanager(item: YamlItem): Promise<readonly AlertmanagerConfig[]> {
  const map = readReceiverKeys(item, [
    "url",
    "static_configs",
    "scheme",
    "path_prefix",
    "api_version",
    "alert_relabel_configs",
    ...httpClientKeys,
  ]);
  readChoice(map.api_version, { v2: true });
  const urls = readAlertmanagerUrls(item, map);
  const client = await readHttpClient(map);
  const relabelRules = await readRelabelRules(map.alert_relabel_configs);
  return urls.map((url) => ({
    name: url,
    url,
    client,
    relabelRules,
    reload: async () => ({ name: url, url, client: await readHttpClient(map) }),
  }));
}

function readAlertmanagerUrls(
  item: YamlItem,
  map: YamlFields<"url" | "static_configs" | "scheme" | "path_prefix">,
): readonly string[] {
  if (map.url !== undefined) {
    const other = map.static_configs ?? map.scheme ?? map.path_prefix;
    if (other !== undefined) throw invalidItemError(other, `either url or ${other.name}, not both`);
    const { url } = map;
    return [parseOrThrow(alertmanagerUrlFormat, readString(url), (expected) => invalidItemError(url, expected)).url];
  }
  const scheme = readChoice(map.scheme, { http: "http", https: "https" }) ?? "http";
  const prefix = readString(map.path_prefix).replace(/^\/*/, "/");
  const groups = readList(map.static_configs);
  if (groups.length === 0) throw invalidItemError(item, "static_configs or url");
  const targets = groups.flatMap((group) => {
    // A target's `labels` are accepted but ignored, because only target relabelling would use them.
    const { targets } = readKnownKeys(group, ["targets", "labels"]);
    return readList(targets);
  });
  return targets.map((target) => {
    const host = readString(target);
    const url = normalizeUrl(`${scheme}://${host}${prefix}`);
    if (url !== undefined && !host.includes("/")) return url;
    throw invalidItemError(target, "HOST:PORT");
  });
}

function readLabels(item: YamlItem | undefined, env: Environment): Readonly<Record<string, string>> {
  const labels = [...readMapEntries(item, "a map of label names and values")];
  return Object.fromEntries(
    labels.map(([name, value]) => {
      if (/^[a-zA-Z_]\w*$/.test(name)) return [name, expandVariables(readString(value), env)];
      throw invalidItemError(value, "a label name of letters, digits and _");
    }),
  );
}

/** Environment variables, as in Prometheus 3: `${SITE}` or `$SITE`, and `$$` for a dollar sign. */
function expandVariables(text: string, env: Environment): string {
  const variables = /\$(?:\{([^}]*)\}|([*#$@!?\d-]|\w+)|\{)/g;
  return text.replace(variables, (_, braced?: string, plain?: string) => {
    const name = braced ?? plain ?? "";
    if (name === "$") return "$";
    return Object.hasOwn(env, name) ? (env[name] ?? "") : "";
  });
}
