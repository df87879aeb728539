// The commands of docs/operate/cluster-setup.md that retire a node or a cluster, as they are printed.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { startAlertmanager, startWebhook } from "../../lab/monitoring.ts";
import type { Labels } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";
import { retirementCommands } from "../helpers/retirement.ts";

const { endAlerts, checkEnded, silenceCluster, endClusterAlerts, checkNoPageLeft, silenceName, expireSilences } =
  retirementCommands();

test("the manual's command ends the page of a dead node, also under a silence, and its check fails until then", async () => {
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

  await assert.rejects(cluster.hub.run(checkEnded));
  await cluster.hub.run(endAlerts);
  await cluster.hub.run(checkEnded);
  await until("the page of node3 has resolved", () => hasTold("resolved", "node3"));
  const open = await cluster.hub.run(`amtool --alertmanager.url=${url} --output=extended alert query`);
  assert.match(open, /node_name="node2"/);
  assert.doesNotMatch(open, /node_name="node3"/);

  await cluster.hub.run(onThisHost(silenceCluster));
  await assert.rejects(cluster.hub.run(checkNoPageLeft));
  await cluster.hub.run(endClusterAlerts);
  await cluster.hub.run(checkNoPageLeft);
  await cluster.hub.run(onThisHost(expireSilences));
  assert.doesNotMatch(await cluster.hub.run(`amtool --alertmanager.url=${url} alert query`), /Corosync/);
});

test("the silence for a retired name hides only its death, and the manual's command expires no other cluster's", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const routes = { route: { receiver: "nobody" }, receivers: [{ name: "nobody" }] };
  const { url } = await startAlertmanager(cluster, JSON.stringify(routes));
  const amtool = (words: string) => cluster.hub.run(`amtool --alertmanager.url=${url} ${words}`);
  async function silencedAlerts(): Promise<readonly string[]> {
    const json = await amtool("--output=json alert query --silenced");
    const alerts = JSON.parse(json) as readonly { readonly labels: Labels }[];
    return alerts.map(({ labels }) => `${labels["alertname"]} ${labels["cluster_name"]}`).sort();
  }
  await amtool("alert add CorosyncClusterDown cluster_name=north");
  await amtool("alert add CorosyncClusterDown cluster_name=south");
  await amtool("alert add CorosyncQuorumLost cluster_name=north source=rules");
  await amtool("alert add CorosyncMembershipStuck cluster_name=north source=node");

  await cluster.hub.run(onThisHost(silenceName));
  assert.deepEqual(await silencedAlerts(), ["CorosyncClusterDown north"]);
  await cluster.hub.run(onThisHost(silenceCluster));
  await cluster.hub.run(onThisHost(silenceCluster).replaceAll("north", "south"));
  await cluster.hub.run(onThisHost(expireSilences));
  assert.deepEqual(await silencedAlerts(), ["CorosyncClusterDown south"]);
  // The alert for which the second silence stays does not fail the last check of a retirement.
  await amtool("alert add CorosyncClusterDown cluster_name=north severity=critical");
  await cluster.hub.run(checkNoPageLeft);
});

function onThisHost(command: string): string {
  return command.replaceAll("am1:", "localhost:");
}
