// The headline of `status --cluster`, when the nodes report the same finding about different links.
import assert from "node:assert/strict";
import { test } from "node:test";
import { compareViews } from "../../../src/commands/cluster/compare-views.ts";
import type { FindingCode } from "../../../src/state/health/table.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";
import { findingOf } from "../../helpers/views.ts";

/** Each node has a finding with this code, about the links that it names. */
function headlineFor(code: FindingCode, ...subjects: readonly string[]): string {
  const nodes = subjects.map((subject, index) => ({
    nodeId: index + 1,
    name: `n${index + 1}`,
    status: statusOf(index + 1, {
      size: subjects.length,
      status: { findings: [{ ...findingOf(code), subject }] },
    }),
  }));
  return compareViews(nodes, nodes[0]?.status ?? assert.fail()).headline;
}

const linksTo = (a: string, b: string) => `link 0 to ${a} and link 0 to ${b}`;

test("if all links flap, the headline names the links of only one node", () => {
  assert.match(
    headlineFor("link-flapping", linksTo("n2", "n3"), linksTo("n1", "n3"), linksTo("n1", "n2")),
    /as seen on n1, n2, n3; on n1: link 0 to n2 and link 0 to n3$/,
  );
});

test("if the second switch dies, the headline names link 1", () => {
  const headline = headlineFor("link-down", "link 1 to n2 and n3", "link 1 to n1 and n3", "link 1 to n1 and n2");
  assert.equal(headline, "a link is down, as seen on n1, n2, n3; on n1: link 1 to n2 and n3");
});

test("if the links of one node flap, the headline names what the other nodes see", () => {
  assert.match(
    headlineFor("link-flapping", "link 0 to n3", "link 0 to n3", linksTo("n1", "n2")),
    /n1, n2, n3: link 0 to n3$/,
  );
});

test("if one link flaps, the headline names both of its ends", () => {
  assert.match(headlineFor("link-flapping", "link 0 to n2", "link 0 to n1"), /n1, n2: link 0 to n2 and link 0 to n1$/);
});
