// A real cluster in one mode, and the things that an administrator does to it.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { corosyncConf, type CorosyncOptions, type QuorumStatus } from "../../../lab/corosync.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { createService, type Service } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import type { Mode } from "./modes.ts";
import { commandIn, sectionOf } from "../../helpers/texts.ts";

export interface Settings extends CorosyncOptions {
  readonly nodes: number;
  /** Hosts that corosync.conf does not list at the start. */
  readonly spareHosts?: number;
  readonly twoRings?: boolean;
  /** How many of the rings corosync uses, default 1. */
  readonly links?: number;
  /** An edit of the finished file. */
  readonly replace?: readonly [string, string] | undefined;
}

export interface Stage extends AsyncDisposable {
  readonly mode: Mode;
  readonly cluster: Cluster;
  /** The first of `listed()`, which has an exporter from the start. */
  readonly first: ClusterNode;
  readonly second: ClusterNode;
  readonly idOf: (node: ClusterNode) => number;
  /** The nodes that corosync.conf lists now, in the order that the seed chose. `Settings.votes` has the same order. */
  readonly listed: () => readonly ClusterNode[];
  readonly settings: () => Settings;
  /** Changes corosync.conf on all hosts. */
  readonly write: (changes: Partial<Settings>) => Promise<void>;
  /** Changes it as the runbook "Change corosync.conf" says. */
  readonly change: (changes: Partial<Settings>) => Promise<void>;
  /** Runs a command on `first` until corosync accepts it, which it does not during a change of members. */
  readonly reload: (command: string) => Promise<void>;
  /** Starts corosync, and corosync-qdevice once the nodes are in a partition of this size. */
  readonly start: (nodes: readonly ClusterNode[], members: number) => Promise<void>;
  readonly stop: (nodes: readonly ClusterNode[]) => Promise<void>;
  readonly startQdevices: (nodes: readonly ClusterNode[]) => Promise<void>;
  readonly stopQdevices: (nodes: readonly ClusterNode[]) => Promise<void>;
  /** Starts an exporter on the node unless one runs. */
  readonly exporterOf: (node: ClusterNode) => Promise<Exporter>;
  readonly status: (node: ClusterNode) => Promise<StatusDocument>;
}

/** A value has settled if it outlasts a read of cmap by the exporter, and the timeouts of the quorum device. */
const SETTLED_MS = 7_000;
/** Each call of corosync-quorumtool costs CPU time that the other clusters need for their tokens. */
const POLL_INTERVAL_MS = 500;

