// The exporter on a cluster node.
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { connect } from "node:net";
import { Readable } from "node:stream";
import type { Cluster, ClusterNode } from "./cluster.ts";
import { launchCommand, type LaunchOptions } from "./launcher.ts";
import { BOOT_ID } from "./machine.ts";
import { parseSamples, type Scrape } from "./samples.ts";
import { createService, type Service } from "./service.ts";
import { until } from "./until.ts";

/** On the disk of the node, so that it survives `powerOff()`. */
export const JOURNAL = "/var/lib/corosync/journal.jsonl";

/** Port, address, TLS and login say how the lab reaches the exporter. Its flags have to match. */
export interface ExporterOptions extends LaunchOptions {
  /** "port": it counts as started when it accepts a connection, whatever TLS and login it has. */
  readonly waitFor?: "answer" | "port";
  readonly port?: number;
  /** Default: the node's address in the management network. */
  readonly address?: string;
  readonly tls?: Pick<https.RequestOptions, "ca" | "cert" | "key" | "servername">;
  readonly login?: { readonly username: string; readonly password: string };
}

export interface Exporter {
  readonly service: Service;
  /** Without a trailing slash. */
  readonly url: string;
  readonly get: (path: string) => Promise<Response>;
  readonly scrape: () => Promise<Scrape>;
  /** Resolves with the first scrape that matches. */
  readonly shows: (what: string, isShown: (scrape: Scrape) => boolean) => Promise<Scrape>;
}

/** Resolves when it answers. Ends with its node. */
export async function startExporter(
  node: ClusterNode,
  flags: readonly string[] = [],
  options: ExporterOptions = {},
): Promise<Exporter> {
  const { address = node.address, port = 10064, tls } = options;
  const url = `${tls === undefined ? "http" : "https"}://${address}:${port}`;
  const get = (path: string) => request(`${url}${path}`, options);

  const service = createService(
    node,
    [...launchCommand(options), `--journal.path=${JOURNAL}`, ...flags],
    async () => (options.waitFor === "port" ? accepts(address, port) : (await get("/-/healthy")).ok),
    "votequorum-exporter",
  );
  async function scrape(): Promise<Scrape> {
    const response = await get("/metrics");
    const text = await response.text();
    if (response.ok) return parseSamples(text);
    throw new Error(`${url}/metrics answered ${response.status}: ${text}`);
  }
  await service.start();
  return {
    service,
    url,
    get,
    scrape,
    shows: (what, isShown) =>
      until(`${url} shows ${what}`, async () => {
        const found = await scrape();
        return isShown(found) && found;
      }),
  };
}

/** One per node, in the same order. */
export async function startExporters(
  { nodes }: Cluster,
  flags: readonly string[] = [],
  options: ExporterOptions = {},
): Promise<readonly Exporter[]> {
  return Promise.all(nodes.map((node) => startExporter(node, flags, options)));
}

/** An exporter shows quorum before it has read names and settings from cmap. */
export async function untilConfigured({ shows }: Exporter): Promise<void> {
  await shows("the configuration", (scrape) => scrape.value("corosync_config_hash") !== undefined);
}

/** An exporter reads its journal and cmap in either order. Until it has the journal, it shows no counters or past events. */
export function untilJournalIsRead({ shows }: Exporter): Promise<Scrape> {
  return shows("its counters", ({ all }) => all("votequorum_quorum_changes_total").length > 0);
}

/** An exporter answers before its first write to the journal, without which the next one cannot know of a reset. */
export async function untilBootIsRecorded(node: ClusterNode, journal = JOURNAL): Promise<void> {
  await until(`the journal of ${node.name} has its boot ID`, () => node.run(`grep -Ff ${BOOT_ID} ${journal}`));
}

async function accepts(host: string, port: number): Promise<true> {
  const socket = connect({ host, port, signal: AbortSignal.timeout(10_000) });
  await once(socket, "connect");
  socket.destroy();
  return true;
}

/** Like `fetch()`, which accepts no certificates. */
export async function request(url: string, { tls, login }: ExporterOptions): Promise<Response> {
  const options = {
    ...tls,
    auth: login && `${login.username}:${login.password}`,
    // A kept connection would outlive a node that is powered off.
    agent: false,
    signal: AbortSignal.timeout(10_000),
  };
  const client = tls === undefined ? http : https;
  const response = await new Promise<http.IncomingMessage>((resolve, reject) =>
    client.get(url, options, resolve).on("error", reject),
  );
  return new Response(Readable.toWeb(response), {
    status: Number(response.statusCode),
    headers: Object.entries(response.headers).map(([name, value]) => [name, String(value)]),
  });
}
