import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { clusterState, clusterStates, lastLosses, THIS_CLUSTER } from "../../dashboards/queries.ts";
import { metricSections } from "../../src/metrics/metrics.ts";
import { needs } from "../needs.ts";
import { startPrometheusOfAnIncident } from "./prometheus.ts";
import { cluster, fleet, queriesOf } from "./shipped.ts";

const dashboards = [
  { name: "cluster", panels: cluster.panels },
  { name: "fleet", panels: fleet.panels },
];

/** The names of our metrics, recorded series and alert series in these queries. */
function seriesIn(queries: readonly string[]): readonly string[] {
  const name = /\b(?:(?:\w+:)?(?:votequorum|corosync|process)_[\w:]+|ALERTS\w*)/g;
  return queries.flatMap((expr) => expr.match(name) ?? []);
}

test("queries use existing metrics and recorded series", () => {
  const recorded = ["votequorum", "qnetd"].flatMap(
    (name) => readFileSync(`alerts/${name}.rules.yml`, "utf8").match(/(?<=record: )\S+/g) ?? [],
  );
  const exported = metricSections.flatMap(({ metrics }) => Object.keys(metrics));
  const existing = [...exported, ...recorded, "ALERTS", "ALERTS_FOR_STATE"];
  const queries = [cluster, fleet].flatMap(queriesOf);
  const asked = seriesIn(queries);
  assert.ok(asked.length > queries.length);
  assert.deepEqual(
    asked.filter((name) => !existing.includes(name)),
    [],
  );
});

test("the documented federation has every series of the fleet dashboard", () => {
  const page = readFileSync("docs/alerting/prometheus-setups.md", "utf8");
  const patterns = page.match(/(?<=- '\{__name__=~?")[^"]+/g) ?? [];
  const federated = new RegExp(`^(${patterns.join("|")})$`);
  const needed = seriesIn(queriesOf(fleet));
  assert.ok(needed.includes("votequorum_sync_blocked_seconds"));
  assert.deepEqual(
    needed.filter((name) => !federated.test(name)),
    [],
  );
});

test("no subquery has a fixed step, for which VictoriaMetrics would refuse a long time range", () => {
  for (const expr of [cluster, fleet].flatMap(queriesOf)) assert.doesNotMatch(expr, /:(\d+[a-z]+)?\]/);
});

test("panels have unique IDs and do not overlap", () => {
  for (const { panels, rows } of [cluster, fleet]) {
    const ids = [...panels, ...rows].map(({ id }) => id);
    assert.equal(new Set(ids).size, ids.length);
  }
  const layouts = [cluster, fleet].flatMap(({ firstScreen, rows }) => [
    [...firstScreen, ...rows],
    ...rows.map((row) => [row, ...row.panels]),
  ]);
  for (const panels of layouts) {
    const cells = panels.flatMap(({ gridPos: { x, y, w, h } }) =>
      Array.from({ length: w * h }, (_, i) => [x + (i % w), y + (i - (i % w)) / w]),
    );
    assert.ok(cells.every(([x = 0]) => x < 24));
    assert.equal(new Set(cells.map(String)).size, cells.length);
  }
});

test("quorum, missing nodes and votes fit the screen of a laptop", () => {
  const titles = cluster.firstScreen.map(({ title }) => title);
  for (const title of ["Quorum", "Votes now", "Missing nodes", "Votes"]) assert.ok(titles.includes(title), title);
  // GRID_CELL_HEIGHT and GRID_CELL_VMARGIN.
  const linePixels = 30 + 8;
  for (const { title, gridPos } of cluster.firstScreen) assert.ok((gridPos.y + gridPos.h) * linePixels < 750, title);
});

test(
  "during an incident every panel has data, and the first ones show what happened",
  needs("lab", "prometheus"),
  async (t) => {
    const prometheus = await startPrometheusOfAnIncident(t);
    const answers = new Map<string, readonly string[]>();
    for (const { name, panels } of dashboards) {
      for (const { title, targets } of panels) {
        for (const { expr, legendFormat } of targets) {
          const series = await prometheus.ask(expr);
          // These lines are drawn only while the expected votes are wrong.
          if (["Lowest expected", "Configured"].includes(legendFormat)) {
            assert.deepEqual(series, [], legendFormat);
            continue;
          }
          assert.notEqual(series.length, 0, `${name}, ${title}: ${expr}`);
          const key = `${name}: ${title}`;
          answers.set(key, [...(answers.get(key) ?? []), ...series]);
        }
      }
    }
    const partly = clusterStates.find(({ text }) => text === "Yes, but not on all nodes");
    assert.deepEqual(answers.get("cluster: Quorum"), [`shop ${partly?.value}`]);
    assert.deepEqual(
      answers.get("cluster: Missing nodes")?.map((row) => row.split(" ")[0]),
      ["Quorum", "node1"],
      "the quorum device and node1",
    );
    assert.match(answers.get("cluster: Votes now")?.join() ?? "", /2 of 3 votes, 2 needed /);
    // Present, needed and expected.
    assert.deepEqual(answers.get("cluster: Votes"), ["2", "2", "3"]);
    // Quorum, no quorum, and a member without an exporter.
    const nodes = ["node1 0", "node2 1", "node3 4"];
    assert.deepEqual(answers.get("cluster: Quorum on each node"), nodes);
    // Sent by node1 itself, not by a rule.
    const [alert = "", ...others] = answers.get("cluster: Firing alerts") ?? [];
    assert.match(alert, /^CorosyncQuorumLost shop node1 critical /);
    assert.deepEqual(others, ["shop unknown -1"], "the alerting rules are not loaded");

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
    assert.deepEqual(await state(), [], "a removed cluster needs no attention");
  },
);
