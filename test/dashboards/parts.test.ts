// Whoever knows PromQL can read each query, and change one state alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { cluster, fleet, queriesOf, queryOf, statesOf } from "./shipped.ts";

const LONGEST_QUERY = 1_500;
const LONGEST_LIST_OF_STATES = 1_850;

const shipped = [cluster, fleet].flatMap(queriesOf);
const queries = shipped.map(withoutComments);

function withoutComments(expr: string): string {
  return expr.replace(/^ *(#.*\n?)?/gm, "").trim();
}

test("no query has more than 1,500 characters without comments and indentation, or 1,850 if it lists states", () => {
  const limitOf = (expr: string) => (expr.includes("# The first block") ? LONGEST_LIST_OF_STATES : LONGEST_QUERY);
  assert.deepEqual(
    shipped.filter((expr) => withoutComments(expr).length > limitOf(expr)),
    [],
  );
});

test("no query uses @, and no timeline ranks its rows", () => {
  for (const expr of queries) assert.doesNotMatch(expr, /@/);
  for (const { title } of cluster.panels.filter(({ type }) => type === "state-timeline")) {
    assert.doesNotMatch(queryOf(cluster, title), /\b(topk|bottomk|sort\w*)\b/, title);
  }
});

test("each state has a block with a comment that names it as the panel shows it", () => {
  for (const title of ["Quorum", "Quorum on each node", "Links to each node", "Vote of the quorum device"]) {
    const blocks = queryOf(cluster, title).matchAll(/^# ([^:\n]+):.+\n(?:or )?([\d.]+) \* group/gm);
    assert.deepEqual(
      Object.fromEntries([...blocks].map(([, name, value]) => [name, Number(value)])),
      Object.fromEntries(statesOf(title).map(({ text, value }) => [text, value])),
      title,
    );
  }
});
