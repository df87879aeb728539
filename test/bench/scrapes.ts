// The cost of a scrape, between its floor and Debian's ha_cluster_exporter on the same node.
import type { Cluster, ClusterNode } from "../../lab/cluster.ts";
import { startExporter } from "../../lab/exporter.ts";
import type { Service } from "../../lab/service.ts";
import {
  childrenMs,
  privateMiB,
  processMs,
  quantile,
  residentMiB,
  type Row,
  scrapeTimes,
  type Section,
  serviceFlags,
} from "./measure.ts";
import { startHaClusterExporter, startTarget, type Target } from "./targets.ts";

export async function measureScrapes(cluster: Cluster): Promise<Section> {
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  await exporter.shows("links", (scrape) => scrape.all("corosync_knet_link_connected").length > 0);
  const floor = await startTarget(node, 9665, [
    process.execPath,
    ...serviceFlags,
    "test/bench/floor.js",
    `${exporter.url}/metrics`,
    "9665",
  ]);
  const peer = await startHaClusterExporter(node);
  return {
    title: "A scrape",
    text: "This is the cost of one scrape on a node of a cluster with three nodes. The duration is the median of 200 scrapes at 10 per second. The figures of ha_cluster_exporter include the CPU time of the programs that it starts for each scrape.",
    details:
      "The row for express, the web framework of this exporter, shows what serving the same text costs without computing it.",
    table: [
      ["", "duration, ms", "CPU time, ms", "CPU time of corosync, ms", "private memory, MiB", "resident memory, MiB"],
      ["this exporter", ...(await costs(node, exporter, 5_000))],
      ["express with a constant body", ...(await costs(node, floor, 5_000))],
      ["ha_cluster_exporter", ...(await costs(node, peer, 200))],
    ],
  };
}

/** Ends the target. */
async function costs({ corosync }: ClusterNode, { service, url }: Target, count: number): Promise<Row> {
  const metrics = `${url}/metrics`;
  // Warm up, so that V8 compiles the code.
  await scrapeTimes(metrics, count);
  const before = { own: processorMs(service), corosync: processorMs(corosync) };
  await scrapeTimes(metrics, count);
  const ownMs = processorMs(service) - before.own;
  const corosyncMs = processorMs(corosync) - before.corosync;
  // With pauses, like scrapes of Prometheus, so that CPU caches are cold.
  const times = await scrapeTimes(metrics, 200, "--rate 10/s");
  const memory = [privateMiB(service), residentMiB(service)];
  await service.kill();
  return [quantile(times, 0.5), ownMs / count, corosyncMs / count, ...memory];
}

/** CPU time, including child processes. */
function processorMs(service: Service): number {
  return processMs(service) + childrenMs(service);
}
