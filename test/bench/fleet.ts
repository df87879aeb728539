// Many clusters in one real Prometheus with one of the rule files. Each has the metrics of one real cluster with
// another name.
import { once } from "node:events";
import { appendFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { type Prometheus, startPrometheus } from "../../lab/monitoring.ts";
import { run } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { groupsIn, MINIMAL_RULES, RULES, secondsOf } from "../alerts/shipped.ts";
import type { Section } from "./measure.ts";

const NODES = 5;
const INTERVAL_SECONDS = 15;
const RUN_SECONDS = 240;
const PAST = "build/past.txt";

const DURATION = "prometheus_rule_group_last_duration_seconds";

/** Metrics of Prometheus itself. */
const figures = {
  "all evaluations of a minute, s": `60 * sum(quantile_over_time(0.5, ${DURATION}[3m]) / prometheus_rule_group_interval_seconds)`,
  "missed evaluations": "round(sum(increase(prometheus_rule_group_iterations_missed_total[3m])))",
  "failed evaluations": "sum(prometheus_rule_evaluation_failures_total)",
  "samples per second": "rate(prometheus_tsdb_head_samples_appended_total[3m])",
  "series in memory": "prometheus_tsdb_head_series",
  "memory, GiB": 'process_resident_memory_bytes{job="prometheus"} / 2^30',
  "CPUs in use": 'rate(process_cpu_seconds_total{job="prometheus"}[3m])',
  "firing alerts": 'count(ALERTS{alertstate="firing"}) or vector(0)',
};

const ruleFiles = {
  full: { file: RULES, clusters: 1_000, titleEnd: "", pagesGroup: "corosync" },
  // These rules read a day of samples, and miss evaluations with 1,000 clusters on two processors.
  minimal: { file: MINIMAL_RULES, clusters: 500, titleEnd: ", with the minimal rules", pagesGroup: "corosync-minimal" },
};

export async function measureFleet(rules: keyof typeof ruleFiles): Promise<Section> {
  const { file, clusters, titleEnd, pagesGroup } = ruleFiles[rules];
  const clusterName = "fleet";
  await using cluster = await startCluster({ nodes: NODES, clusterName, timers: "default" });
  const startSeconds = Math.floor(Date.now() / 1000);
  const targets = Array.from({ length: clusters }, (_, index) =>
    cluster.nodes.map(({ name }) => `${name}.c${index}:10064`),
  ).flat();
  using proxy = await serveFleet(cluster, clusterName);
  const prometheus = await startPrometheus(cluster, {
    global: { scrape_interval: `${INTERVAL_SECONDS}s` },
    rule_files: [resolve(file)],
    scrape_configs: [
      { job_name: "corosync", proxy_url: proxy.url, static_configs: [{ targets }] },
      { job_name: "prometheus", static_configs: [{ targets: ["localhost:9090"] }] },
    ],
  });
  const ask = async (expression: string) => {
    const [series] = await prometheus.query(expression);
    return Number(series?.value[1]);
  };
  await until("all nodes are scraped", async () => (await ask("sum(up)")) > clusters * NODES, 300_000);
  // Only series that exist get a past, and this one is recorded once a minute.
  if (rules === "full") {
    await until(
      "the rules have seen all clusters",
      async () => (await ask("count(cluster:corosync_totem_token_gap:max_ratio)")) === clusters,
      300_000,
    );
  }
  await addPast(prometheus, cluster, pastReadBy(file), startSeconds);
  // Do not measure the start.
  await sleep(RUN_SECONDS * 1000);
  const rows = Object.entries(figures).map(async ([what, expression]) => {
    return [what, await ask(expression)] as const;
  });
  const groups = await prometheus.query("sort(prometheus_rule_group_interval_seconds)");
  const groupRows = groups.map(async ({ metric: { rule_group: group = "" }, value: [, intervalSeconds] }) => {
    const durations = `${DURATION}{rule_group=${JSON.stringify(group)}}[3m]`;
    const median = await ask(`quantile_over_time(0.5, ${durations})`);
    const longest = await ask(`max_over_time(${durations})`);
    return [
      `\`${group.replace(/.*;/, "")}\`, every ${intervalSeconds} s`,
      `${median.toFixed(1)} s, at most ${longest.toFixed(1)} s`,
    ] as const;
  });
  return {
    title: `${clusters} clusters of ${NODES} nodes${titleEnd}`,
    text: `In one Prometheus with the ${rules} rules, scraped every ${INTERVAL_SECONDS} s. Each rule group is listed with its interval, and the median and longest time of an evaluation in 3 minutes, with the history that the rules read. The pages are in the group \`${pagesGroup}\`. If an evaluation takes longer than the interval, the next one is late or missed, and so are its alerts.`,
    table: [["", ""], ...(await Promise.all([...groupRows, ...rows]))],
  };
}

/** A proxy that serves the metrics of node2 for node2.c17, with c17 as cluster name. */
async function serveFleet(cluster: Cluster, clusterName: string): Promise<Disposable & { readonly url: string }> {
  const exporters = await startExporters(cluster);
  const pages = new Map<string, string>();
  const read = async () => {
    for (const [index, exporter] of exporters.entries()) {
      pages.set(`node${index + 1}`, (await exporter.scrape()).text);
    }
  };
  await read();
  const timer = setInterval(() => void read(), 5_000).unref();
  const server = createServer((request, response) => {
    const { hostname } = new URL(request.url ?? "");
    const [node = "", name = ""] = hostname.split(".");
    response.setHeader("Content-Type", "text/plain; version=0.0.4");
    response.end(pages.get(node)?.replaceAll(`cluster_name="${clusterName}"`, `cluster_name="${name}"`));
  }).listen(0, cluster.hostAddress);
  await once(server, "listening");
  // Keep connections until the next scrape.
  server.keepAliveTimeout = 4 * INTERVAL_SECONDS * 1000;
  server.unref();
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://${cluster.hostAddress}:${port}`,
    // The next part of the benchmark may give the addresses of these nodes to others.
    [Symbol.dispose]: () => clearInterval(timer),
  };
}

