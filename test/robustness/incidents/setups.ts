// Other ways to get the samples of a cluster to the shipped rules. Each setup has its own servers and its own
// Alertmanager, so that one cluster can play an incident for all of them at once.
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import * as v from "valibot";
import { parse } from "yaml";
import type { Cluster, ClusterNode } from "../../../lab/cluster.ts";
import { startWebhook, type Webhook } from "../../../lab/monitoring.ts";
import { createService, type Service } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { MINIMAL_RULES } from "../../alerts/shipped.ts";
import { serveNamesake } from "./namesake.ts";
import { startRelay } from "./relay.ts";

export interface Setup {
  readonly what: string;
  readonly server: "prometheus" | "victoria-metrics";
  /** Without it, the server scrapes the nodes. */
  readonly agent?: { readonly queue_config?: object };
  /** How long the samples of the agents take to arrive. */
  readonly delayMs?: number;
  /** More keys of the scrape job. */
  readonly job?: object;
  /** Another cluster of the same name is scraped in the same job, and stays healthy. */
  readonly hasNamesake?: boolean;
  /** How much later the pages of the rules may come, by the limits in docs/alerting/alerts.md. */
  readonly lagSeconds?: number;
  /** As docs/alerting/alertmanager.md describes it. */
  readonly hasOwnSeverities?: boolean;
  /** The server loads the minimal rules instead of the full ones. */
  readonly hasMinimalRules?: boolean;
}

const ONE_INSTANCE = [{ target_label: "instance", replacement: "shop" }];

export const SETUPS: Readonly<Record<string, Setup>> = {
  minimal: {
    what: "Prometheus scrapes the nodes, with the minimal rules",
    server: "prometheus",
    hasMinimalRules: true,
  },
  scrape: { what: "the same, with the full rules, as in all setups below", server: "prometheus" },
  "scrape-60s": {
    what: "the same, at Prometheus' default interval of 60 s",
    server: "prometheus",
    job: { scrape_interval: "60s" },
    lagSeconds: 45,
  },
  push: { what: "Prometheus as agent on each node pushes, as instance localhost", server: "prometheus", agent: {} },
  bursts: {
    what: "the same, only once a minute",
    lagSeconds: 60,
    server: "prometheus",
    agent: { queue_config: { batch_send_deadline: "1m", capacity: 10_000, max_samples_per_send: 5_000 } },
  },
  late: {
    what: "the same, all the time, but the samples take a minute to arrive",
    server: "prometheus",
    agent: {},
    delayMs: 60_000,
    lagSeconds: 60,
  },
  "vm-scrape": {
    what: "VictoriaMetrics scrapes, and vmalert evaluates the rules",
    lagSeconds: 30,
    server: "victoria-metrics",
  },
  "vm-push": { what: "the same, with vmagent on each node", lagSeconds: 120, server: "victoria-metrics", agent: {} },
  "instance-before": {
    what: "one instance for the cluster, by relabel_configs",
    server: "prometheus",
    job: { relabel_configs: ONE_INSTANCE },
  },
  "instance-after": {
    what: "one instance for the cluster, by metric_relabel_configs",
    server: "prometheus",
    job: { metric_relabel_configs: ONE_INSTANCE },
  },
  "same-name": {
    what: "a healthy cluster has the same name and the same node names",
    server: "prometheus",
    hasNamesake: true,
  },
  severities: {
    what: "the site has its own severities and a label team",
    server: "prometheus",
    hasOwnSeverities: true,
  },
};

export interface ChosenSetup extends Setup {
  readonly name: string;
  /** The folder of the programs; empty for those on the PATH. */
  readonly programs: string;
}

export interface RunningSetup {
  readonly setup: ChosenSetup;
  readonly webhook: Webhook;
  readonly alertmanager: Service;
  /** What stores the samples and evaluates the rules. */
  readonly servers: readonly Service[];
  /** Its entry of `alertmanagers` in the configuration of the nodes. */
  readonly entryForNodes: object;
  /** Also after each boot. Does nothing if the server scrapes. */
  readonly startAgent: (node: ClusterNode) => void;
  readonly untilAllReport: () => Promise<void>;
}

