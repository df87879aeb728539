// Reads configurations from texts, so that a table of many cases needs no disk.
import assert from "node:assert/strict";
import { basename } from "node:path";
import type { ReadFile } from "../../src/config/files/read.ts";
import { UsageError } from "../../src/config/usage-error.ts";

/** The contents of files, by their names without a folder. */
export type Files = Readonly<Record<string, string>>;

/** Returns the options with which a configuration is read from `files`. Later changes of `files` are seen. */
export function inMemory(files: Files): { readonly read: ReadFile } {
  return {
    read(path) {
      const text = files[basename(path)];
      return text === undefined ? Promise.reject(new Error("no such file")) : Promise.resolve(Buffer.from(text));
    },
  };
}

/** Asserts that `read` refuses each input with its message, in one line, and never quotes the word "s3cret". */
export async function assertRefusals(
  read: (input: string) => unknown,
  messagesByInput: Readonly<Record<string, RegExp>>,
): Promise<void> {
  for (const [input, expected] of Object.entries(messagesByInput)) {
    await assert.rejects(
      Promise.resolve(input).then(read),
      (error) => {
        assert.ok(error instanceof UsageError, `${input}: ${String(error)}`);
        assert.match(error.message, expected, `${input}: ${error.message}`);
        assert.doesNotMatch(error.message, /s3cret|\n/);
        return true;
      },
      `${input} was accepted`,
    );
  }
}

/** Asserts that `read` returns the given value for each input. */
export async function assertResults(
  read: (input: string) => unknown,
  valuesByInput: Readonly<Record<string, unknown>>,
): Promise<void> {
  for (const [input, expected] of Object.entries(valuesByInput)) {
    assert.deepEqual({ [input]: await read(input) }, { [input]: expected });
  }
}

/** Returns the rows of a table in which all these inputs have the same outcome. */
export function each<Outcome>(inputs: readonly string[], outcome: Outcome): Readonly<Record<string, Outcome>> {
  return Object.fromEntries(inputs.map((input) => [input, outcome]));
}
