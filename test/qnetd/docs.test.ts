import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { renderQnetdMetrics } from "../../src/qnetd/metrics.ts";

test("docs/qnetd.md explains each metric with the words of its help text", async () => {
  const page = readFileSync("docs/qnetd.md", "utf8");
  const build = { version: "1.2.3", revision: "abc" };
  const helps = (await renderQnetdMetrics(undefined, build)).matchAll(/^# HELP (corosync_qnetd_\w+) (.*)\.$/gm);
  const rows = page.matchAll(/^\| `(corosync_qnetd_\w+)` +\|[^|]*\| (.*?) +\|$/gm);
  const texts = (found: typeof rows) => [...found].map((match) => match.slice(1));
  assert.deepEqual(texts(rows), texts(helps));
});
