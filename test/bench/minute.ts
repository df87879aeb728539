// What monitoring a node costs in a minute, in the exporter and in corosync, beside Debian's ha_cluster_exporter.
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { type ExporterOptions, startExporter } from "../../lab/exporter.ts";
import { requestsPerSecond } from "../../lab/usage.ts";
import { secure, SECURED_FLAG } from "../helpers/secure.ts";
import {
  childrenMs,
  countWakeUps,
  privateMiB,
  processMs,
  quantile,
  residentMiB,
  type Row,
  type Section,
} from "./measure.ts";
import { startUsualReceivers } from "./receivers.ts";
import { startHaClusterExporter, type Target } from "./targets.ts";

/** What is measured, in minutes since the start of the exporters. */
export interface Window {
  readonly from: number;
  readonly to: number;
}

export interface MinuteOptions {
  readonly window: Window;
  /** The start.sh of another version, to be measured as well. */
  readonly otherLauncher: string | undefined;
}

/** A part of each scrape interval. Exporters take turns, so that no two are scraped at once. */
interface Slot {
  readonly offsetMs: number;
  readonly lengthMs: number;
}

interface Setup {
  readonly name: string;
  readonly nodes: number;
  /** Whether all exporters have TLS and a password. */
  readonly isSecured?: boolean;
  /** Whether this exporter has ntfy, an Alertmanager and a heartbeat. */
  readonly hasReceivers?: boolean;
  readonly flags?: readonly string[];
  /** The start.sh of another version, which then takes the place of this exporter. */
  readonly launcher?: string;
}

/** Times are in milliseconds a minute. */
interface Costs {
  readonly ownMs: number;
  readonly childrenMs: number;
  /** What corosync uses on this node beyond what it uses on a node without an exporter. */
  readonly corosyncMs: number;
  readonly wakeUps: number;
  readonly requestsPerSecond: number;
  readonly scrapeMs: number;
  readonly privateMiB: number;
  readonly residentMiB: number;
}

/** The costs of both exporters in one cluster. */
interface Comparison {
  readonly theirs: Costs;
  readonly ours: Costs;
}

const SCRAPE_INTERVAL_MS = 15_000;
const WHOLE_INTERVAL: Slot = { offsetMs: 0, lengthMs: SCRAPE_INTERVAL_MS };
/** One node has ha_cluster_exporter, one has this exporter, and one has corosync alone. */
const ROLES = 3;
const TIMER_SLACK_MS = 100;
const MINUTE_MS = 60_000;

const HEAD = [
  "setup",
  "",
  "total, ms",
  "relative",
  "exporter, ms",
  "corosync, ms",
  "wake-ups",
  "requests/s",
  "scrape, ms",
  "private MiB",
  "resident MiB",
];

/** These clusters leave the host almost idle, so they run side by side. */
export async function measureSmallClusters({ window, otherLauncher }: MinuteOptions): Promise<Section> {
  const setups = [
    { name: "plain", nodes: 3 },
    { name: "receivers", nodes: 3, hasReceivers: true },
    { name: "TLS", nodes: 3, isSecured: true },
    { name: "`--no-collector.cmap`", nodes: 3, flags: ["--no-collector.cmap"] },
  ].flatMap((setup) => withOtherVersion(setup, otherLauncher));
  const rows = await Promise.all(
    setups.map((setup, index) => measureRotations(setup, window, partOf(WHOLE_INTERVAL, index, setups.length))),
  );
  return {
    title: "A minute",
    text: `The total is the CPU time of a quiet minute in the exporter and its child processes, plus what they cause in corosync; 600 ms are 1% of a core. It is the mean of minutes ${window.from} to ${window.to} after the start, with 3 nodes, default timeouts and a scrape every 15 s. Each exporter has a node of its own, and the third node shows what corosync uses alone in the same minutes. Each setup runs on three clusters, so that every node has every role once. The receivers are ntfy, a heartbeat and an Alertmanager. Resident memory, which \`top\` shows, includes the shared code of Node.js. The ratios depend on the processor.\n\n\`--no-collector.cmap\` keeps quorum, votes, their counters and the pages about them. It gives up the metrics and findings about links and the token, the [early warnings](../alerting/alerts.md#early-warnings), and the detection of a lost token. So the exporter cannot tell a node that failed from one that was stopped, and reports it only after 10 minutes.`,
    details:
      "All clusters have one link and run side by side, and no two exporters are scraped at once. ntfy and the heartbeat use HTTPS. With TLS, both exporters also have a password. corosync's time is that of all its threads. Requests count on lasting connections only.",
    table: [HEAD, ...rows.flat()],
  };
}

