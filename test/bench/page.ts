// How long the first page takes, and how much memory, in the worst ordinary case.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { hashSync } from "bcryptjs";
import { type Authority, createAuthority } from "../../lab/certificates.ts";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { corosyncConf } from "../../lab/corosync.ts";
import { type Exporter, startExporter, untilConfigured } from "../../lab/exporter.ts";
import type { LaunchOptions } from "../../lab/launcher.ts";
import { startNameServer } from "../../lab/name-server.ts";
import type { NetworkName } from "../../lab/network.ts";
import { createService } from "../../lab/service.ts";
import { until } from "../../lab/until.ts";
import type { StatusDocument } from "../../src/api/status.ts";
import { MAX_JOURNAL_EVENTS } from "../../src/journal/size.ts";
import { absence, recorded } from "../helpers/journals.ts";
import { privateMiB, quantile, type Row, type Section } from "./measure.ts";
import type { MockPeers } from "./mock-peers.ts";

const NODES = 32;
const RUNS = 3;
const RECEIVERS = ["phone.test", "chat.test", "pager.test"];
const NETWORKS: readonly NetworkName[] = ["ring0", "ring1", "management"];
const FOLDER = "/etc/votequorum-exporter";
const SYSTEM_AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt";
/** By then the exporter has done what it does after a start. */
const SETTLE_MS = 7_000;
/** Longer than corosync takes to notice the failure, plus the timeout of a request. */
const GIVE_UP_MS = 16_000;

const nodeIds = Array.from({ length: NODES }, (_, index) => index + 1);
const login = { username: "prometheus", password: "s3cret" };

interface Situation {
  readonly name: string;
  readonly isNameServerDead?: boolean;
  /** Whether the failure comes as soon as the exporter has read corosync's configuration. */
  readonly hasJustStarted?: boolean;
  /** Whether the certificates of the nodes lack their addresses, as those of the manual do. */
  readonly hasNamesOnly?: boolean;
}

const situations: readonly Situation[] = [
  { name: "ordinary" },
  { name: "dead name server", isNameServerDead: true },
  { name: "just after a start", hasJustStarted: true },
  { name: "certificates for names only", hasNamesOnly: true },
];

interface Run {
  /** Until the last receiver has the page. Infinity if one never gets it. */
  readonly delayMs: number;
  readonly beforeMiB: number;
  readonly peakMiB: number;
}

interface Receivers extends Disposable {
  readonly urls: readonly string[];
  /** When each got its first page, by host. */
  readonly pagedMs: ReadonlyMap<unknown, number>;
}

/** @param otherLauncher the start.sh of another version, to be measured as well */
export async function measurePage(otherLauncher?: string): Promise<Section> {
  const rows = await measureVersion("this exporter", {});
  const others = otherLauncher === undefined ? [] : await measureVersion("other version", { launcher: otherLauncher });
  return {
    title: "A page in the worst ordinary case",
    text: `A node loses quorum because another one loses power. The time runs from corosync's decision until ${RECEIVERS.length} HTTPS receivers have the urgent message, in ${RUNS} runs. One second of it is spent asking the dead node whether it has already sent that message. The cluster has ${NODES} nodes with TLS and a password, all but two of them simulated.`,
    details:
      "It has two links, the journal is full, and the message is the first since the start. Receivers have names, and all certificates are checked against the system's authorities. The node that dies holds most of the votes. One process plays the simulated exporters, and causes realistic load by querying the measured exporter whenever it is queried.",
    table: [
      ["", "situation", "median, ms", "longest, ms", "private memory before, MiB", "peak private MiB"],
      ...rows,
      ...others,
    ],
  };
}

async function measureVersion(name: string, launch: LaunchOptions): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const situation of situations) {
    const runs: Run[] = [];
    while (runs.length < RUNS) runs.push(await measureRun(launch, situation));
    const delaysMs = runs.map(({ delayMs }) => delayMs);
    rows.push([
      name,
      situation.name,
      ...[quantile(delaysMs, 0.5), quantile(delaysMs, 1)].map((ms) => (ms === Infinity ? "no page" : ms)),
      Math.max(...runs.map(({ beforeMiB }) => beforeMiB)),
      Math.max(...runs.map(({ peakMiB }) => peakMiB)),
    ]);
  }
  return rows;
}

async function measureRun(
  launch: LaunchOptions,
  { isNameServerDead = false, hasJustStarted = false, hasNamesOnly = false }: Situation,
): Promise<Run> {
  await using cluster = await startCluster({ nodes: 2, twoRings: true, start: false });
  using nameServer = await startNameServer(cluster);
  for (const name of RECEIVERS) nameServer.records.set(name, cluster.hostAddress);
  await bootWithLongNodeList(cluster);
  const authority = await createAuthority();
  using receivers = await startReceivers(cluster, authority);
  const exporter = await startExporters(cluster, authority, receivers, launch, hasNamesOnly);
  const { service, get } = exporter;
  if (hasJustStarted) {
    await service.stop();
    await service.start();
    await untilConfigured(exporter);
  } else await sleep(SETTLE_MS);

  const beforeMiB = privateMiB(service);
  let peakMiB = beforeMiB;
  nameServer.setSilent(isNameServerDead);
  await cluster.node(2).powerOff();
  const giveUpMs = Date.now() + GIVE_UP_MS;
  const areAllPaged = () => receivers.pagedMs.size === RECEIVERS.length;
  while (!areAllPaged() && Date.now() < giveUpMs) {
    await sleep(20);
    peakMiB = Math.max(peakMiB, privateMiB(service));
  }
  const pagedMs = areAllPaged() ? Math.max(...receivers.pagedMs.values()) : Infinity;
  // An exporter that has fallen behind with the questions of its peers answers late.
  const response = await until("the status", () => get("/api/v1/status"));
  const { counters } = (await response.json()) as StatusDocument;
  if (!counters?.lastQuorumLoss) throw new Error("node1 has not lost quorum");
  return { delayMs: pagedMs - Date.parse(counters.lastQuorumLoss), beforeMiB, peakMiB };
}

