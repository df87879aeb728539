// Plays incidents.ts on real clusters with corosync's default timers, and prints the expected beside the received
// messages. All of them take 45 minutes; words select some by name:
//
//   node --import tsx test/notify/play.ts [WORDS...]
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { type Lab, perform } from "../../lab/commands.ts";
import { startExporters } from "../../lab/exporter.ts";
import { until } from "../../lab/until.ts";
import { type Incident, incidents, lineOf } from "./incidents.ts";
import { type Recorder, startRecorder } from "./recorder.ts";

const words = process.argv.slice(2);
for (const incident of incidents) {
  const isSelected =
    words.length === 0 || words.some((word) => incident.name.includes(word));
  if (isSelected) await play(incident);
}

async function play(incident: Incident): Promise<void> {
  const { nodes, mode, steps } = incident;
  await using cluster = await startCluster({
    nodes,
    timers: "default",
    ...(mode === "two_node" && { quorum: { two_node: 1 } }),
    ...(mode === "qdevice" && { qdevice: "ffsplit" }),
  });
  using receiver = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [
    `--webhook.url=${receiver.url}`,
    `--heartbeat.url=${receiver.url}`,
  ]);
  await until(
    "a heartbeat of each node",
    () => receiver.requests.length >= nodes,
  );
  const startMs = Date.now();
  for (const step of steps) {
    await act(step, { cluster, exporters, monitoring: undefined }, receiver);
  }
  report(incident, receiver, startMs);
}

async function act(
  step: string,
  lab: Lab,
  receiver: Recorder,
): Promise<unknown> {
  const [command = "", argument] = step.split(" ");
  const exporter = lab.exporters[Number(argument) - 1]?.service;
  switch (command) {
    case "wait":
      return sleep(Number(argument) * 1_000);
    case "receiver":
      if (argument === "up") return receiver.start();
      receiver.stop();
      return;
    case "crash":
      return exporter?.kill();
    case "restart":
      await exporter?.kill();
      return exporter?.start();
    case "block":
      return blackhole("add", lab.cluster);
    case "unblock":
      return blackhole("del", lab.cluster);
    default:
      return perform(lab, step);
  }
}

function blackhole(
  verb: "add" | "del",
  { node, nodes }: Cluster,
): Promise<string> {
  const [address] = node(nodes.length).ringAddresses;
  return node(nodes.length - 1).run(`ip route ${verb} blackhole ${address}`);
}

function report(
  { name, expected }: Incident,
  receiver: Recorder,
  startMs: number,
): void {
  const secondsOf = ({ receivedMs }: { readonly receivedMs: number }) =>
    ((receivedMs - startMs) / 1_000).toFixed(1);
  const messages = receiver.messages();
  const received = messages.map(lineOf);
  const isRight = isDeepStrictEqual([...received].sort(), [...expected].sort());
  if (!isRight) process.exitCode = 1;
  console.log(
    `${isRight ? "ok" : "WRONG"}: ${name}: expected ${expected.length}, received ${received.length}`,
  );
  for (const message of messages) {
    const line = lineOf(message);
    console.log(
      `  ${expected.includes(line) ? "expected" : "UNEXPECTED"}, after ${secondsOf(message)} s: ${line}`,
    );
    console.log(`      ${message.alerts[0]?.annotations["description"]}`);
  }
  for (const line of expected) {
    if (!received.includes(line)) console.log(`  MISSING: ${line}`);
  }
  const heartbeats = receiver.requests.filter(({ method }) => method === "GET");
  console.log(`  heartbeats at ${heartbeats.map(secondsOf).join(", ")} s`);
}
