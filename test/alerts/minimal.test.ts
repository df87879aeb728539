// The minimal rules stay small, and agree with the full ones.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { RESOLVE_AFTER_MS } from "../../src/alerting/rules/alert.ts";
import { isRepair } from "../docs/repair-pattern.ts";
import { needs } from "../helpers/needs.ts";
import { assertRuleTests } from "./promtool.ts";
import { groupsIn, MINIMAL_RULES, routeMatching, rules as fullRules, secondsOf } from "./shipped.ts";

const rules = groupsIn(MINIMAL_RULES).flatMap((group) => group.rules);

test("plain promtool passes the tests of the minimal rules", needs("prometheus"), () => {
  const args = ["test", "rules", "alerts/minimal/votequorum.test.yml"];
  const { status, stdout, stderr } = spawnSync("promtool", args, { encoding: "utf8" });
  assert.equal(status, 0, `${stdout}${stderr}`);
});

test("the minimal rules are at most 20 alerts, none of which reads a rule or runs a query in its text", () => {
  assert.ok(rules.length <= 20);
  for (const { record, expr, annotations } of rules) {
    assert.equal(record, undefined);
    assert.doesNotMatch(expr, /ALERTS|\w:(votequorum|corosync)_/);
    assert.doesNotMatch(JSON.stringify(annotations), /\{\{[^}]*\bquery\b/);
  }
});

test("no expression of the minimal rules has more than 510 characters without its indentation", () => {
  for (const { alert, expr } of rules) assert.ok(expr.trim().replace(/\s+/g, " ").length <= 510, alert);
});

test("promtool takes none of the minimal rules of the same name for a duplicate", needs("prometheus"), () => {
  const { status, stderr } = spawnSync("promtool", ["check", "rules", "--lint-fatal", MINIMAL_RULES]);
  assert.equal(status, 0, String(stderr));
});

test("the minimal alerts keep their names, which sites match in routes and silences", () => {
  const names = [
    "CorosyncClusterDown",
    "CorosyncConfigMismatch",
    "CorosyncCrashed",
    "CorosyncExpectedVotesTooHigh",
    "CorosyncHealthWarning",
    "CorosyncMembershipStuck",
    "CorosyncNodeLost",
    "CorosyncQdeviceNotVoting",
    "CorosyncQuorumAtRisk",
    "CorosyncQuorumForced",
    "CorosyncQuorumLost",
    "CorosyncQuorumLostUnnoticed",
    "CorosyncSplitBrain",
    "VotequorumAlertsNotDelivered",
    "VotequorumExporterDown",
    "VotequorumJournalFailing",
    "VotequorumWebhookFailing",
  ];
  assert.deepEqual([...new Set(rules.map(({ alert }) => alert))].sort(), names);
});

test("no minimal alert orders a repair", () => {
  assert.deepEqual(rules.flatMap(({ annotations = {} }) => Object.values(annotations)).filter(isRepair), []);
});

test("each minimal alert that the full rules have too has the same labels, summary and runbook", () => {
  for (const { alert, labels, annotations = {} } of rules.filter((rule) => rule.alert !== "CorosyncHealthWarning")) {
    const full = fullRules.find((rule) => rule.alert === alert) ?? assert.fail(alert);
    const { reason, clash, ...shared } = labels ?? {};
    assert.deepEqual(shared, full.labels, alert);
    assert.equal(annotations["runbook_url"], full.annotations?.["runbook_url"]);
    // A target that was never scraped, or whose labels clash with ours, has a summary of its own.
    if (reason === "never-scraped" || clash !== undefined) continue;
    const summary = annotations["summary"]?.replace(/.* if \$labels.cluster_name \}\}(.*)\{\{ else \}\}.*/, "$1");
    assert.equal(summary, full.annotations?.["summary"]);
  }
});

test("the ticket about a target label names that label in its summary", needs("prometheus"), () => {
  const alertname = "VotequorumExporterDown";
  const { annotations } = rules.find(({ labels }) => labels?.["clash"] !== undefined) ?? assert.fail();
  const target = { cluster_name: "shop", instance: "n1" };
  const ofPeer = { exported_state: "member", peer_name: "n2", peer_id: "2" };
  const clashes = [
    { label: "cluster_name", metric: "votequorum_up", kept: { exported_cluster_name: "shop" }, dropped: {} },
    { label: "node_name", metric: "votequorum_up", kept: { exported_node_name: "n1" }, dropped: {} },
    { label: "state", metric: "votequorum_node_state", kept: { state: "running" }, dropped: ofPeer },
  ];
  const tests = clashes.map(({ label, metric, kept, dropped }) => {
    const matchers = Object.entries({ ...target, ...kept, ...dropped }).map(([name, value]) => `${name}="${value}"`);
    const ticket = {
      exp_labels: { ...target, ...kept, clash: "true", severity: "warning" },
      exp_annotations: {
        ...annotations,
        summary: `A target label ${label} replaces the one from corosync.`,
        description:
          "The target n1 has a label cluster_name, node_name or state, which replaces the one from corosync. Drop that label from the target. A quorum loss or a dead node may go unnoticed.",
      },
    };
    return {
      interval: "1m",
      input_series: [{ series: `${metric}{${matchers.join()}}`, values: "1x10" }],
      promql_expr_test: [],
      alert_rule_test: [{ alertname, eval_time: "10m", exp_alerts: [ticket] }],
    };
  });
  assertRuleTests(tests, "1m", [MINIMAL_RULES]);
});

test("the tickets about votes name the number of votes that corosync reports", needs("prometheus"), () => {
  const cases = [
    { alertname: "CorosyncQuorumForced", metric: "votequorum_expected_votes", code: "expected-votes-lowered" },
    { alertname: "CorosyncExpectedVotesTooHigh", metric: "votequorum_quorum_votes", code: "quorum-raised" },
  ];
  const tests = cases.map(({ alertname, metric, code }) => {
    const { annotations = {} } = rules.find(({ alert }) => alert === alertname) ?? assert.fail();
    const filled = Object.entries(annotations).map(
      ([name, text]) =>
        [name, text.replace("{{ $labels.cluster_name }}", "shop").replace("{{ $value }}", "4")] as const,
    );
    const ticket = {
      exp_labels: { cluster_name: "shop", severity: "warning" },
      exp_annotations: Object.fromEntries(filled),
    };
    return {
      interval: "1m",
      input_series: [
        { series: `${metric}{cluster_name="shop"}`, values: "4x10" },
        { series: `votequorum_finding{cluster_name="shop",code="${code}",severity="warning"}`, values: "1x10" },
      ],
      promql_expr_test: [],
      alert_rule_test: [{ alertname, eval_time: "10m", exp_alerts: [ticket] }],
    };
  });
  assertRuleTests(tests, "1m", [MINIMAL_RULES]);
});

// With scrapes every 60 s, a later check could find the node's alert resolved, and the rule's still firing.
test("Alertmanager checks the rule's page for a quorum loss within seconds of the evaluation that follows a scrape", () => {
  const { for: wait = "" } = rules.find(({ alert }) => alert === "CorosyncQuorumLost") ?? assert.fail();
  const afterEvaluation = (secondsOf(wait) + secondsOf(routeMatching('source="rules"').group_wait ?? "")) % 60;
  const { interval } = groupsIn(MINIMAL_RULES)[0] ?? assert.fail();
  assert.ok(afterEvaluation > 0 && secondsOf(interval) + afterEvaluation < RESOLVE_AFTER_MS / 1000);
});
