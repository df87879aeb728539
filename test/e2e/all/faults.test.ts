// Failures around the exporter.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter, untilJournalIsRead } from "../../../lab/exporter.ts";
import { asUser } from "../../../lab/machine.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";

const isUp = (exporter: Exporter, value: number) =>
  exporter.shows(`votequorum_up ${value}`, (scrape) => {
    return scrape.value("votequorum_up") === value;
  });

test("votequorum_up goes from 0 to 1 when corosync starts after the exporter", async () => {
  await using cluster = await startCluster({ nodes: 1, start: false });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  await isUp(exporter, 0);
  await node.corosync.start();
  await isUp(exporter, 1);
});

test("the exporter leaks no threads, file descriptors or shared memory when corosync is killed ten times", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const count = async () => {
    const folder = `/proc/${String(exporter.service.pid)}`;
    const shm = await readdir(node.path("/dev/shm"));
    return {
      threads: (await readdir(`${folder}/task`)).length,
      descriptors: (await readdir(`${folder}/fd`)).length,
      connections: shm.filter((name) => /^qb-\d/.test(name)).length,
    };
  };
  const hasLinks = () =>
    exporter.shows("all of cmap", (scrape) => {
      return scrape.value("corosync_totem_token_losses_total") !== undefined;
    });
  await hasLinks();
  const before = await count();
  for (let round = 0; round < 10; round += 1) {
    await node.corosync.kill();
    await isUp(exporter, 0);
    await node.corosync.start();
    await isUp(exporter, 1);
    await hasLinks();
  }
  await until("no more than before", async () => {
    const now = await count();
    // Scrapes have connections as well. A leak would show ten of them.
    const isMore = Object.keys(now).some((what) => {
      const key = what as keyof typeof now;
      return now[key] > before[key] + 5;
    });
    if (isMore) throw new Error(JSON.stringify({ before, now }));
    return true;
  });
});

test("SIGTERM ends the exporter with exit code 0, whether corosync answers, hangs or does not run", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const ends = async () => assert.equal(await exporter.service.stop(), 0);
  await isUp(exporter, 1);
  await ends();
  await exporter.service.start();
  await isUp(exporter, 1);
  node.corosync.freeze();
  await isUp(exporter, 0);
  await ends();
  await node.corosync.kill();
  await exporter.service.start();
  await ends();
});

test("without root the exporter is refused until corosync accepts its user, and then works without a restart", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const uid = 61_183;
  const exporter = await startExporter(node, [], { wrapper: asUser(uid) });
  await exporter.shows("the refusal", (scrape) => {
    const code = { code: "CS_ERR_ACCESS" };
    return (scrape.value("votequorum_connection_errors_total", code) ?? 0) > 0 && scrape.value("votequorum_up") === 0;
  });
  assert.match(exporter.service.stderr, /uidgid/);
  await node.run(`corosync-cmapctl -s uidgid.uid.${uid} u8 1`);
  await isUp(exporter, 1);
  const scrape = await untilJournalIsRead(exporter);
  assert.equal(scrape.value("votequorum_journal_errors_total"), 0);
});

test("a node removed from corosync.conf is not reported as missing", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  const isListed = (expected: boolean) =>
    exporter.shows(`node3: ${String(expected)}`, (scrape) => {
      const labels = { peer_name: "node3", state: "dead" };
      const isDead = scrape.value("votequorum_node_state", labels) === 1;
      return isDead === expected && scrape.value("votequorum_up") === 1;
    });
  await cluster.node(3).corosync.stop();
  await isListed(true);
  const config = await readFile(node.configFile, "utf8");
  await reload(cluster, node, withoutNode(config, 3));
  await isListed(false);
});

test("a running node that is removed from corosync.conf keeps its node_name label", async () => {
  await using cluster = await startCluster({ nodes: 2 });
  const node = cluster.node(2);
  const exporter = await startExporter(node);
  await exporter.shows("its configuration", (scrape) => {
    return scrape.value("corosync_reload_failed") === 0;
  });
  const config = await readFile(node.configFile, "utf8");
  // Asked on node1, corosync can cut node2 off before node2 hears of it.
  await reload(cluster, node, withoutNode(config, 2));
  const scrape = await exporter.shows("that it has none", (scrape) => {
    return scrape.value("corosync_reload_failed") === undefined;
  });
  const [quorate] = scrape.all("votequorum_quorate");
  assert.equal(quorate?.labels["node_name"], "node2");
});

function withoutNode(config: string, number: number): string {
  const node = new RegExp(` {2}node \\{\\s+nodeid: ${number}\\s[^}]*\\}\\n`);
  assert.match(config, node);
  return config.replace(node, "");
}

async function reload(cluster: Cluster, from: ClusterNode, config: string) {
  for (const node of cluster.nodes) await writeFile(node.configFile, config);
  await from.run("corosync-cfgtool -R");
}

test("a missing listen address is a finding while the exporter watches corosync, and is bound when it appears", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const addresses = [node.address, "192.0.2.1"].map((host) => `--web.listen-address=${host}:10064`);
  const exporter = await startExporter(node, addresses);
  const status = async () => (await (await exporter.get("/api/v1/status")).json()) as StatusDocument;
  const missing = async () => (await status()).findings.find(({ code }) => code === "listen-address-missing");
  await isUp(exporter, 1);
  assert.match((await missing())?.message ?? "", /192\.0\.2\.1:10064: no network interface has this address/);

  await node.run("ip address add 192.0.2.1/32 dev lo");
  await until("the finding is gone", async () => (await missing()) === undefined);
  await node.run("wget -qO- http://192.0.2.1:10064/metrics | grep '^votequorum_up.* 1$'");
});
