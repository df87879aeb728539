// Commands that inspect, break and repair a cluster, for the prompt of `npm start` and for `npm run incidents`.
import type { Cluster, ClusterNode } from "./cluster.ts";
import type { Exporter } from "./exporter.ts";
import { launchCommand } from "./launcher.ts";
import type { Impairment } from "./link.ts";
import type { Monitoring } from "./monitoring.ts";
import { outcomeOf } from "./process.ts";
import type { Service } from "./service.ts";

export const COMMANDS = `Ask the first node that is up, as you would on a real cluster:
  status [--cluster]       does the cluster have quorum?
  why                      what caused the last incident?
  ok-to-stop [NODE]        can this node be rebooted now?
  doctor                   is everything set up correctly?
  on NODE COMMAND          ask another node, or run any shell command there

Break and repair (NODE is node2 or just 2; you can name several):
  cut NODE                 disconnect its corosync network
  unplug NODE              disconnect all its networks
  split NODE               move it to a separate partition
  loss 10% NODE [ring0]    drop packets
  delay 20ms NODE [ring0]  delay packets
  mtu 1200 NODE [ring0]    drop large packets
  heal NODE                undo all of the above
  expected 1 NODE          set the expected votes of its partition
  off|shutdown|boot NODE   cut the power, shut down cleanly, boot
  pause|resume NODE        pause the whole host, resume it
  traffic|idle NODE        send messages through corosync, stop sending
  freeze|thaw NODE         suspend corosync, continue it
  kill|stop|start NODE     kill corosync, stop it cleanly, start it
The last two lines also accept qnetd, prometheus and alertmanagers.`;

const PROGRAM = "votequorum-exporter";
export const PROGRAM_COMMANDS = ["status", "why", "ok-to-stop", "doctor", "test-alert"];
const SHELL_TIMEOUT = "60s";

export interface Lab {
  readonly cluster: Cluster;
  /** One per node. */
  readonly exporters: readonly Exporter[];
  readonly monitoring: Monitoring | undefined;
}

/** Runs one of COMMANDS. Resolves with its output. */
export async function perform(lab: Lab, line: string): Promise<string> {
  const words = line
    .trim()
    .replace(/^sudo\s+/, "")
    .split(/\s+/);
  const [command = "", ...args] = words;
  if (command === PROGRAM || PROGRAM_COMMANDS.includes(command)) {
    const node = lab.cluster.nodes.find((each) => isUp(lab, each));
    if (node === undefined) throw new Error('No node is up: use "boot" or "resume"');
    return runInShell(node, words);
  }
  if (command === "on") return runOnNode(lab, args);
  if (command === "expected") return setExpectedVotes(lab.cluster, args);
  if (command === "loss" || command === "delay" || command === "mtu") {
    await impair(lab.cluster, command, args);
    return "";
  }
  const action = new Map(Object.entries(actions(lab))).get(command);
  if (action === undefined) {
    throw new Error(`Unknown command "${command}".\n\n${COMMANDS}`);
  }
  if (args.length === 0) throw missingNode(command);
  await Promise.all(args.map(action));
  return "";
}

function missingNode(command: string): Error {
  return new Error(`Name a node, for example: ${command} node1`);
}

function exporterOf(lab: Lab, node: ClusterNode): Service | undefined {
  return lab.exporters[lab.cluster.nodes.indexOf(node)]?.service;
}

function isUp(lab: Lab, node: ClusterNode): boolean {
  return exporterOf(lab, node)?.pid !== undefined && !node.isPaused();
}

function runOnNode(lab: Lab, [name, ...words]: readonly string[]): Promise<string> {
  if (name === undefined || words.length === 0) {
    throw new Error("Name a node and a command, for example: on node1 status");
  }
  return runInShell(lab.cluster.node(name), words);
}

async function runInShell(node: ClusterNode, words: readonly string[]): Promise<string> {
  const prefix = PROGRAM_COMMANDS.includes(words[0] ?? "") ? PROGRAM : "";
  const script = `exec 2>&1
    alias ${PROGRAM}='"$@"'
    ${prefix} ${words.join(" ")}`;
  const shell = ["timeout", SHELL_TIMEOUT, "sh", "-c", script, node.name];
  const { stdout, exitCode } = await outcomeOf(
    node.spawn([...shell, ...launchCommand()], { stdio: ["ignore", "pipe", "ignore"] }),
  );
  return exitCode === 0 ? stdout : `${stdout}(exit code ${exitCode})\n`;
}

