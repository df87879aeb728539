// The man page, in the macros of man(7).
import type { Flag } from "../../config/flags/command-line.ts";
import {
  commandNames,
  flagTable,
  type ProgramMode,
} from "../../config/flags/flag-table.ts";
import {
  DOCS_FOLDER,
  flagDescription,
  flagSyntax,
  generalFlags,
  PROGRAM,
  synopsis,
  topics,
} from "./topics.ts";

export function manPage(version: string): string {
  return [
    `.TH ${roff(PROGRAM.toUpperCase())} 1 "" "${roff(PROGRAM)} ${version}"`,
    // Turn off hyphenation and justification, which would break up paths and flags.
    ".nh",
    ".ad l",
    ".nr HY 0",
    ".ds AD l",
    ".SH NAME",
    roff(`${PROGRAM} - ${topics.exporter.summary}`),
    ".SH SYNOPSIS",
    ".nf",
    roff(synopsis("exporter")),
    ...commandNames.map((name) => roff(synopsis(name))),
    ".fi",
    ".SH DESCRIPTION",
    ...section("exporter"),
    ".SH COMMANDS",
    ...commandNames.flatMap((name) => [`.SS ${roff(name)}`, ...section(name)]),
    ".SH GENERAL FLAGS",
    ...generalFlags.flatMap(flagEntry),
    ".SH SEE ALSO",
    roff("`votequorum`(5), `corosync.conf`(5), `corosync-quorumtool`(8)"),
    ".PP",
    roff(`The manual and the runbooks are in \`${DOCS_FOLDER}\`.`),
  ].join("\n");
}

function section(mode: ProgramMode): readonly string[] {
  const { description, exitCodes, example } = topics[mode];
  return [
    roff(description),
    ...flagTable[mode].flags.flatMap(flagEntry),
    ".PP",
    "Exit codes:",
    ...Object.entries(exitCodes).flatMap(([code, meaning]) =>
      entry(code, meaning),
    ),
    ".PP",
    roff(`${example.purpose}:`),
    ".IP",
    roff(`\`${PROGRAM} ${example.arguments}\``),
  ];
}

function flagEntry(flag: Flag): readonly string[] {
  return entry(flagSyntax(flag), flagDescription(flag));
}

function entry(term: string, text: string): readonly string[] {
  return [".TP", `.B ${roff(term)}`, roff(text)];
}

/** Converts a line to roff. Text in backticks becomes bold, and hyphens stay ASCII so that flags can be copied. */
function roff(text: string): string {
  return text
    .replaceAll("\\", "\\e")
    .replaceAll("-", "\\-")
    .replace(/`([^`]*)`/g, "\\fB$1\\fR")
    .replace(/^(?=[.'])/, "\\&");
}
