// npm run chains -- [--seed=1] [--count=20] [--nodes=14] [--folder=build/chains] [--launcher=PATH]
// Records the seeds that the folder lacks. Clusters run side by side, with up to --nodes in all.
import { existsSync, mkdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { compileClock } from "../../../lab/clock.ts";
import { compileListener } from "../soak/witness.ts";
import { randomChain } from "./chain.ts";
import { play } from "./play.ts";
import { writeRecording } from "./recording.ts";

/** Starting takes more CPU time than anything else. */
const START_GAP_MS = 20_000;

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "20" },
    nodes: { type: "string", default: "14" },
    folder: { type: "string", default: "build/chains" },
    launcher: { type: "string", default: "packaging/start.sh" },
  },
});
const { folder, launcher } = values;
const maxNodes = positive("nodes");
const pathOf = (seed: number) => `${folder}/${seed}.jsonl`;
const sizeOf = (seed: number) => randomChain(seed).profile.nodes;
const isLarge = (seed: number) => sizeOf(seed) > maxNodes / 2;
// Large clusters come last, because they have to wait for most others to end.
const seeds = Array.from({ length: positive("count") }, (_, index) => positive("seed") + index)
  .filter((seed) => !existsSync(pathOf(seed)))
  .sort((a, b) => Number(isLarge(a)) - Number(isLarge(b)));

mkdirSync(folder, { recursive: true });
compileListener();
await compileClock();
const running = new Map<number, Promise<void>>();
for (const seed of seeds) {
  while (!hasRoomFor(seed)) await Promise.race(running.values());
  running.set(
    seed,
    record(seed).finally(() => running.delete(seed)),
  );
  await sleep(START_GAP_MS);
}
await Promise.all(running.values());
console.log(`Next: npm run chains:judge -- ${folder}/*.jsonl`);

function hasRoomFor(seed: number): boolean {
  const nodes = [...running.keys(), seed].reduce((sum, each) => sum + sizeOf(each), 0);
  return running.size === 0 || nodes <= maxNodes;
}

async function record(seed: number): Promise<void> {
  try {
    writeRecording(pathOf(seed), await play(randomChain(seed), { launcher }));
    console.log(`Recorded ${pathOf(seed)}`);
  } catch (error) {
    console.error(`Cannot play seed ${seed}: ${String(error)}`);
    process.exitCode = 1;
  }
}

function positive(flag: "seed" | "count" | "nodes"): number {
  if (/^[1-9]\d{0,8}$/.test(values[flag])) return Number(values[flag]);
  console.error(`--${flag}=${values[flag]}: expected a positive integer`);
  process.exit(2);
}
