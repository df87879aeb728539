// Renders the manual's templates for Alertmanager's receivers, for a dead switch in the largest cluster.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { folderOf } from "../helpers/folder.ts";
import { needs } from "../helpers/needs.ts";

const TELEGRAM_MAX_CHARACTERS = 4096;

const nodeNames = Array.from({ length: 32 }, (_, index) => `node${index}-`.padEnd(63, "x"));
const notification = {
  status: "firing",
  commonAnnotations: { summary: 'A node of cluster <b>"R&D" has no quorum.' },
  alerts: nodeNames.map((node_name) => ({
    status: "firing",
    labels: { node_name },
    annotations: { description: `Node ${node_name} cannot reach ${nodeNames.join(", ")}.` },
  })),
};

function render(t: TestContext, key: string, type: "html" | "text"): string {
  const manual = readFileSync("docs/alerting/alertmanager.md", "utf8");
  const [, quoted = ""] = new RegExp(`^${key}: (.+)`, "m").exec(manual) ?? [];
  const folder = folderOf(t, { "data.json": JSON.stringify(notification), "empty.tmpl": "" });
  const flags = [
    `--template.glob=${folder}/empty.tmpl`,
    `--template.data=${folder}/data.json`,
    `--template.type=${type}`,
    `--template.text=${v.parse(v.string(), parse(quoted))}`,
  ];
  return execFileSync("amtool", ["template", "render", ...flags], { encoding: "utf8" });
}

test("the message for Telegram fits with 32 nodes, and markup in a name stays text", needs("prometheus"), (t) => {
  const message = render(t, "message", "html");
  assert.ok(message.length <= TELEGRAM_MAX_CHARACTERS);
  assert.match(message, /^FIRING: A node of cluster &lt;b&gt;&#34;R&amp;D&#34; has no quorum/);
  assert.ok(message.includes(nodeNames.join(" ")));
});

test("the text for Slack names cluster and nodes, and markup in a name stays text", needs("prometheus"), (t) => {
  assert.equal(
    render(t, "text", "text").trim(),
    `A node of cluster &lt;b&gt;"R&amp;D" has no quorum.\n${nodeNames.join(" ")}`,
  );
});
