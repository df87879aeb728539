// Forced quorum on a real cluster, from corosync to the receiver of tickets.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { perform } from "../../../lab/commands.ts";
import { startExporters } from "../../../lab/exporter.ts";
import { startMonitoring } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";

/** Divides the durations of rules and routes, so that a ticket takes 40 s. */
const SPEED = 15;

test("forced quorum is a ticket until the missing node is back", async () => {
  await using cluster = await startCluster({ nodes: 2, clusterName: "pair" });
  const monitoring = await startMonitoring(cluster, SPEED, 1);
  const exporters = await startExporters(cluster);
  const type = (line: string) => perform({ cluster, exporters, monitoring }, line);
  const tickets = () =>
    monitoring.webhook.notifications
      .filter(({ alerts }) => alerts[0]?.labels["alertname"] === "CorosyncQuorumForced")
      .map(({ receiver, status, alerts }) => `${receiver} ${status} ${alerts[0]?.labels["cluster_name"]}`);

  await type("shutdown node2");
  await until("node1 has no quorum", async () => !(await cluster.node(1).quorumtool()).quorate);
  assert.equal(await type("expected 1 node1"), "");
  await until("there is a ticket", () => tickets().length > 0);
  assert.deepEqual(tickets(), ["tickets firing pair"]);
  const scrape = await exporters[0]?.scrape();
  const values = ["quorate", "expected_votes", "configured_votes"].map((name) => scrape?.value(`votequorum_${name}`));
  assert.deepEqual(values, [1, 1, 2]);

  await type("boot node2");
  await until("the ticket is resolved", () => tickets().includes("tickets resolved pair"));
});