/** @param shuffleIds returns the IDs of so many hosts, in the order in which the row is to use them */
export async function startStage(
  mode: Mode,
  shuffleIds: (count: number) => readonly number[],
  initial: Partial<Settings> = {},
): Promise<Stage> {
  const { spareHosts = 0, twoRings = false } = initial;
  // Some rows make corosync exit with an error, as it does when it refuses its configuration.
  const options = { twoRings, start: false, resolveNames: true, mayFail: true };
  const cluster = await startCluster({ nodes: mode.nodes + spareHosts, ...options });
  const hosts = shuffleIds(cluster.nodes.length).map(cluster.node);
  const [first = assert.fail(), second = assert.fail()] = hosts;
  const idOf = (node: ClusterNode) => cluster.nodes.indexOf(node) + 1;
  const exporters = new Map<ClusterNode, Exporter>();
  const qdevices = new Map<ClusterNode, Service>();
  let settings: Settings = { ...mode, ...initial };
  let version = 0;
  const listed = () => hosts.slice(0, settings.nodes);

  async function write(changes: Partial<Settings>): Promise<void> {
    settings = { ...settings, ...changes };
    version += 1;
    const { links = 1, replace: [from, to] = ["", ""], totem } = settings;
    const byId = cluster.nodes.filter((node) => listed().includes(node));
    const votes = byId.map((node) => settings.votes?.[hosts.indexOf(node)] ?? 1);
    const addresses = byId.map(({ ringAddresses }) => ringAddresses.slice(0, links));
    const versioned = { ...settings, votes, totem: { ...totem, config_version: version } };
    const conf = corosyncConf(versioned, addresses, cluster.hubAddress)
      // The lab numbers the nodes without a gap, but any host can be the one that is not listed.
      .replace(/(?<=nodeid: |name: node)\d+/g, (position) => String(idOf(byId[Number(position) - 1] ?? assert.fail())))
      .replace(from, to);
    for (const { configFile } of cluster.nodes) await writeFile(configFile, conf);
  }

  async function reload(command: string): Promise<void> {
    await until(command, async () => (await first.run(command)).includes("Done"));
  }

  async function startQdevices(nodes: readonly ClusterNode[]): Promise<void> {
    for (const node of nodes) {
      const isRegistered = async () => (await node.quorumtool()).flags.includes("Qdevice");
      const qdevice = createService(node, ["corosync-qdevice", "-f"], isRegistered);
      qdevices.set(node, qdevice);
      await qdevice.start();
    }
  }

  async function stopQdevices(nodes: readonly ClusterNode[]): Promise<void> {
    for (const qdevice of nodes.map((node) => qdevices.get(node))) if (qdevice?.pid !== undefined) await qdevice.stop();
  }

  async function start(nodes: readonly ClusterNode[], members: number): Promise<void> {
    await Promise.all(nodes.map((node) => node.corosync.start()));
    for (const node of nodes) await untilMembers(node, members);
    if (settings.qdevice) await startQdevices(nodes);
  }

  async function exporterOf(node: ClusterNode): Promise<Exporter> {
    const known = exporters.get(node);
    if (known?.service.pid !== undefined) return known;
    const exporter = await startExporter(node);
    exporters.set(node, exporter);
    await untilConfigured(exporter);
    return exporter;
  }

  const stage: Stage = {
    mode,
    cluster,
    first,
    second,
    idOf,
    listed,
    settings: () => settings,
    write,
    reload,
    async change(changes) {
      // The steps for Proxmox VE come first, and do not apply to the lab.
      const steps = sectionOf("runbooks/CorosyncConfigMismatch.md", "Change corosync.conf").replace(
        /^.*Elsewhere:/s,
        "",
      );
      await write(changes);
      await first.run(commandIn(steps, "corosync -t"));
      await reload(commandIn(steps, "corosync-cfgtool"));
    },
    start,
    async stop(nodes) {
      for (const node of nodes) {
        await stopQdevices([node]);
        await node.corosync.stop();
      }
    },
    startQdevices,
    stopQdevices,
    exporterOf,
    status: async (node) => (await (await (await exporterOf(node)).get("/api/v1/status")).json()) as StatusDocument,
    [Symbol.asyncDispose]: cluster.end,
  };
  try {
    await write({});
    await cluster.hub.run("mkdir /run/corosync-qnetd");
    await cluster.qnetd.start();
    await start(listed(), settings.nodes);
    await untilComplete(stage);
    await exporterOf(first);
  } catch (error) {
    await cluster.end();
    throw error;
  }
  return stage;
}

export function untilMembers(node: ClusterNode, count: number): Promise<QuorumStatus> {
  return untilCorosync(node, `${count} members`, ({ members }) => members.length === count);
}

export function untilCorosync(
  node: ClusterNode,
  what: string,
  holds: (status: QuorumStatus) => boolean,
): Promise<QuorumStatus> {
  return until(`${node.name}: ${what}`, async () => {
    const status = await node.quorumtool();
    if (holds(status)) return status;
    await sleep(POLL_INTERVAL_MS);
    throw new Error(JSON.stringify(status));
  });
}

/** Resolves when all listed nodes are members with quorum, and a configured quorum device votes for each of them. */
export async function untilComplete({ listed, settings }: Stage): Promise<void> {
  const isVoting = ({ qdevice }: QuorumStatus["members"][number]) => qdevice?.startsWith("A,V") === true;
  for (const node of listed()) {
    await untilCorosync(
      node,
      "the cluster is complete",
      ({ quorate, members }) =>
        quorate && members.length === listed().length && (!settings().qdevice || members.every(isVoting)),
    );
  }
}

/** Resolves with a value once it has stopped changing. Only that can show that something does not happen. */
export function settled<Value>(what: string, read: () => Promise<Value>): Promise<Value> {
  let last: { readonly value: Value; readonly sinceMs: number } | undefined;
  return until(`${what} has settled`, async () => {
    const value = await read();
    if (last === undefined || !isDeepStrictEqual(value, last.value)) last = { value, sinceMs: performance.now() };
    if (performance.now() - last.sinceMs >= SETTLED_MS) return last;
    await sleep(SETTLED_MS / 4);
    return false;
  }).then(({ value }) => value);
}

/** How often corosync has logged a loss of quorum on this node. */
export async function quorumLossesOf(node: ClusterNode): Promise<number> {
  return Number(await node.run("grep -c 'non-primary component' /var/log/corosync/corosync.log || true"));
}
