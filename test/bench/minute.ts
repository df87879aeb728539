// What monitoring a node costs in a minute, in the exporter and in corosync, beside Debian's ha_cluster_exporter.
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { type ExporterOptions, startExporter } from "../../lab/exporter.ts";
import type { LaunchOptions } from "../../lab/launcher.ts";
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

interface Contender {
  readonly name: string;
  readonly start: (node: ClusterNode, access: ExporterOptions, flags: readonly string[]) => Promise<Target>;
}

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
}

/** Times are in milliseconds a minute. */
interface Costs {
  readonly ownMs: number;
  readonly childrenMs: number;
  readonly corosyncMs: number;
  readonly wakeUps: number;
  readonly requestsPerSecond: number;
  readonly scrapeMs: number;
  readonly privateMiB: number;
  readonly residentMiB: number;
}

const SCRAPE_INTERVAL_MS = 15_000;
/** corosync is measured without its exporter for this share of the window. */
const UNWATCHED_SHARE = 0.2;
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
export async function measureSmallClusters(options: MinuteOptions): Promise<Section> {
  const { from, to } = options.window;
  const setups = [
    { name: "plain", nodes: 3 },
    { name: "receivers", nodes: 3, hasReceivers: true },
    { name: "TLS", nodes: 3, isSecured: true },
  ];
  return {
    title: "A minute",
    text: `The total is the CPU time of a quiet minute in the exporter and its child processes, plus what they cause in corosync; 600 ms are 1% of a core. It is the mean of minutes ${from} to ${to} after the start, with 3 nodes, default timeouts and a scrape every 15 s. The receivers are ntfy, a heartbeat and an Alertmanager. Resident memory, which \`top\` shows, includes the shared code of Node.js. The ratios depend on the processor.\n\n\`--no-collector.cmap\` keeps quorum, votes, their counters and the pages about them. It gives up the metrics and findings about links and the token, the [early warnings](../alerting/alerts.md#early-warnings), and the detection of a lost token. So the exporter cannot tell a node that failed from one that was stopped, and reports it only after 10 minutes.`,
    details:
      "The three clusters have one link and run side by side. Each exporter has a node of its own, and no two are scraped at once. ntfy and the heartbeat use HTTPS. With TLS, all exporters also have a password. corosync's time is what all its threads use more than after the exporter has ended, or 0 if that is lost in the noise. Requests count on lasting connections only.",
    table: await measureSideBySide(setups, options),
  };
}

/** It runs alone, because 32 daemons of corosync would disturb the measurement of other clusters. */
export async function measureLargeCluster(options: MinuteOptions): Promise<Section> {
  const { from, to } = options.window;
  return {
    title: "A minute with 32 nodes",
    text: `The mean of minutes ${from} to ${to} in a cluster with two links.`,
    table: await measureSideBySide([{ name: "plain", nodes: 32 }], options),
  };
}

async function measureSideBySide(setups: readonly Setup[], options: MinuteOptions): Promise<readonly Row[]> {
  const whole = { offsetMs: 0, lengthMs: SCRAPE_INTERVAL_MS };
  const rows = await Promise.all(
    setups.map((setup, index) => measureCluster(setup, options, partOf(whole, index, setups.length))),
  );
  return [HEAD, ...rows.flat()];
}

function partOf(slot: Slot, index: number, parts: number): Slot {
  const lengthMs = slot.lengthMs / parts;
  return { offsetMs: slot.offsetMs + index * lengthMs, lengthMs };
}

function contendersWith(launcher: string | undefined): readonly Contender[] {
  return [
    { name: "ha_cluster_exporter", start: startHaClusterExporter },
    exporter("this exporter", {}),
    // Each contender needs a node, and the small cluster has three.
    launcher === undefined
      ? exporter("`--no-collector.cmap`", {}, ["--no-collector.cmap"])
      : exporter("other version", { launcher }),
  ];
}

function exporter(name: string, options: LaunchOptions, ownFlags: readonly string[] = []): Contender {
  // Under systemd it also reports that it is alive. Nothing has to listen for that work to be done.
  const env = { NOTIFY_SOCKET: "/run/notify" };
  return {
    name,
    start: (node, access, flags) =>
      startExporter(node, [...ownFlags, ...flags], { ...options, ...access, env: { ...access.env, ...env } }),
  };
}

/** Totals are relative to the first contender. */
async function measureCluster(
  { name: setupName, nodes, isSecured = false, hasReceivers = false }: Setup,
  { window, otherLauncher }: MinuteOptions,
  slot: Slot,
): Promise<readonly Row[]> {
  const contenders = contendersWith(otherLauncher);
  await using cluster = await startCluster({ nodes, twoRings: nodes > 3, timers: "default" });
  using receivers = hasReceivers ? await startUsualReceivers(cluster) : undefined;
  const access = { ...(isSecured && (await secure(cluster))), env: receivers?.env ?? {} };
  const flags = [...(isSecured ? [SECURED_FLAG] : []), ...(receivers?.flags ?? [])];
  const measured = await Promise.all(
    contenders.map(async ({ name, start }, index) => {
      // Node 1 last, because it is the one that holds the token of an idle ring.
      const node = cluster.node(nodes - index);
      const target = await start(node, access, flags);
      const costs = await measureNode(node, target, access, window, partOf(slot, index, contenders.length));
      const totalMs = costs.ownMs + costs.childrenMs + costs.corosyncMs;
      return { name, totalMs, ...costs };
    }),
  );
  if (receivers?.heartbeats() === 0) throw new Error("No heartbeat has arrived, so the receivers were not in use");
  return measured.map((each) => [
    setupName,
    each.name,
    each.totalMs,
    each.totalMs / (measured[0]?.totalMs ?? NaN),
    each.ownMs + each.childrenMs,
    each.corosyncMs,
    Math.round(each.wakeUps),
    each.requestsPerSecond,
    each.scrapeMs,
    each.privateMiB,
    each.residentMiB,
  ]);
}

/** Ends the target. */
async function measureNode(
  node: ClusterNode,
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
  const watched = perMinute(() => processMs(node.corosync));
  const times = await scrapeLikePrometheus(url, access, to - from, slot);
  const watchedMs = watched();
  const costs = {
    ownMs: own(),
    wakeUps: wakeUps(),
    childrenMs: children(),
    requestsPerSecond: requests,
    scrapeMs: quantile(times, 0.5),
    privateMiB: privateMiB(service),
    residentMiB: residentMiB(service),
  };
  await service.stop();

  const unwatched = perMinute(() => processMs(node.corosync));
  await sleep(UNWATCHED_SHARE * (to - from) * MINUTE_MS);
  // corosync's own time varies by more than a few requests cost, and no exporter saves it any.
  return { ...costs, corosyncMs: Math.max(0, watchedMs - unwatched()) };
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
