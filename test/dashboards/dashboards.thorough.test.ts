import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { metricSections } from "../../src/metrics/metrics.ts";
import { needs } from "../helpers/needs.ts";
import { startPrometheusOfAnIncident } from "./prometheus.ts";
import { cluster, columnOf, fleet, queriesOf, queryOf, stateOf } from "./shipped.ts";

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
  const existing = [...exported, ...recorded, "ALERTS"];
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

test("no query uses sgn(), with which VictoriaMetrics 1.79 turns each gap of a series into a 0", () => {
  for (const expr of [cluster, fleet].flatMap(queriesOf)) assert.doesNotMatch(expr, /\bsgn\(/);
});

test("the panels keep their IDs, so that a saved link to one goes on opening it", () => {
  const titlesOf = ({ firstScreen }: typeof cluster) =>
    [...firstScreen].sort((a, b) => a.id - b.id).map(({ id, title }) => `${id} ${title}`);
  assert.deepEqual(titlesOf(cluster), [
    "1 Quorum",
    "2 Votes now",
    "3 Failures tolerated",
    "4 Quorum losses",
    "5 Quorum on each node",
    "6 Nodes",
    "7 Votes",
    "8 Firing alerts",
    "25 Expected votes changed",
    "26 What each node warns of",
  ]);
  assert.deepEqual(titlesOf(fleet), [
    "1 Clusters that need attention now",
    "2 Clusters with a warning",
    "3 Clusters",
    "4 Nodes",
    "5 Nodes not monitored",
    "6 Clusters, worst first",
    "7 Firing alerts",
  ]);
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

test("the first screens fit a laptop of 768 pixels, and that of the fleet begins with the totals", () => {
  // GRID_CELL_HEIGHT and GRID_CELL_VMARGIN, below Grafana's own bars and one line of controls.
  const [linePixels, topPixels] = [30 + 8, 145];
  for (const { title, gridPos } of [...cluster.firstScreen, ...fleet.firstScreen]) {
    // It has the details, so it follows the answers.
    if (title === "What each node warns of") continue;
    assert.ok(topPixels + (gridPos.y + gridPos.h) * linePixels <= 768, title);
  }
  for (const { title, type, gridPos } of fleet.firstScreen) assert.equal(gridPos.y === 0, type === "stat", title);
});

test(
  "without the rules for states, every panel has data during an incident, and the first ones show what happened",
  needs("lab", "prometheus"),
  async (t) => {
    const prometheus = await startPrometheusOfAnIncident(t);
    const answers = new Map<string, readonly string[]>();
    for (const { name, panels } of dashboards) {
      for (const { title, targets, transformations } of panels) {
        const isJoined = transformations.some(({ id }) => id === "joinByField");
        const series: string[] = [];
        for (const { expr } of targets) {
          const answer = await prometheus.ask(expr);
          if (isJoined) assert.notEqual(answer.length, 0, `${name}, ${title}: ${expr}`);
          series.push(...answer);
        }
        answers.set(`${name}: ${title}`, series);
      }
    }
    const empty = [...answers].filter(([, series]) => series.length === 0).map(([title]) => title);
    assert.deepEqual(empty, []);
    assert.deepEqual(answers.get("cluster: Quorum"), [`${stateOf("Quorum", "Lost on some nodes")}`]);
    const nodes = { node1: "No quorum", node2: "Quorum" };
    const rowsOf = (title: string, states: Readonly<Record<string, string>>) =>
      Object.entries(states).map(([node, state]) => `${node} ${stateOf(title, state)}`);
    assert.deepEqual(
      await prometheus.ask(queryOf(cluster, "Nodes")),
      rowsOf("Nodes", {
        "Quorum device": "No vote",
        ...nodes,
        node2: "Quorum, no device vote",
        node3: "Not monitored",
      }),
    );
    // Present, needed and expected.
    assert.deepEqual(answers.get("cluster: Votes now"), ["2", "2", "3"]);
    assert.deepEqual(answers.get("cluster: Votes"), ["2", "2", "3"]);
    assert.deepEqual(answers.get("cluster: Quorum on each node"), rowsOf("Quorum on each node", nodes));
    // Sent by node1 itself, not by a rule.
    const [alert = "", ...others] = answers.get("cluster: Firing alerts") ?? [];
    assert.match(alert, /^CorosyncQuorumLost shop +node1 critical /);
    assert.deepEqual(others, []);

    const lastLoss = () => prometheus.ask(columnOf(fleet, "Clusters, worst first", "Last quorum loss"));
    const lossOfNode1 = await lastLoss();
    await prometheus.powerOff(1);
    assert.deepEqual(await lastLoss(), lossOfNode1, "a loss is known after the watchdog has reset the node");
    await prometheus.powerOff(2);
    const state = () => prometheus.ask(queryOf(cluster, "Quorum"));
    assert.deepEqual(await state(), [`${stateOf("Quorum", "Unresponsive")}`]);
    await prometheus.removeTargets();
    assert.deepEqual(await state(), [], "a removed cluster needs no attention");
  },
);
