import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import {
  clusterState,
  clusterStates,
  lastLosses,
  THIS_CLUSTER,
} from "../../dashboards/queries.ts";
import { sections } from "../../src/metrics/metrics.ts";
import { startPrometheusOfAnIncident } from "./prometheus.ts";

interface Panel {
  readonly id: number;
  readonly type: string;
  readonly title: string;
  readonly gridPos: Readonly<Record<"x" | "y" | "w" | "h", number>>;
  readonly targets?: readonly { expr: string }[];
}

const dashboards = ["cluster", "fleet"].map((name) => {
  const text = readFileSync(`dashboards/votequorum-${name}.json`, "utf8");
  const { panels } = JSON.parse(text) as { readonly panels: readonly Panel[] };
  return { name, panels };
});

test("queries use existing metrics", () => {
  const existing = sections.flatMap(({ metrics }) => Object.keys(metrics));
  const queries = dashboards.flatMap(({ panels }) =>
    panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => expr)),
  );
  // Colons are in the names of recorded series.
  const asked = queries.flatMap(
    (expr) =>
      expr.match(/(?<![\w:])(votequorum|corosync|process)_\w+(?!:)\b/g) ?? [],
  );
  assert.ok(asked.length > queries.length);
  assert.deepEqual(
    asked.filter((name) => !existing.includes(name)),
    [],
  );
});

test("panels have unique IDs and places", () => {
  for (const { panels } of dashboards) {
    const ids = panels.map(({ id }) => id);
    assert.equal(new Set(ids).size, ids.length);
    const cells = panels.flatMap(({ gridPos: { x, y, w, h } }) =>
      Array.from({ length: w * h }, (_, i) => [
        x + (i % w),
        y + (i - (i % w)) / w,
      ]),
    );
    assert.ok(cells.every(([x = 0]) => x < 24));
    assert.equal(new Set(cells.map(String)).size, cells.length);
  }
});

test("during an incident every panel has data, and the first ones show what happened", async () => {
  await using prometheus = await startPrometheusOfAnIncident();
  const answers = new Map<string, readonly string[]>();
  for (const { name, panels } of dashboards) {
    for (const { title, targets = [] } of panels) {
      for (const { expr } of targets) {
        const series = await prometheus.ask(expr);
        assert.notEqual(series.length, 0, `${name}, ${title}: ${expr}`);
        const key = `${name}: ${title}`;
        answers.set(key, [...(answers.get(key) ?? []), ...series]);
      }
    }
  }
  const partly = clusterStates.find(({ text }) => text === "Not on all nodes");
  assert.deepEqual(answers.get("cluster: Quorum"), [`shop ${partly?.value}`]);
  assert.deepEqual(answers.get("cluster: Missing nodes"), ["node1 0"]);
  // Quorum, no quorum, and a member without an exporter.
  const nodes = ["node1 0", "node2 1", "node3 4"];
  assert.deepEqual(answers.get("cluster: Quorum on each node"), nodes);
  // Sent by node1 itself, not by a rule.
  const [alert = "", ...others] = answers.get("cluster: Firing alerts") ?? [];
  assert.match(alert, /^CorosyncQuorumLost shop node1 critical /);
  assert.deepEqual(others, []);

  const lastLoss = answers.get("cluster: Last quorum loss");
  await prometheus.powerOff(1);
  assert.deepEqual(
    await prometheus.ask(lastLosses(THIS_CLUSTER)),
    lastLoss,
    "a loss is known after the watchdog has reset the node",
  );
  await prometheus.powerOff(2);
  const noAnswer = clusterStates.find(({ text }) => text === "No response");
  const state = () => prometheus.ask(clusterState(THIS_CLUSTER));
  assert.deepEqual(await state(), [`shop ${noAnswer?.value}`]);
  await prometheus.removeTargets();
  assert.deepEqual(await state(), [], "nobody is needed for what was removed");
});
