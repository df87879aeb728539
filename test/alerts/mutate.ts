// `npm run mutate:rules -- [--rules=minimal|full] [RULE…]`: changes the rules in one place at a time, and fails if the tests
// do not notice a change. With names of rules, it changes only those. test/runner/README.md says what it changes.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { removalsOf } from "./clauses.ts";
import { type ChangedRule, durationChangesOf } from "./durations.ts";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn, MINIMAL_RULES, type Rule } from "./shipped.ts";

interface RuleSet {
  readonly name: string;
  readonly paths: readonly string[];
  /** The files in test/alerts/ that have to notice a change, the most likely first. */
  readonly tests: readonly string[];
  /** The rules that are changed if none is named. */
  readonly choose: (rules: readonly Rule[]) => readonly Rule[];
  readonly changesOf: (rule: Rule) => readonly ChangedRule[];
}

const RULE_SETS: readonly RuleSet[] = [
  {
    name: "minimal",
    paths: [MINIMAL_RULES],
    tests: [
      "minimal-waits.thorough",
      "minimal",
      "minimal.thorough",
      "renamed-node.thorough",
      "default-cluster.thorough",
      "minimal-histories.thorough",
    ],
    choose: (rules) => rules,
    changesOf: (rule) => [...clauseRemovalsOf(rule), ...durationChangesOf(rule)],
  },
  {
    name: "full",
    paths: WITH_PUSH_RULES,
    tests: [
      "states",
      "restarts",
      "split-brain",
      "pages",
      "setups",
      "failed-scrapes",
      "renamed-node",
      "default-cluster",
    ].map((name) => `${name}.thorough`),
    choose: pagingRules,
    changesOf: clauseRemovalsOf,
  },
];

function main(args: readonly string[], folder: string): number {
  const options = { rules: { type: "string" } } as const;
  const { values, positionals: names } = parseArgs({ args: [...args], options, allowPositionals: true });
  const sets = RULE_SETS.filter(({ name }) => name === (values.rules ?? name));
  if (sets.length === 0) return refuse(`--rules=${String(values.rules)}: expected minimal or full`);
  const known = sets.flatMap(({ paths }) => paths.flatMap(groupsIn)).flatMap(({ rules }) => rules.map(nameOf));
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) return refuse(`there is no rule "${unknown}" in alerts/`);
  symlinkSync(resolve("docs"), join(folder, "docs"));
  return Math.max(...sets.map((set) => mutate(set, names, folder)));
}

function mutate(set: RuleSet, names: readonly string[], folder: string): number {
  const files = set.paths.map((path) => ({ path, groups: groupsIn(path) }));
  const rules = files.flatMap(({ groups }) => groups).flatMap((group) => group.rules);
  const chosen = names.length === 0 ? set.choose(rules) : rules.filter((rule) => names.includes(nameOf(rule)));
  if (chosen.length === 0) return 0;
  cpSync("alerts", join(folder, "alerts"), { recursive: true });
  const broken = firstFailure(set, folder);
  if (broken !== undefined) return refuse(`a test fails with the unchanged rules: ${broken}`);
  const mutants = chosen.flatMap((rule) => set.changesOf(rule).map((change) => ({ rule, ...change })));
  let noticed = 0;
  for (const { rule, change, changed } of mutants) {
    const replace = (_key: string, value: unknown) => (value === rule ? changed : value);
    // JSON is YAML.
    for (const { path, groups } of files) writeFileSync(join(folder, path), JSON.stringify({ groups }, replace));
    const failure = firstFailure(set, folder);
    if (failure !== undefined) noticed += 1;
    console.log(`${nameOf(rule)} ${change}\n  ${failure ?? "NOT NOTICED"}`);
  }
  console.log(`The tests noticed ${noticed} of ${mutants.length} changes of the ${set.name} rules.`);
  return noticed === mutants.length ? 0 : 1;
}

function refuse(reason: string): number {
  console.error(`error: ${reason}`);
  return 2;
}

function nameOf({ alert, record }: Rule): string {
  return alert ?? record ?? "";
}

function pagingRules(rules: readonly Rule[]): readonly Rule[] {
  const found = new Set(rules.filter(({ labels }) => labels?.["severity"] === "critical"));
  // The loop also visits the rules that it adds.
  for (const { expr } of found) {
    for (const rule of rules) if (rule.record !== undefined && expr.includes(rule.record)) found.add(rule);
  }
  return [...found];
}

function clauseRemovalsOf(rule: Rule): readonly ChangedRule[] {
  return removalsOf(rule.expr).map(({ clause, rest }) => ({
    change: `without ${clause}`,
    changed: { ...rule, expr: rest },
  }));
}

/** The title of the first test that fails with the rules in this folder. */
function firstFailure({ tests }: RuleSet, folder: string): string | undefined {
  for (const name of tests) {
    const file = `test/alerts/${name}.test.ts`;
    const args = ["--import", import.meta.resolve("tsx"), "--test-reporter=tap", resolve(file)];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
    if (status !== 0) return /^not ok \d+ - (.+)/m.exec(stdout)?.[1] ?? file;
  }
  return undefined;
}

const folder = mkdtempSync(join(tmpdir(), "rule-mutants-"));
try {
  process.exitCode = main(process.argv.slice(2), folder);
} finally {
  rmSync(folder, { recursive: true });
}