/** What the programs of one setup share. All but the agents run on the hub. */
interface Site {
  readonly cluster: Cluster;
  readonly setup: ChosenSetup;
  readonly ports: Readonly<Record<"server" | "alertmanager" | "vmalert" | "agent", number>>;
}

/** Also where the push rules are not needed, because they have to be harmless there. */
const RULE_FILES = resolve("alerts/*.rules.yml");
const GLOBAL = { scrape_interval: "15s" };

/** @param index tells its ports and files from those of other setups on the same cluster */
export async function startSetup(cluster: Cluster, setup: ChosenSetup, index: number): Promise<RunningSetup> {
  const first = 20_000 + 10 * index;
  const ports = { server: first, alertmanager: first + 1, vmalert: first + 2, agent: first + 3 };
  const site = { cluster, setup, ports };
  const webhook = await startWebhook(cluster.hostAddress);
  const alertmanager = await startAlertmanager(site, webhook);
  const servers = await (setup.server === "prometheus" ? startPrometheus(site) : startVictoriaMetrics(site));
  return {
    setup,
    webhook,
    alertmanager,
    servers,
    entryForNodes: { url: `http://${addressOf(site, "alertmanager")}`, ...relabellingOf(setup) },
    startAgent: await prepareAgents(site),
    untilAllReport: () => untilAllReport(site),
  };
}

function startAlertmanager(site: Site, webhook: Webhook): Promise<Service> {
  const severity = site.setup.hasOwnSeverities === true ? "page" : "critical";
  const routes = readFileSync("alerts/alertmanager.example.yml", "utf8")
    .replaceAll("http://127.0.0.1:5001/", webhook.url)
    .replace('severity="critical"', `severity="${severity}"`);
  const port = site.ports.alertmanager;
  return startOnHub(site, port, routes, "prometheus-alertmanager", (file) => [
    `--config.file=${file}`,
    `--web.listen-address=:${port}`,
    `--storage.path=/run/${port}`,
    "--cluster.listen-address=",
    "--data.maintenance-interval=10s",
  ]);
}

async function startPrometheus(site: Site): Promise<readonly Service[]> {
  const config = JSON.stringify({
    global: GLOBAL,
    rule_files: [site.setup.hasMinimalRules === true ? resolve(MINIMAL_RULES) : RULE_FILES],
    scrape_configs: await jobsOfServer(site),
    alerting: {
      alertmanagers: [{ static_configs: [{ targets: [addressOf(site, "alertmanager")] }] }],
      ...relabellingOf(site.setup),
    },
  });
  const port = site.ports.server;
  return [
    await startOnHub(site, port, config, "prometheus", (file) => [
      `--config.file=${file}`,
      `--web.listen-address=:${port}`,
      `--storage.tsdb.path=/run/${port}`,
      "--web.enable-remote-write-receiver",
    ]),
  ];
}

async function startVictoriaMetrics(site: Site): Promise<readonly Service[]> {
  const { server, vmalert } = site.ports;
  const config = JSON.stringify({ global: GLOBAL, scrape_configs: await jobsOfServer(site) });
  const url = `http://${addressOf(site, "server")}`;
  return [
    await startOnHub(site, server, config, "victoria-metrics", (file) => [
      `-promscrape.config=${file}`,
      `-httpListenAddr=:${server}`,
      `-storageDataPath=/run/${server}`,
    ]),
    await startOnHub(site, vmalert, "", "vmalert", () => [
      `-rule=${RULE_FILES}`,
      `-httpListenAddr=:${vmalert}`,
      `-datasource.url=${url}`,
      `-remoteWrite.url=${url}`,
      `-remoteRead.url=${url}`,
      `-notifier.url=http://${addressOf(site, "alertmanager")}`,
    ]),
  ];
}

