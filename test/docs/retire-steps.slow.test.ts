// The command of docs/operate/cluster-setup.md that ends the alerts of a dead node, as it is printed.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { startAlertmanager, startWebhook } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";
import { ROOT } from "../helpers/pages.ts";

const page = readFileSync(join(ROOT, "docs/operate/cluster-setup.md"), "utf8");
const [, command = ""] = /^## Retire a node.*?```sh\n(.*?)```/ms.exec(page) ?? [];

test("the manual's command resolves the page of a dead node, and leaves that of another node open", async () => {
  await using cluster = await startCluster({ nodes: 3, clusterName: "north" });
  const { url: webhookUrl, notifications } = await startWebhook(cluster.hostAddress);
  const routes = {
    route: { receiver: "pager", group_by: ["..."], group_wait: "0s", group_interval: "1s" },
    receivers: [{ name: "pager", webhook_configs: [{ url: webhookUrl }] }],
  };
  const { url } = await startAlertmanager(cluster, JSON.stringify(routes));
  await startExporters(cluster, [`--alertmanager.url=${url}`]);
  const hasTold = (status: string, node: string) =>
    notifications.some((each) => each.status === status && each.alerts[0]?.labels["node_name"] === node);
  await Promise.all([cluster.node(2).cut(), cluster.node(3).cut()]);
  await until("both pages", () => hasTold("firing", "node2") && hasTold("firing", "node3"));
  await Promise.all(cluster.nodes.map((node) => node.powerOff()));
  // The command rounds the end down to the second, and Alertmanager refuses an end before the start. A reader has
  // waited for minutes by then.
  const pagedMs = Date.now();
  await until("the next second", () => Math.floor(Date.now() / 1_000) * 1_000 > pagedMs);

  await cluster.hub.run(command);
  await until("the page of node3 has resolved", () => hasTold("resolved", "node3"));
  const open = await cluster.hub.run(`amtool --alertmanager.url=${url} --output=extended alert query`);
  assert.match(open, /node_name="node2"/);
  assert.doesNotMatch(open, /node_name="node3"/);
});
