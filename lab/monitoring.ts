// Prometheus, Alertmanager and a webhook that records notifications.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { Cluster } from "./cluster.ts";
import type { Network } from "./network.ts";
import type { Labels } from "./samples.ts";
import { createService, type Service } from "./service.ts";
import { until } from "./until.ts";

/** The paths are relative to alerts/. */
const RULE_FILES = { minimal: "minimal/votequorum.rules.yml", full: "votequorum.rules.yml" };

export interface Alerting {
  readonly webhook: Webhook;
  readonly alertmanagers: readonly Server[];
  /** Make an exporter send its alerts to the Alertmanagers. */
  readonly flags: readonly string[];
}

export interface Monitoring extends Alerting {
  readonly prometheus: Prometheus;
}

export interface Server {
  readonly service: Service;
  readonly url: string;
}

export interface Webhook {
  readonly url: string;
  /** Oldest first. */
  readonly notifications: Notification[];
  /** Calls the listener with each further notification. */
  readonly subscribe: (listener: (notification: Notification) => void) => void;
}

/**
 * Starts Prometheus and a cluster of Alertmanagers with the shipped rules and routes. Pass `flags` to the exporters.
 * @param speed divides all durations
 * @param count number of Alertmanagers
 */
export async function startMonitoring(
  cluster: Cluster,
  speed = 1,
  count = 2,
  rules: keyof typeof RULE_FILES = "full",
): Promise<Monitoring> {
  return addPrometheus(cluster, await startAlerting(cluster, speed, count), speed, rules);
}

/** Starts a cluster of Alertmanagers with the shipped routes, and the webhook that they notify. */
export async function startAlerting(cluster: Cluster, speed = 1, count = 2): Promise<Alerting> {
  const { hubAddress, hostAddress } = cluster;
  const webhook = await startWebhook(hostAddress);
  const routes = shipped("alertmanager.example.yml", speed).replaceAll("http://127.0.0.1:5001/", webhook.url);
  const ports = [9093, 9094, 9095].slice(0, count);
  const peers = ports.map((port) => `${hubAddress}:1${port}`);
  const alertmanagers = await Promise.all(
    ports.map((port, index) =>
      startAlertmanager(cluster, routes, port, [
        `--cluster.listen-address=${peers[index]}`,
        ...peers.map((peer) => `--cluster.peer=${peer}`),
        `--cluster.peer-timeout=${15_000 / speed}ms`,
        // As docs/alerting/alertmanager.md advises.
        "--data.maintenance-interval=10s",
      ]),
    ),
  );
  for (const { url } of alertmanagers) await untilSettled(url, count);
  const flags = alertmanagers.map(({ url }) => `--alertmanager.url=${url}`);
  return { webhook, alertmanagers, flags };
}

/** Starts a Prometheus that scrapes the nodes, and evaluates the shipped rules. */
export async function addPrometheus(
  cluster: Cluster,
  alerting: Alerting,
  speed = 1,
  rules: keyof typeof RULE_FILES = "full",
): Promise<Monitoring> {
  const { hub, nodes } = cluster;
  await writeFile(hub.path("/run/rules.yml"), shipped(RULE_FILES[rules], speed));
  const interval = `${Math.max(1, 15 / speed)}s`;
  const alertmanagers = alerting.alertmanagers.map(({ url }) => new URL(url).host);
  const prometheus = await startPrometheus(
    cluster,
    {
      global: { scrape_interval: interval },
      rule_files: ["rules.yml"],
      scrape_configs: [
        { job_name: "corosync", static_configs: [{ targets: nodes.map(({ address }) => `${address}:10064`) }] },
      ],
      alerting: { alertmanagers: [{ static_configs: [{ targets: alertmanagers }] }] },
    },
    [`--rules.alert.resend-delay=${60_000 / speed}ms`],
  );
  return { ...alerting, prometheus };
}

