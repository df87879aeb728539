// Waits for what a command prints.
import assert from "node:assert/strict";
import { type LaunchOptions, runCommand } from "../../lab/launcher.ts";
import type { Machine } from "../../lab/machine.ts";
import { until } from "../../lab/until.ts";

type Prints = (node: Machine, words: string, exitCode: number, output: RegExp) => Promise<void>;

/** It repeats the command until that matches, because nodes learn of a change one after the other. */
export function printsWith(options: LaunchOptions): Prints {
  return async (node, words, exitCode, output) => {
    await until(`"${words}" prints ${String(output)}`, async () => {
      const outcome = await runCommand(node, words.split(" "), options);
      assert.equal(outcome.stderr, "");
      assert.match(outcome.stdout, output);
      assert.equal(outcome.exitCode, exitCode, outcome.stdout);
      return true;
    });
  };
}
