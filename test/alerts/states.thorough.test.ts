// The recorded state of each cluster.
import { test } from "node:test";
import type { FindingCode } from "../../src/state/health/table.ts";
import { needs } from "../helpers/needs.ts";
import { finding, margin, type Node, play, sees, valueAt } from "./nodes.ts";
import { WITHOUT_PUSH_RULES } from "./promtool.ts";

const YES = "1x10";
const NO = "0x10";

test("each fault gives its cluster the documented state", needs("prometheus"), () => {
  const votesRaised = { [finding("expected-votes-raised")]: YES };
  const forced = { [finding("expected-votes-lowered")]: YES };
  // The last finding of a node is remembered for 3 minutes after it has stopped answering.
  const gone = (code: FindingCode) => ({ exporter: "1 stale", metrics: { [finding(code)]: "1 stale" } });
  const cases: readonly (readonly [cluster: string, state: number, nodes: readonly Omit<Node, "cluster">[]])[] = [
    ["healthy", 1, [{}]],
    ["raised-on-dead-node", 1, [{}, gone("expected-votes-raised")]],
    ["forced-on-dead-node", 1, [{}, gone("expected-votes-lowered")]],
    ["one-missing", 2, [{ metrics: margin(YES, NO) }]],
    ["two-of-seven-missing", 2, [{ metrics: margin("2x10", YES) }]],
    ["raised", 3, [{ metrics: votesRaised }]],
    ["at-risk", 4, [{ metrics: margin("2x10", NO) }]],
    ["minority", 5, [{}, { metrics: { votequorum_quorate: NO } }]],
    ["forced", 6, [{ metrics: forced }]],
    ["stuck", 7, [{ metrics: { votequorum_sync_blocked_seconds: "30x10" } }]],
    ["no-quorum", 8, [{ metrics: { votequorum_quorate: NO } }]],
    ["off", 9, [{ up: "1 0x9", exporter: "1 stale" }]],
    ["split", 10, [{ metrics: { [sees("n2")]: NO } }, { metrics: { [sees("n1")]: NO } }]],
  ];
  play(
    cases.flatMap(([cluster, , nodes]) => nodes.map((node, index) => ({ cluster, name: `n${index + 1}`, ...node }))),
    cases.map(([cluster, state]) =>
      valueAt("1m30s", `max(cluster:votequorum_state:code{cluster_name="${cluster}"})`, state),
    ),
    { files: WITHOUT_PUSH_RULES },
  );
});
