// npm run chains -- [--seed=1] [--count=20] [--parallel=4] [--folder=build/chains] [--launcher=PATH]
import { existsSync, mkdirSync } from "node:fs";
import { parseArgs } from "node:util";
import { compileClock } from "../../lab/clock.ts";
import { compileListener } from "../soak/witness.ts";
import { randomChain } from "./chain.ts";
import { play } from "./play.ts";
import { writeRecording } from "./recording.ts";

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "20" },
    parallel: { type: "string", default: "4" },
    folder: { type: "string", default: "build/chains" },
    launcher: { type: "string", default: "packaging/start.sh" },
  },
});
const { folder, launcher } = values;
const seeds = Array.from(
  { length: positive("count") },
  (_, index) => positive("seed") + index,
).values();

mkdirSync(folder, { recursive: true });
compileListener();
await compileClock();
await Promise.all(
  Array.from({ length: positive("parallel") }, recordRemaining),
);
console.log(`Next: npm run chains:judge -- ${folder}/*.jsonl`);

async function recordRemaining(): Promise<void> {
  for (const seed of seeds) {
    const path = `${folder}/${seed}.jsonl`;
    if (existsSync(path)) continue;
    try {
      writeRecording(path, await play(randomChain(seed), { launcher }));
      console.log(`Recorded ${path}`);
    } catch (error) {
      console.error(`Cannot play seed ${seed}: ${String(error)}`);
      process.exitCode = 1;
    }
  }
}

function positive(flag: "seed" | "count" | "parallel"): number {
  if (/^[1-9]\d{0,8}$/.test(values[flag])) return Number(values[flag]);
  console.error(`--${flag}=${values[flag]}: expected a positive integer`);
  process.exit(2);
}
