import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { indexedAlerts, runbookIndex } from "../../scripts/runbook-index.ts";

/** Monospaced characters that fit a screen of 390 pixels. */
const PHONE_COLUMNS = 40;

const runbooks = readdirSync("docs/runbooks")
  .filter((file) => file !== "README.md")
  .map((file) => ({
    name: basename(file, ".md"),
    text: readFileSync(`docs/runbooks/${file}`, "utf8"),
  }));

test("each alert has a runbook, and each runbook belongs to an alert in the index", () => {
  const alerts = indexedAlerts().map(({ name }) => name);
  assert.deepEqual(runbooks.map(({ name }) => name).sort(), alerts.sort());
  const index = runbookIndex();
  for (const name of alerts) assert.ok(index.includes(`(${name}.md)`), name);
});

test("each runbook starts with what to do now", () => {
  for (const { name, text } of runbooks) {
    assert.ok(text.startsWith(`# ${name}\n\n**Do now:** `), name);
  }
});

test("runbooks fit a phone: no tables, and no long lines in code blocks", () => {
  const index = { name: "the index", text: runbookIndex() };
  for (const { name, text } of [...runbooks, index]) {
    assert.doesNotMatch(text, /^\|/m, name);
    const tooLong = (text.match(/```.*?```/gs) ?? [])
      .flatMap((block) => block.split("\n"))
      .filter((line) => line.length > PHONE_COLUMNS);
    assert.deepEqual(tooLong, [], name);
  }
});
