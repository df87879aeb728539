// corosync behaves the same with the exporter, on node 1, as without it, on node 2.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { kill } from "../../../lab/process.ts";
import { writeLayout } from "../../../lab/reload.ts";
import type { Scrape } from "../../../lab/samples.ts";
import { until } from "../../../lab/until.ts";
import { requestsPerSecond } from "../../../lab/usage.ts";
import { privateMiB } from "../../bench/measure.ts";

const MEASURED_MS = 5_000;
const LINK = "corosync_knet_link_connected";

test("the exporter does not make corosync busy-loop during a long sync, even with a pending request or running commands", async (t) => {
  await using cluster = await startCluster({ nodes: 4, qdevice: true, timers: "default" });
  const node = cluster.node(1);
  const exporter = await watch(node);
  const qdevice = Number(await node.run("cat /run/corosync-qdevice/corosync-qdevice.pid"));
  const logged = logsFromNow(cluster);
  // When it thaws, a sample is due before it has heard of the sync.
  exporter.service.freeze();
  process.kill(qdevice, "SIGSTOP");
  await cluster.node(4).corosync.stop();
  await until("the sync waits", () => logged(1).includes("waiting for quorum device"));
  exporter.service.thaw();

  const commands = Promise.all(["status", "doctor", "ok-to-stop", "why"].map((name) => runCommand(node, [name])));
  await assertNotSpinning(t, cluster);
  assert.doesNotMatch(logged(1), /Completed service sync/);
  await exporter.shows("the sync", (scrape) => scrape.value("votequorum_sync_in_progress") === 1);
  process.kill(qdevice, "SIGCONT");
  await commands;
  await exporter.shows("the link that is down", (scrape) => scrape.value(LINK, { peer_id: "4" }) === 0);
  assertNoComplaints(logged);
});

test("a sync that gets stuck before votequorum's callback is reported, without making corosync busy-loop", async (t) => {
  await using cluster = await startCluster({
    nodes: 4,
    timers: "default",
    totem: { transport: "udpu", fail_recv_const: 1_000_000 },
  });
  const exporter = await watch(cluster.node(1));
  const withoutStats = await startExporter(cluster.node(3), ["--no-collector.cmap"]);
  await untilConfigured(withoutStats);
  const logged = logsFromNow(cluster);
  // The token never rests while messages are missing.
  await cluster.node(3).impair({ delayMs: 50 });
  // The fourth byte of a totem packet is its type, and 1 is a message.
  await cluster.node(3).run(`nft add table inet messages
    nft add chain inet messages in '{ type filter hook input priority 0; }'
    nft add rule inet messages in udp dport 5405 @th,88,8 1 drop`);
  await cluster.node(4).corosync.kill();
  await until("the sync begins", () => logged(1).includes("was formed"));

  await assertNotSpinning(t, cluster);
  for (const each of [exporter, withoutStats])
    await each.shows("stuck membership", (scrape) => Number(scrape.value("votequorum_sync_blocked_seconds")) > 0);
  await cluster.node(3).run("nft delete table inet messages");
  for (const each of [exporter, withoutStats])
    await each.shows("the end", (scrape) => scrape.value("votequorum_sync_in_progress") === 0);
});

test("while corosync's send queue is full, the exporter keeps votequorum_up at 1 and does not make corosync busy-loop", async (t) => {
  await using cluster = await startCluster({
    nodes: 3,
    start: false,
    totem: { token: 120_000, hold: 100, token_retransmit: 500, transport: "udpu", link_mode: undefined },
  });
  // Nodes that start at the same moment can lose their first token, and would wait two minutes for it.
  for (const [index, node] of cluster.nodes.entries()) {
    await node.boot();
    await until(`${node.name} has joined`, async () => (await node.quorumtool()).totalVotes === index + 1);
  }
  await cluster.untilComplete();
  const exporter = await watch(cluster.node(1));
  const logged = logsFromNow(cluster);
  const nodes = [cluster.node(1), cluster.node(2)];
  const senders = nodes.map((node) => node.spawn(["python3", "lab/traffic.py", "100000"], { stdio: "ignore" }));
  const clientsOf = (node: ClusterNode) => node.run("timeout 20 corosync-cmapctl -m stats stats.ipcs.");
  for (const node of nodes)
    await until("messages are sent", async () => /service2\S+\.requests .* \d\d/.test(await clientsOf(node)));
  cluster.node(3).corosync.freeze();
  for (const node of nodes)
    await until("the queue is full", async () => /flow_control .* 2$/m.test(await clientsOf(node)));
  // Kill the senders, because their unread requests could also make corosync spin.
  await Promise.all(senders.map(kill));

  await assertNotSpinning(t, cluster);
  await exporter.shows("corosync", (scrape) => scrape.value("votequorum_up") === 1);
  assertNoComplaints(logged);
});

