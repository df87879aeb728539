// Simulates large clusters with a replacement of the C library.
import { rmSync } from "node:fs";
import { parseSamples } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";
import { startStandin } from "../native/standin.ts";
import { quantile, type Row, scrapeTimes, type Section, serviceFlags } from "./measure.ts";

const SIZES = [2, 8, 32, 128, 384];
const ROUNDS = 3;
const SCRAPES = 1_000;
const ADDRESS = "127.0.0.1:20064";
const JOURNAL = "build/sizes.jsonl";

interface ScrapeCost {
  readonly medianMs: number;
  readonly series: number;
  readonly bytes: number;
}

export async function measureSizes(): Promise<Section> {
  const bestBySize = new Map<number, ScrapeCost>();
  // The sizes take turns, because the speed of a shared host varies by more than the small sizes differ.
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const nodes of SIZES) {
      const cost = await measureSize(nodes);
      if (cost.medianMs < (bestBySize.get(nodes)?.medianMs ?? Infinity)) bestBySize.set(nodes, cost);
    }
  }
  const rows = [...bestBySize].map(([nodes, { medianMs, series, bytes }]): Row => [
    nodes,
    medianMs,
    series,
    bytes / 1024,
  ]);
  return {
    title: "2 to 384 nodes",
    text: `With a simulated corosync without link metrics. ${SCRAPES} scrapes in a row, best of ${ROUNDS} runs.`,
    table: [["nodes", "scrape, median ms", "series", "KiB"], ...rows],
  };
}

async function measureSize(nodes: number): Promise<ScrapeCost> {
  await using standin = await startStandin();
  const ids = Array.from({ length: nodes }, (_, index) => index + 1);
  standin.answers["votequorum_trackstart"] = () => {
    standin.send(`nodelist 1 ${ids.join(" ")}`, `quorum 1 ${ids.map((id) => `${id} 1`).join(" ")}`);
    return "1";
  };
  standin.answers["votequorum_getinfo"] = (id) => {
    const quorum = Math.floor(nodes / 2) + 1;
    return `1 ${id === "0" ? 1 : id} 1 1 ${nodes} ${nodes} ${nodes} ${quorum} 2 0`;
  };
  rmSync(JOURNAL, { force: true });
  standin.start([
    ...serviceFlags,
    "dist/main.js",
    "--config.file=/dev/null",
    `--web.listen-address=${ADDRESS}`,
    `--journal.path=${JOURNAL}`,
  ]);
  const url = `http://${ADDRESS}/metrics`;
  const { text, samples } = await until("all nodes are shown", async () => {
    const scrape = parseSamples(await (await fetch(url)).text());
    return scrape.all("votequorum_node_votes").length === nodes && scrape;
  });
  // Warm up, so that V8 compiles the code.
  await scrapeTimes(url, SCRAPES);
  const times = await scrapeTimes(url, SCRAPES);
  return { medianMs: quantile(times, 0.5), series: samples.length, bytes: text.length };
}