/** Adds history for range selectors. Without it, the rules would seem cheaper than they are. */
async function addPast(
  { query, service }: Prometheus,
  { hub }: Cluster,
  periods: readonly Past[],
  endSeconds: number,
): Promise<void> {
  rmSync(PAST, { force: true });
  // Rules read some series over several ranges, and promtool refuses a sample that is older than the one before.
  const nextSeconds = new Map<string, number>();
  for (const { selector, fromSeconds, toSeconds } of periods) {
    for (const { metric, value } of await query(selector)) {
      const name = metric["__name__"] ?? "";
      const labels = Object.entries(metric)
        .filter(([label]) => label !== "__name__")
        .map(([label, text]) => `${label}="${text}"`);
      const series = `${name}{${labels.join(",")}}`;
      let lines = "";
      let at = Math.max(endSeconds - fromSeconds, nextSeconds.get(series) ?? 0);
      for (; at < endSeconds - toSeconds; at += INTERVAL_SECONDS) {
        lines += `${series} ${value[1]} ${at}\n`;
      }
      nextSeconds.set(series, at);
      appendFileSync(PAST, lines);
    }
  }
  appendFileSync(PAST, "# EOF\n");
  await service.stop();
  // promtool reads the whole file again for each block.
  await run(
    `promtool tsdb create-blocks-from --max-block-duration=54h openmetrics ${PAST} ${hub.path("/run/prometheus")}`,
  );
  rmSync(PAST);
  await service.start();
}

/** A period before the start of the benchmark, in seconds ago. */
interface Past {
  readonly selector: string;
  readonly fromSeconds: number;
  readonly toSeconds: number;
}

/** The ranges and offsets in the rules that reach back further than the benchmark runs, oldest first. */
function pastReadBy(file: string): readonly Past[] {
  const reference = /([\w:]*(?:corosync|votequorum)_[\w:]+(?:{[^}]*})?)(\[| offset )(\d+[mhd])\b/g;
  const periods = new Map<string, Past>();
  const expressions = groupsIn(file)
    .flatMap(({ rules }) => rules.map(({ expr }) => expr))
    .join("\n");
  for (const match of expressions.matchAll(reference)) {
    const [text, selector = "", operator, duration = ""] = match;
    const fromSeconds = secondsOf(duration);
    // An offset moves along with the benchmark, which takes up to 15 minutes with its preparation.
    const toSeconds = operator === "[" ? 0 : fromSeconds - 900;
    periods.set(text, { selector, fromSeconds, toSeconds });
  }
  return [...periods.values()]
    .filter(({ fromSeconds }) => fromSeconds > RUN_SECONDS)
    .sort((a, b) => b.fromSeconds - a.fromSeconds);
}
