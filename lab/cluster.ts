// A real corosync cluster in network namespaces of this host. Ends with this process at the latest.
import { randomBytes } from "node:crypto";
import { appendFile, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { corosyncCommand, corosyncConf, type CorosyncOptions, parseQuorumtool, type QuorumStatus } from "./corosync.ts";
import { type Machine, startMachine } from "./machine.ts";
import { type Cables, type Network, type NetworkName, startNetwork } from "./network.ts";
import { createQdevice, type Qdevice } from "./qdevice.ts";
import { createService, type Service } from "./service.ts";
import { until } from "./until.ts";

const TRAFFIC_SCRIPT = fileURLToPath(new URL("traffic.py", import.meta.url));

export interface ClusterOptions extends CorosyncOptions {
  /** 1 to 32. */
  readonly nodes: number;
  /** Two corosync networks instead of one. */
  readonly twoRings?: boolean;
  /** If false, corosync is not started. */
  readonly start?: boolean;
  /** If true, the caller makes corosync fail on purpose. */
  readonly mayFail?: boolean;
  /** If true, `nodeN` and `nodeN.lab.test` resolve to management addresses on every node. */
  readonly resolveNames?: boolean;
  /** A command that runs corosync, such as `IN_PID_NAMESPACE`. */
  readonly corosyncWrapper?: readonly string[];
  /** How nodes reach the quorum device, default "management". */
  readonly qnetdNetwork?: NetworkName;
}

export interface Cluster extends Network, AsyncDisposable {
  readonly nodes: readonly ClusterNode[];
  /** Finds a node by its ID, from 1, or by its name. */
  readonly node: (idOrName: number | string) => ClusterNode;
  /** The server of the quorum device. */
  readonly qnetd: Service;
  /** Resolves when every node sees all nodes. */
  readonly untilComplete: () => Promise<void>;
  /** Rejects if corosync has failed on any node. */
  readonly end: () => Promise<void>;
}

export interface ClusterNode extends Machine, Cables {
  /** The path of its corosync.conf on this host. */
  readonly configFile: string;
  /** `stop()` follows the order of the units: corosync-qdevice first. */
  readonly corosync: Service;
  readonly qdevice: Qdevice;
  /** Sends 20 messages per second through corosync, once started. Exits with corosync. */
  readonly traffic: Service;
  readonly quorumtool: () => Promise<QuorumStatus>;
  /** Kills everything on it and disconnects it. Its disk is kept. */
  readonly powerOff: () => Promise<void>;
  /** Connects it and starts corosync, as after `powerOff()`. */
  readonly boot: () => Promise<void>;
  /** The same without corosync. */
  readonly bootHost: () => Promise<void>;
}

export async function startCluster(options: ClusterOptions): Promise<Cluster> {
  const { twoRings = false, qdevice = false, start = true } = options;
  const network = await startNetwork(twoRings ? ["ring0", "ring1"] : ["ring0"]);
  const { hub } = network;
  const nodes = await Promise.all(
    Array.from({ length: options.nodes }, (_, index) => createNode(network, index + 1, options)),
  );
  const conf = corosyncConf(
    options,
    nodes.map(({ ringAddresses }) => ringAddresses),
    network.hubAddressIn(options.qnetdNetwork ?? "management"),
  );
  const hosts = nodes.map(({ address, name }) => `${address} ${name}.lab.test ${name}\n`);
  // corosync 2 encrypts by default, and so does corosync since 3.2.0.
  const authkey = randomBytes(256);
  for (const node of nodes) {
    await writeFile(node.configFile, conf);
    await writeFile(node.path("/etc/corosync/authkey"), authkey, { mode: 0o600 });
    if (options.resolveNames === true) {
      await appendFile(node.path("/etc/hosts"), hosts.join(""));
    }
  }
  const qnetd = createService(
    hub,
    ["corosync-qnetd", "-f", "-s", "off"],
    async () => (await hub.run("corosync-qnetd-tool -s")) !== "",
  );

  async function untilComplete(): Promise<void> {
    for (const node of nodes) {
      await until(`${node.name} sees all nodes`, async () => {
        // Includes the vote of the quorum device.
        const { totalVotes, expectedVotes } = await node.quorumtool();
        return totalVotes === expectedVotes;
      });
    }
  }
  async function end(): Promise<void> {
    await Promise.all(nodes.map((node) => node.end()));
    await hub.end();
    const failures = nodes.flatMap(({ corosync }) => corosync.failures);
    if (failures.length > 0 && options.mayFail !== true) throw new Error(failures.join("\n"));
  }
  if (qdevice !== false) {
    await hub.run("mkdir /run/corosync-qnetd");
    await qnetd.start();
  }
  if (start) {
    await Promise.all(nodes.map((node) => node.boot()));
    if (qdevice !== false) await Promise.all(nodes.map(untilQdeviceRegistered));
    await untilComplete();
  }
  return {
    ...network,
    nodes,
    node(idOrName) {
      const node = nodes[Number(idOrName) - 1] ?? nodes.find(({ name }) => name === idOrName);
      if (node !== undefined) return node;
      throw new Error(`Unknown node "${idOrName}": expected node1 to node${nodes.length}, or 1 to ${nodes.length}`);
    },
    qnetd,
    untilComplete,
    end,
    [Symbol.asyncDispose]: end,
  };
}

async function untilQdeviceRegistered(node: ClusterNode): Promise<void> {
  await until(`${node.name} has registered its quorum device`, async () =>
    (await node.quorumtool()).flags.includes("Qdevice"),
  );
}

async function createNode(
  network: Network,
  number: number,
  { nodes, qdevice = false, corosyncWrapper = [] }: ClusterOptions,
): Promise<ClusterNode> {
  const machine = await startMachine(`node${number}`);
  const cables = await network.connect(machine, number);

  async function quorumtool() {
    // Exit code 2 means no quorum.
    const command = "timeout 5 corosync-quorumtool -s || [ $? = 2 ]";
    return parseQuorumtool(await machine.run(command));
  }
  const device = createQdevice(machine, nodes);
  const corosync = createService(
    machine,
    [...corosyncWrapper, ...corosyncCommand()],
    async () => (await quorumtool()).totalVotes > 0,
    "corosync",
    qdevice === false ? undefined : device.stop,
  );
  async function bootHost(): Promise<void> {
    if (corosync.pid !== undefined) throw new Error(`${machine.name} is already on`);
    await machine.reset();
    await cables.heal();
    if (qdevice !== false) device.enable();
  }
  return {
    ...machine,
    ...cables,
    configFile: machine.path("/etc/corosync/corosync.conf"),
    corosync,
    qdevice: device,
    traffic: createService(
      machine,
      ["python3", TRAFFIC_SCRIPT],
      async () => (await machine.run("corosync-cpgtool")).includes("traffic"),
      "traffic",
    ),
    quorumtool,
    async powerOff(): Promise<void> {
      await cables.unplug();
      await machine.powerOff();
    },
    bootHost,
    async boot(): Promise<void> {
      await bootHost();
      await corosync.start();
    },
  };
}
