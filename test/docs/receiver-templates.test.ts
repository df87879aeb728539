// Renders the manual's templates for Alertmanager's receivers, for a dead switch in the largest cluster, and for
// faults that affect several clusters.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { folderOf } from "../helpers/folder.ts";
import { needs } from "../helpers/needs.ts";
import { ALL_ALERTS, routeMatching, rules } from "../alerts/shipped.ts";

/** Slack advises this limit. That of Discord and Telegram is 4,096. */
const MAX_CHARACTERS = 4000;
const RUNBOOK_URL = "https://example.com/runbook";

const nodeNames = Array.from({ length: 32 }, (_, index) => `node${index}-`.padEnd(63, "x"));
const summary = 'A node of cluster <b>"R&D" has no quorum.';
const notification = {
  status: "firing",
  commonAnnotations: { summary, runbook_url: RUNBOOK_URL },
  alerts: nodeNames.map((node_name) => ({
    status: "firing",
    labels: { node_name },
    annotations: { summary, description: `Node ${node_name} cannot reach ${nodeNames.join(", ")}.` },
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

test("each template fits with 500 clusters down, and says how many there are", needs("prometheus"), (t) => {
  const alerts = Array.from({ length: 500 }, (_, index) => ({
    status: "firing",
    labels: { cluster_name: `cluster${index}-`.padEnd(255, "x") },
    annotations: { description: "x".repeat(5_000) },
  }));
  const message = render(t, "message", { ...notification, alerts });
  assert.ok(message.length <= MAX_CHARACTERS);
  assert.match(message, /x…\n.*\nAffected \(500\): cluster0-x+ cluster1-/s);
  const text = render(t, "text", { ...notification, alerts });
  assert.ok(text.length <= MAX_CHARACTERS);
  assert.match(text, /\nAffected \(500\): cluster0-x+ cluster1-/);
});

test("the text for Slack names cluster and nodes, and markup in a name stays text", needs("prometheus"), (t) => {
  assert.equal(
    render(t, "text").trim(),
    `A node of cluster &lt;b&gt;"R&amp;D" has no quorum.\nAffected (32): ${nodeNames.join(" ")}\nPresent state: votequorum-exporter status --cluster\n${RUNBOOK_URL}`,
  );
});

/** The alerts of which the example's routes put several clusters into one notification. */
const acrossClusters = (routeMatching(ALL_ALERTS).routes ?? [])
  .flatMap((route) => [route, ...(route.routes ?? [])])
  .filter(({ group_by }) => group_by?.includes("cluster_name") === false)
  .flatMap(({ matchers = [] }) => /^alertname="(\w+)"$/.exec(matchers.join())?.[1] ?? assert.fail());

test(
  "a notification about several clusters says what is wrong and where, also when it resolves",
  needs("prometheus"),
  (t) => {
    assert.ok(acrossClusters.includes("CorosyncManyClustersDown"));
    for (const name of acrossClusters) {
      const { expr, annotations = {} } = rules.find(({ alert }) => alert === name) ?? assert.fail(name);
      const node_name = expr.includes("node_name") ? "node1" : "";
      const summaryOf = (cluster: string) =>
        annotations["summary"]?.replace("{{ $labels.cluster_name }}", cluster) ?? "";
      const alertOf = (cluster_name: string, status: string) => ({
        status,
        labels: { cluster_name, node_name },
        annotations: { summary: summaryOf(cluster_name), description: `About ${cluster_name}.` },
      });
      const cases = [
        { status: "firing", alerts: [alertOf("shop", "firing"), alertOf("lab", "firing")], listed: ["shop", "lab"] },
        { status: "firing", alerts: [alertOf("shop", "resolved"), alertOf("lab", "firing")], listed: ["lab"] },
        {
          status: "resolved",
          alerts: [alertOf("shop", "resolved"), alertOf("lab", "resolved")],
          listed: ["shop", "lab"],
        },
      ] as const;
      for (const { status, alerts, listed } of cases) {
        const list = `Affected (${listed.length}): ${listed.map((each) => each + (node_name && "/node1")).join(" ")}`;
        for (const key of ["message", "text"]) {
          const text = render(t, key, { status, alerts, commonLabels: { node_name } });
          assert.ok(text.includes(summaryOf(listed[0])) && text.split("\n").includes(list), text);
        }
      }
    }
  },
);
