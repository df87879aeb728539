// Simulates one incident on a separate cluster with the shipped rules and routes, and checks the notifications.
import { setTimeout as sleep } from "node:timers/promises";
import { startCluster } from "../../lab/cluster.ts";
import { perform } from "../../lab/commands.ts";
import { startExporters } from "../../lab/exporter.ts";
import { startMonitoring } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";
import type { Incident } from "./incidents.ts";
import { judge, type Outcome } from "./judge.ts";

/** @param speed divides the durations in rules and routes, but not those of the incident */
export async function play(incident: Incident, speed = 1): Promise<Outcome> {
  const { name: clusterName, alertmanagers } = incident;
  await using cluster = await startCluster({
    nodes: 5,
    ...incident.cluster,
    clusterName,
    start: false,
  });
  for (const step of incident.setup ?? []) {
    await perform({ cluster, exporters: [], monitoring: undefined }, step);
  }
  // One by one: on a busy host, corosync can crash if nodes with a quorum device all start at once.
  for (const node of cluster.nodes) await node.boot();
  await cluster.untilComplete();
  const monitoring = await startMonitoring(cluster, speed, alertmanagers);
  const exporters = await startExporters(cluster, monitoring.flags);
  await until("Prometheus has scraped all nodes", async () => {
    const up = await monitoring.prometheus.query("votequorum_up == 1");
    return up.length === cluster.nodes.length;
  });
  await sleep(30_000 / speed);
  const startMs = Date.now();
  const lossesMs: number[] = [];
  for (const step of incident.steps) {
    const [command, argument = ""] = step.split(" ");
    if (command === "wait") {
      await sleep(Number(argument) * 1000);
    } else if (command === "lost") {
      const node = cluster.node(argument);
      await until(`${node.name} has no quorum`, async () => {
        return !(await node.quorumtool()).quorate;
      });
      lossesMs.push(Date.now());
    } else {
      await perform({ cluster, exporters, monitoring }, step);
    }
  }
  const { notifications } = monitoring.webhook;
  return judge(incident, { notifications, startMs, lossesMs });
}
