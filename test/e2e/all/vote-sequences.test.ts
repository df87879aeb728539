// A sample of the sequences of planned work. SEEDS names others, and LAUNCHER the start.sh of another version:
//   SEEDS=$(seq -s, 30) node --import tsx --test test/e2e/all/vote-sequences.test.ts
// @needs lab root
import { describe, test } from "node:test";
import { describeSequence, playSequence, randomSequence } from "../../robustness/planned-work/sequences.ts";

// The sample starts with three nodes, with five in containers, and with a pair that has a quorum device.
const { SEEDS: seeds = "1,3,4", LAUNCHER: launcher } = process.env;

describe("the counter of expected votes agrees with corosync, whatever was stopped", { concurrency: 2 }, () => {
  for (const seed of seeds.split(",").map(Number)) {
    const sequence = randomSequence(seed);
    test(`seed ${seed}, ${describeSequence(sequence)}`, () =>
      playSequence(sequence, { ...(launcher && { launcher }) }));
  }
});
