// A sample of `npm run modes`. Another one: SEED=2 node --import tsx --test test/e2e/all/mode-table.test.ts
// @needs lab prometheus
import { describe, test } from "node:test";
import fc from "fast-check";
import { recoveryRows } from "../../robustness/modes/recovery.ts";
import { cells } from "../../robustness/modes/table.ts";

const SEED = Number(process.env["SEED"] ?? 1);
const SAMPLE_SIZE = 8;
/** These have each been wrong in a release. */
const ALWAYS = [
  "force-quorum/ffsplit-pair",
  "expected-down/last_man_standing",
  "remove-dead-node/allow_downscale",
  "power-failure-with-dead-nodes/two_node",
  "failed-fencing/two_node",
  "message-halfway/pair",
  "start-node-with-old-conf/plain",
];

/** Pacemaker makes a cell expensive, so none of those is added by chance. */
const hasPacemaker = (name: string) => recoveryRows.some((row) => name.startsWith(`${row.name}/`));
const others = cells.filter(({ name }) => !ALWAYS.includes(name) && !hasPacemaker(name));
const sample = fc.sample(fc.subarray(others, { minLength: SAMPLE_SIZE, maxLength: SAMPLE_SIZE }), {
  seed: SEED,
  numRuns: 1,
});

describe("findings about votes agree with corosync, and advice has its effect", { concurrency: 2 }, () => {
  for (const { name, play } of [...cells.filter((cell) => ALWAYS.includes(cell.name)), ...sample.flat()]) {
    test(name, async (t) => t.diagnostic(await play(SEED)));
  }
});
