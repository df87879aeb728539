// The exporter beside a stand-in of corosync-qnetd that answers what the real one cannot be made to. The real one is in
// test/e2e/all/qnetd.test.ts.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { parseSamples } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";
import { queryConnectedClusters } from "../../src/qnetd/ask.ts";
import { parseSavedClusters } from "../../src/qnetd/cluster.ts";
import { createQnetdMonitor } from "../../src/qnetd/monitor.ts";
import { renderQnetdMetrics } from "../../src/qnetd/metrics.ts";
import { folderOf } from "../helpers/folder.ts";
import { type Clusters, list, status } from "./answers.ts";

const clusters: Clusters = {
  north: [{ nodeId: 1 }, { nodeId: 2 }],
  south: [{ nodeId: 1 }, { nodeId: 2, vote: "NACK (NACK)" }],
};
const NORTH = { cluster_name: "north" };
const BUILD = { version: "1.2.3", revision: "abc" };
const SOUTH = { cluster_name: "south" };

test("disconnected clusters and nodes stay in the metrics, even after a restart, until the cluster is forgotten", async (t) => {
  const qnetd = await startQnetd(t);
  const exporter = qnetd.startExporter();
  await exporter.device.poll();
  const before = await exporter.scrape();
  assert.equal(before.value("corosync_qnetd_cluster_connected_nodes", SOUTH), 2);
  assert.deepEqual(votes(before), [1, 1, 1, 0]);
  assert.equal(exporter.device.forget("south"), undefined);
  await exporter.device.poll();
  assert.equal((await exporter.scrape()).all("corosync_qnetd_node_vote", SOUTH).length, 2);

  qnetd.clusters = { north: [{ nodeId: 2 }] };
  await exporter.device.poll();
  const restarted = qnetd.startExporter();
  await restarted.device.poll();
  for (const { scrape } of [exporter, restarted]) {
    const after = await scrape();
    assert.equal(after.value("corosync_qnetd_cluster_connected_nodes", SOUTH), 0);
    assert.equal(after.value("corosync_qnetd_cluster_configured_nodes", SOUTH), 2);
    assert.equal(after.value("corosync_qnetd_node_connected", { ...NORTH, peer_id: "1" }), 0);
    assert.deepEqual(votes(after), [0, 1, 0, 0]);
  }

  assert.match(String(restarted.device.forget("sooth")), /Known: north, south$/);
  // While a question is open, whose answer must not bring it back.
  qnetd.answer = () => undefined;
  const pending = restarted.device.poll();
  await until("it is asked", () => qnetd.waiting.length === 1);
  assert.equal(restarted.device.forget("south"), undefined);
  qnetd.answer = undefined;
  qnetd.waiting[0]?.end(list(qnetd.clusters));
  await pending;
  assert.doesNotMatch(qnetd.stored, /south/);
  await restarted.device.poll();
  assert.deepEqual((await restarted.scrape()).all("corosync_qnetd_node_vote", SOUTH), []);
});

test("an answer longer than 32 KiB is read whole; truncated, unrecognised or unbounded ones set corosync_qnetd_up to 0 and log one line", async (t) => {
  const qnetd = await startQnetd(t);
  const { device, scrape, log, clock } = qnetd.startExporter();
  qnetd.clusters = Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`c${i}`, [{ nodeId: 1 }, { nodeId: 2 }]]));
  await device.poll();
  const many = await scrape();
  assert.equal(many.all("corosync_qnetd_node_vote").length, 400);
  assert.ok(many.all("corosync_qnetd_node_vote").every(({ value }) => value === 1));

  const whole = list(qnetd.clusters);
  for (const answer of [
    whole.slice(0, whole.length / 2),
    "Error\nInternal IPC buffer too small\n",
    whole.replaceAll("Node ID", "Member"),
    whole.padEnd(5 * 1024 * 1024, " "),
    "",
  ]) {
    qnetd.answer = () => answer;
    clock.ms += 11_000;
    await device.poll();
    const { samples } = await scrape();
    assert.deepEqual(samples, [
      { name: "corosync_qnetd_up", labels: {}, value: 0 },
      { name: "votequorum_exporter_build_info", labels: BUILD, value: 1 },
    ]);
  }
  assert.equal(log.length, 2, log.join("\n"));
});

