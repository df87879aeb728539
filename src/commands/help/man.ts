// The man page, in the macros of man(7).
import type { Flag } from "../../config/flags/command-line.ts";
import { commandNames, flagTable, type ProgramMode } from "../../config/flags/flag-table.ts";
import { DOCS_FOLDER, flagDescription, flagSyntax, generalFlags, PROGRAM, synopsis, topics } from "./topics.ts";

export function manPage(version: string): string {
  return [
    `.TH ${toRoff(PROGRAM.toUpperCase())} 1 "" "${toRoff(PROGRAM)} ${version}"`,
    // Turn off hyphenation and justification, which would break up paths and flags.
    ".nh",
    ".ad l",
    ".nr HY 0",
    ".ds AD l",
    ".SH NAME",
    toRoff(`${PROGRAM} - ${topics.exporter.summary}`),
    ".SH SYNOPSIS",
    ".nf",
    toRoff(synopsis("exporter")),
    ...commandNames.map((name) => toRoff(synopsis(name))),
    ".fi",
    ".SH DESCRIPTION",
    ...commandSection("exporter"),
    ".SH COMMANDS",
    ...commandNames.flatMap((name) => [`.SS ${toRoff(name)}`, ...commandSection(name)]),
    ".SH GENERAL FLAGS",
    ...generalFlags.flatMap(flagEntry),
    ".SH SEE ALSO",
    toRoff("`votequorum`(5), `corosync.conf`(5), `corosync-quorumtool`(8)"),
    ".PP",
    toRoff(`The manual and the runbooks are in \`${DOCS_FOLDER}\`.`),
  ].join("\n");
}

function commandSection(mode: ProgramMode): readonly string[] {
  const { description, exitCodes, example } = topics[mode];
  return [
    toRoff(description),
    ...flagTable[mode].flags.flatMap(flagEntry),
    ".PP",
    "Exit codes:",
    ...Object.entries(exitCodes).flatMap(([code, meaning]) => taggedParagraph(code, meaning)),
    ".PP",
    toRoff(`${example.purpose}:`),
    ".IP",
    toRoff(`\`${PROGRAM} ${example.arguments}\``),
  ];
}

function flagEntry(flag: Flag): readonly string[] {
  return taggedParagraph(flagSyntax(flag), flagDescription(flag));
}

function taggedParagraph(term: string, text: string): readonly string[] {
  return [".TP", `.B ${toRoff(term)}`, toRoff(text)];
}

/** Converts a line to roff. Text in backticks becomes bold, and hyphens stay ASCII so that flags can be copied. */
function toRoff(text: string): string {
  return text
    .replaceAll("\\", "\\e")
    .replaceAll("-", "\\-")
    .replace(/`([^`]*)`/g, "\\fB$1\\fR")
    .replace(/^(?=[.'])/, "\\&");
}
