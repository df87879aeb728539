// Random sequences of what administrators do to a real cluster, in each mode of votequorum. Whenever the cluster has
// settled, three counters of each node must be right. Expected votes follow corosync-quorumtool: once for a difference,
// else not at all. Quorum losses follow corosync's log, and crashes follow the kills.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import fc from "fast-check";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { AS_IN_IMAGE, IN_PID_NAMESPACE } from "../../../lab/container.ts";
import { corosyncConf, type QuorumStatus } from "../../../lab/corosync.ts";
import { type Exporter, startExporter, untilConfigured, untilJournalIsRead } from "../../../lab/exporter.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import { createService, type Service } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { draw } from "../chains/random-fault.ts";
import { type Mode, modes, qdeviceVotesOf } from "../modes/modes.ts";

const FEWEST_NODES = 2;
const MOST_NODES = 5;
const STEPS = 6;

const LOSS_IN_LOG = "This node is within the non-primary component";

const WORKS = [
  "restart",
  "kill",
  "reboot",
  "cold start",
  "reload",
  "force",
  "add node",
  "remove node",
  "device",
] as const;
const STOPPED = ["nothing", "node", "exporter", "cluster"] as const;

type Work = (typeof WORKS)[number];

interface Step {
  /** "device" adds a quorum device, or removes the one that is there. */
  readonly work: Work;
  /** What is stopped during the work. */
  readonly stopped: (typeof STOPPED)[number];
  /** Selects the node on which the work is done, and the one on which something is stopped. */
  readonly choices: readonly [number, number];
}

export interface Sequence {
  readonly mode: Mode;
  readonly size: number;
  readonly isInContainers: boolean;
  readonly steps: readonly Step[];
}

interface Counts {
  expectedVotesUp: number;
  expectedVotesDown: number;
  losses: number;
  crashes: number;
}

interface Host {
  readonly node: ClusterNode;
  readonly exporter: Exporter;
  readonly device: Service;
  /** The values that its counters must have. */
  readonly counts: Counts;
  /** How many members its running corosync had when it last settled. */
  settledMembers: number;
  /** How many of the losses in the log of its running corosync have been looked at. */
  loggedLosses: number;
  /** Whether its running corosync had quorum when the exporter was last checked. */
  hadQuorum: boolean;
  /** Whether the exporter has been stopped since then. */
  wasUnwatched: boolean;
  /** The expected votes when the counter was last checked. */
  checkedVotes?: number;
  /** Whether its corosync was started since then, and nobody has forced its votes. */
  isNew: boolean;
}

interface Stage {
  readonly mode: Mode;
  readonly cluster: Cluster;
  readonly launch: LaunchOptions;
  /** All that were ever in the cluster. The first `size` are in it now. */
  readonly hosts: Host[];
  size: number;
  hasDevice: boolean;
}

export function randomSequence(seed: number): Sequence {
  // Consecutive seeds go through all modes. Their number is odd, so twice as many seeds play each in both places.
  const mode = modes[seed % modes.length] ?? assert.fail(`Expected a whole number as seed, got ${seed}`);
  const step = fc.record({
    work: fc.constantFrom(...worksIn(mode)),
    stopped: fc.constantFrom(...STOPPED),
    choices: fc.tuple(fc.nat(59), fc.nat(59)),
  });
  return {
    mode,
    size: mode.nodes === FEWEST_NODES ? FEWEST_NODES : FEWEST_NODES + 1 + (seed % (MOST_NODES - FEWEST_NODES)),
    isInContainers: seed % 2 === 1,
    steps: draw(step, seed, STEPS),
  };
}

function worksIn({ name, quorum }: Mode): readonly Work[] {
  // These two modes have the number of nodes in their settings.
  const hasFixedSize = name === "two_node" || name === "lms";
  // corosync refuses a quorum device beside most options.
  const hasFixedDevice = hasFixedSize || quorum !== undefined;
  return WORKS.filter((work) => !(hasFixedSize && work.endsWith(" node")) && !(hasFixedDevice && work === "device"));
}

export function describeSequence({ mode, size, isInContainers, steps }: Sequence): string {
  const works = steps.map(({ work, stopped }) => (stopped === "nothing" ? work : `${work} (${stopped} stopped)`));
  return `${mode.name}, ${size} nodes${isInContainers ? " in containers" : ""}: ${works.join(", ")}`;
}

