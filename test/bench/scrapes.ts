// The cost of a scrape, between its floor and Debian's ha_cluster_exporter on the same node.
import { readFileSync } from "node:fs";
import type { Cluster, ClusterNode } from "../../lab/cluster.ts";
import { startExporter } from "../../lab/exporter.ts";
import { createService, type Service } from "../../lab/service.ts";
import {
  privateMiB,
  quantile,
  residentMiB,
  type Row,
  scrapeTimes,
  type Section,
  serviceFlags,
} from "./measure.ts";

interface Target {
  readonly service: Service;
  readonly url: string;
}

export async function measureScrapes(cluster: Cluster): Promise<Section> {
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  await exporter.shows(
    "links",
    (scrape) => scrape.all("corosync_knet_link_connected").length > 0,
  );
  const floor = await startTarget(node, 9665, [
    process.execPath,
    ...serviceFlags,
    "test/bench/floor.js",
    `${exporter.url}/metrics`,
    "9665",
  ]);
  const peer = await startTarget(node, 9664, [
    "ha_cluster_exporter",
    "--web.listen-address=:9664",
    // Only its corosync collector, also where Pacemaker is installed.
    "--crm-mon-path=/nonexistent",
  ]);
  return {
    title: "A scrape",
    text: "On one node of a cluster with three nodes. The duration is the median of scrapes with pauses between them. ha_cluster_exporter starts programs for each scrape, which are included. Resident memory includes the code of Node.js, which processes share.",
    table: [
      [
        "",
        "duration, ms",
        "CPU time, ms",
        "CPU time of corosync, ms",
        "private memory, MiB",
        "resident memory, MiB",
      ],
      ["this exporter", ...(await costs(node, exporter, 5_000))],
      ["express with a constant body", ...(await costs(node, floor, 5_000))],
      ["ha_cluster_exporter", ...(await costs(node, peer, 200))],
    ],
  };
}

async function startTarget(
  node: ClusterNode,
  port: number,
  command: readonly string[],
): Promise<Target> {
  const url = `http://${node.address}:${port}`;
  const service = createService(node, command, async () => {
    const text = await (await fetch(`${url}/metrics`)).text();
    return /^\w+_quorate\S* 1$/m.test(text);
  });
  await service.start();
  return { service, url };
}

/** Ends the target. */
async function costs(
  { corosync }: ClusterNode,
  { service, url }: Target,
  count: number,
): Promise<Row> {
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
function processorMs({ pid }: Service): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // After the name, which can contain spaces: utime, stime, cutime and cstime in 1/100 s.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const ticks = fields.slice(11, 15).map(Number);
  return 10 * ticks.reduce((sum, each) => sum + each, 0);
}