async function jobsOfServer({ cluster, setup }: Site): Promise<readonly object[]> {
  if (setup.agent !== undefined) return [];
  const targets = [
    ...cluster.nodes.map(({ address }) => `${address}:10064`),
    ...(setup.hasNamesake === true ? await serveNamesake(cluster) : []),
  ];
  return [{ job_name: "corosync", static_configs: [{ targets }], ...setup.job }];
}

/** The block of the manual, so that the manual is what is played. */
function relabellingOf({ hasOwnSeverities = false }: Setup): object {
  if (!hasOwnSeverities) return {};
  const manual = readFileSync("docs/alerting/alertmanager.md", "utf8");
  const [, block = ""] = /## Your own severities.*?```yaml\n(.*?)```/s.exec(manual) ?? [];
  const schema = v.object({ alerting: v.object({ alert_relabel_configs: v.array(v.unknown()) }) });
  return v.parse(schema, parse(block)).alerting;
}

async function prepareAgents(site: Site): Promise<RunningSetup["startAgent"]> {
  const { cluster, setup, ports } = site;
  if (setup.agent === undefined) return () => undefined;
  const server = `http://${addressOf(site, "server")}/api/v1/write`;
  const url = setup.delayMs === undefined ? server : await startRelay(cluster.hostAddress, server, setup.delayMs);
  // Both are on the disk of the node, which survives a power failure.
  const file = `/etc/corosync/agent-${ports.agent}.yml`;
  const folder = `/var/lib/corosync/agent-${ports.agent}`;
  const isPrometheus = setup.server === "prometheus";
  for (const node of cluster.nodes) {
    const config = {
      global: { ...GLOBAL, external_labels: { host: node.name } },
      scrape_configs: [{ job_name: "corosync", static_configs: [{ targets: ["127.0.0.1:10064"] }] }],
      ...(isPrometheus && { remote_write: [{ url, ...setup.agent }] }),
    };
    await node.writeFile(file, JSON.stringify(config));
  }
  const listen = `127.0.0.1:${ports.agent}`;
  const command = isPrometheus
    ? [
        join(setup.programs, "prometheus"),
        await agentFlag(site),
        `--config.file=${file}`,
        `--storage.agent.path=${folder}`,
        `--web.listen-address=${listen}`,
      ]
    : [
        join(setup.programs, "vmagent"),
        `-promscrape.config=${file}`,
        `-remoteWrite.url=${url}`,
        `-remoteWrite.tmpDataPath=${folder}`,
        `-httpListenAddr=${listen}`,
      ];
  return (node) => void node.spawn(command, { stdio: "ignore" });
}

async function agentFlag({ cluster, setup }: Site): Promise<string> {
  const version = await cluster.hub.run(`${join(setup.programs, "prometheus")} --version 2>&1`);
  return version.includes("version 2.") ? "--enable-feature=agent" : "--agent";
}

async function untilAllReport(site: Site): Promise<void> {
  const { cluster, setup } = site;
  const query = new URLSearchParams({
    query: `count(votequorum_quorate == 1) >= ${cluster.nodes.length}`,
    nocache: "1",
  });
  const url = `http://${addressOf(site, "server")}/api/v1/query?${query.toString()}`;
  const schema = v.object({ data: v.object({ result: v.array(v.unknown()) }) });
  await until(
    `all nodes report in the setup ${setup.name}`,
    async () => v.parse(schema, await (await fetch(url)).json()).data.result.length > 0,
    300_000,
  );
}

function addressOf({ cluster, ports }: Site, program: "server" | "alertmanager"): string {
  return `${cluster.hubAddress}:${ports[program]}`;
}

async function startOnHub(
  { cluster: { hub, hubAddress }, setup }: Site,
  port: number,
  config: string,
  program: string,
  flags: (configFile: string) => readonly string[],
): Promise<Service> {
  const file = `/run/${port}.yml`;
  await hub.writeFile(file, config);
  const path = program.startsWith("prometheus") ? "/-/ready" : "/health";
  const service = createService(
    hub,
    [join(setup.programs, program), ...flags(file)],
    async () => (await fetch(`http://${hubAddress}:${port}${path}`)).ok,
  );
  await service.start();
  return service;
}
