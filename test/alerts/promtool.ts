// Runs generated unit tests of the shipped rules in promtool.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { withRunbookUrls } from "../../scripts/homepage.ts";
import { groupsIn } from "./shipped.ts";

export interface InputSeries {
  readonly series: string;
  readonly values: string;
}

export interface QueryTest {
  readonly expr: string;
  readonly eval_time: string;
  readonly exp_samples: readonly { readonly labels: string; readonly value: number }[];
}

/** In the format of promtool. */
export interface RuleTest {
  readonly interval: string;
  readonly input_series: readonly InputSeries[];
  readonly promql_expr_test: readonly QueryTest[];
}

export const WITHOUT_PUSH_RULES = ["alerts/votequorum.rules.yml", "alerts/qnetd.rules.yml"];
export const WITH_PUSH_RULES = [...WITHOUT_PUSH_RULES, "alerts/push.rules.yml"];

/** @param evaluationInterval of all groups, because promtool ignores their own */
export function assertRuleTests(
  tests: readonly RuleTest[],
  evaluationInterval = "1m",
  ruleFiles: readonly string[] = WITHOUT_PUSH_RULES,
): void {
  const content = {
    rule_files: ruleFiles.map((file) => resolve(file)),
    evaluation_interval: evaluationInterval,
    // Otherwise promtool evaluates the groups in a random order.
    group_eval_order: ruleFiles.flatMap(groupsIn).map(({ name }) => name),
    tests,
  };
  // JSON is YAML.
  assertPromtoolPasses(JSON.stringify(content));
}

/** Runs a file of tests in which each `runbook_url` is only the name of a file. promtool compares the whole link. */
export function assertRuleTestFile(path: string): void {
  const yaml = withRunbookUrls(readFileSync(path, "utf8"));
  assertPromtoolPasses(yaml.replaceAll("../../alerts/", `${resolve("alerts")}/`));
}

function assertPromtoolPasses(yaml: string): void {
  const directory = mkdtempSync(join(tmpdir(), "rule-tests-"));
  const path = join(directory, "test.yml");
  try {
    writeFileSync(path, yaml);
    // The heap of promtool is small, so by default Go collects it very often.
    const env = { ...process.env, GOGC: "800" };
    const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", path], { encoding: "utf8", env });
    assert.equal(status, 0, `${stdout}${stderr}`);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
