// `npm run modes`: see the help below.
import { parseArgs } from "node:util";
import { errorText } from "../../../src/text.ts";
import { cells } from "./table.ts";

const HELP = `Checks the findings about votes, and follows the advice, on real clusters in every mode of votequorum.
Usage: npm run modes -- [--parallel=N] [--seed=N] [ROW | MODE | ROW/MODE …]
  --parallel=N   how many clusters at once, default 6
  --seed=N       chooses the nodes that fail, default 1
Rows: ${[...new Set(cells.map(({ name }) => name.split("/")[0]))].join(" ")}
Modes: ${[...new Set(cells.map(({ name }) => name.split("/")[1]))].join(" ")}
`;

async function main(argv: readonly string[]): Promise<number> {
  const { values, positionals: words } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      parallel: { type: "string", default: "6" },
      seed: { type: "string", default: "1" },
      help: { type: "boolean", default: false },
    },
  });
  const isCalled = (name: string, word: string) => name === word || name.split("/").includes(word);
  const parallel = Number(values.parallel);
  const seed = Number(values.seed);
  const isValid =
    parallel >= 1 && Number.isInteger(seed) && words.every((word) => cells.some(({ name }) => isCalled(name, word)));
  if (values.help || !isValid) {
    process.stdout.write(HELP);
    return values.help ? 0 : 2;
  }
  const waiting = cells.filter(({ name }) => words.length === 0 || words.some((word) => isCalled(name, word)));
  const count = waiting.length;
  let failed = 0;
  async function playAll(): Promise<void> {
    for (let cell = waiting.shift(); cell !== undefined; cell = waiting.shift()) {
      try {
        console.log(`ok    ${cell.name}: ${await cell.play(seed)}`);
      } catch (error) {
        failed += 1;
        console.log(`WRONG ${cell.name}: ${errorText(error)}`);
      }
    }
  }
  await Promise.all(Array.from({ length: parallel }, playAll));
  console.log(`${count - failed} passed, ${failed} failed, with seed ${seed}`);
  return failed === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
