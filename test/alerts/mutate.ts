// `npm run mutate:rules -- [RULE…]`: removes each clause of the paging rules in turn, and of the recording rules that they
// read. Fails if the tests do not notice a removal. With names of rules, it changes only those.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { removalsOf } from "./clauses.ts";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn, type Rule } from "./shipped.ts";

const TESTS = [
  "test/alerts/states.thorough.test.ts",
  "test/alerts/restarts.thorough.test.ts",
  "test/alerts/split-brain.thorough.test.ts",
  "test/alerts/pages.thorough.test.ts",
  "test/alerts/setups.thorough.test.ts",
  "test/alerts/failed-scrapes.thorough.test.ts",
];

const files = WITH_PUSH_RULES.map((path) => ({ path, groups: groupsIn(path) }));
const allRules = files.flatMap(({ groups }) => groups).flatMap(({ rules }) => rules);

function main(names: readonly string[], folder: string): number {
  const unknown = names.find((name) => !allRules.map(nameOf).includes(name));
  if (unknown !== undefined) {
    console.error(`error: there is no rule "${unknown}" in alerts/`);
    return 2;
  }
  cpSync("alerts", join(folder, "alerts"), { recursive: true });
  const broken = firstFailure(folder);
  if (broken !== undefined) {
    console.error(`error: a test fails with the unchanged rules: ${broken}`);
    return 2;
  }
  const chosen = names.length === 0 ? pagingRules() : allRules.filter((rule) => names.includes(nameOf(rule)));
  const mutants = chosen.flatMap((rule) => removalsOf(rule.expr).map((removal) => ({ rule, ...removal })));
  let noticed = 0;
  for (const { rule, clause, rest } of mutants) {
    writeRules(folder, rule, rest);
    const failure = firstFailure(folder);
    if (failure !== undefined) noticed += 1;
    console.log(`${nameOf(rule)} without ${clause}\n  ${failure ?? "NOT NOTICED"}`);
  }
  console.log(`The tests noticed ${noticed} of ${mutants.length} removals.`);
  return noticed === mutants.length ? 0 : 1;
}

function nameOf({ alert, record }: Rule): string {
  return alert ?? record ?? "";
}

function pagingRules(): readonly Rule[] {
  const found = new Set(allRules.filter(({ labels }) => labels?.["severity"] === "critical"));
  // The loop also visits the rules that it adds.
  for (const { expr } of found) {
    for (const rule of allRules) if (rule.record !== undefined && expr.includes(rule.record)) found.add(rule);
  }
  return [...found];
}

function writeRules(folder: string, changed: Rule, expr: string): void {
  const replace = (_key: string, value: unknown) => (value === changed ? { ...changed, expr } : value);
  // JSON is YAML.
  for (const { path, groups } of files) writeFileSync(join(folder, path), JSON.stringify({ groups }, replace));
}

/** The title of the first test that fails with the rules in this folder. */
function firstFailure(folder: string): string | undefined {
  for (const file of TESTS) {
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
