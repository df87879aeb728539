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
    ...(mode === "udpu" && {
      totem: { transport: "udpu", fail_recv_const: 100_000_000 },
    }),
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
      return block(lab.cluster);
    case "unblock":
      return lab.cluster.node(1).run("nft delete table ip block");
    default:
      return perform(lab, step);
  }
}

/** A node joins while the first one gets the token but no messages, which have type 1 in the fourth byte. */
async function block({ node, nodes }: Cluster): Promise<void> {
  const joining = node(nodes.length);
  await joining.corosync.stop();
  await until(
    "it has left",
    async () => (await node(1).quorumtool()).totalVotes < nodes.length,
  );
  await node(1).run(`nft add table ip block
    nft 'add chain ip block input { type filter hook input priority 0; }'
    nft add rule ip block input udp dport 5405 @th,88,8 1 drop`);
  // It does not answer until the membership change is complete.
  void joining.corosync.start();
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
