// The command reference, docs/reference/commands.md. It has lists instead of tables, because it is also read in a terminal,
// where the long rows of a table do not fit.
import type { Flag } from "../../config/flags/command-line.ts";
import { commandNames, flagTable, type ProgramMode } from "../../config/flags/flag-table.ts";
import { flagDescription, flagSyntax, generalFlags, PROGRAM, synopsis, topics } from "./topics.ts";

export function referencePage(): string {
  return [
    "# Commands and flags",
    "",
    "- No command: Run [the exporter](#the-exporter)",
    ...commandNames.map((name) => `- [\`${name}\`](#${name}): ${topics[name].summary}`),
    "",
    "Write a flag as `--name=value` or `--name value`. Unless it is repeatable, the last value wins. These work with every command:",
    "",
    ...flagItems(generalFlags, flagDescription),
    ...commandSection("The exporter", "exporter"),
    ...commandNames.flatMap((name) => commandSection(name, name)),
  ].join("\n");
}

function commandSection(title: string, mode: ProgramMode): readonly string[] {
  const { description, exitCodes, example, page } = topics[mode];
  return [
    "",
    `## ${title}`,
    "",
    "```text",
    synopsis(mode),
    "```",
    "",
    `${description} See [${page}](../${page}).`,
    "",
    ...flagItems(flagTable[mode].flags, (flag) => descriptionOrLink(flag, mode)),
    "",
    "Exit codes:",
    "",
    ...Object.entries(exitCodes).map(([code, meaning]) => `- \`${code}\`: ${meaning}`),
    "",
    `${example.purpose}:`,
    "",
    "```sh",
    `${PROGRAM} ${example.arguments}`,
    "```",
  ];
}

/** A flag that several commands share is described once, for the first of them. */
function descriptionOrLink(flag: Flag, mode: ProgramMode): string {
  const isSame = (other: Flag) =>
    flagSyntax(other) === flagSyntax(flag) && flagDescription(other) === flagDescription(flag);
  const first = (["exporter", ...commandNames] as const).find((each) => flagTable[each].flags.some(isSame)) ?? mode;
  if (first === mode) return flagDescription(flag);
  return first === "exporter" ? "See [the exporter](#the-exporter)." : `See [\`${first}\`](#${first}).`;
}

function flagItems(flags: readonly Flag[], describe: (flag: Flag) => string): readonly string[] {
  return flags.map((flag) => `- \`${flagSyntax(flag)}\`: ${describe(flag)}`);
}
