// npm run soak -- [--minutes=30] [--seed=1] [--busy] [--launcher=PATH]
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { spawn } from "../../../lab/process.ts";
import { type Round, soak, type Usage } from "./soak.ts";

/** The journal fills up to 2 MiB, and the heap grows in steps. */
const allowedGrowth: Usage = { descriptors: 0, privateMiB: 3 };
/** Until then, Node.js is still compiling and sizing its heap. */
const MIN_MINUTES_FOR_GROWTH = 15;

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "30" },
    seed: { type: "string", default: "1" },
    busy: { type: "boolean", default: false },
    launcher: { type: "string", default: "packaging/start.sh" },
  },
});
const minutes = Number(values.minutes);
const seed = Number(values.seed);
if (!(minutes > 0 && minutes <= 1440 && Number.isSafeInteger(seed))) {
  console.error("Expected --minutes up to 1440, and an integer for --seed");
  process.exit(2);
}
if (values.busy) {
  for (let core = 0; core < availableParallelism(); core += 1) {
    spawn(["sh", "-c", "while :; do :; done"], { stdio: "ignore" }).unref();
  }
}

const rounds: Round[] = [];
// A round takes more than a second.
const maxRounds = Math.ceil(minutes * 60);
for await (const round of soak({
  seed,
  maxRounds,
  maxMs: minutes * 60_000,
  withQuietStretches: true,
  withReceivers: true,
  launcher: values.launcher,
})) {
  rounds.push(round);
  console.log(`Round ${rounds.length}: ${round.faults.join(", ")}`);
  for (const text of round.wrong) console.log(`  WRONG ${text}`);
}

const wrong = sum(({ wrong }) => wrong.length);
console.log(
  `Seed ${seed}: ${sum(({ faults }) => faults.length)} faults, ${sum(({ losses }) => losses)} quorum losses, ${sum(({ scrapes }) => scrapes)} scrapes, ${wrong} wrong`,
);
const growth = minutes < MIN_MINUTES_FOR_GROWTH ? [] : [reportGrowth("descriptors"), reportGrowth("privateMiB")];
process.exitCode = wrong > 0 || growth.includes("grown") ? 1 : 0;

function sum(value: (round: Round) => number): number {
  return rounds.reduce((total, round) => total + value(round), 0);
}

/** Compares the second quarter of the run with the last one, by their lowest values: a leak raises those too. */
function reportGrowth(what: keyof Usage): "steady" | "grown" {
  const all = rounds.map(({ usage }) => usage[what]);
  const quarter = Math.ceil(all.length / 4);
  const early = Math.min(...all.slice(quarter, 2 * quarter));
  const late = Math.min(...all.slice(-quarter));
  const verdict = late - early > allowedGrowth[what] ? "grown" : "steady";
  console.log(`${what}: ${early.toFixed(1)}, later ${late.toFixed(1)}: ${verdict}`);
  return verdict;
}
