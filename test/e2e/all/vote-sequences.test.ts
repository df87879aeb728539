// A sample of the sequences of planned work. SEEDS names others, and LAUNCHER the start.sh of another version:
//   SEEDS=$(seq -s, 22) node --import tsx --test test/e2e/all/vote-sequences.test.ts
// @needs lab root
import { describe, test } from "node:test";
import { describeSequence, playSequence, randomSequence } from "../../robustness/planned-work/sequences.ts";

// The sample has last_man_standing on hosts, expected_votes_tracking in containers, and a pair with a device.
const { SEEDS: seeds = "4,17,20", LAUNCHER: launcher } = process.env;

describe(
  "the counters of expected votes, quorum losses and crashes are right, whatever was stopped",
  { concurrency: 2 },
  () => {
    for (const seed of seeds.split(",").map(Number)) {
      const sequence = randomSequence(seed);
      test(`seed ${seed}, ${describeSequence(sequence)}`, () =>
        playSequence(sequence, { ...(launcher && { launcher }) }));
    }
  },
);