export async function playSequence(sequence: Sequence, options: LaunchOptions): Promise<void> {
  const { mode, size, isInContainers, steps } = sequence;
  const corosyncWrapper = isInContainers ? IN_PID_NAMESPACE : [];
  await using cluster = await startCluster({ nodes: MOST_NODES, start: false, corosyncWrapper });
  await cluster.hub.run("mkdir /run/corosync-qnetd");
  await cluster.qnetd.start();
  const launch = { ...options, wrapper: isInContainers ? AS_IN_IMAGE : [] };
  const stage: Stage = { mode, cluster, launch, hosts: [], size, hasDevice: mode.qdevice !== undefined };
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
  await Promise.all(listedHosts(stage).map(checkFinalCounts));
}

async function stopForWork(stage: Stage, { stopped, choices: [, choice] }: Step): Promise<void> {
  const host = choose(listedHosts(stage), choice);
  if (stopped === "exporter") await stopExporter(host);
  if (stopped === "node") await shutDown(host);
  if (stopped === "cluster") await stopTogether(runningHosts(stage));
  await check(stage);
}

async function doWork(stage: Stage, { work, choices: [choice] }: Step): Promise<void> {
  const running = runningHosts(stage);
  const host = choose(running.length > 0 ? running : listedHosts(stage), choice);
  switch (work) {
    case "restart":
      await stopCorosync(host);
      break;
    case "kill":
      await killCorosync(host);
      break;
    case "reboot":
      await shutDown(host);
      break;
    case "cold start":
      await stopTogether(running);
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
  await Promise.all([stop(host.device), stopTogether(others)]);
  await start(host.node.corosync);
  await check(stage);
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
  const { mode, cluster, size, hasDevice } = stage;
  const addresses = cluster.nodes.slice(0, size).map(({ ringAddresses }) => ringAddresses);
  const conf = corosyncConf({ ...mode, qdevice: hasDevice && (mode.qdevice ?? true) }, addresses, cluster.hubAddress);
  for (const { configFile } of cluster.nodes) await writeFile(configFile, conf);
  const running = runningHosts(stage);
  await running[0]?.node.run("corosync-cfgtool -R");
  // A reload sets the expected votes to those of the node list, unless the members and the device have more.
  const votes = Math.max(size, running.length + deviceVotesOf(stage));
  for (const { node } of running) {
    await until(`${node.name} expects ${votes} votes`, async () => {
      assertExpectedVotes(stage, (await node.quorumtool()).expectedVotes, votes);
      return true;
    });
  }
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
  for (const { checkedVotes } of hosts) assertExpectedVotes(stage, checkedVotes, stage.size + deviceVotesOf(stage));
}

/** A corosync that tracks expected votes keeps its saved value in a reload, and only raises it as nodes join. */
function assertExpectedVotes(stage: Stage, shown: number | undefined, votes: number): void {
  const isTracked = ["expected_votes_tracking", "allow_downscale"].includes(stage.mode.name);
  if (isTracked) assert.ok(Number(shown) >= runningHosts(stage).length, `${shown} expected votes`);
  else assert.equal(shown, votes);
}

async function createHost(node: ClusterNode, launch: LaunchOptions): Promise<Host> {
  await node.bootHost();
  const isRegistered = async () => (await node.quorumtool()).flags.includes("Qdevice");
  const device = createService(node, ["corosync-qdevice", "-f"], isRegistered);
  const exporter = await startExporter(node, [], launch);
  const counts = { expectedVotesUp: 0, expectedVotesDown: 0, losses: 0, crashes: 0 };
  return {
    node,
    device,
    exporter,
    counts,
    settledMembers: 0,
    loggedLosses: 0,
    hadQuorum: false,
    wasUnwatched: false,
    isNew: true,
  };
}

async function check(stage: Stage): Promise<void> {
  await Promise.all(runningHosts(stage).map((host) => checkHost(stage, host)));
}

async function checkHost(stage: Stage, host: Host): Promise<void> {
  const { node, exporter, counts } = host;
  const status = await untilSettled(stage, host);
  if (!isRunning(exporter.service)) return;
  await exporter.shows(
    `${status.expectedVotes} expected votes, and ${status.quorate ? "" : "no "}quorum`,
    ({ value }) =>
      value("votequorum_expected_votes") === status.expectedVotes &&
      value("votequorum_quorate") === Number(status.quorate),
  );
  await untilConfigured(exporter);
  followExpectedVotes(stage, host, status);
  if (host.wasUnwatched) {
    // An exporter that was stopped can only compare what it knew with what it finds.
    takeLoggedLosses(host);
    counts.losses += Number(host.hadQuorum && !status.quorate);
  }
  host.wasUnwatched = false;
  host.hadQuorum = status.quorate;
  await until(`${node.name} has counted what happened`, async () => {
    counts.losses += takeLoggedLosses(host);
    assert.deepEqual(await countsOf(exporter), counts);
    return true;
  });
}

function followExpectedVotes(stage: Stage, host: Host, { quorate, expectedVotes }: QuorumStatus): void {
  // As the metric's help says, a new corosync has not settled before it has quorum and expects its device.
  const awaitsDevice = expectedVotes >= stage.size && expectedVotes < stage.size + deviceVotesOf(stage);
  if (host.isNew && (!quorate || awaitsDevice)) return;
  const { checkedVotes = expectedVotes } = host;
  host.counts.expectedVotesUp += Number(expectedVotes > checkedVotes);
  host.counts.expectedVotesDown += Number(expectedVotes < checkedVotes);
  host.checkedVotes = expectedVotes;
  host.isNew = false;
}

function takeLoggedLosses(host: Host): number {
  const before = host.loggedLosses;
  host.loggedLosses = host.node.corosync.stderr.split(LOSS_IN_LOG).length - 1;
  return host.loggedLosses - before;
}

/**
 * The other checks end as soon as the counters are right, so they miss a count that comes after the last one. An exporter
 * that stops applies all that it has read, and the next one compares that with corosync again.
 */
async function checkFinalCounts({ node, exporter, counts }: Host): Promise<void> {
  await exporter.service.stop();
  await exporter.service.start();
  await untilConfigured(exporter);
  assert.deepEqual({ [node.name]: await countsOf(exporter) }, { [node.name]: counts });
}

async function countsOf(exporter: Exporter): Promise<Counts> {
  const { value } = await untilJournalIsRead(exporter);
  return {
    expectedVotesUp: Number(value("votequorum_expected_votes_changes_total", { direction: "up" })),
    expectedVotesDown: Number(value("votequorum_expected_votes_changes_total", { direction: "down" })),
    losses: Number(value("votequorum_quorum_changes_total", { to: "inquorate" })),
    crashes: Number(value("corosync_crashes_total")),
  };
}

function untilSettled(stage: Stage, host: Host): Promise<QuorumStatus> {
  const { node } = host;
  const members = runningHosts(stage).length;
  // A moment after nodes have left, last_man_standing lowers the expected votes of those that still have quorum.
  const lowersVotes = stage.mode.name === "last_man_standing" && members < host.settledMembers;
  host.settledMembers = members;
  return until(`${node.name} has the votes of ${members} members`, async () => {
    const status = await node.quorumtool();
    const hasAllVotes = status.totalVotes >= members && status.expectedVotes >= members + deviceVotesOf(stage);
    const awaitsLowering = lowersVotes && status.quorate && status.expectedVotes > members;
    // corosync-quorumtool asks for quorum first, so after a join it can print the old answer beside the new members.
    const isConsistent = status.quorate === status.flags.includes("Quorate");
    return status.members.length === members && hasAllVotes && !awaitsLowering && isConsistent && status;
  });
}

/** A node may lose quorum through the stop of the others just before its own, and its exporter may still hear of that. */
async function stopTogether(hosts: readonly Host[]): Promise<void> {
  await Promise.all(hosts.map((host) => stopCorosync(host, { mayLoseQuorum: true })));
}

async function stopCorosync(host: Host, { mayLoseQuorum = false } = {}): Promise<void> {
  const { node, exporter, counts } = host;
  if (!isRunning(node.corosync)) return;
  // A node that has quorum only through the device loses it when the device stops.
  const hadDevice = isRunning(host.device);
  await stop(host.device);
  await node.corosync.stop();
  if (isRunning(exporter.service)) {
    await exporter.shows("that corosync is gone", ({ value }) => value("votequorum_up") === 0);
    const counted = (await countsOf(exporter)).losses - counts.losses;
    if (mayLoseQuorum || hadDevice) counts.losses += Math.min(counted, takeLoggedLosses(host));
  }
  forgetCorosync(host);
}

async function killCorosync(host: Host): Promise<void> {
  const { node, exporter, device, counts } = host;
  if (!isRunning(node.corosync)) return;
  await node.corosync.kill();
  await until(`the quorum device of ${node.name} has exited too`, () => !isRunning(device));
  counts.crashes += Number(isRunning(exporter.service));
  forgetCorosync(host);
}

function forgetCorosync(host: Host): void {
  host.settledMembers = 0;
  host.loggedLosses = 0;
  host.hadQuorum = false;
  host.isNew = true;
}

async function stopExporter(host: Host): Promise<void> {
  await stop(host.exporter.service);
  host.wasUnwatched = true;
}

/** Leaves the host with a new boot ID, and nothing running. */
async function shutDown(host: Host): Promise<void> {
  await stopCorosync(host);
  await stopExporter(host);
  await host.node.powerOff();
  await host.node.bootHost();
}

function deviceVotesOf({ mode, size, hasDevice }: Stage): number {
  return hasDevice ? qdeviceVotesOf({ qdevice: "ffsplit", ...mode, nodes: size }) : 0;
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
