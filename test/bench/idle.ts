// What the exporter costs between scrapes, in itself and in corosync.
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { startCluster } from "../../lab/cluster.ts";
import { startExporter } from "../../lab/exporter.ts";
import type { Service } from "../../lab/service.ts";
import { requestsPerSecond } from "../../lab/usage.ts";
import {
  privateMiB,
  quantile,
  type Row,
  scrapeTimes,
  type Section,
} from "./measure.ts";

const SECONDS = 60;

export async function measureIdle(): Promise<Section> {
  return {
    title: "Between scrapes",
    text: `On one node of a real cluster with default timeouts, for ${SECONDS} s. CPU time is in per cent of one core. corosync's share is what its main thread, which answers clients, uses more than without the exporter.`,
    table: [
      [
        "nodes",
        "links per node",
        "requests per second",
        "exporter, %",
        "corosync's share, %",
        "private memory, MiB",
        "scrape, median ms",
        "series",
      ],
      await measureCluster(3, 1),
      await measureCluster(3, 2),
      await measureCluster(32, 2),
    ],
  };
}

async function measureCluster(nodes: number, links: 1 | 2): Promise<Row> {
  await using cluster = await startCluster({
    nodes,
    twoRings: links === 2,
    timers: "default",
  });
  const node = cluster.node(1);
  const corosyncMs = () => threadMs(node.corosync, String(node.corosync.pid));
  const exporter = await startExporter(node);
  // Also lets V8 compile the code, and the cluster settle.
  const times = await scrapeTimes(`${exporter.url}/metrics`, 200, "--rate 5/s");
  const [own, watched] = await Promise.all([
    percent(() => allThreadsMs(exporter.service)),
    percent(corosyncMs),
  ]);
  // Afterwards, because counting them costs corosync CPU time too.
  const requests = await requestsPerSecond(
    node,
    exporter.service,
    SECONDS * 1000,
  );
  const { samples } = await exporter.scrape();
  const memory = privateMiB(exporter.service);
  await exporter.service.stop();
  const unwatched = await percent(corosyncMs);
  return [
    nodes,
    links,
    requests,
    own,
    watched - unwatched,
    memory,
    quantile(times, 0.5),
    samples.length,
  ];
}

async function percent(processorMs: () => number): Promise<number> {
  const beforeMs = processorMs();
  await sleep(SECONDS * 1000);
  return (100 * (processorMs() - beforeMs)) / (SECONDS * 1000);
}

function allThreadsMs(service: Service): number {
  const threads = readdirSync(`/proc/${String(service.pid)}/task`);
  return threads.reduce((sum, thread) => sum + threadMs(service, thread), 0);
}

/** From the scheduler, because the clock ticks in `stat` are too coarse. */
function threadMs({ pid }: Service, thread: string): number {
  const path = `/proc/${String(pid)}/task/${thread}/schedstat`;
  return Number.parseInt(readFileSync(path, "utf8"), 10) / 1e6;
}