/** Until then it holds back notifications, so the next in line would repeat the first. */
async function untilSettled(url: string, peers: number): Promise<void> {
  await until(`the gossip of ${url} has settled`, async () => {
    const { cluster } = (await (await fetch(`${url}/api/v2/status`)).json()) as {
      readonly cluster: { readonly status: string; readonly peers: unknown[] };
    };
    return cluster.status === "ready" && cluster.peers.length === peers;
  });
}

function shipped(name: string, speed: number): string {
  return shorten(readFileSync(new URL(`../alerts/${name}`, import.meta.url), "utf8"), speed);
}

function shorten(text: string, speed: number): string {
  if (speed === 1) return text;
  const seconds = { s: 1, m: 60, h: 3600, d: 86_400 };
  return text.replace(
    /\b(\d+)([smhd])\b/g,
    (_, count: string, unit: keyof typeof seconds) => `${Math.ceil((Number(count) * seconds[unit] * 1000) / speed)}ms`,
  );
}

/** The request of Alertmanager to a webhook. */
export interface Notification {
  /** CLOCK_REALTIME. */
  readonly receivedMs: number;
  readonly receiver: string;
  readonly status: "firing" | "resolved";
  readonly alerts: readonly {
    readonly status: "firing" | "resolved";
    readonly labels: Labels;
    readonly annotations: Labels;
    readonly generatorURL: string;
  }[];
}

/** @param host an address of this host, such as `hostAddress` of a cluster */
export async function startWebhook(host: string): Promise<Webhook> {
  const notifications: Notification[] = [];
  const listeners: ((notification: Notification) => void)[] = [];
  const server = createServer((request, response) => {
    const receivedMs = Date.now();
    void json(request).then((body) => {
      const notification = { ...(body as Notification), receivedMs };
      notifications.push(notification);
      for (const listener of listeners) listener(notification);
      response.end();
    });
  }).listen(0, host);
  await once(server, "listening");
  server.unref();
  const { port } = server.address() as AddressInfo;
  return { url: `http://${host}:${port}/`, notifications, subscribe: (listener) => void listeners.push(listener) };
}

/** @param config text of the configuration file */
export async function startAlertmanager(
  network: Network,
  config: string,
  port = 9093,
  flags: readonly string[] = ["--cluster.listen-address="],
): Promise<Server> {
  const folder = `/run/alertmanager-${port}`;
  return startServer(network, "prometheus-alertmanager", config, port, [`--storage.path=${folder}`, ...flags]);
}

export interface Prometheus extends Server {
  readonly query: (expression: string) => Promise<readonly Series[]>;
}

/** @param config content of prometheus.yml */
export async function startPrometheus(
  network: Network,
  config: object,
  flags: readonly string[] = [],
): Promise<Prometheus> {
  // JSON is YAML.
  const text = JSON.stringify(config);
  const server = await startServer(network, "prometheus", text, 9090, [
    "--storage.tsdb.path=/run/prometheus",
    ...flags,
  ]);
  return {
    ...server,
    query: async (expression: string): Promise<readonly Series[]> => {
      const query = new URLSearchParams({ query: expression });
      const url = `${server.url}/api/v1/query?${query.toString()}`;
      const answer = (await (await fetch(url)).json()) as {
        readonly error?: string;
        readonly data: { readonly result: readonly Series[] };
      };
      if (answer.error === undefined) return answer.data.result;
      throw new Error(`${answer.error}: ${expression}`);
    },
  };
}

export interface Series {
  readonly metric: Labels;
  /** Unix time in seconds, and the value. */
  readonly value: readonly [number, string];
}

/** Runs on the hub. Keeps its data over restarts. */
async function startServer(
  { hub, hubAddress }: Network,
  command: string,
  config: string,
  port: number,
  flags: readonly string[],
): Promise<Server> {
  const file = `/run/${command}-${port}.yml`;
  await writeFile(hub.path(file), config);
  const url = `http://${hubAddress}:${port}`;
  const service = createService(
    hub,
    [command, `--config.file=${file}`, `--web.listen-address=:${port}`, "--log.level=warn", ...flags],
    async () => (await fetch(`${url}/-/ready`)).ok,
  );
  await service.start();
  return { service, url };
}
