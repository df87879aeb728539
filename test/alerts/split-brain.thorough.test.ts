// The page about a split brain when Prometheus reaches only one side, and when fencing settles the split.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { age, finding, firedUntil, firingAt, type Node, play, sees, valueAt } from "./nodes.ts";
import { WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";
import { MINIMAL_RULES, rules } from "./shipped.ts";

const withPrometheus = needs("prometheus");
const FOUND = finding("split-brain");

/** n1 has quorum without n2 from the third scrape on, and exports the finding as given. */
function survivor(cluster: string, found: string): Node {
  return { cluster, metrics: { [sees("n2")]: "1 1 0x40", [FOUND]: found } };
}

test("a split brain that one scraped node reports pages, and shows in the state of the cluster", withPrometheus, () => {
  const otherSide = { name: "n2", up: "1x7 0x40", exporter: "1x7 stale", metrics: { [sees("n1")]: "1 1 0x5 stale" } };
  const pages = ["CorosyncSplitBrain never", "CorosyncSplitBrain once", "CorosyncSplitBrain gap"] as const;
  play(
    [
      survivor("never", "_x2 1x40"),
      survivor("once", "_x2 1x40"),
      { cluster: "once", ...otherSide },
      // One answer of the other exporter is lost.
      survivor("gap", "_x2 1x5 stale 1x40"),
    ],
    [
      firingAt("1m20s", []),
      ...["1m30s", "2m10s", "5m30s"].map((time) => firingAt(time, pages)),
      valueAt("5m30s", "min(cluster:votequorum_state:code)", 10),
    ],
    { files: WITHOUT_PUSH_RULES },
  );
});

test(
  "a split brain pages with both rule files, whichever severity the exporter gives its finding",
  withPrometheus,
  () => {
    const severities = ["warning", "critical"];
    const nodes = severities.map((severity) => ({
      cluster: severity,
      metrics: { [sees("n2")]: "1 1 0x78", [finding("split-brain", severity)]: "_x2 1x78" },
    }));
    const pages = severities.map((cluster) => `CorosyncSplitBrain ${cluster}` as const);
    for (const files of [WITHOUT_PUSH_RULES, [MINIMAL_RULES]]) play(nodes, [firingAt("3m", pages)], { files });
  },
);

test("a sync is part of a split brain over a lossy ring, but not while it waits for a device", withPrometheus, () => {
  const pair = (cluster: string, first: Node["metrics"]): readonly Node[] => [
    { cluster, metrics: { [sees("n2")]: "1 1 0x40", ...first } },
    { cluster, name: "n2", metrics: { [sees("n1")]: "1 1 0x40", [age(2)]: "_x2 0+15x40" } },
  ];
  const nodes = [
    ...pair("waits", { votequorum_sync_in_progress: "0 0 1x40" }),
    ...pair("lossy", { votequorum_sync_in_progress: `0 0 ${"0 1 ".repeat(20)}`.trim(), [age(1)]: "_x2 0+15x40" }),
  ];
  for (const files of [WITHOUT_PUSH_RULES, [MINIMAL_RULES]]) {
    play(nodes, [firedUntil("4m", ["CorosyncSplitBrain lossy"])], { files });
  }
});

test("a lasting split brain pages after a minute, whether nodes push every 15 s or every 60 s", withPrometheus, () => {
  const nodes = [
    survivor("found", "_x2 1x40"),
    survivor("seen", "stale"),
    { cluster: "seen", name: "n2", metrics: { [sees("n1")]: "1 1 0x40" } },
  ];
  const pages = ["CorosyncSplitBrain found", "CorosyncSplitBrain seen"] as const;
  play(nodes, [firingAt("1m30s", pages)]);
  play(nodes, [firingAt("3m", pages)], { scrapeInterval: "1m" });
});

test(
  "a split that fencing ends after three scrapes pages nobody, even if the fenced node pushed",
  withPrometheus,
  () => {
    const fenced = (cluster: string, up: string, end: string): readonly Node[] => [
      survivor(cluster, "_x2 1x2 stale"),
      {
        cluster,
        name: "n2",
        up,
        exporter: `1x4${end}`,
        metrics: { [sees("n1")]: `1 1 0x2${end}`, [FOUND]: `_x2 1x2${end}` },
      },
    ];
    const silence = [firedUntil("6m30s", [])];
    play(fenced("scraped", "1x4 0x40", " stale"), silence, { files: WITHOUT_PUSH_RULES });
    play(fenced("pushed", "1x4", ""), silence, { files: WITH_PUSH_RULES });
  },
);

test(
  "a finding that ends without a stale marker, as during a restart of Prometheus, pages nobody",
  withPrometheus,
  () => {
    play([survivor("c", "_x2 1 1")], [firedUntil("3m", [])], { files: WITHOUT_PUSH_RULES });
  },
);

test(
  "a finding counts only while it is less than 30 s older than the newest sample of its node",
  withPrometheus,
  () => {
    // The last sample of the finding is that of 45 s.
    const pairs = "sum(cluster:votequorum_split_brain_pairs:count) or vector(0)";
    play([survivor("c", "_x2 1 1")], [valueAt("1m10s", pairs, 1), valueAt("1m20s", pairs, 0)], {
      files: WITHOUT_PUSH_RULES,
    });
  },
);

// promtool cannot show the difference. `npm run incidents -- two-node-split --setup=vm-scrape` does.
test("evidence of a split brain is never read by timestamp() alone, which outlasts it in VictoriaMetrics", () => {
  const { expr } = rules.find(({ record }) => record === "cluster:votequorum_split_brain_pairs:count") ?? assert.fail();
  assert.deepEqual(expr.match(/timestamp\(([^)]+)\)(?! \+ 0 \* \1)/g), ["timestamp(votequorum_up)"]);
});