/** One cluster runs at a time, because 32 daemons of corosync would disturb the measurement of another. */
export async function measureLargeCluster({ window, otherLauncher }: MinuteOptions): Promise<Section> {
  const table: Row[] = [HEAD];
  for (const setup of withOtherVersion({ name: "plain", nodes: 32 }, otherLauncher)) {
    table.push(...rowsOf(setup, [await measureCluster(setup, 0, window, WHOLE_INTERVAL)]));
  }
  return {
    title: "A minute with 32 nodes",
    text: `The mean of minutes ${window.from} to ${window.to} in a cluster with two links.`,
    table,
  };
}

function withOtherVersion(setup: Setup, launcher: string | undefined): readonly Setup[] {
  return launcher === undefined ? [setup] : [setup, { ...setup, name: `${setup.name}, other version`, launcher }];
}

function partOf(slot: Slot, index: number, parts: number): Slot {
  const lengthMs = slot.lengthMs / parts;
  return { offsetMs: slot.offsetMs + index * lengthMs, lengthMs };
}

/**
 * corosync's CPU time differs between the nodes, because one of them holds the token of an idle ring. That cancels out
 * if each node has each role once. A restarted exporter would have to warm up again, so each rotation has its own cluster.
 */
async function measureRotations(setup: Setup, window: Window, slot: Slot): Promise<readonly Row[]> {
  const comparisons = Array.from({ length: ROLES }, (_, rotation) =>
    measureCluster(setup, rotation, window, partOf(slot, rotation, ROLES)),
  );
  return rowsOf(setup, await Promise.all(comparisons));
}

function rowsOf(setup: Setup, comparisons: readonly Comparison[]): readonly Row[] {
  const mean = (side: keyof Comparison, cost: keyof Costs) =>
    comparisons.reduce((sum, each) => sum + each[side][cost], 0) / comparisons.length;
  const exporterMs = (side: keyof Comparison) => mean(side, "ownMs") + mean(side, "childrenMs");
  const totalMs = (side: keyof Comparison) => exporterMs(side) + mean(side, "corosyncMs");
  const row = (name: string, side: keyof Comparison): Row => [
    setup.name,
    name,
    totalMs(side),
    totalMs(side) / totalMs("theirs"),
    exporterMs(side),
    mean(side, "corosyncMs"),
    Math.round(mean(side, "wakeUps")),
    mean(side, "requestsPerSecond"),
    mean(side, "scrapeMs"),
    mean(side, "privateMiB"),
    mean(side, "residentMiB"),
  ];
  return [row("ha_cluster_exporter", "theirs"), row("this exporter", "ours")];
}

