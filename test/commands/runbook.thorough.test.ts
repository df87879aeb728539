// A repair stands once, in the manual, and every way to it has to open.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { command } from "../../src/commands/runbook.ts";
import { readCommandLine } from "../../src/config/flags/command-line.ts";
import { UsageError } from "../../src/config/usage-error.ts";
import { healthTable } from "../../src/state/health/table.ts";
import { textsInSource } from "../docs/source-texts.ts";

const runbookFiles = readdirSync("docs/runbooks");

/** Returns what was printed, and the message of the usage error if there is one. */
async function runbook(...argv: readonly string[]): Promise<{ text: string; refusal?: string }> {
  const lines: string[] = [];
  const deps = { env: {}, addonDirectory: "", build: { version: "", revision: "" } };
  try {
    const line = readCommandLine(argv, command.flags);
    assert.equal(await command.run(line, { ...deps, print: (text) => lines.push(text) }), 0);
    return { text: lines.join("\n") };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { text: lines.join("\n"), refusal: error.message };
  }
}

async function unknownAmong(names: readonly string[]): Promise<readonly string[]> {
  const results = await Promise.all([...new Set(names)].map((name) => runbook(name)));
  return results.flatMap(({ refusal }) => refusal ?? []);
}

test("a section is printed from its heading to the next one of its level, with its subsections", async () => {
  const page = readFileSync("docs/runbooks/CorosyncReloadFailed.md", "utf8");
  const [, first = "", second = ""] = page.split(/^(?=## )/m);
  assert.match(second, /^### /m);
  for (const [anchor, section] of [
    ["find-the-error", first],
    ["change-the-address-of-a-link", second],
  ] as const) {
    const { text } = await runbook(`CorosyncReloadFailed.md#${anchor}`);
    assert.equal(text.replace(/\nTo follow a link .*$/, "").trim(), section.trim());
  }
});

test("a page is also found by the name of its alert, by its path and by its runbook_url", async () => {
  const { text } = await runbook("CorosyncSplitBrain.md");
  assert.match(text, /^# CorosyncSplitBrain\n[^]*\n## Why it happened\n/);
  for (const folder of ["", "docs/runbooks/", "https://example.com/docs/runbooks/"]) {
    assert.deepEqual(await runbook(`${folder}CorosyncSplitBrain.md`), { text });
  }
  assert.deepEqual(await runbook("CorosyncSplitBrain"), { text });
});

test("without a name, all runbooks are listed, and each listed name opens", async () => {
  const names = (await runbook()).text.match(/(?<=^ +)\S+$/gm) ?? assert.fail();
  assert.deepEqual(
    runbookFiles.filter((file) => !names.includes(file)),
    [],
  );
  assert.deepEqual(await unknownAmong(names), []);
});

test("an unknown name or section gets the list and a usage error, and no file outside the manual is read", async () => {
  const list = (await runbook()).text;
  const outside = ["../../package.json", "../../CHANGELOG.md", "/etc/passwd", "..", "__proto__", "#start-a-node"];
  for (const name of ["Nothing.md", "CorosyncNodeLost.md#nothing", "CorosyncNodeLost.md#start-a-node#", ...outside]) {
    const { text, refusal } = await runbook(name);
    assert.equal(text, list, name);
    assert.match(refusal ?? "", /^Unknown (runbook|section) /, name);
  }
  assert.match((await runbook("maintenance.md#nothing")).text, /^ +maintenance\.md#silences$/m);
});

test("each link in a printed runbook can be given to the command as it stands", async () => {
  const pages = await Promise.all(runbookFiles.map((file) => runbook(file)));
  const links = pages.flatMap(({ text }) => text.match(/(?<=\]\()[^)]+(?=\))/g) ?? []);
  assert.ok(links.includes("CorosyncNodeLost.md#check-the-services"));
  assert.deepEqual(await unknownAmong(links.filter((link) => link !== "NAME")), []);
});

test("every page and section to which the code leads exists", async () => {
  const links = textsInSource().flatMap(({ text }) => text.match(/[\w-]+\.md(#[\w-]+)?/g) ?? []);
  // "X.md" is made from the name of an alert, each of which has a runbook by test/alerts/runbooks.test.ts.
  const named = links.filter((link) => link !== "X.md");
  assert.ok(named.some((name) => name.includes("#")));
  const ofFindings = Object.values(healthTable).flatMap(({ runbook }) => runbook ?? []);
  assert.deepEqual(await unknownAmong([...named, ...ofFindings]), []);
});
