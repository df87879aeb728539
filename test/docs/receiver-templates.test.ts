// Renders the manual's templates for Alertmanager's receivers, for a dead switch in the largest cluster.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { folderOf } from "../helpers/folder.ts";
import { needs } from "../helpers/needs.ts";

/** Discord and Telegram refuse a longer message. */
const MAX_CHARACTERS = 4096;
const RUNBOOK_URL = "https://example.com/runbook";

const nodeNames = Array.from({ length: 32 }, (_, index) => `node${index}-`.padEnd(63, "x"));
const notification = {
  status: "firing",
  commonAnnotations: { summary: 'A node of cluster <b>"R&D" has no quorum.', runbook_url: RUNBOOK_URL },
  alerts: nodeNames.map((node_name) => ({
    status: "firing",
    labels: { node_name },
    annotations: { description: `Node ${node_name} cannot reach ${nodeNames.join(", ")}.` },
  })),
};

function render(t: TestContext, key: string, data: object = notification): string {
  const manual = readFileSync("docs/alerting/alertmanager.md", "utf8");
  const [, quoted = ""] = new RegExp(`^${key}: (.+)`, "m").exec(manual) ?? [];
  const folder = folderOf(t, { "data.json": JSON.stringify(data), "empty.tmpl": "" });
  const flags = [
    `--template.glob=${folder}/empty.tmpl`,
    `--template.data=${folder}/data.json`,
    "--template.type=text",
    `--template.text=${v.parse(v.string(), parse(quoted))}`,
  ];
  return execFileSync("amtool", ["template", "render", ...flags], { encoding: "utf8" });
}

test("the shared message fits with 500 clusters down, and says how many there are", needs("prometheus"), (t) => {
  const alerts = Array.from({ length: 500 }, (_, index) => ({
    status: "firing",
    labels: { cluster_name: `cluster${index}-`.padEnd(255, "x") },
    annotations: { description: "x".repeat(5_000) },
  }));
  const message = render(t, "message", { ...notification, alerts });
  assert.ok(message.length <= MAX_CHARACTERS);
  assert.match(message, /x…\n.*\nAffected \(500\): cluster0-x+ cluster1-/s);
});

test("the text for Slack names cluster and nodes, and markup in a name stays text", needs("prometheus"), (t) => {
  assert.equal(
    render(t, "text").trim(),
    `A node of cluster &lt;b&gt;"R&amp;D" has no quorum.\n${nodeNames.join(" ")} \nPresent state: votequorum-exporter status --cluster\n${RUNBOOK_URL}`,
  );
});
