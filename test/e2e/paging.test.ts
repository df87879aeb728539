// Paging with a real Alertmanager and Prometheus, and the shipped files.
// @needs lab prometheus
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporters } from "../../lab/exporter.ts";
import { runCommand } from "../../lab/launcher.ts";
import { type Monitoring, startMonitoring } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";

let cluster: Cluster;
let monitoring: Monitoring;
let exporters: readonly Exporter[];
before(async () => {
  cluster = await startCluster({ nodes: 3, clusterName: "paging" });
  monitoring = await startMonitoring(cluster);
  exporters = await startExporters(cluster, monitoring.flags);
});
after(() => cluster.end());

test("Prometheus scrapes each node, and evaluates the shipped rules without errors", async () => {
  const { prometheus } = monitoring;
  const quorate = await until("3 quorate nodes", async () => {
    // An exporter shows quorum before it has read the names from cmap.
    const series = await prometheus.query('votequorum_quorate{cluster_name="paging"} == 1');
    return series.length === 3 && series;
  });
  assert.deepEqual(quorate.map(({ metric }) => metric["node_name"]).sort(), ["node1", "node2", "node3"]);
  const rules = await until("all rules evaluated", async () => {
    const response = await fetch(`${prometheus.url}/api/v1/rules`);
    const text = await response.text();
    return !text.includes('"health":"unknown"') && text;
  });
  assert.match(rules, /"health":"ok"/);
  assert.doesNotMatch(rules, /"health":"err"/);
});

test("a node that loses quorum sends one alert with its name, and a restart of corosync none", async () => {
  const [restarted, isolated] = [cluster.node(1), cluster.node(2)];
  await restarted.corosync.stop();
  await restarted.corosync.start();
  await cluster.untilComplete();
  await isolated.cut();
  const page = await until("a page", () => monitoring.webhook.notifications[0]);
  assert.equal(page.receiver, "pager");
  const [alert, ...others] = page.alerts;
  assert.deepEqual(others, []);
  assert.equal(alert?.generatorURL, "http://node2:10064/");
  assert.deepEqual(alert.labels, {
    alertname: "CorosyncQuorumLost",
    severity: "critical",
    source: "node",
    cluster_name: "paging",
    node_name: "node2",
  });
});

test("a restarted exporter sends its open alert again, and test-alert reaches every Alertmanager", async () => {
  const node = cluster.node(2);
  const exporter = exporters[1];
  assert.ok(exporter !== undefined);
  await exporter.service.kill();
  await exporter.service.start();
  await exporter.shows("a sent alert for each", (scrape) => {
    const sent = scrape.all("votequorum_alerts_sent_total");
    return sent.length === 2 && sent.every(({ value }) => value > 0);
  });
  assert.equal((await runCommand(node, ["test-alert"])).exitCode, 0);
  for (const { url } of monitoring.alertmanagers) {
    const response = await fetch(`${url}/api/v2/alerts`);
    assert.match(await response.text(), /CorosyncTestAlert/);
  }
});

test("an Alertmanager that is down raises one ticket, not one for each cluster", async () => {
  const url = `${monitoring.alertmanagers[0]?.url ?? ""}/api/v2/alerts`;
  const alertname = "VotequorumAlertsNotDelivered";
  const alertmanager = "http://am1:9093";
  const alerts = ["north", "south"].map((cluster_name) => ({
    labels: { alertname, cluster_name, alertmanager, severity: "warning" },
  }));
  const headers = { "Content-Type": "application/json" };
  await fetch(url, { method: "POST", headers, body: JSON.stringify(alerts) });
  const group = await until("both alerts are routed", async () => {
    const query = `filter=alertmanager="${alertmanager}"`;
    const response = await fetch(`${url}/groups?${query}`);
    const groups = (await response.json()) as { labels: unknown; alerts: readonly unknown[] }[];
    return groups.flatMap((each) => each.alerts).length === 2 && groups;
  });
  assert.deepEqual(
    group.map(({ labels }) => labels),
    [{ alertname, alertmanager }],
  );
});
