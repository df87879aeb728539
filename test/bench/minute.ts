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
import { secure, SECURED_FLAG } from "../alerting/messages/secure.ts";
import {
  childrenMs,
  countWakeUps,
  mainThreadMs,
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

interface Setup {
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
const SCRAPES = 6;
const WARM_UP_SCRAPES = 30;
/** Four complete reads of the links of a large cluster. */
const WARM_UP_MS = 80_000;
const UNWATCHED_MS = 30_000;
const MINUTE_MS = 60_000;

const HEAD = [
  "nodes",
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

/** @param otherLauncher the start.sh of another version, to be measured as well */
export async function measureMinute(otherLauncher?: string): Promise<Section> {
  const contenders = contendersWith(otherLauncher);
  const small = await Promise.all([
    measureCluster({ nodes: 3 }, contenders),
    measureCluster({ nodes: 3, hasReceivers: true }, contenders),
  ]);
  const large = await measureCluster({ nodes: 32 }, contenders);
  return {
    title: "A minute",
    text: "CPU time in a quiet minute, with default timeouts and a scrape every 15 s. 600 ms are 1% of a core. 3 nodes have one link, 32 have two. The receivers are ntfy and a heartbeat over HTTPS, and an Alertmanager. Each exporter runs on a node of its own, and is measured with all its threads and child processes for 90 s after a warm-up. corosync's time is what its main thread uses more than without the exporter, or 0 if that is lost in the noise. Requests count on lasting connections only. Private memory belongs to the process alone. Resident memory, which `top` shows, also counts the code of Node.js, which all Node.js processes of a host share.",
    table: [HEAD, ...small.flat(), ...large],
  };
}

export async function measureSecuredMinute(otherLauncher?: string): Promise<Section> {
  return {
    title: "A minute with TLS",
    text: "That minute with TLS and a password for all exporters.",
    table: [HEAD, ...(await measureCluster({ nodes: 3, isSecured: true }, contendersWith(otherLauncher)))],
  };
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
  { nodes, isSecured = false, hasReceivers = false }: Setup,
  contenders: readonly Contender[],
): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodes, twoRings: nodes > 3, timers: "default" });
  using receivers = hasReceivers ? await startUsualReceivers(cluster) : undefined;
  const access = { ...(isSecured && (await secure(cluster))), env: receivers?.env ?? {} };
  const flags = [...(isSecured ? [SECURED_FLAG] : []), ...(receivers?.flags ?? [])];
  const measured = await Promise.all(
    contenders.map(async ({ name, start }, index) => {
      // Node 1 last, because it is the one that holds the token of an idle ring.
      const node = cluster.node(nodes - index);
      const offsetMs = (index * SCRAPE_INTERVAL_MS) / contenders.length;
      const costs = await measureNode(node, await start(node, access, flags), access, offsetMs);
      const totalMs = costs.ownMs + costs.childrenMs + costs.corosyncMs;
      return { name, totalMs, ...costs };
    }),
  );
  if (receivers?.heartbeats() === 0) throw new Error("No heartbeat has arrived, so the receivers were not in use");
  return measured.map((each) => [
    hasReceivers ? `${nodes}, receivers` : nodes,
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

/**
 * Ends the target.
 * @param offsetMs keeps its scrapes apart from those of the others
 */
async function measureNode(
  node: ClusterNode,
  { service, url }: Target,
  access: ExporterOptions,
  offsetMs: number,
): Promise<Costs> {
  // Meanwhile V8 compiles the code, and the alerts come to rest. Counting requests costs corosync CPU time too.
  await scrapeLikePrometheus(url, access, WARM_UP_SCRAPES, 500);
  const requests = await requestsPerSecond(node, service, WARM_UP_MS);
  await sleep(offsetMs);

  const own = perMinute(() => processMs(service));
  const wakeUps = perMinute(() => countWakeUps(service));
  const children = perMinute(() => childrenMs(service));
  const watched = perMinute(() => mainThreadMs(node.corosync));
  const times = await scrapeLikePrometheus(url, access, SCRAPES, SCRAPE_INTERVAL_MS);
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

  const unwatched = perMinute(() => mainThreadMs(node.corosync));
  await sleep(UNWATCHED_MS);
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
  count: number,
  intervalMs: number,
): Promise<readonly number[]> {
  const protocol = tls ? https : http;
  const agent = new protocol.Agent({ ...tls, keepAlive: true });
  const auth = login && `${login.username}:${login.password}`;
  const times: number[] = [];
  while (times.length < count) {
    const interval = sleep(intervalMs);
    const startMs = performance.now();
    const request = protocol.get(`${url}/metrics`, { agent, auth, headers: { "Accept-Encoding": "gzip" } });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    if (response.statusCode !== 200) throw new Error(`${url} answered ${String(response.statusCode)}`);
    await buffer(response);
    times.push(performance.now() - startMs);
    await interval;
  }
  agent.destroy();
  return times;
}