async function setExpectedVotes(cluster: Cluster, [votes = "", ...targets]: readonly string[]): Promise<string> {
  if (!/^[1-9]\d{0,3}$/.test(votes)) {
    throw new Error(`expected "${votes}": name a number of votes and a node, for example: expected 1 node1`);
  }
  if (targets.length === 0) throw missingNode(`expected ${votes}`);
  const command = ["corosync-quorumtool", "-e", votes];
  const output = (await Promise.all(targets.map(cluster.node).map((node) => runInShell(node, command)))).join("");
  return output.includes("CS_ERR_INVALID_PARAM")
    ? `${output}corosync refuses fewer votes than are present, and a number that would cost quorum.\n`
    : output;
}

interface ImpairmentCommand {
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  readonly impairment: (amount: number) => Impairment;
}

const IMPAIRMENTS = {
  loss: { unit: "%", min: 0, max: 100, impairment: (percent) => ({ lossRatio: percent / 100 }) },
  delay: { unit: "ms", min: 0, max: 10_000, impairment: (delayMs) => ({ delayMs }) },
  mtu: { unit: "", min: 576, max: 1500, impairment: (bytes) => ({ switchMtuBytes: Math.floor(bytes) }) },
} satisfies Record<string, ImpairmentCommand>;

async function impair(
  cluster: Cluster,
  command: keyof typeof IMPAIRMENTS,
  [value = "", ...targets]: readonly string[],
): Promise<void> {
  const { unit, min, max, impairment } = IMPAIRMENTS[command];
  const amount = Number.parseFloat(value);
  if (value !== `${amount}${unit}` || !(amount >= min && amount <= max)) {
    throw new Error(`${command} "${value}": expected ${min}${unit} to ${max}${unit}`);
  }
  const rings = cluster.rings.filter((ring) => targets.includes(ring));
  const nodes = targets.filter((target) => !rings.some((ring) => ring === target)).map(cluster.node);
  if (nodes.length === 0) throw missingNode(`${command} ${value}`);
  for (const node of nodes) {
    await node.impair(impairment(amount), rings.length > 0 ? rings : cluster.rings);
  }
}

type Action = (target: string) => unknown;

function actions(lab: Lab): Readonly<Record<string, Action>> {
  const { node, qnetd } = lab.cluster;
  const { prometheus, alertmanagers } = lab.monitoring ?? {};
  const services = new Map([
    ["qnetd", [qnetd]],
    ["prometheus", prometheus && [prometheus.service]],
    ["alertmanagers", alertmanagers?.map(({ service }) => service)],
  ]);
  function onServices(act: (service: Service) => unknown): Action {
    return async (target) => Promise.all((services.get(target) ?? [node(target).corosync]).map(act));
  }
  function onNode(act: (target: ClusterNode) => unknown): Action {
    return async (name) => await act(node(name));
  }
  return {
    cut: onNode((target) => target.cut()),
    unplug: onNode((target) => target.unplug()),
    split: onNode((target) => target.separate()),
    heal: onNode(async (target) => {
      await target.impair({});
      await target.heal();
    }),
    off: onNode((target) => target.powerOff()),
    shutdown: onNode(async (target) => {
      for (const service of [target.corosync, exporterOf(lab, target)]) {
        if (service?.pid !== undefined) await service.stop();
      }
      await target.powerOff();
    }),
    boot: onNode(async (target) => {
      const exporter = exporterOf(lab, target);
      if (exporter?.pid !== undefined) throw new Error(`${target.name} is already on`);
      await target.boot();
      await exporter?.start();
    }),
    pause: onNode((target) => target.pause()),
    resume: onNode((target) => target.resume()),
    traffic: onNode((target) => target.traffic.start()),
    idle: onNode((target) => target.traffic.kill()),
    freeze: onServices((service) => service.freeze()),
    thaw: onServices((service) => service.thaw()),
    kill: onServices((service) => service.kill()),
    stop: onServices((service) => service.stop()),
    start: onServices((service) => service.start()),
  };
}
