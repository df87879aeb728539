// A runbook in a terminal of 80 by 24.
import assert from "node:assert/strict";
import { chmodSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { type ManualPage, withCommandsForLinks } from "../../../src/commands/help/manual.ts";
import { showMarkdown } from "../../../src/commands/help/pager.ts";
import { wrapMarkdown } from "../../../src/commands/help/wrap-markdown.ts";
import type { Environment } from "../../../src/config/flags/command-line.ts";
import type { Terminal } from "../../../src/runtime/command.ts";
import { folderOf } from "../../helpers/folder.ts";

const SCREEN: Terminal = { columns: 80, rows: 24, hasKeyboard: true };
const pages = JSON.parse(readFileSync("dist/manual.json", "utf8")) as readonly ManualPage[];
const runbooks = pages.filter(({ isRunbook }) => isRunbook);
const LONG = `${"word ".repeat(500)}end`;
/** Succeeds only if it is given the end of the text. */
const PAGER = "grep -q end";

async function printed(text: string, terminal: Terminal | undefined, env: Environment): Promise<readonly string[]> {
  const lines: string[] = [];
  await showMarkdown(text, {
    env: { PATH: process.env["PATH"], TERM: "xterm", ...env },
    addonDirectory: "",
    build: { version: "", revision: "" },
    print: (line) => lines.push(line),
    terminal: () => terminal,
  });
  return lines;
}

test("each runbook fits the width, loses no word, and keeps each command on one line, even a longer one", () => {
  const wordsOf = (text: string) => text.split(/\s+/);
  for (const page of runbooks) {
    const markdown = withCommandsForLinks(page.markdown, pages);
    const text = wrapMarkdown(markdown, SCREEN.columns).join("\n");
    assert.equal(/^(?! *\(`votequorum-exporter runbook \S+$).{81,}/m.exec(text)?.[0], undefined, page.file);
    assert.doesNotMatch(text, /\]\(/, page.file);
    assert.deepEqual(wordsOf(text), wordsOf(markdown), page.file);
    for (const code of markdown.match(/```[^]*?```|`[^`]+`/g) ?? []) assert.ok(text.includes(code), code);
  }
});

test("a link into the manual becomes the command that opens it, and any other link keeps its target", () => {
  const shown = (target: string) => withCommandsForLinks(`See [this](${target}).`, pages);
  assert.equal(
    shown("../operate/maintenance.md#silences"),
    "See this (`votequorum-exporter runbook maintenance.md#silences`).",
  );
  for (const target of ["https://example.com/maintenance.md", "../../src/why/README.md", "../openapi.yaml"])
    assert.equal(shown(target), `See this (${target}).`);
});

test("the first step of each section is on the first screen", () => {
  for (const { anchor, markdown } of runbooks.flatMap(({ sections }) => sections)) {
    const row = wrapMarkdown(withCommandsForLinks(markdown, pages), SCREEN.columns).findIndex((line) =>
      line.startsWith("1. "),
    );
    assert.ok(row < SCREEN.rows - 2, `${anchor}: row ${row}`);
  }
});

test("a long text goes to the pager, a short one does not, and a pipe gets the text as it is", async () => {
  assert.deepEqual(await printed(LONG, SCREEN, { PAGER }), []);
  assert.deepEqual(await printed("The end", SCREEN, { PAGER }), ["The end"]);
  assert.deepEqual(await printed(LONG, undefined, { PAGER }), [LONG]);
});

test("without a pager that works, or without a keyboard, the text is still printed", async () => {
  const wrapped = wrapMarkdown(LONG, SCREEN.columns);
  for (const env of [{ PATH: "/nonexistent" }, { PAGER: "false" }, { PAGER: "" }, { PAGER, TERM: "dumb" }]) {
    assert.deepEqual(await printed(LONG, SCREEN, env), wrapped);
  }
  assert.deepEqual(await printed(LONG, { ...SCREEN, hasKeyboard: false }, { PAGER }), wrapped);
});

test("less or more gets the text, and keeps standard error, from which more reads its keys", async (t) => {
  const script = `#!/bin/sh\n[ /proc/self/fd/2 -ef /proc/${process.pid}/fd/2 ] && /bin/${PAGER}\n`;
  for (const name of ["less", "more"]) {
    const folder = folderOf(t, { [name]: script });
    chmodSync(`${folder}/${name}`, 0o755);
    assert.deepEqual(await printed(LONG, SCREEN, { PATH: folder }), [], name);
  }
});
