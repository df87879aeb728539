// Many templates show only the annotations that all alerts of a notification have in common.
import assert from "node:assert/strict";
import { test } from "node:test";
import { alertNames } from "../../src/alerting/rules/alert.ts";
import { heldOpenAlertText } from "../../src/alerting/rules/text.ts";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn } from "./shipped.ts";

const summaries = new Map(
  WITH_PUSH_RULES.flatMap(groupsIn)
    .flatMap(({ rules }) => rules)
    .flatMap(({ alert, annotations: { summary = "" } = {} }) =>
      alert === undefined ? [] : [[alert, summary.replace("{{ $labels.cluster_name }}", "shop")] as const],
    ),
);

test("the summary of each rule about one cluster names it, and nothing that differs between its nodes", () => {
  const nameless = [...summaries].filter(([, summary]) => !/cluster shop\b/i.test(summary)).map(([alert]) => alert);
  assert.deepEqual(nameless.sort(), [
    "CorosyncManyClustersDown",
    "CorosyncQnetdDown",
    "VotequorumClusterUnknown",
    "VotequorumLabelsClash",
    "VotequorumTargetsNeverScraped",
  ]);
  for (const [alert, summary] of summaries) assert.doesNotMatch(summary, /\{\{/, alert);
});

test("the summary of a node's alert names the cluster, in the words of the rule if there is one", () => {
  for (const name of alertNames) {
    const { summary } = heldOpenAlertText(name, { cluster_name: "shop", node_name: "node1" }).annotations;
    assert.match(summary, /cluster shop\b/);
    assert.doesNotMatch(summary, /node1/);
    if (summaries.has(name)) assert.equal(summary, summaries.get(name));
  }
});
