// What the dashboard's most expensive query costs in a real Prometheus, with the generated past of a healthy cluster.
import assert from "node:assert/strict";
import { appendFileSync, rmSync } from "node:fs";
import { type Prometheus, startPrometheus } from "../../lab/monitoring.ts";
import { startNetwork } from "../../lab/network.ts";
import { run } from "../../lab/process.ts";
import { cluster, interpolate, queryOf } from "../dashboards/shipped.ts";
import { processMs, type Row, type Section } from "./measure.ts";

const PANEL = "Quorum on each node";
const NODES = 32;
const DAYS = 30;
const SCRAPE_SECONDS = 60;
const RUNS = 3;
const SAMPLES = "build/timeline.txt";

const HOUR_SECONDS = 3_600;
const DAY_SECONDS = 24 * HOUR_SECONDS;
/** One of the sizes of Prometheus' blocks. promtool reads its whole file for each block, so a file holds only one. */
const BLOCK_SECONDS = 18 * HOUR_SECONDS;

interface TimeRange {
  readonly name: string;
  readonly seconds: number;
  /** What Grafana chooses for this panel. */
  readonly stepSeconds: number;
}

const ranges: readonly TimeRange[] = [
  { name: "1 hour", seconds: HOUR_SECONDS, stepSeconds: 20 },
  { name: "24 hours", seconds: DAY_SECONDS, stepSeconds: 300 },
  { name: "7 days", seconds: 7 * DAY_SECONDS, stepSeconds: HOUR_SECONDS },
  { name: `${DAYS} days`, seconds: DAYS * DAY_SECONDS, stepSeconds: 3 * HOUR_SECONDS },
];

export async function measureTimeline(): Promise<Section> {
  const network = await startNetwork();
  try {
    const endSeconds = Math.floor(Date.now() / 1000 / BLOCK_SECONDS) * BLOCK_SECONDS;
    await writePast(network.hub.path("/run/prometheus"), endSeconds);
    const prometheus = await startPrometheus(network, {}, [
      "--storage.tsdb.retention.time=1y",
      // Merging the blocks would count as CPU time of a query.
      `--storage.tsdb.max-block-duration=${BLOCK_SECONDS}s`,
    ]);
    const rows: Row[] = [];
    for (const range of ranges) {
      const runs: number[] = [];
      while (runs.length < RUNS) runs.push(await cpuSecondsOfQuery(prometheus, range, endSeconds));
      rows.push([range.name, Math.min(...runs)]);
    }
    return {
      title: `The timeline of ${NODES} nodes`,
      text: `The CPU time that Prometheus needs for the panel "${PANEL}", best of ${RUNS} runs. The samples are generated, for a healthy cluster that is scraped every ${SCRAPE_SECONDS} s. A scrape every 15 s gives ${SCRAPE_SECONDS / 15} times as many to read. Each refresh repeats the query, so turn the dashboard's refresh off before you look at weeks of a large cluster.`,
      table: [["time range", "CPU time, s"], ...rows],
    };
  } finally {
    await network.hub.end();
  }
}

async function cpuSecondsOfQuery(
  { url, service }: Prometheus,
  { seconds, stepSeconds }: TimeRange,
  endSeconds: number,
): Promise<number> {
  const body = new URLSearchParams({
    query: interpolate(queryOf(cluster, PANEL).replaceAll("$__range", `${seconds}s`), stepSeconds),
    start: String(endSeconds - seconds),
    end: String(endSeconds),
    step: String(stepSeconds),
  });
  const beforeMs = processMs(service);
  const response = await fetch(`${url}/api/v1/query_range`, { method: "POST", body });
  assert.match(await response.text(), /"node_name":"node\d+"/);
  return (processMs(service) - beforeMs) / 1000;
}

async function writePast(folder: string, endSeconds: number): Promise<void> {
  for (let start = endSeconds - DAYS * DAY_SECONDS; start < endSeconds; start += BLOCK_SECONDS) {
    const times = Array.from({ length: BLOCK_SECONDS / SCRAPE_SECONDS }, (_, index) => start + index * SCRAPE_SECONDS);
    rmSync(SAMPLES, { force: true });
    for (const sample of healthySamples()) appendFileSync(SAMPLES, times.map((time) => `${sample} ${time}\n`).join(""));
    appendFileSync(SAMPLES, "# EOF\n");
    await run(
      `GOGC=800 promtool tsdb create-blocks-from --max-block-duration=${BLOCK_SECONDS}s openmetrics ${SAMPLES} ${folder}`,
    );
  }
  rmSync(SAMPLES);
}

/** The series that the query reads, each with its value. */
function healthySamples(): readonly string[] {
  const names = Array.from({ length: NODES }, (_, index) => `node${index + 1}`);
  return names.flatMap((name) => {
    const labels = `cluster_name="shop",node_name="${name}"`;
    return [
      `up{instance="${name}"} 1`,
      `node:votequorum_state:code{${labels}} 1`,
      `votequorum_up{${labels}} 1`,
      `votequorum_quorate{${labels}} 1`,
      `votequorum_total_votes{${labels}} ${NODES}`,
      `votequorum_missing_voters{${labels}} 0`,
      `votequorum_ring_representative_node_id{${labels}} 1`,
      `votequorum_sync_blocked_seconds{${labels}} 0`,
      `votequorum_quorum_changes_total{${labels},to="inquorate"} 0`,
      `votequorum_last_quorum_loss_timestamp_seconds{${labels}} 0`,
      ...names.map((peer) => `votequorum_node_state{${labels},peer_name="${peer}",state="member"} 1`),
    ];
  });
}
