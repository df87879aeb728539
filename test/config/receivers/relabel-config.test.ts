// Rules that a node cannot apply as Prometheus does are refused, and none can stall it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { externalLabelWarnings } from "../../../src/config/receivers/relabel-config.ts";
import { relabel } from "../../../src/config/receivers/relabel.ts";
import { UsageError } from "../../../src/config/usage-error.ts";
import { readRules } from "../relabel-rules.ts";

const refusals: readonly (readonly [rule: string, reason: RegExp])[] = [
  ["action: rename", /"rename" is not accepted, expected replace, keep/],
  ["action: , target_label: a", /expected replace, keep/],
  ["source_label: [a]", /expected source_labels/],
  ["source_labels: a, target_label: b", /source_labels: expected a list/],
  ["replacement: a", /a target_label .+ for the action replace/],
  ["target_label: 'a${1}'", /"a\$\{1\}" is not accepted/],
  ["target_label: a.b", /"a\.b" is not accepted/],
  ["action: keep, regex: '(?!a)'", /regex: expected RE2 syntax.+\(\?!/],
  [String.raw`action: keep, regex: '(a)\1'`, /RE2 syntax.+escape/],
  ["action: keep, regex: 'a)|(b'", /RE2 syntax/],
  ["action: hashmod, target_label: a", /a modulus above 0/],
  ["action: hashmod, target_label: a, modulus: 010", /leading zero/],
  ["action: lowercase, target_label: a, replacement: b", /no replacement/],
  ["action: keepequal, target_label: a, regex: b", /no regex/],
  ["action: labeldrop, source_labels: [a]", /no source_labels/],
  ["action: labelmap, replacement: a-$1", /"a-\$1" is not accepted/],
  ["action: labeldrop, regex: node_name", /keep the label node_name/],
  ["action: labelkeep, regex: .+_name", /keep the label alertname/],
  ["target_label: cluster_name, replacement: ''", /keep the label cluster_name/],
  ["source_labels: [severity], regex: critical, target_label: node_name, replacement: ''", /keep the label node_name/],
  [
    "source_labels: [severity], regex: critical, target_label: alertname, replacement: Page",
    /keep the label alertname/,
  ],
  ["target_label: peer_name, replacement: a", /keep the label peer_name/],
  [`action: keep, regex: '(${"a".repeat(3_000)}){1000}'`, /smaller counts/],
  [`action: keep, regex: '${"a{1000}".repeat(500)}'`, /smaller counts/],
  [`action: keep, regex: '(${"a".repeat(10)}){1000}'`, /simpler regular/],
];

test("an invalid relabel rule is refused with its line and its mistake", async (t) => {
  for (const [rule, reason] of refusals) {
    await assert.rejects(
      readRules(t, ["action: keep, source_labels: [team], regex: infra", rule]),
      (error) => {
        assert.ok(error instanceof UsageError, rule);
        assert.match(error.message, /rules\.yml:[12]: /);
        assert.match(error.message, reason);
        return true;
      },
      rule,
    );
  }
});

test("rules may drop node_name if they first copy it to another label", async (t) => {
  const rules = await readRules(t, [
    "source_labels: [node_name], target_label: host",
    "action: labeldrop, regex: node_name",
  ]);
  assert.deepEqual(relabel({ node_name: "a" }, rules), { host: "a" });
});

test("a rule may set cluster_name to a constant", async (t) => {
  const rules = await readRules(t, ["target_label: cluster_name, replacement: berlin"]);
  assert.deepEqual(relabel({ cluster_name: "pve" }, rules), { cluster_name: "berlin" });
});

test("a regular expression that is prone to catastrophic backtracking does not hang relabelling", async (t) => {
  const rules = await readRules(t, ["action: drop, source_labels: [a], regex: '(a+)+b'"]);
  const labels = { a: "a".repeat(1_000) };
  assert.deepEqual(relabel(labels, rules), labels);
});

test("rules that double a label again and again do not fill the memory", async (t) => {
  const double = "source_labels: [a, a], separator: '', target_label: a";
  const rules = await readRules(t, Array<string>(64).fill(double));
  assert.equal(relabel({ a: "x" }, rules)?.["a"], "x".repeat(4_096));
});

test("an external label such as severity gets a warning, because every alert overrides it", () => {
  const [warning = "", ...others] = externalLabelWarnings({ severity: "page", cluster_name: "shop", team: "infra" });
  assert.match(warning, /severity has no effect.+alert_relabel_configs/);
  assert.deepEqual(others, []);
});
