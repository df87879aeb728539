// Every quorum loss is counted, and nothing else is counted as one.
// @needs lab
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../lab/exporter.ts";
import type { Scrape } from "../../lab/samples.ts";
import { createService } from "../../lab/service.ts";
import { until } from "../../lab/until.ts";

let cluster: Cluster;
let exporter: Exporter;
before(async () => {
  cluster = await startCluster({ nodes: 3 });
  exporter = await startExporter(cluster.node(1));
});
after(() => cluster.end());

function losses(scrape: Scrape): number | undefined {
  return scrape.value("votequorum_quorum_changes_total", { to: "inquorate" });
}

/** Waits for the counters, which are absent until the journal was read. */
function isQuorate(scrape: Scrape): boolean {
  const isKnown = losses(scrape) !== undefined;
  return isKnown && scrape.value("votequorum_quorate") === 1;
}

test("a quorum loss between two scrapes is counted, also after kill -9", async () => {
  const node = cluster.node(1);
  const before = await exporter.shows("quorum", isQuorate);
  assert.equal(losses(before), 0);
  const stream = await fetch(`${exporter.url}/api/v1/events/stream`, { signal: AbortSignal.timeout(60_000) });

  await node.cut();
  await until("a loss", async () => !(await node.quorumtool()).quorate);
  await node.heal();
  await until("a gain", async () => (await node.quorumtool()).quorate);
  const after = await exporter.shows("quorum", isQuorate);
  assert.equal(losses(after), 1);
  const lostAt = after.value("votequorum_last_quorum_loss_timestamp_seconds");
  assert.ok((lostAt ?? 0) > Date.now() / 1000 - 600);
  assert.match(exporter.service.stderr, /level=ERROR msg="Quorum lost"/);
  assert.match(await readUntil(stream, "quorum-gained"), /quorum-lost/);

  await exporter.service.kill();
  await exporter.service.start();
  const restarted = await exporter.shows("quorum", isQuorate);
  assert.equal(losses(restarted), 1);
  const events = await (await exporter.get("/api/v1/events")).text();
  assert.match(events, /quorum-lost/);
  assert.match(events, /quorum-gained/);
});

async function readUntil(stream: Response, word: string): Promise<string> {
  assert.ok(stream.body !== null);
  let text = "";
  for await (const chunk of stream.body) {
    text += Buffer.from(chunk as Uint8Array).toString();
    if (text.includes(word)) break;
  }
  return text;
}

test("booting a node and restarting corosync are not quorum losses", async () => {
  const node = cluster.node(1);
  const before = losses(await exporter.shows("quorum", isQuorate));
  await node.corosync.stop();
  await exporter.shows("votequorum_up 0", (scrape) => {
    return scrape.value("votequorum_up") === 0;
  });
  // Without the others, so that it has no quorum for long enough.
  await node.cut();
  await node.corosync.start();
  await exporter.shows("no quorum", (scrape) => {
    return scrape.value("votequorum_quorate") === 0;
  });
  await node.heal();
  const after = await exporter.shows("quorum", isQuorate);
  assert.equal(losses(after), before);
  assert.ok((after.value("votequorum_inquorate_seconds_total") ?? 0) > 0);

  // After a boot corosync often has the same process ID as before.
  const unshare = ["unshare", "--pid", "--fork", "--kill-child"];
  const corosync = createService(
    node,
    [...unshare, "corosync", "-f"],
    async () => (await node.quorumtool()).totalVotes > 0,
  );
  await node.corosync.stop();
  await corosync.start();
  await exporter.shows("quorum", isQuorate);
  await node.powerOff();
  await node.reset();
  await node.heal();
  await node.cut();
  await corosync.start();
  await exporter.service.start();
  const booted = await exporter.shows("no quorum", (scrape) => {
    const isKnown = losses(scrape) !== undefined;
    return isKnown && scrape.value("votequorum_quorate") === 0;
  });
  assert.equal(losses(booted), before);
});

test("a clean stop of corosync is recorded even if the exporter stops while its last poll is still unanswered", async () => {
  const node = cluster.node(2);
  const own = await startExporter(node);
  await own.shows("quorum", isQuorate);
  // Like a clean stop that leaves a poll unanswered.
  node.corosync.freeze();
  await own.shows("votequorum_up 0", (scrape) => scrape.value("votequorum_up") === 0);
  await node.run("rm /run/corosync.pid");
  await own.service.stop();
  await node.corosync.kill();
  await assertCleanStopIsRecorded(own);
});

test("a clean stop of corosync is recorded even if the exporter stops before its next attempt to connect", async () => {
  const node = cluster.node(3);
  const own = await startExporter(node);
  await own.shows("votequorum_up 1", (scrape) => scrape.value("votequorum_up") === 1);
  // Like a clean stop, which closes the connections and removes their files before it removes the PID file.
  node.corosync.freeze();
  await node.run("rm -r /dev/shm/qb-*");
  await node.corosync.kill();
  await own.shows("votequorum_up 0", (scrape) => scrape.value("votequorum_up") === 0);
  rmSync(node.path("/run/corosync.pid"));
  await own.service.stop();
  await assertCleanStopIsRecorded(own);
});

/** Starts the stopped exporter, and reads its journal. */
async function assertCleanStopIsRecorded(own: Exporter): Promise<void> {
  await own.service.start();
  await own.shows("the journal", (scrape) => losses(scrape) !== undefined);
  const answer = await own.get("/api/v1/events?kind=corosync-exited");
  const { events } = (await answer.json()) as { events: { hasCrashed?: boolean }[] };
  assert.deepEqual(
    events.map(({ hasCrashed }) => hasCrashed),
    [false],
  );
}