test("during corosync reloads and freezes, the exporter causes no leak or extra log lines in corosync, and never mixes two node lists", async (t) => {
  await using cluster = await startCluster({ nodes: 3, twoRings: true });
  const [watched, control] = [cluster.node(1), cluster.node(2)];
  const exporter = await watch(watched);
  const logged = logsFromNow(cluster);
  const extraMiB = () => privateMiB(watched.corosync) - privateMiB(control.corosync);
  const connections = () => readdirSync(`/proc/${String(watched.corosync.pid)}/fd`).length;
  const before = { extraMiB: extraMiB(), connections: connections() };
  const hashes = new Set<number | undefined>();

  for (let round = 0; round < 20; round += 1) {
    await writeLayout(cluster, round % 2 === 0 ? { extraNodes: 9, links: 1 } : { extraNodes: 0, links: 2 });
    await until("two reloads", () => cluster.node(3).run("corosync-cfgtool -R; corosync-cfgtool -R"));
    // Long enough for the exporter to withdraw a request.
    for (const { corosync } of [watched, control]) corosync.freeze();
    await sleep(300);
    for (const { corosync } of [watched, control]) corosync.thaw();
    hashes.add((await exporter.scrape()).value("corosync_config_hash"));
  }
  // End with the longest node list. After a shorter one, malloc may or may not release the 2 MiB of each removed node,
  // depending on the heap's layout.
  await writeLayout(cluster, { extraNodes: 10, links: 2 });
  await until("a reload", () => cluster.node(3).run("corosync-cfgtool -R"));
  await exporter.shows("the last node list", (scrape) => scrape.all(LINK).length === 2 * 12);

  hashes.delete(undefined);
  assert.ok(hashes.size <= 2, [...hashes].join());
  await until("no connection is left over", () => connections() <= before.connections);
  const grownMiB = extraMiB() - before.extraMiB;
  t.diagnostic(`${grownMiB.toFixed(1)} MiB more than without the exporter`);
  // Each connection has a buffer of 1 MiB, which malloc may keep.
  assert.ok(grownMiB < 6, `${grownMiB} MiB`);
  assertNoComplaints(logged);
});

test("with three nodes, corosync serves about 20 requests a second for the exporter", async (t) => {
  await using cluster = await startCluster({ nodes: 3, timers: "default" });
  const node = cluster.node(1);
  const exporter = await watch(node);
  // The exporter can read cmap twice as it connects, which is not part of the steady rate.
  const pings = (scrape: Scrape) => scrape.all("corosync_knet_link_pings_sent_total").at(0)?.value ?? 0;
  const pingsAtStart = pings(await exporter.scrape());
  await exporter.shows("a later read of the statistics", (scrape) => pings(scrape) > pingsAtStart);
  const rate = await requestsPerSecond(node, exporter.service, 15_000);
  t.diagnostic(`${rate.toFixed(1)} requests per second`);
  // The time can include one more read.
  assert.ok(rate > 0 && rate < 25, String(rate));
});

async function watch(node: ClusterNode): Promise<Exporter> {
  const exporter = await startExporter(node);
  await exporter.shows("statistics", (scrape) => scrape.value("corosync_totem_retransmits_total") !== undefined);
  return exporter;
}

async function assertNotSpinning(t: TestContext, cluster: Cluster): Promise<void> {
  // On a busy host, a corosync that spins may get little CPU time. "u_str ESTAB 1 0 @cmap" has one unread request.
  await until(
    "no request is unread",
    async () => !/ESTAB +[1-9]\d* +\d+ +@(cmap|votequorum)/.test(await cluster.node(1).run("ss --unix")),
    20_000,
  );
  // A corosync that spins does so until the fault ends, so one calm period proves that it does not. On a busy host, the
  // CPU times of two calm ones can differ for a while.
  await until(
    "corosync is as idle as one without the exporter",
    async () => {
      const [watched, control] = await Promise.all([busyPercent(cluster.node(1)), busyPercent(cluster.node(2))]);
      t.diagnostic(`${watched.toFixed(1)}% of a core, ${control.toFixed(1)}% without the exporter`);
      return watched - control < 20;
    },
    20_000,
  );
}

/** Measures the CPU usage of corosync's main thread. */
async function busyPercent({ corosync }: ClusterNode): Promise<number> {
  const usedMs = () => Number.parseInt(readFileSync(`/proc/${String(corosync.pid)}/schedstat`, "utf8"), 10) / 1e6;
  const beforeMs = usedMs();
  const startMs = performance.now();
  await sleep(MEASURED_MS);
  return (100 * (usedMs() - beforeMs)) / (performance.now() - startMs);
}

type Logs = (nodeId: number) => string;

function logsFromNow(cluster: Cluster): Logs {
  const read = (node: ClusterNode) => readFileSync(node.path("/var/log/corosync/corosync.log"), "utf8");
  const lengths = cluster.nodes.map((node) => read(node).length);
  return (nodeId) => read(cluster.node(nodeId)).slice(lengths[nodeId - 1]);
}

/** Compares all lines but those about the ring and scheduling, which differ between any two nodes. */
function assertNoComplaints(logged: Logs): void {
  const messages = (nodeId: number) =>
    (logged(nodeId).match(/\[[A-Z]+ *\] .*/g) ?? [])
      .filter((line) => !/^\[(KNET|TOTEM|QUORUM)|not scheduled/.test(line))
      .map((line) => line.replace(/\d+/g, "N"));
  const usual = messages(2);
  assert.deepEqual(
    messages(1).filter((line) => !usual.includes(line)),
    [],
  );
}
