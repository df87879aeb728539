// The minimal rules on a real cluster, with shorter durations. The hour of this ticket is too long for `npm run incidents`.
// @needs lab prometheus
import { test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { startMonitoring } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";

/** An hour takes a minute. */
const SPEED = 60;

test("a crash of corosync raises a ticket that names the node, and the ticket resolves", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  const { prometheus, webhook, flags } = await startMonitoring(cluster, SPEED, 1, "minimal");
  await startExporters(cluster, flags);
  await until("Prometheus has the counters of all nodes", async () => {
    const counters = await prometheus.query("corosync_crashes_total and votequorum_quorate == 1");
    return counters.length === cluster.nodes.length;
  });

  const { corosync, name } = cluster.node(2);
  await corosync.kill();
  await corosync.start();

  for (const expected of ["firing", "resolved"]) {
    await until(`the ticket is ${expected}`, () =>
      webhook.notifications
        .filter(({ receiver, status }) => receiver === "tickets" && status === expected)
        .flatMap(({ alerts }) => alerts)
        .some(({ labels }) => labels["alertname"] === "CorosyncCrashed" && labels["node_name"] === name),
    );
  }
});