async function measureCluster(setup: Setup, rotation: number, window: Window, slot: Slot): Promise<Comparison> {
  const { nodes, isSecured = false, hasReceivers = false, launcher } = setup;
  // Clusters that start together would hold up each other's nodes.
  await sleep(2 * slot.offsetMs);
  await using cluster = await startCluster({ nodes, twoRings: nodes > 3, timers: "default" });
  using receivers = hasReceivers ? await startUsualReceivers(cluster) : undefined;
  const access = isSecured ? await secure(cluster) : {};
  const flags = [...(setup.flags ?? []), ...(isSecured ? [SECURED_FLAG] : []), ...(receivers?.flags ?? [])];
  // Under systemd it also reports that it is alive. Nothing has to listen for that work to be done.
  const env = { ...receivers?.env, NOTIFY_SOCKET: "/run/notify" };
  const options = { ...access, env, ...(launcher !== undefined && { launcher }) };

  const nodeWithRole = (role: number) => cluster.node(nodes - ((role + rotation) % ROLES));
  const [theirNode, ourNode, bareNode] = [nodeWithRole(0), nodeWithRole(1), nodeWithRole(2)];
  const theirTarget = await startHaClusterExporter(theirNode, access);
  const ourTarget = await startExporter(ourNode, flags, options);
  const [theirs, ours] = await Promise.all([
    measureNode(theirNode, bareNode, theirTarget, access, window, partOf(slot, 0, 2)),
    measureNode(ourNode, bareNode, ourTarget, access, window, partOf(slot, 1, 2)),
  ]);
  if (receivers?.heartbeats() === 0) throw new Error("No heartbeat has arrived, so the receivers were not in use");
  // The end of this cluster would disturb those that have started later, and are still being measured.
  await sleep(3 * SCRAPE_INTERVAL_MS - 2 * slot.offsetMs);
  return { theirs, ours };
}

async function measureNode(
  node: ClusterNode,
  bareNode: ClusterNode,
  { service, url }: Target,
  access: ExporterOptions,
  { from, to }: Window,
  slot: Slot,
): Promise<Costs> {
  // Requests are counted before the window, because counting them costs corosync CPU time too.
  const [requests] = await Promise.all([
    requestsPerSecond(node, service, from * MINUTE_MS - SCRAPE_INTERVAL_MS),
    scrapeLikePrometheus(url, access, from, slot),
  ]);

  const own = perMinute(() => processMs(service));
  const wakeUps = perMinute(() => countWakeUps(service));
  const children = perMinute(() => childrenMs(service));
  const corosync = perMinute(() => processMs(node.corosync) - processMs(bareNode.corosync));
  const times = await scrapeLikePrometheus(url, access, to - from, slot);
  return {
    ownMs: own(),
    wakeUps: wakeUps(),
    childrenMs: children(),
    corosyncMs: corosync(),
    requestsPerSecond: requests,
    scrapeMs: quantile(times, 0.5),
    privateMiB: privateMiB(service),
    residentMiB: residentMiB(service),
  };
}

/** Returns a function that tells how much `counter` has risen per minute since now. */
function perMinute(counter: () => number): () => number {
  const startMs = performance.now();
  const start = counter();
  return () => ((counter() - start) * MINUTE_MS) / (performance.now() - startMs);
}

/** On one connection. Returns the duration of each scrape in milliseconds. */
async function scrapeLikePrometheus(
  url: string,
  { tls, login }: ExporterOptions,
  minutes: number,
  { offsetMs }: Slot,
): Promise<readonly number[]> {
  const protocol = tls ? https : http;
  const agent = new protocol.Agent({ ...tls, keepAlive: true });
  const auth = login && `${login.username}:${login.password}`;
  const times: number[] = [];
  while (times.length < (minutes * MINUTE_MS) / SCRAPE_INTERVAL_MS) {
    // A timer can end a little early, which must not give the same slot a second scrape.
    await sleep(TIMER_SLACK_MS);
    await sleep(SCRAPE_INTERVAL_MS - ((Date.now() - offsetMs) % SCRAPE_INTERVAL_MS));
    const startMs = performance.now();
    const request = protocol.get(`${url}/metrics`, { agent, auth, headers: { "Accept-Encoding": "gzip" } });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    if (response.statusCode !== 200) throw new Error(`${url} answered ${String(response.statusCode)}`);
    await buffer(response);
    times.push(performance.now() - startMs);
  }
  agent.destroy();
  return times;
}
