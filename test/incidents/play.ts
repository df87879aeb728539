// Simulates one incident on a separate cluster, and checks the notifications.
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Cluster,
  type ClusterOptions,
  startCluster,
} from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { startMonitoring } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";
import { startRecorder } from "../alerting/delivery/recorder.ts";
import type { Incident } from "./incidents.ts";
import { judge, judgeMessages, type Outcome } from "./judge.ts";
import { playSteps } from "./steps.ts";
import type { WebhookIncident } from "./webhook-incidents.ts";

/** @param speed divides the durations in rules and routes, but not those of the incident */
export async function play(
  incident: Incident | WebhookIncident,
  speed = 1,
): Promise<Outcome> {
  const isForWebhook = "expected" in incident;
  await using cluster = await startCluster({
    nodes: 5,
    ...(isForWebhook ? clusterOf(incident) : incident.cluster),
    clusterName: incident.name,
    start: false,
  });
  const setup = isForWebhook ? [] : (incident.setup ?? []);
  await playSteps({ cluster, exporters: [], monitoring: undefined }, setup);
  // One by one: on a busy host, corosync can crash if nodes with a quorum device all start at once.
  for (const node of cluster.nodes) await node.boot();
  await cluster.untilComplete();
  return await (isForWebhook
    ? withWebhook(incident, cluster)
    : withPrometheus(incident, cluster, speed));
}

/** With the shipped rules and routes. */
async function withPrometheus(
  incident: Incident,
  cluster: Cluster,
  speed: number,
): Promise<Outcome> {
  const { alertmanagers, steps } = incident;
  const monitoring = await startMonitoring(cluster, speed, alertmanagers);
  const exporters = await startExporters(cluster, monitoring.flags);
  await until("Prometheus has scraped all nodes", async () => {
    const up = await monitoring.prometheus.query("votequorum_up == 1");
    return up.length === cluster.nodes.length;
  });
  await sleep(30_000 / speed);
  const times = await playSteps({ cluster, exporters, monitoring }, steps);
  const { notifications } = monitoring.webhook;
  return judge(incident, { notifications, ...times });
}

async function withWebhook(
  incident: WebhookIncident,
  cluster: Cluster,
): Promise<Outcome> {
  using receiver = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [
    `--webhook.url=${receiver.url}`,
    `--heartbeat.url=${receiver.url}`,
  ]);
  await until(
    "a heartbeat of each node",
    () => receiver.requests.length >= incident.nodes,
  );
  const stage = { cluster, exporters, monitoring: undefined, receiver };
  const times = await playSteps(stage, incident.steps);
  return judgeMessages(incident, {
    notifications: receiver.messages(),
    ...times,
  });
}

function clusterOf({ nodes, mode }: WebhookIncident): ClusterOptions {
  return {
    nodes,
    timers: "default",
    ...(mode === "two_node" && { quorum: { two_node: 1 } }),
    ...(mode === "udpu" && {
      totem: { transport: "udpu", fail_recv_const: 100_000_000 },
    }),
    ...(mode === "qdevice" && { qdevice: "ffsplit" }),
  };
}
