// Webhooks and heartbeats of real clusters. `npm run incidents` plays the longer incidents.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporters } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { startMonitoring } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";
import { lineOf } from "../../robustness/incidents/webhook-incidents.ts";
import { startRecorder } from "../../helpers/recorder.ts";

test("survivors report a node that lost power but not one that was stopped, also without knet's links", async () => {
  await using cluster = await startCluster({ nodes: 4, totem: { transport: "udpu", token: 3_000, consensus: 3_600 } });
  using receiver = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [`--webhook.url=${receiver.url}`, `--heartbeat.url=${receiver.url}`]);
  await until("a heartbeat of each node", () => receiver.requests.length >= 4);
  await cluster.node(3).corosync.stop();
  await cluster.node(3).corosync.start();
  await cluster.untilComplete();
  await cluster.node(4).powerOff();
  await until("two messages are delivered", async () => {
    const { all } = await (exporters[0] ?? assert.fail()).scrape();
    return all("votequorum_receiver_sent_total").every(({ value }) => value > 0) && receiver.messages().length >= 2;
  });
  await exporters[0]?.service.stop();
  await exporters[0]?.service.start();
  await cluster.node(4).boot();
  await exporters[3]?.service.start();
  await until("they resolve", () => receiver.messages().length >= 5);
  assert.deepEqual(receiver.messages().map(lineOf).sort(), [
    "node1: firing CorosyncPeerVanished node4",
    "node1: resolved CorosyncPeerVanished node4",
    "node2: firing CorosyncPeerVanished node4",
    "node2: resolved CorosyncPeerVanished node4",
    "node4: firing CorosyncNodeReset",
  ]);
});

test("a two_node split is reported although some webhooks are broken", async (t) => {
  await using cluster = await startCluster({ nodes: 2, quorum: { two_node: 1 }, timers: "default" });
  const { hostAddress } = cluster;
  const monitoring = await startMonitoring(cluster, 1, 1);
  let timeouts = 0;
  using hanging = await startRecorder(hostAddress, (_request, response) => response.on("close", () => (timeouts += 1)));
  using echoing = await startRecorder(hostAddress, ({ url }, response) => response.writeHead(404, url).end(url));
  using working = await startRecorder(hostAddress);
  const secret = (url: string) => `${url.replace("//", "//s3cret:s3cret@")}/s3cret?s3cret`;
  const [exporter = assert.fail()] = await startExporters(cluster, [
    ...[hanging, echoing, working].map(({ url }) => `--webhook.url=${secret(url)}`),
    `--heartbeat.url=${secret(echoing.url)}`,
    "--log.level=debug",
    ...monitoring.flags,
  ]);
  await until("a heartbeat of each node", () => echoing.requests.length >= 2);
  await cluster.node(2).cut();

  await t.test("a hanging webhook delays neither Alertmanager, nor another webhook, nor a scrape", async () => {
    await until("a request hangs", () => hanging.requests[0]);
    await until("the other webhook has the alert", () => working.requests[0]);
    await until("Alertmanager has the alert", async () => {
      const response = await fetch(`${monitoring.alertmanagers[0]?.url}/api/v2/alerts`);
      return (await response.text()).includes("CorosyncPeerVanished");
    });
    await exporter.scrape();
    assert.equal(timeouts, 0);
  });

  const printed = await runCommand(cluster.node(1), ["test-alert", "--severity=critical"]);

  await t.test("the split raises a ticket, and a critical test alert pages", async () => {
    const receiverOf = (name: string) =>
      until(name, () => monitoring.webhook.notifications.find((each) => lineOf(each).includes(name))?.receiver);
    assert.equal(await receiverOf("CorosyncTestAlert"), "pager");
    assert.equal(await receiverOf("CorosyncPeerVanished"), "tickets");
  });

  await t.test("each receiver's health is exported, and no output contains the secrets of its URL", async () => {
    assert.equal(printed.exitCode, 1);
    const healthy = (await exporter.scrape()).all("votequorum_receiver_healthy");
    assert.deepEqual(
      healthy.map(({ labels, value }) => `${labels["kind"]} ${value}`),
      ["alertmanager 1", "webhook 0", "webhook 0", "webhook 1", "heartbeat 0"],
    );
    const pages = ["/", "/metrics", "/api/v1/status"].map(async (path) => (await exporter.get(path)).text());
    const outputs = [
      ...(await Promise.all(pages)),
      printed.stdout,
      (await runCommand(cluster.node(1), ["doctor"])).stdout,
      exporter.service.stderr,
      readFileSync(cluster.node(1).path("/var/lib/corosync/journal.jsonl"), "utf8"),
    ];
    for (const output of outputs) {
      assert.ok(output.includes(echoing.url), output);
      assert.doesNotMatch(output, /s3cret/);
    }
  });
});
