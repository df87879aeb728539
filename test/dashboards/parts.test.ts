// A user who opens a query can tell what each part is for, and change one part alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRuleTests } from "../alerts/promtool.ts";
import { needs } from "../helpers/needs.ts";
import { cluster, fleet, interpolate, queriesOf, queryOf, stateOf, statesOf } from "./shipped.ts";

const LONGEST_PART = 600;

/** This is the default of VictoriaMetrics' -search.maxQueryLen. */
const LONGEST_QUERY = 16_384;

const STATE_PANELS = ["Quorum", "Quorum on each node", "Nodes"];

const queries = [cluster, fleet].flatMap(queriesOf);

interface Block {
  readonly name: string;
  readonly value: number;
  readonly expr: string;
}

function blocksOf(title: string): readonly Block[] {
  const block = /^# ([^:\n]+):.+\n(?:#.+\n)*(?:or )?(([\d.]+) \* group by .+\n(?: .+\n)+\))/gm;
  return [...queryOf(cluster, title).matchAll(block)].map(([, name = "", expr = "", value]) => ({
    name,
    value: Number(value),
    expr,
  }));
}

test("no query has more than 600 characters between two comments", () => {
  const parts = queries.flatMap((expr) => expr.split(/#.*/));
  assert.deepEqual(
    parts.filter((part) => part.length > LONGEST_PART),
    [],
  );
});

test("VictoriaMetrics accepts the length of each query, even with a long cluster name", () => {
  for (const expr of queries)
    assert.ok(expr.replaceAll("$cluster_name", "x".repeat(100)).length <= LONGEST_QUERY, expr);
});

test("each state has a block that is named as the panel shows it, and the worst state comes first", () => {
  for (const title of STATE_PANELS) {
    const blocks = blocksOf(title);
    const values = blocks.map(({ value }) => value);
    for (const { name, value } of blocks) assert.equal(value, stateOf(title, name), `${title}: ${name}`);
    assert.equal(new Set(values).size, statesOf(title).length, title);
    assert.deepEqual(
      values,
      [...values].sort((a, b) => b - a),
      title,
    );
  }
});

test("each block runs alone, and claims no state without data", needs("prometheus"), () => {
  const promql_expr_test = STATE_PANELS.flatMap(blocksOf).map(({ expr }) => ({
    expr: interpolate(expr),
    eval_time: "1m",
    exp_samples: [],
  }));
  assertRuleTests([{ interval: "1m", input_series: [], promql_expr_test }], "1m", []);
});
