// The minimal rules stay small, and agree with the full ones.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { isRepair } from "../docs/repair-pattern.ts";
import { needs } from "../helpers/needs.ts";
import { assertRuleTests } from "./promtool.ts";
import { groupsIn, MINIMAL_RULES, rules as fullRules } from "./shipped.ts";

const rules = groupsIn(MINIMAL_RULES).flatMap((group) => group.rules);

test("plain promtool passes the tests of the minimal rules", needs("prometheus"), () => {
  const args = ["test", "rules", "alerts/minimal/votequorum.test.yml"];
  const { status, stdout, stderr } = spawnSync("promtool", args, { encoding: "utf8" });
  assert.equal(status, 0, `${stdout}${stderr}`);
});

test("the minimal rules are at most 17 alerts, none of which reads another rule or runs a query in its text", () => {
  assert.ok(rules.length <= 17);
  for (const { alert, record, expr, annotations } of rules) {
    assert.equal(record, undefined);
    assert.doesNotMatch(expr.replaceAll(`ALERTS{alertname="${alert}"}`, ""), /ALERTS|\w:(votequorum|corosync)_/);
    assert.doesNotMatch(JSON.stringify(annotations), /\{\{[^}]*\bquery\b/);
  }
});

test("the minimal alerts of earlier releases keep their names, and each later one has at most 300 characters", () => {
  const released = [
    "CorosyncClusterDown",
    "CorosyncExpectedVotesTooHigh",
    "CorosyncMembershipStuck",
    "CorosyncNodeLost",
    "CorosyncQdeviceNotVoting",
    "CorosyncQuorumForced",
    "CorosyncQuorumLost",
    "CorosyncQuorumLostUnnoticed",
    "CorosyncSplitBrain",
    "VotequorumExporterDown",
  ];
  for (const name of released)
    assert.ok(
      rules.some(({ alert }) => alert === name),
      name,
    );
  for (const { alert = "", expr } of rules) assert.ok(released.includes(alert) || expr.length <= 300, alert);
});

test("no minimal alert orders a repair", () => {
  assert.deepEqual(rules.flatMap(({ annotations = {} }) => Object.values(annotations)).filter(isRepair), []);
});

test("each minimal alert that the full rules have too has the same labels, summary and runbook", () => {
  for (const { alert, labels, annotations = {} } of rules.filter((rule) => rule.alert !== "CorosyncHealthWarning")) {
    const full = fullRules.find((rule) => rule.alert === alert) ?? assert.fail(alert);
    // A target that was never scraped, or whose labels clash with ours, has a summary of its own.
    const summary = annotations["summary"]?.replace(/.* if \$labels.cluster_name \}\}(.*)\{\{ else \}\}.*/, "$1");
    assert.deepEqual(labels, full.labels, alert);
    // In the full file, this ticket is only for the losses that a node could not send, and its summary says so.
    if (alert !== "CorosyncQuorumLostUnnoticed") assert.equal(summary, full.annotations?.["summary"]);
    assert.equal(annotations["runbook_url"], full.annotations?.["runbook_url"]);
  }
});

test("the ticket about a target label names that label in its summary", needs("prometheus"), () => {
  const alertname = "VotequorumExporterDown";
  const { annotations } = rules.find(({ alert }) => alert === alertname) ?? assert.fail();
  const tests = ["cluster_name", "node_name"].map((label) => {
    const labels = { cluster_name: "shop", instance: "n1", [`exported_${label}`]: "shop" };
    const matchers = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
    const ticket = {
      exp_labels: { ...labels, clash: "true", severity: "warning" },
      exp_annotations: {
        ...annotations,
        summary: `A target label ${label} replaces the one from corosync.`,
        description:
          "The target n1 has a label cluster_name or node_name, which replaces the one from corosync. Drop that label from the target. A quorum loss there may go unnoticed.",
      },
    };
    return {
      interval: "1m",
      input_series: [{ series: `votequorum_up{${matchers.join()}}`, values: "1x10" }],
      promql_expr_test: [],
      alert_rule_test: [{ alertname, eval_time: "10m", exp_alerts: [ticket] }],
    };
  });
  assertRuleTests(tests, "1m", [MINIMAL_RULES]);
});
