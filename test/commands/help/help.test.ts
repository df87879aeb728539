import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { readCommandLine } from "../../../src/config/flags/command-line.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { commandNames, flagTable, type ProgramMode } from "../../../src/config/flags/flag-table.ts";
import { manPage } from "../../../src/commands/help/man.ts";
import { commandHelp, overviewHelp } from "../../../src/commands/help/terminal.ts";
import { topics } from "../../../src/commands/help/topics.ts";

test("--help fits into a terminal of 80 x 40 characters and shows the actual defaults", async () => {
  const lines = overviewHelp().split("\n");
  assert.ok(lines.length <= 40, `${lines.length} lines`);
  for (const line of lines) assert.ok(line.length <= 80, line);
  const defaults = overviewHelp().matchAll(/^ +(--\S+=[^A-Z\s]+) /gm);
  const argv = [...defaults].map(([, flag = ""]) => flag);
  assert.ok(argv.length >= 6);
  assert.deepEqual(await readExporterConfig(argv, {}), await readExporterConfig([], {}));
});

test("the help of each command has its exit codes, an example that it accepts, and a page of the manual", () => {
  for (const name of commandNames) {
    const help = commandHelp(name);
    for (const line of help.split("\n")) assert.ok(line.length <= 80, line);
    assert.match(help, /^Exit codes:\n {2}0 /m);
    const [, example = ""] = /^ {2}votequorum-exporter ([^&\n]*)/m.exec(help) ?? [];
    const [word, ...argv] = example.trim().split(" ");
    assert.equal(word, name);
    assert.doesNotThrow(() => readCommandLine(argv, flagTable[name]));
    assert.ok(existsSync(`docs/${topics[name].page}`), name);
  }
});

const SERVER_FLAGS = [
  "--web.listen-address",
  "--web.telemetry-path",
  "--web.config.file",
  "--web.systemd-socket",
  "--journal.path",
  "--log.level",
  "--log.format",
  "--config.check",
];
const CLIENT_FLAGS = ["--url", "--http.config.file"];

/** Users have these in their units and scripts. */
const releasedFlags: Readonly<Record<ProgramMode, readonly string[]>> = {
  exporter: [
    ...SERVER_FLAGS,
    "--web.external-url",
    "--corosync.poll-interval",
    "--corosync.timeout",
    "--no-collector.cmap",
    "--notify.url",
    "--alertmanager.url",
    "--webhook.url",
    "--heartbeat.url",
    "--alertmanager.config.file",
  ],
  status: [...CLIENT_FLAGS, "--cluster", "--json"],
  why: [...CLIENT_FLAGS, "--since", "--json"],
  "ok-to-stop": [...CLIENT_FLAGS, "--json"],
  doctor: CLIENT_FLAGS,
  runbook: [],
  "test-alert": ["--severity"],
  reload: [],
  qnetd: [...SERVER_FLAGS, "--qnetd.socket"],
};

test("--help, command reference and man page list the same flags for each command, including those that were released", () => {
  const reference = readFileSync("docs/reference/commands.md", "utf8");
  const man = manPage("1.2.3").replaceAll("\\-", "-");
  for (const mode of ["exporter", ...commandNames] as const) {
    const isExporter = mode === "exporter";
    const help = isExporter ? overviewHelp() : commandHelp(mode);
    const inHelp = flagsIn(help, /^ {2}(--[\w.-]+)/gm).filter((flag) => !/^--(help|version)/.test(flag));
    for (const flag of releasedFlags[mode]) assert.ok(inHelp.includes(flag), `${mode} ${flag}`);

    const ofReference = sectionOf(reference, /^## /m, isExporter ? "The exporter" : mode);
    assert.deepEqual(flagsIn(ofReference, /^- `(--[\w.-]+)/gm), inHelp, mode);
    const ofMan = sectionOf(man, /^\.S[HS] /m, isExporter ? "DESCRIPTION" : mode);
    assert.deepEqual(flagsIn(ofMan, /^\.B (--[\w.-]+)/gm), inHelp, mode);
  }
});

function flagsIn(text: string, entry: RegExp): readonly string[] {
  return [...text.matchAll(entry)].map(([, flag = ""]) => flag);
}

function sectionOf(text: string, heading: RegExp, title: string): string {
  const sections = text.split(heading);
  return sections.find((section) => section.startsWith(`${title}\n`)) ?? assert.fail(`no section ${title}`);
}
