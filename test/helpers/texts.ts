// Takes commands out of the product's own words, so that a row follows what a reader is told.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ClusterNode } from "../../lab/cluster.ts";
import { runCommand } from "../../lab/launcher.ts";
import { says } from "./says.ts";
import { ROOT } from "./pages.ts";

/** The section of a page in docs/ that has this heading, up to the next one. */
export function sectionOf(page: string, heading: string): string {
  const sections = readFileSync(join(ROOT, "docs", page), "utf8").split(/^#+ /m);
  return sections.find((each) => each.startsWith(`${heading}\n`)) ?? assert.fail(`${page} has no "${heading}"`);
}

/** Waits until a command says this, and pastes its last line. Resolves with the runbook that is printed. */
export async function runbookAfter(node: ClusterNode, command: string, pattern: RegExp): Promise<string> {
  const said = await says(node, command, pattern);
  const [, name = ""] = /\n +votequorum-exporter runbook (\S+)\n$/.exec(said) ?? assert.fail(`No runbook in: ${said}`);
  const { stdout, exitCode } = await runCommand(node, ["runbook", name]);
  assert.equal(exitCode, 0, name);
  return stdout;
}

/** The first command of a program in a text, where it stands in quotes, in backticks or in a block of its own. */
export function commandIn(text: string, program: string, values: Readonly<Record<string, number>> = {}): string {
  const pattern = new RegExp(`(?<=["\`])${program}\\b[^"\`]*`);
  const [found] = pattern.exec(withInlineCommands(text)) ?? assert.fail(`No command "${program}" in: ${text}`);
  return Object.entries(values).reduce((command, [name, value]) => command.replace(name, String(value)), found.trim());
}

/** Moves each shell block into the sentence before it, so that an item of a list is one line with all its commands. */
export function withInlineCommands(markdown: string): string {
  return markdown
    .replace(
      /\n\n *```sh\n([^`]*)```/g,
      (_, code: string) => ` \`${code.replace(/(?: \\|(?<=\|))\n +/g, " ").trim()}\`.`,
    )
    .replace(/\n\n(?= *(?:-|\d+\.) )/g, "\n")
    .replace(/\n\n +/g, " ");
}
