// Prometheus writes no stale marker for a series that ends while it restarts, whether that is scraped or recorded. Here
// it is away from 30 s to 75 s. promtool cannot restart, so recorded series from before that are given as input.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { firedUntil, firingAt, type Node, play, sees, seriesOf, valueAt } from "./nodes.ts";
import { assertRuleTests, type InputSeries, type QueryTest, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";

const withPrometheus = needs("prometheus");
const scraped = { files: WITHOUT_PUSH_RULES };

const DIES = { up: "1x2 _x2 0x40", exporter: "1x2" };
const RETURNS = { up: "0x2 _x2 1x40", exporter: "_x5 1x40" };

test("a rolling reboot that moves on during a restart of Prometheus pages nobody", withPrometheus, () => {
  play(
    [
      { cluster: "c", ...RETURNS, metrics: { [sees("n2")]: "_x5 0x40" } },
      { cluster: "c", name: "n2", ...DIES, metrics: { [sees("n1")]: "0x2" } },
    ],
    [firedUntil("3m", [])],
    scraped,
  );
});

test("a cluster that dies during a restart of Prometheus pages within 2 minutes of its return", withPrometheus, () => {
  play(
    [{ cluster: "c", ...DIES }],
    ["3m10s", "6m"].map((time) => firingAt(time, ["CorosyncClusterDown c"])),
    scraped,
  );
});

test(
  "a dead node is live for one evaluation after the restart, so that Prometheus ends that series",
  withPrometheus,
  () => {
    const live = "count(instance:votequorum_quorate:live) or vector(0)";
    play(
      [{ cluster: "c", up: "1x2 _x5 0x9", exporter: "1x2" }],
      [valueAt("2m", live, 1), valueAt("2m10s", live, 0)],
      scraped,
    );
  },
);

test("a failed target silences no node that has the same instance, nor one with old samples", withPrometheus, () => {
  const onLocalhost = (name: string) => ({
    cluster: "c",
    name,
    instance: "local",
    target: `instance="local",host="${name}"`,
  });
  play(
    [
      onLocalhost("n1"),
      { ...onLocalhost("n2"), up: "1 0x9", exporter: "1 stale" },
      { cluster: "late", up: "1", exporter: "1" },
    ],
    [
      valueAt("3m", "count(last_over_time(instance:votequorum_silence:seconds[1h])) or vector(0)", 0),
      firedUntil("3m", []),
    ],
    { ...scraped, scrapeInterval: "1m" },
  );
});

test("a record that a node was missing before the restart is no half of a split brain", withPrometheus, () => {
  playWithLeftover(
    { series: 'path:votequorum_excluded:count{cluster_name="c",node_name="n2",peer_name="n1"}', values: "1x2" },
    { cluster: "c", ...RETURNS, metrics: { [sees("n2")]: "_x5 0x40" } },
    firedUntil("3m", []),
  );
});

test("a record of quorum from before the restart does not hide that a pushing cluster has died", withPrometheus, () => {
  playWithLeftover(
    { series: 'instance:votequorum_quorate:live{cluster_name="c",run="earlier"}', values: "1x2" },
    { cluster: "c", up: "1x2", exporter: "1x2" },
    firingAt("3m10s", ["CorosyncClusterDown c"]),
  );
});

test("a record from before the restart that a node was silent does not page once it answers", withPrometheus, () => {
  const silence = 'instance:votequorum_silence:seconds{instance="n1.c",cluster_name="c",node_name="n1"}';
  const input_series = [{ series: silence, values: "_ 200" }, ...seriesOf({ cluster: "c" })];
  const promql_expr_test = [firedUntil("3m", [])];
  assertRuleTests([{ interval: "15s", input_series, promql_expr_test }], "10s");
});

function playWithLeftover(leftover: InputSeries, node: Node, expected: QueryTest): void {
  const input_series = [leftover, ...seriesOf(node)];
  assertRuleTests([{ interval: "15s", input_series, promql_expr_test: [expected] }], "10s", WITH_PUSH_RULES);
}
