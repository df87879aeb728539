// Plays steps on a real cluster. They are the commands of the lab, and:
//   wait SECONDS
//   lost NODE            wait until it has no quorum
//   ended ALERT          wait until no rule of Prometheus raises it
//   kill-exporter NODE
//   restart NODE         kill its exporter, and start it
//   fence NODE SECONDS   power it off, this long after it was left alone
//   force NODE           force quorum there, as the runbook says
//   boot-host NODE       boot it without corosync, as pcs leaves a node
//   stop-qdevice|start-qdevice NODE
//   receiver down|up
//   block NODE JOINING   a membership change that hangs on NODE (udpu only)
//   unblock NODE JOINING
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster, ClusterNode } from "../../../lab/cluster.ts";
import { type Lab, perform } from "../../../lab/commands.ts";
import { until } from "../../../lab/until.ts";
import type { RunningSetup } from "./setups.ts";

export interface Stage extends Lab {
  /** They share the fate of `monitoring`. */
  readonly setups?: readonly RunningSetup[];
  readonly receiver?: Readonly<Record<"start" | "stop", () => unknown>>;
}

export interface Times {
  readonly startMs: number;
  /** When each step `lost` saw the loss of quorum. */
  readonly lossesMs: readonly number[];
}

export async function playSteps(stage: Stage, steps: readonly string[]): Promise<Times> {
  const startMs = Date.now();
  const lossesMs: number[] = [];
  for (const step of steps) {
    await playStep(stage, step);
    if (step.startsWith("lost ")) lossesMs.push(Date.now());
  }
  return { startMs, lossesMs };
}

async function playStep(stage: Stage, step: string): Promise<unknown> {
  const { cluster, exporters, monitoring, receiver } = stage;
  const [command = "", argument = "", second = ""] = step.split(" ");
  const exporter = () => exporters[Number(argument) - 1]?.service ?? assert.fail(step);
  switch (command) {
    case "wait":
      return sleep(Number(argument) * 1_000);
    case "lost":
      return until(`node ${argument} has no quorum`, async () => !(await cluster.node(argument).quorumtool()).quorate);
    case "ended":
      assert.ok(monitoring, step);
      return until(`the rule ${argument} has ended`, async () => {
        const query = `ALERTS{alertname="${argument}"}`;
        return (await monitoring.prometheus.query(query)).length === 0;
      });
    case "kill-exporter":
      return exporter().kill();
    case "restart":
      await exporter().kill();
      return exporter().start();
    case "fence":
      return fence(cluster.node(argument), Number(second));
    case "force":
      return forceQuorum(cluster.node(argument), argument);
    case "boot-host":
      await cluster.node(argument).bootHost();
      return exporter().start();
    case "stop-qdevice":
      return cluster.node(argument).qdevice.stop();
    case "start-qdevice":
      return cluster.node(argument).qdevice.start();
    case "receiver":
      assert.ok(receiver, step);
      return argument === "up" ? receiver.start() : receiver.stop();
    case "block":
      return block(cluster, cluster.node(argument), cluster.node(second));
    case "unblock":
      return cluster.node(argument).run("nft delete table ip block");
    default:
      await Promise.all([perform(stage, step), ...playInSetups(stage, step)]);
      if (command === "boot") startAgents(stage, step);
      return undefined;
  }
}

function playInSetups({ setups = [] }: Stage, step: string): readonly Promise<unknown>[] {
  const [command, target] = step.split(" ");
  if (command !== "kill" && command !== "stop" && command !== "start") return [];
  const services = setups.flatMap(({ servers, alertmanager }) => {
    if (target === "prometheus") return servers;
    return target === "alertmanagers" ? [alertmanager] : [];
  });
  return services.map((service) => service[command]());
}

function startAgents({ cluster, setups = [] }: Stage, step: string): void {
  for (const node of step.split(" ").slice(1).map(cluster.node)) {
    for (const { startAgent } of setups) startAgent(node);
  }
}

async function fence(node: ClusterNode, delaySeconds: number): Promise<void> {
  await until(`${node.name} is alone`, async () => (await node.quorumtool()).totalVotes === 1);
  await sleep(delaySeconds * 1_000);
  await node.powerOff();
}

async function forceQuorum(node: ClusterNode, nodeId: string): Promise<void> {
  const hasQdevice = (await node.quorumtool()).flags.includes("Qdevice");
  await node.run(`corosync-quorumtool ${hasQdevice ? `-v 2 -n ${nodeId}` : "-e 1"}`);
}

/** A node joins while another one gets the token but no messages, which have type 1 in the fourth byte. */
async function block({ nodes }: Cluster, hanging: ClusterNode, joining: ClusterNode): Promise<void> {
  await joining.corosync.stop();
  await until("it has left", async () => (await hanging.quorumtool()).totalVotes < nodes.length);
  await hanging.run(`nft add table ip block
    nft 'add chain ip block input { type filter hook input priority 0; }'
    nft add rule ip block input udp dport 5405 @th,88,8 1 drop`);
  // It does not answer until the membership change is complete.
  void joining.corosync.start();
}