test("a frozen corosync-qnetd gets only one query and delays no scrape, and its late reply leaves corosync_qnetd_up at 0", async (t) => {
  const qnetd = await startQnetd(t);
  const { device, scrape, clock } = qnetd.startExporter();
  await device.poll();
  qnetd.answer = () => undefined;
  const pending = device.poll();
  await until("it has the question", () => qnetd.waiting.length === 1);
  for (const [ms, up] of [
    [4_000, 1],
    [5_000, 1],
    [5_000, 0],
    [60_000, 0],
  ] as const) {
    clock.ms += ms;
    await device.poll();
    assert.equal((await scrape()).value("corosync_qnetd_up"), up);
  }
  assert.equal(qnetd.waiting.length, 1);

  qnetd.answer = undefined;
  qnetd.waiting[0]?.end(list(clusters));
  await pending;
  assert.equal((await scrape()).value("corosync_qnetd_up"), 0, "it is old");
  await device.poll();
  assert.equal((await scrape()).value("corosync_qnetd_up"), 1);
  assert.deepEqual([...qnetd.questions], ["list verbose\n", "status verbose\n"]);
});

test("a cluster that disconnects between the two queries does not make corosync-qnetd look down", async (t) => {
  const qnetd = await startQnetd(t);
  const { device, scrape } = qnetd.startExporter();
  qnetd.answer = () => {
    qnetd.answer = undefined;
    qnetd.clusters = { north: [{ nodeId: 2 }] };
    return list(clusters);
  };
  await device.poll();
  assert.deepEqual(votes(await scrape()), [0, 1]);
});

test("damaged entries in the journal are skipped, and the other clusters are remembered", async (t) => {
  const qnetd = await startQnetd(t);
  qnetd.clusters = {};
  const intact = { name: "east", nodes: [{ nodeId: 1, isConnected: true }] };
  const damaged = [null, { name: "west" }, { name: "up", nodes: [null] }];
  for (const { saved, expected } of [
    { saved: [...damaged, intact], expected: [0] },
    { saved: { state: "of a node's journal" }, expected: [] },
    { saved: 7, expected: [] },
  ]) {
    qnetd.stored = JSON.stringify(saved);
    const { device, scrape } = qnetd.startExporter();
    await device.poll();
    assert.equal((await scrape()).value("corosync_qnetd_up"), 1);
    assert.deepEqual(votes(await scrape()), expected);
  }
});

function votes(scrape: ReturnType<typeof parseSamples>): readonly number[] {
  return scrape.all("corosync_qnetd_node_vote").map(({ value }) => value);
}

async function startQnetd(t: TestContext) {
  const folder = folderOf(t);
  const path = join(folder, "qnetd.sock");
  const qnetd = {
    /** What the journal has. */
    stored: "[]",
    clusters,
    /** Instead of the list; undefined: no answer. */
    answer: undefined as (() => string | undefined) | undefined,
    questions: new Set<string>(),
    /** Connections without an answer. */
    waiting: [] as Socket[],
    startExporter() {
      const log: string[] = [];
      const write = (...args: readonly unknown[]) => log.push(JSON.stringify(args));
      const clock = { ms: 0 };
      const logger = { debug: write, info: write, warn: write, error: write };
      const device = createQnetdMonitor({
        store: (known) => (qnetd.stored = JSON.stringify(known)),
        ask: () => queryConnectedClusters(path),
        log: logger,
        nowMs: () => clock.ms,
      });
      device.restore(parseSavedClusters(JSON.parse(qnetd.stored)).clusters);
      const scrape = async () => parseSamples(await renderQnetdMetrics(device.clusters(), BUILD));
      return { device, scrape, log, clock };
    },
  };
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.once("data", (data) => {
      const question = String(data);
      qnetd.questions.add(question);
      const answer =
        question === "status verbose\n" ? status(qnetd.clusters) : (qnetd.answer ?? (() => list(qnetd.clusters)))();
      if (answer === undefined) qnetd.waiting.push(socket);
      else socket.end(answer);
    });
  });
  await once(server.listen(path), "listening");
  t.after(() => {
    server.close();
    for (const socket of qnetd.waiting) socket.destroy();
  });
  return qnetd;
}
