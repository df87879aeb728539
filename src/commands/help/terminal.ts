// The output of --help.
import type { Flag } from "../../config/flags/command-line.ts";
import { type CommandName, commandNames, flagTable } from "../../config/flags/flag-table.ts";
import { wrapParagraph } from "./layout.ts";
import { DOCS_FOLDER, flagDescription, flagSyntax, generalFlags, PROGRAM, synopsis, topics } from "./topics.ts";

interface Definition {
  readonly term: string;
  readonly text: string;
}

/** The commands and the flags of the exporter, on one screen. */
export function overviewHelp(): string {
  const flags = [...flagTable.exporter.flags, ...generalFlags];
  return [
    `usage: ${synopsis("exporter")}`,
    `       ${PROGRAM} COMMAND [FLAGS]`,
    "",
    `${topics.exporter.summary}.`,
    "",
    "Commands:",
    ...formatDefinitions(commandNames.map((name) => ({ term: name, text: topics[name].summary }))),
    "",
    "Flags of the exporter, which runs when no command is given:",
    ...formatDefinitions(flags.map((flag) => ({ term: flagSyntaxWithDefault(flag), text: flag.summary }))),
    "",
    `For more, see "${PROGRAM} COMMAND --help".`,
    `Manual: ${DOCS_FOLDER}`,
  ].join("\n");
}

export function commandHelp(name: CommandName): string {
  const { description, exitCodes, example, page } = topics[name];
  const flags = flagTable[name].flags.map((flag) => ({ term: flagSyntax(flag), text: flagDescription(flag) }));
  return [
    `usage: ${synopsis(name)}`,
    "",
    ...wrapParagraph("", withoutBackticks(description)),
    ...(flags.length > 0 ? ["", "Flags:", ...formatDefinitions(flags)] : []),
    "",
    "Exit codes:",
    ...formatDefinitions(Object.entries(exitCodes).map(([term, text]) => ({ term, text }))),
    "",
    "Example:",
    `  # ${example.purpose}`,
    `  ${PROGRAM} ${example.arguments}`,
    "",
    `Manual: ${DOCS_FOLDER}/${page}`,
  ].join("\n");
}

/** Shows the default in place of the value, as Prometheus does. */
function flagSyntaxWithDefault(flag: Flag): string {
  return flag.default === undefined ? flagSyntax(flag) : `--${flag.name}=${flag.default}`;
}

function formatDefinitions(list: readonly Definition[]): readonly string[] {
  const width = Math.max(...list.map(({ term }) => term.length));
  return list.flatMap(({ term, text }) => wrapParagraph(`  ${term.padEnd(width)}  `, withoutBackticks(text)));
}

/** Replaces backticks with double quotes. Flags and paths get no quotes, because they are recognizable without them. */
function withoutBackticks(text: string): string {
  return text.replace(/`([^`]*)`/g, (_match, literal: string) => (/^[-/]/.test(literal) ? literal : `"${literal}"`));
}
