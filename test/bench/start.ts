// What the service loads, and what that costs at its start.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../lab/exporter.ts";
import type { LaunchOptions } from "../../lab/launcher.ts";
import { until } from "../../lab/until.ts";
import { privateMiB, quantile, type Row, type Section } from "./measure.ts";

const STARTS = 5;
/** By then V8 has collected the garbage of the start. */
const SETTLED_AFTER_MS = 12_000;

const flagsByReceivers = { none: [], phone: ["--notify.url=ntfy+http://127.0.0.1:9/topic"] };

/** @param otherLauncher the start.sh of another version, to be measured as well */
export async function measureStart(otherLauncher?: string): Promise<Section> {
  await using cluster = await startCluster({ nodes: 1 });
  const versions = { "this exporter": {}, ...(otherLauncher && { "other version": { launcher: otherLauncher } }) };
  const rows: Row[] = [];
  for (const [name, launch] of Object.entries(versions)) {
    for (const [receivers, flags] of Object.entries(flagsByReceivers)) {
      rows.push([name, receivers, ...(await measure(cluster.node(1), flags, launch))]);
    }
  }
  return {
    title: "The start",
    text: `The time until a scrape shows quorum is the median of ${STARTS} starts.`,
    details: "The files and lines are those of `src/` that the service loads.",
    table: [["", "receivers", "files", "lines", "first scrape, ms", "private MiB"], ...rows],
  };
}

async function measure(node: ClusterNode, flags: readonly string[], launch: LaunchOptions): Promise<Row> {
  const env = { NODE_OPTIONS: `--import=${resolve("test/bench/list-scripts.js")}` };
  const exporter = await startExporter(node, flags, { ...launch, env });
  const times: number[] = [];
  while (times.length < STARTS) {
    await exporter.service.stop();
    const startMs = performance.now();
    await exporter.service.start();
    await exporter.shows("quorum", (scrape) => scrape.value("votequorum_quorate") === 1);
    times.push(performance.now() - startMs);
  }
  await sleep(SETTLED_AFTER_MS);
  const memory = privateMiB(exporter.service);
  const sources = await loadedSources(exporter);
  await exporter.service.stop();
  const lines = sources.map((path) => readFileSync(path, "utf8").trimEnd().split("\n").length);
  return [sources.length, lines.reduce((sum, each) => sum + each), quantile(times, 0.5), memory];
}

async function loadedSources({ service }: Exporter): Promise<readonly string[]> {
  process.kill(service.pid ?? NaN, "SIGUSR2");
  await until("the list of scripts", () => service.stderr.includes("end of scripts"));
  return [...service.stderr.matchAll(/^script file:\/\/(.*)\/dist\/(.*)\.js$/gm)]
    .filter(([line]) => !line.includes("/node_modules/"))
    .map(([, checkout, module]) => `${checkout}/src/${module}.ts`);
}
