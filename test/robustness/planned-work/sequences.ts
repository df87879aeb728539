// Random sequences of what administrators do to a real cluster. Whenever the cluster has settled, the counter of each
// node must have followed the expected votes that corosync-quorumtool shows there: once for a difference, else not at all.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import fc from "fast-check";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { AS_IN_IMAGE, IN_PID_NAMESPACE } from "../../../lab/container.ts";
import { corosyncConf, type QuorumStatus } from "../../../lab/corosync.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import { createService, type Service } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { draw } from "../chains/random-fault.ts";

const FEWEST_NODES = 2;
const MOST_NODES = 5;
const STEPS = 6;

const WORKS = ["restart", "reboot", "cold start", "reload", "force", "add node", "remove node", "device"] as const;
const STOPPED = ["nothing", "node", "exporter", "cluster"] as const;

interface Step {
  /** "device" adds a quorum device, or removes the one that is there. */
  readonly work: (typeof WORKS)[number];
  /** What is stopped during the work. */
  readonly stopped: (typeof STOPPED)[number];
  /** Selects the node on which the work is done, and the one on which something is stopped. */
  readonly choices: readonly [number, number];
}

export interface Sequence {
  readonly size: number;
  readonly hasDevice: boolean;
  readonly isInContainers: boolean;
  readonly steps: readonly Step[];
}

interface Host {
  readonly node: ClusterNode;
  readonly exporter: Exporter;
  readonly device: Service;
  /** The values that its counter must have. */
  readonly changes: { up: number; down: number };
  /** The expected votes when the counter was last checked. */
  checkedVotes?: number;
  /** Whether its corosync was started since then, and nobody has forced its votes. */
  isNew: boolean;
}

interface Stage {
  readonly cluster: Cluster;
  readonly launch: LaunchOptions;
  /** All that were ever in the cluster. The first `size` are in it now. */
  readonly hosts: Host[];
  size: number;
  hasDevice: boolean;
}

export function randomSequence(seed: number): Sequence {
  const step = fc.record({
    work: fc.constantFrom(...WORKS),
    stopped: fc.constantFrom(...STOPPED),
    choices: fc.tuple(fc.nat(59), fc.nat(59)),
  });
  // Consecutive seeds go through all sizes, with and without a device.
  const sizes = MOST_NODES - FEWEST_NODES + 1;
  return {
    size: FEWEST_NODES + (seed % sizes),
    hasDevice: Math.floor(seed / sizes) % 2 === 1,
    isInContainers: seed % 3 === 0,
    steps: draw(step, seed, STEPS),
  };
}

export function describeSequence({ size, hasDevice, isInContainers, steps }: Sequence): string {
  const works = steps.map(({ work, stopped }) => (stopped === "nothing" ? work : `${work} (${stopped} stopped)`));
  return `${size} nodes${hasDevice ? " and a device" : ""}${isInContainers ? " in containers" : ""}: ${works.join(", ")}`;
}

export async function playSequence(sequence: Sequence, options: LaunchOptions): Promise<void> {
  const { size, hasDevice, isInContainers, steps } = sequence;
  const corosyncWrapper = isInContainers ? IN_PID_NAMESPACE : [];
  await using cluster = await startCluster({ nodes: MOST_NODES, start: false, corosyncWrapper });
  await cluster.hub.run("mkdir /run/corosync-qnetd");
  await cluster.qnetd.start();
  const launch = { ...options, wrapper: isInContainers ? AS_IN_IMAGE : [] };
  const stage: Stage = { cluster, launch, hosts: [], size, hasDevice };
  await applyConf(stage);
  await startWhatIsStopped(stage);

  for (const [index, step] of steps.entries()) {
    try {
      await stopForWork(stage, step);
      await doWork(stage, step);
      await startWhatIsStopped(stage);
    } catch (error) {
      throw new Error(`Step ${index + 1} failed: ${JSON.stringify(step)}`, { cause: error });
    }
  }
}

async function stopForWork(stage: Stage, { stopped, choices: [, choice] }: Step): Promise<void> {
  const host = choose(listedHosts(stage), choice);
  if (stopped === "exporter") await host.exporter.service.stop();
  if (stopped === "node") await shutDown(host);
  if (stopped === "cluster") await Promise.all(runningHosts(stage).map(stopCorosync));
  await check(stage);
}

async function doWork(stage: Stage, { work, choices: [choice] }: Step): Promise<void> {
  const running = runningHosts(stage);
  const host = choose(running.length > 0 ? running : listedHosts(stage), choice);
  switch (work) {
    case "restart":
      await stopCorosync(host);
      break;
    case "reboot":
      await shutDown(host);
      break;
    case "cold start":
      await Promise.all(listedHosts(stage).map(shutDown));
      break;
    case "reload":
      await applyConf(stage);
      break;
    case "force":
      await forceVotes(stage, host);
      break;
    case "add node":
      await (stage.size < MOST_NODES ? addNode(stage) : removeNode(stage));
      break;
    case "remove node":
      await (stage.size > FEWEST_NODES ? removeNode(stage) : addNode(stage));
      break;
    case "device":
      await Promise.all(running.map(({ device }) => stop(device)));
      stage.hasDevice = !stage.hasDevice;
      await applyConf(stage);
      break;
  }
  await check(stage);
}

/** corosync refuses fewer expected votes than are present, so everything else that votes is stopped first. */
async function forceVotes(stage: Stage, host: Host): Promise<void> {
  const others = runningHosts(stage).filter((each) => each !== host);
  await Promise.all([stop(host.device), ...others.map(stopCorosync)]);
  await start(host.node.corosync);
  await untilSettled(stage, host);
  await host.node.run("corosync-quorumtool -e 1");
  host.isNew = false;
}

