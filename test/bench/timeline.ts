// What the first screen of a cluster's dashboard costs in a real Prometheus, with the generated past of a healthy cluster.
import assert from "node:assert/strict";
import { appendFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Prometheus, startPrometheus } from "../../lab/monitoring.ts";
import { startNetwork } from "../../lab/network.ts";
import { run } from "../../lab/process.ts";
import { cluster, interpolate, readDashboard, type ShippedDashboard } from "../dashboards/shipped.ts";
import { processMs, type Row, type Section } from "./measure.ts";

const NODES = 32;
const DAYS = 30;
const SCRAPE_SECONDS = 60;
const RUNS = 3;
const SAMPLES = "build/timeline.txt";

const HOUR_SECONDS = 3_600;
const DAY_SECONDS = 24 * HOUR_SECONDS;
/** One of the sizes of Prometheus' blocks. promtool reads its whole file for each block, so a file holds only one. */
const BLOCK_SECONDS = 18 * HOUR_SECONDS;

/** The steps are those that Grafana chooses in a window of 1366 pixels. */
interface TimeRange {
  readonly name: string;
  readonly seconds: number;
  readonly stepSeconds: { readonly timeline: number; readonly chart: number; readonly marks: number };
}

const ranges: readonly TimeRange[] = [
  { name: "1 hour", seconds: HOUR_SECONDS, stepSeconds: { timeline: 20, chart: 15, marks: 15 } },
  { name: "24 hours", seconds: DAY_SECONDS, stepSeconds: { timeline: 300, chart: 120, marks: 60 } },
  { name: "7 days", seconds: 7 * DAY_SECONDS, stepSeconds: { timeline: HOUR_SECONDS, chart: 900, marks: 300 } },
  {
    name: `${DAYS} days`,
    seconds: DAYS * DAY_SECONDS,
    stepSeconds: { timeline: 3 * HOUR_SECONDS, chart: HOUR_SECONDS, marks: 1_800 },
  },
];

interface Query {
  readonly expr: string;
  readonly stepSeconds: number;
  readonly isInstant: boolean;
}

/** @param otherLauncher packaging/start.sh in a checkout of another version, whose dashboard is measured as well */
export async function measureTimeline(otherLauncher?: string): Promise<Section> {
  const versions = {
    "this exporter": cluster,
    ...(otherLauncher && {
      "other version": readDashboard(join(dirname(otherLauncher), "../dashboards/votequorum-cluster.json")),
    }),
  };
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
      for (const [version, dashboard] of Object.entries(versions)) {
        const runs: number[] = [];
        const queries = queriesOfRefresh(dashboard, range);
        while (runs.length < RUNS) runs.push(await cpuSecondsOf(queries, prometheus, range, endSeconds));
        rows.push([range.name, version, Math.min(...runs)]);
      }
    }
    return {
      title: `The dashboard of ${NODES} nodes`,
      text: `The CPU time that Prometheus needs for the first screen of "Corosync cluster", with its timeline and marks, best of ${RUNS} runs. The samples are generated, for a healthy cluster that is scraped every ${SCRAPE_SECONDS} s. A scrape every 15 s gives ${SCRAPE_SECONDS / 15} times as many to read. Each refresh repeats the queries, so turn the dashboard's refresh off before you look at weeks of a large cluster.`,
      table: [["time range", "", "CPU time, s"], ...rows],
    };
  } finally {
    await network.hub.end();
  }
}

function queriesOfRefresh(dashboard: ShippedDashboard, { stepSeconds }: TimeRange): readonly Query[] {
  const ofPanels = dashboard.firstScreen.flatMap(({ type, targets }) =>
    targets.map(({ expr, instant }) => ({
      expr,
      stepSeconds: type === "state-timeline" ? stepSeconds.timeline : stepSeconds.chart,
      isInstant: instant,
    })),
  );
  const ofMarks = dashboard.annotations.list
    .filter(({ enable }) => enable)
    .map(({ expr }) => ({ expr, stepSeconds: stepSeconds.marks, isInstant: false }));
  const ofVariables = dashboard.templating.list
    .flatMap(({ query }) => (typeof query === "string" ? [] : (/^query_result\((.+)\)$/.exec(query.query)?.[1] ?? [])))
    .map((expr) => ({ expr, stepSeconds: stepSeconds.chart, isInstant: true }));
  return [...ofPanels, ...ofMarks, ...ofVariables];
}

async function cpuSecondsOf(
  queries: readonly Query[],
  { url, service }: Prometheus,
  { seconds }: TimeRange,
  endSeconds: number,
): Promise<number> {
  const beforeMs = processMs(service);
  const answers: string[] = [];
  for (const { expr, stepSeconds, isInstant } of queries) {
    const inRange = expr.replaceAll("$__range", `${seconds}s`);
    const times = isInstant
      ? { time: `${endSeconds}` }
      : { start: `${endSeconds - seconds}`, end: `${endSeconds}`, step: `${stepSeconds}` };
    const body = new URLSearchParams({ query: interpolate(inRange, stepSeconds), ...times });
    const response = await fetch(`${url}/api/v1/${isInstant ? "query" : "query_range"}`, { method: "POST", body });
    answers.push(await response.text());
    assert.ok(response.ok, answers.at(-1));
  }
  assert.match(answers.join(), /"node_name":"node\d+"/);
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

/** The series that the first screen reads, each with its value. */
function healthySamples(): readonly string[] {
  const names = Array.from({ length: NODES }, (_, index) => `node${index + 1}`);
  return names.flatMap((name) => {
    const target = `job="votequorum",instance="${name}"`;
    const labels = `cluster_name="shop",node_name="${name}",${target}`;
    return [
      `up{${target}} 1`,
      `node:votequorum_state:code{cluster_name="shop",node_name="${name}"} 1`,
      `votequorum_up{${labels}} 1`,
      `votequorum_quorate{${labels}} 1`,
      `votequorum_total_votes{${labels}} ${NODES}`,
      `votequorum_expected_votes{${labels}} ${NODES}`,
      `votequorum_quorum_votes{${labels}} ${NODES / 2 + 1}`,
      `votequorum_node_failures_tolerated{${labels}} ${NODES / 2 - 1}`,
      `votequorum_expected_votes_changes_total{${labels},direction="up"} 0`,
      `votequorum_expected_votes_changes_total{${labels},direction="down"} 0`,
      `votequorum_missing_voters{${labels}} 0`,
      `votequorum_ring_representative_node_id{${labels}} 1`,
      `votequorum_sync_blocked_seconds{${labels}} 0`,
      `votequorum_quorum_changes_total{${labels},to="inquorate"} 0`,
      `votequorum_last_quorum_loss_timestamp_seconds{${labels}} 0`,
      ...names.map((peer) => `votequorum_node_state{${labels},peer_name="${peer}",state="member"} 1`),
    ];
  });
}
