// `why` says nothing that did not happen, whatever fails and whatever an administrator does about it.
// SEED and CASES choose other generated incidents.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { generatedErrors } from "./generated-judge.ts";
import { histories } from "./generated-steps.ts";
import { play, recordsOf, reportOf } from "./simulated-cluster.ts";

test("each figure, time and claim about a generated incident is true, and stays as it is once that is over", () => {
  fc.assert(
    fc.property(histories, ({ size, steps, isTwoNode }) => {
      const errors = generatedErrors(size, steps, isTwoNode);
      if (errors.length > 0) assert.fail([...errors, reportOf(recordsOf(play(size, steps, isTwoNode)))].join("\n"));
    }),
    { seed: Number(process.env["SEED"] ?? 1), numRuns: Number(process.env["CASES"] ?? 1000) },
  );
});
