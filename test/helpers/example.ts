// Compares the console examples in the manual with what the program prints. An example is a `console` code block below
// a line `<!-- example: NAME -->`.
import assert from "node:assert/strict";
import { readPages } from "./pages.ts";

export interface Example {
  readonly path: string;
  readonly name: string | undefined;
  readonly steps: readonly Step[];
}

export interface Step {
  /** Without the prompt. */
  readonly command: string;
  readonly output: string;
}

/** A line that stands for any number of lines. After a "|", it stands for the performance data of `status`. */
const OMISSION = "…";
/** Of a shell, or of the demo. */
const PROMPT = /^(?:\$|\w*>) /m;

/** @param printed the output of each command in the example, in order */
export function assertExample(name: string, ...printed: readonly string[]): void {
  const { path, steps } = exampleOf(name);
  assert.equal(printed.length, steps.length, `commands in example "${name}"`);
  for (const [index, { command, output }] of steps.entries()) {
    const actual = printed[index] ?? "";
    assert.ok(matches(output, actual), `${path} shows for "${command}":\n${output}\n\nThe program prints:\n${actual}`);
  }
}

export function exampleOf(name: string): Example {
  const example = readExamples().find((each) => each.name === name);
  assert.ok(example, `No console block follows <!-- example: ${name} -->`);
  return example;
}

export function readExamples(): readonly Example[] {
  const blocks = /(?:<!-- example: (\S+) -->\s*)?^( *)```console\n([^]*?)```/gm;
  return readPages().flatMap(({ path, markdown }) =>
    [...markdown.matchAll(blocks)].map(([, name, indent = "", text = ""]) => ({
      path,
      name,
      steps: stepsOf(text.replace(new RegExp(`^${indent}`, "gm"), "")),
    })),
  );
}

function stepsOf(block: string): readonly Step[] {
  return block
    .split(PROMPT)
    .slice(1)
    .map((step) => {
      const [command = "", ...lines] = step.trimEnd().split("\n");
      return { command, output: lines.join("\n") };
    });
}

/** Dates, times and durations may differ. So may spaces and line breaks, which depend on their width. */
export function matches(shown: string, printed: string): boolean {
  const pattern = shown
    .replaceAll(` | ${OMISSION}`, " | DATA")
    .split(new RegExp(`^ *${OMISSION}$`, "m"))
    .map((part) => normalize(part).replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"))
    .join(".*");
  return new RegExp(`^${pattern}$`).test(normalize(printed));
}

function normalize(text: string): string {
  return text
    .trim()
    .replace(/(?<=^VOTEQUORUM .* \| )votes=.*/gm, "DATA")
    .replace(/\s+/g, " ")
    .replace(/\d{4}-\d\d-\d\d/g, "DATE")
    .replace(/\d\d:\d\d:\d\d(?:\.\d+)?/g, "TIME")
    .replace(/\b(?:[\d.]+ of )?[\d.]+ (?:ms|s|min|h)\b/g, "DURATION");
}