async function addNode(stage: Stage): Promise<void> {
  stage.size += 1;
  await applyConf(stage);
}

async function removeNode(stage: Stage): Promise<void> {
  await shutDown(choose(stage.hosts, stage.size - 1));
  await check(stage);
  stage.size -= 1;
  await applyConf(stage);
}

async function applyConf(stage: Stage): Promise<void> {
  const { cluster, size, hasDevice } = stage;
  const addresses = cluster.nodes.slice(0, size).map(({ ringAddresses }) => ringAddresses);
  const conf = corosyncConf({ qdevice: hasDevice }, addresses, cluster.hubAddress);
  for (const { configFile } of cluster.nodes) await writeFile(configFile, conf);
  const running = runningHosts(stage);
  await running[0]?.node.run("corosync-cfgtool -R");
  // A reload sets the expected votes to those of the node list, unless the members and the device have more.
  const votes = Math.max(size, running.length + Number(hasDevice));
  for (const { node } of running)
    await until(`${node.name} expects ${votes} votes`, async () => (await node.quorumtool()).expectedVotes === votes);
}

/** Nodes start one by one, because the expected votes can rise with each of them. */
async function startWhatIsStopped(stage: Stage): Promise<void> {
  for (const node of stage.cluster.nodes.slice(stage.hosts.length, stage.size))
    stage.hosts.push(await createHost(node, stage.launch));
  const hosts = listedHosts(stage);
  const stopped = hosts.filter(({ node }) => !isRunning(node.corosync));
  await Promise.all(stopped.map(({ exporter }) => start(exporter.service)));
  for (const { node } of stopped) {
    await node.corosync.start();
    await check(stage);
  }
  if (stage.hasDevice) await Promise.all(hosts.map(({ device }) => start(device)));
  await Promise.all(hosts.map(({ exporter }) => start(exporter.service)));
  await check(stage);
  for (const { checkedVotes } of hosts) assert.equal(checkedVotes, stage.size + Number(stage.hasDevice));
}

async function createHost(node: ClusterNode, launch: LaunchOptions): Promise<Host> {
  await node.bootHost();
  const isRegistered = async () => (await node.quorumtool()).flags.includes("Qdevice");
  const device = createService(node, ["corosync-qdevice", "-f"], isRegistered);
  return { node, device, exporter: await startExporter(node, [], launch), changes: { up: 0, down: 0 }, isNew: true };
}

async function check(stage: Stage): Promise<void> {
  await Promise.all(runningHosts(stage).map((host) => checkHost(stage, host)));
}

async function checkHost(stage: Stage, host: Host): Promise<void> {
  const { node, exporter, changes } = host;
  const { quorate, expectedVotes } = await untilSettled(stage, host);
  if (!isRunning(exporter.service)) return;
  await exporter.shows(
    `${expectedVotes} expected votes`,
    ({ value }) => value("votequorum_expected_votes") === expectedVotes,
  );
  await untilConfigured(exporter);
  // As the metric's help says, a new corosync has not settled before it has quorum and expects its device.
  const awaitsDevice = stage.hasDevice && expectedVotes === stage.size;
  if (host.isNew && (!quorate || awaitsDevice)) return;

  const { checkedVotes = expectedVotes } = host;
  changes.up += Number(expectedVotes > checkedVotes);
  changes.down += Number(expectedVotes < checkedVotes);
  host.checkedVotes = expectedVotes;
  host.isNew = false;
  await until(`${node.name} has counted its way from ${checkedVotes} to ${expectedVotes} expected votes`, async () => {
    const { value } = await exporter.scrape();
    const counted = (direction: string) => value("votequorum_expected_votes_changes_total", { direction });
    assert.deepEqual({ up: counted("up"), down: counted("down") }, changes);
    return true;
  });
}

function untilSettled(stage: Stage, { node }: Host): Promise<QuorumStatus> {
  const members = runningHosts(stage).length;
  return until(`${node.name} has the votes of ${members} members`, async () => {
    const status = await node.quorumtool();
    const hasAllVotes = status.totalVotes >= members && status.expectedVotes >= members + Number(stage.hasDevice);
    // corosync-quorumtool asks for quorum first, so after a join it can print the old answer beside the new members.
    const isConsistent = status.quorate === status.flags.includes("Quorate");
    return status.members.length === members && hasAllVotes && isConsistent && status;
  });
}

async function stopCorosync(host: Host): Promise<void> {
  await stop(host.device);
  await stop(host.node.corosync);
  host.isNew = true;
}

/** Leaves the host with a new boot ID, and nothing running. */
async function shutDown(host: Host): Promise<void> {
  await stopCorosync(host);
  await stop(host.exporter.service);
  await host.node.powerOff();
  await host.node.bootHost();
}

function listedHosts({ hosts, size }: Stage): readonly Host[] {
  return hosts.slice(0, size);
}

function runningHosts({ hosts }: Stage): readonly Host[] {
  return hosts.filter(({ node }) => isRunning(node.corosync));
}

function choose(hosts: readonly Host[], choice: number): Host {
  return hosts[choice % hosts.length] ?? assert.fail("No host to choose");
}

function isRunning({ pid }: Service): boolean {
  return pid !== undefined;
}

async function start(service: Service): Promise<void> {
  if (!isRunning(service)) await service.start();
}

async function stop(service: Service): Promise<void> {
  if (isRunning(service)) await service.stop();
}
