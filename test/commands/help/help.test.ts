import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { readCommandLine } from "../../../src/config/flags/command-line.ts";
import { readExporterFlags } from "../../../src/config/config.ts";
import {
  commandNames,
  flagTable,
} from "../../../src/config/flags/flag-table.ts";
import { manPage } from "../../../src/commands/help/man.ts";
import { referencePage } from "../../../src/commands/help/markdown.ts";
import { commandHelp, overview } from "../../../src/commands/help/terminal.ts";
import { topics } from "../../../src/commands/help/topics.ts";

test("--help fits into a terminal of 80 x 40 characters and shows the actual defaults", async () => {
  const lines = overview().split("\n");
  assert.ok(lines.length <= 40, `${lines.length} lines`);
  for (const line of lines) assert.ok(line.length <= 80, line);
  const defaults = overview().matchAll(/^ +(--\S+=[^A-Z\s]+) /gm);
  const argv = [...defaults].map(([, flag = ""]) => flag);
  assert.ok(argv.length >= 6);
  assert.deepEqual(
    await readExporterFlags(argv, {}),
    await readExporterFlags([], {}),
  );
});

test("the help of each command has its exit codes, an example that it accepts, and a page of the manual", () => {
  for (const name of commandNames) {
    const help = commandHelp(name);
    for (const line of help.split("\n")) assert.ok(line.length <= 80, line);
    assert.match(help, /^Exit codes:\n {2}0 /m);
    const [, example = ""] =
      /^ {2}votequorum-exporter ([^&\n]*)/m.exec(help) ?? [];
    const [word, ...argv] = example.trim().split(" ");
    assert.equal(word, name);
    assert.doesNotThrow(() => readCommandLine(argv, flagTable[name]));
    assert.ok(existsSync(`docs/${topics[name].page}`), name);
  }
});

test("every flag is in the help, the command reference and the man page", () => {
  for (const mode of ["exporter", ...commandNames] as const) {
    const help = mode === "exporter" ? overview() : commandHelp(mode);
    for (const { name } of flagTable[mode].flags) {
      assert.ok(help.includes(`\n  --${name}`), name);
      assert.ok(referencePage().includes(`\n| \`--${name}`), name);
      assert.ok(
        manPage("1.2.3").includes(`\n.B --${name}`.replaceAll("-", "\\-")),
        name,
      );
    }
  }
});
