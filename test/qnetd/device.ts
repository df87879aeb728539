// A host with corosync-qnetd and its exporter, which serves several clusters, and with Prometheus and Alertmanager.
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { launchCommand } from "../../lab/launcher.ts";
import { startMachine } from "../../lab/machine.ts";
import { startAlertmanager, startPrometheus, startWebhook } from "../../lab/monitoring.ts";
import { parseSamples } from "../../lab/samples.ts";
import { createService } from "../../lab/service.ts";

/** Divides the durations of rules and routes: a ticket takes one minute instead of ten. */
const SPEED = 10;
const RULES = ["votequorum.rules.yml", "qnetd.rules.yml"];

export type Device = Awaited<ReturnType<typeof startDevice>>;

/** @param clusterNames clusters of two nodes each */
export async function startDevice(clusterNames: readonly string[]) {
  const clusters = await Promise.all(clusterNames.map(createCluster));
  const [first] = clusters;
  if (first === undefined) throw new Error("At least one cluster is needed");
  const machine = await startMachine("device");
  for (const [index, cluster] of clusters.entries()) {
    await connect(machine, cluster, `cluster${index}`);
  }
  await machine.run("mkdir /run/corosync-qnetd /run/votequorum-exporter-qnetd");
  const qnetd = createService(
    machine,
    ["corosync-qnetd", "-f", "-s", "off"],
    async () => (await machine.run("corosync-qnetd-tool -s")) !== "",
  );
  await qnetd.start();
  for (const cluster of clusters) {
    await Promise.all(cluster.nodes.map((node) => node.boot()));
    await cluster.untilComplete();
    await startExporters(cluster);
  }

  const url = `http://${addressOf(first)}:10065`;
  const exporter = createService(
    machine,
    [...launchCommand(), "qnetd", "--journal.path=/var/lib/corosync/qnetd.jsonl"],
    async () => (await fetch(url)).ok,
  );
  await exporter.start();

  const hub = { ...first, hub: machine, hubAddress: addressOf(first) };
  const webhook = await startWebhook(first.hostAddress);
  const routes = shorten("alertmanager.example.yml").replaceAll("http://127.0.0.1:5001/", webhook.url);
  const alertmanager = await startAlertmanager(hub, routes);
  for (const name of RULES) {
    await writeFile(machine.path(`/run/${name}`), shorten(name));
  }
  const targets = (all: readonly string[]) => [{ targets: all }];
  const nodes = clusters.flatMap((cluster) => cluster.nodes);
  const prometheus = await startPrometheus(hub, {
    global: { scrape_interval: "2s" },
    rule_files: RULES,
    scrape_configs: [
      { job_name: "qnetd", static_configs: targets([url.slice(7)]) },
      { job_name: "nodes", static_configs: targets(nodes.map((node) => `${node.address}:10064`)) },
    ],
    alerting: { alertmanagers: [{ static_configs: targets([alertmanager.url.slice(7)]) }] },
  });
  return {
    machine,
    address: addressOf(first),
    qnetd,
    exporter,
    clusters,
    prometheus,
    webhook,
    scrape: async () => parseSamples(await (await fetch(`${url}/metrics`)).text()),
    async [Symbol.asyncDispose]() {
      await Promise.all(clusters.map((cluster) => cluster.end()));
      await machine.end();
    },
  };
}

/** With a quorum device at the address of the shared one. */
async function createCluster(clusterName: string): Promise<Cluster> {
  const cluster = await startCluster({ nodes: 2, clusterName, qdevice: true, start: false });
  await cluster.qnetd.kill();
  await configure(cluster, cluster.hubAddress, addressOf(cluster));
  return cluster;
}

/** Replaces a text in corosync.conf of all nodes. */
export async function configure({ nodes }: Cluster, from: string, to: string): Promise<void> {
  for (const { configFile } of nodes) {
    const text = readFileSync(configFile, "utf8");
    await writeFile(configFile, text.replace(from, to));
  }
}

/** Of the shared host in the management network of a cluster. */
function addressOf({ hubAddress }: Cluster): string {
  return hubAddress.replace(/\d+$/, "250");
}

async function connect(
  machine: Awaited<ReturnType<typeof startMachine>>,
  cluster: Cluster,
  name: string,
): Promise<void> {
  await cluster.hub.run(`ip link add device up master management type veth peer ${name} netns ${machine.pid}`);
  await machine.run(`ip addr add ${addressOf(cluster)}/24 dev ${name}
    ip link set ${name} up`);
}

function shorten(name: string): string {
  const ms = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
  return readFileSync(`alerts/${name}`, "utf8").replace(
    /\b(\d+)([smhd])\b/g,
    (_, count: string, unit: keyof typeof ms) => `${Math.ceil((Number(count) * ms[unit]) / SPEED)}ms`,
  );
}
