// The headline of `status --cluster`, when the nodes report the same finding about different links.
import assert from "node:assert/strict";
import { test } from "node:test";
import { compareViews } from "../../../src/commands/cluster/compare-views.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";
import { findingOf } from "../../helpers/views.ts";

/** Each node names the links that it sees flapping. */
function headlineFor(...subjects: readonly string[]): string {
  const nodes = subjects.map((subject, index) => ({
    nodeId: index + 1,
    name: `n${index + 1}`,
    status: statusOf(index + 1, {
      size: subjects.length,
      status: { findings: [{ ...findingOf("link-flapping"), subject }] },
    }),
  }));
  return compareViews(nodes, nodes[0]?.status ?? assert.fail()).headline;
}

const linksTo = (a: string, b: string) => `link 0 to ${a} and link 0 to ${b}`;

test("if all links flap, the headline names the nodes and no link", () => {
  assert.match(headlineFor(linksTo("n2", "n3"), linksTo("n1", "n3"), linksTo("n1", "n2")), /as seen on n1, n2, n3$/);
});

test("if the links of one node flap, the headline names what the other nodes see", () => {
  assert.match(headlineFor("link 0 to n3", "link 0 to n3", linksTo("n1", "n2")), /n1, n2, n3: link 0 to n3$/);
});

test("if one link flaps, the headline names both of its ends", () => {
  assert.match(headlineFor("link 0 to n2", "link 0 to n1"), /n1, n2: link 0 to n2 and link 0 to n1$/);
});
