import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { alertNames } from "../../src/alerting/rules/alert.ts";

/** Monospaced characters that fit a screen of 390 pixels. */
const PHONE_COLUMNS = 40;

const runbooks = readdirSync("docs/runbooks")
  .filter((file) => file !== "README.md")
  .map((file) => ({ name: basename(file, ".md"), text: readFileSync(`docs/runbooks/${file}`, "utf8") }));

const index = readFileSync("docs/runbooks/README.md", "utf8");

/** Read from the text of the rule files, which the generator of the index parses as YAML. */
const rules = readdirSync("alerts", { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".rules.yml"))
  .flatMap((file) => [...readFileSync(`alerts/${file}`, "utf8").matchAll(/- alert: (\w+)$.*?\bseverity: (\w+)/gms)])
  .map(([, name = "", severity = ""]) => ({ name, severity }));

test("each alert of the rules and of the nodes has a runbook, and the index links to exactly these", () => {
  const alerts = new Set([...rules.map(({ name }) => name), ...alertNames]);
  const expected = [...alerts].sort();
  assert.deepEqual(runbooks.map(({ name }) => name).sort(), expected);
  assert.deepEqual([...new Set(linksIn(index))].sort(), expected);
});

test("the index lists each rule under its severity", () => {
  const sections = index.split(/^## /m);
  for (const { name, severity } of rules) {
    const section = sections.find((each) => each.toLowerCase().startsWith(`${severity}\n`));
    assert.ok(linksIn(section ?? "").includes(name), name);
  }
});

test("each runbook starts with what to do now", () => {
  for (const { name, text } of runbooks) {
    assert.ok(text.startsWith(`# ${name}\n\n**Do now:** `), name);
  }
});

test("runbooks fit a phone: no tables, and no long lines in code blocks", () => {
  for (const { name, text } of [...runbooks, { name: "the index", text: index }]) {
    assert.doesNotMatch(text, /^\|/m, name);
    const tooLong = (text.match(/```.*?```/gs) ?? [])
      .flatMap((block) => block.split("\n"))
      .filter((line) => line.length > PHONE_COLUMNS);
    assert.deepEqual(tooLong, [], name);
  }
});

function linksIn(markdown: string): readonly string[] {
  return [...markdown.matchAll(/\]\((\w+)\.md\)/g)].map(([, name = ""]) => name);
}
