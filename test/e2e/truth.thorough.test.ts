// Values in /metrics are either current or absent, never stale.
// @needs lab
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../lab/exporter.ts";
import { until } from "../../lab/until.ts";
import { metricSections } from "../../src/metrics/metrics.ts";
import { agree } from "./agree.ts";

const POLL_MS = 200;
const TIMEOUT_MS = 800;
/** On a signal, blocks JavaScript for longer than an answer of corosync is current. */
const HANG = `process.on("SIGUSR2", () => {
  process.stderr.write("hanging");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${2 * (POLL_MS + TIMEOUT_MS)});
})`;

let cluster: Cluster;
let exporter: Exporter;
before(async () => {
  cluster = await startCluster({ nodes: 3, clusterName: "truth" });
  const hang = `--import=data:text/javascript,${encodeURIComponent(HANG)}`;
  exporter = await startExporter(
    cluster.node(1),
    [`--corosync.poll-interval=${POLL_MS}ms`, `--corosync.timeout=${TIMEOUT_MS}ms`],
    { env: { NODE_OPTIONS: hang } },
  );
});
after(() => cluster.end());

test("/metrics agrees with corosync-quorumtool when a node is isolated, healed, and gets other votes", async () => {
  const node = cluster.node(1);
  const whole = await agree(node, exporter, "3 nodes", (status) => {
    return status.members.length === 3;
  });
  assert.equal(whole.value("votequorum_node_failures_tolerated"), 1);
  for (const { labels } of whole.all("votequorum_node_state")) {
    assert.equal(labels["cluster_name"], "truth");
    assert.equal(labels["node_name"], "node1");
  }
  const page = async () => (await exporter.get("/")).text();
  assert.match(await page(), /3 of 3 votes/);
  assert.equal((await exporter.get("/-/ready")).status, 200);
  await node.cut();
  await agree(node, exporter, "no quorum", (status) => !status.quorate);
  assert.match(await page(), /1 of 3 votes/);
  await node.heal();
  await agree(node, exporter, "quorum", (status) => status.quorate);
  // corosync sends no callback for this.
  await node.run("corosync-quorumtool -v 0 -n 2");
  await agree(node, exporter, "2 votes", (status) => status.totalVotes === 2);
  await node.run("corosync-quorumtool -v 1 -n 2");
  await agree(node, exporter, "3 votes", (status) => status.totalVotes === 3);
});

test("a healthy cluster exports every metric that needs no special setup or failure", async () => {
  const names = metricSections.flatMap(({ metrics }) => Object.keys(metrics));
  // These need a receiver, a web configuration, a failure, corosync 2, or a setting in corosync.conf.
  const optional =
    /_(alerts_\w+|receiver_\w+|web_config_\w+|certificate_\w+|finding|rrp_ring_faulty|connection_errors_total|config_version|qdevice_info|partition_age_seconds|wait_for_all_status)$/;
  await until("no metric is absent", async () => {
    const scrape = await exporter.scrape();
    const absent = names.filter((name) => scrape.all(name).length === 0);
    assert.deepEqual(
      absent.filter((name) => !optional.test(name)),
      [],
    );
    return true;
  });
});

test("while corosync is frozen there is votequorum_up 0 and no votequorum_quorate", async () => {
  const node = cluster.node(1);
  node.corosync.freeze();
  const frozen = await exporter.shows("votequorum_up 0", (scrape) => {
    return scrape.value("votequorum_up") === 0;
  });
  assert.deepEqual(frozen.all("votequorum_quorate"), []);
  assert.deepEqual(frozen.all("votequorum_node_state"), []);
  await until("the log says so", () => exporter.service.stderr.includes("corosync stopped answering"));
  node.corosync.thaw();
  await agree(node, exporter, "quorum", (status) => status.quorate);
});

test("after exporter and corosync were both frozen, the first scrape shows votequorum_up 0 instead of stale values", async () => {
  const node = cluster.node(1);
  await agree(node, exporter, "quorum", (status) => status.quorate);
  exporter.service.freeze();
  node.corosync.freeze();
  // Wait until its state is outdated.
  await sleep(2 * (POLL_MS + TIMEOUT_MS));
  const answer = exporter.scrape();
  exporter.service.thaw();
  const scrape = await answer;
  node.corosync.thaw();
  assert.equal(scrape.value("votequorum_up"), 0);
  assert.deepEqual(scrape.all("votequorum_quorate"), []);
});

test("after the event loop was blocked, the first scrape uses corosync's queued answers and shows votequorum_up 1", async () => {
  const node = cluster.node(1);
  const unobserved = "votequorum_unobserved_seconds_total";
  const before = await agree(node, exporter, "quorum", (status) => {
    return status.quorate;
  });
  process.kill(exporter.service.pid ?? 0, "SIGUSR2");
  await until("it hangs", () => exporter.service.stderr.includes("hanging"));
  const scrape = await exporter.scrape();
  assert.equal(scrape.value("votequorum_up"), 1);
  assert.equal(scrape.value(unobserved), before.value(unobserved));
});

test("corosync_reload_failed is 1 after reloading a corosync.conf with a syntax error or an invalid value", async () => {
  const node = cluster.node(1);
  const config = await readFile(node.configFile, "utf8");
  const reload = async (text: string, isRefused: boolean) => {
    await writeFile(node.configFile, text);
    await node.run("corosync-cfgtool -R || [ $? = 7 ]");
    return exporter.shows(`refused: ${String(isRefused)}`, (scrape) => {
      return scrape.value("corosync_reload_failed") === Number(isRefused);
    });
  };
  await reload(config.replace("quorum {", "quorum"), true);
  await reload(config, false);
  const refused = await reload(config.replace("token: 1000", "token: 1"), true);
  // corosync no longer reports its own position in the node list.
  const links = refused.all("corosync_knet_link_connected");
  const peers = links.map(({ labels }) => labels["peer_name"]);
  assert.deepEqual(peers, ["node2", "node3"]);
});