function addressOf(cluster: Cluster, network: NetworkName, nodeId: number): string {
  return cluster.hubAddressIn(network).replace(/\d+$/, String(nodeId));
}

/** The hub gets the addresses of the nodes that do not exist. */
async function bootWithLongNodeList(cluster: Cluster): Promise<void> {
  const commands = nodeIds
    .slice(cluster.nodes.length)
    .flatMap((nodeId) =>
      NETWORKS.map((network) => `ip addr add ${addressOf(cluster, network, nodeId)}/24 dev ${network}`),
    );
  await cluster.hub.run(commands.join("\n"));
  const conf = corosyncConf(
    { votes: [1, 2 * NODES] },
    nodeIds.map((nodeId) => cluster.rings.map((ring) => addressOf(cluster, ring, nodeId))),
    cluster.hubAddress,
  );
  const hosts = nodeIds.map((nodeId) => `${addressOf(cluster, "management", nodeId)} node${nodeId}\n`);
  for (const node of cluster.nodes) {
    await node.writeFile("/etc/corosync/corosync.conf", conf);
    await node.writeFile("/etc/hosts", hosts.join(""));
    await node.boot();
  }
  await until("node1 has quorum", async () => (await cluster.node(1).quorumtool()).quorate);
}

async function startReceivers({ hostAddress }: Cluster, { issue }: Authority): Promise<Receivers> {
  const pagedMs = new Map<unknown, number>();
  const keyPair = await issue(
    "receivers",
    RECEIVERS.map((name) => `DNS:${name}`),
  );
  const server = createServer(keyPair, ({ headers }, response) => {
    if (headers["priority"] === "5" && !pagedMs.has(headers.host)) pagedMs.set(headers.host, Date.now());
    response.end();
  });
  await once(server.listen(0, hostAddress), "listening");
  const { port } = server.address() as AddressInfo;
  return {
    urls: RECEIVERS.map((name) => `ntfy+https://${name}:${port}/topic`),
    pagedMs,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

/** Resolves with the real one, on node 1. */
async function startExporters(
  cluster: Cluster,
  { ca, issue }: Authority,
  { urls }: Receivers,
  launch: LaunchOptions,
  hasNamesOnly: boolean,
): Promise<Exporter> {
  // The lab reaches the exporter at its address in the management network, which peers know only by name.
  const certified: readonly NetworkName[] = hasNamesOnly ? ["management"] : NETWORKS;
  const altNames = nodeIds.flatMap((nodeId) => [
    `DNS:node${nodeId}`,
    ...certified.map((network) => `IP:${addressOf(cluster, network, nodeId)}`),
  ]);
  const keyPair = await issue("nodes", altNames);
  const users = { [login.username]: hashSync(login.password, 10) };
  const web = { tls_server_config: keyPair, basic_auth_users: users };
  const node = cluster.node(1);
  await node.writeFile(`${FOLDER}/web.yml`, JSON.stringify(web));
  await node.writeFile(`${FOLDER}/client.yml`, JSON.stringify({ basic_auth: login }));
  await node.writeFile(`${FOLDER}/ca.pem`, readFileSync(SYSTEM_AUTHORITIES, "utf8") + ca);
  await node.writeFile("/var/lib/corosync/journal.jsonl", fullJournal());
  const flags = [`--web.config.file=${FOLDER}/web.yml`, ...urls.map((url) => `--notify.url=${url}`)];
  const env = { SSL_CERT_FILE: `${FOLDER}/ca.pem`, NODE_EXTRA_CA_CERTS: "" };
  const exporter = await startExporter(node, flags, { ...launch, env, tls: { ca }, login });
  await untilConfigured(exporter);
  const auth = `${login.username}:${login.password}`;
  await startMockPeers(cluster, { ...keyPair, ca, url: exporter.url, auth });
  return exporter;
}

async function startMockPeers({ hub }: Cluster, peers: MockPeers): Promise<void> {
  const file = "/run/peers.json";
  await hub.writeFile(file, JSON.stringify(peers));
  await createService(
    hub,
    [process.execPath, "--import=tsx", "test/bench/mock-peers.ts", file],
    async () => (await hub.run("ss -Hltn sport 10064")) !== "",
  ).start();
}

/** One node after the other was away for a minute. Each absence has four events. */
function fullJournal(): string {
  const absences = Array.from({ length: MAX_JOURNAL_EVENTS / 4 }, (_, index) =>
    absence(180 * index, `node${2 + (index % (NODES - 1))}`),
  );
  const entries = recorded(absences.flat()).map((event) => ({ events: [event] }));
  return [{ journal: "votequorum-exporter" }, ...entries].map((line) => JSON.stringify(line)).join("\n");
}
