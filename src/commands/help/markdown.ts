// The command reference, docs/reference/commands.md.
import type { Flag } from "../../config/flags/command-line.ts";
import { commandNames, flagTable, type ProgramMode } from "../../config/flags/flag-table.ts";
import { flagDescription, flagSyntax, generalFlags, PROGRAM, synopsis, topics } from "./topics.ts";

export function referencePage(): string {
  return [
    "# Commands and flags",
    "",
    "| Command | Purpose |",
    "| --- | --- |",
    "| none | Run [the exporter](#the-exporter) |",
    ...commandNames.map((name) => `| [\`${name}\`](#${name}) | ${topics[name].summary} |`),
    "",
    "Write a flag as `--name=value` or `--name value`. Unless it is repeatable, the last value wins. These work with every command:",
    "",
    ...flagRows(generalFlags),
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
    ...flagRows(flagTable[mode].flags),
    "",
    "| Exit code | Meaning |",
    "| --- | --- |",
    ...Object.entries(exitCodes).map(([code, meaning]) => `| ${code} | ${meaning} |`),
    "",
    `${example.purpose}:`,
    "",
    "```sh",
    `${PROGRAM} ${example.arguments}`,
    "```",
  ];
}

function flagRows(flags: readonly Flag[]): readonly string[] {
  if (flags.length === 0) return [];
  return [
    "| Flag | Meaning |",
    "| --- | --- |",
    ...flags.map((flag) => `| \`${flagSyntax(flag)}\` | ${flagDescription(flag)} |`),
  ];
}
