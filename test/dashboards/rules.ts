// The rule files with which the dashboards are used, and files with some of the shipped rules.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";
import { groupsIn, type Rule, RULES } from "../alerts/shipped.ts";

export const MINIMAL_RULES = "alerts/minimal/votequorum.rules.yml";

/** The full rules, the minimal ones, and none. */
export const ANY_RULES: readonly (readonly string[])[] = [WITHOUT_PUSH_RULES, [MINIMAL_RULES], []];

/** The path of a file that is removed when the process ends. */
export function rulesFile(isKept: (rule: Rule) => boolean): string {
  const folder = mkdtempSync(join(tmpdir(), "some-rules-"));
  process.once("exit", () => rmSync(folder, { recursive: true }));
  const groups = groupsIn(RULES).map((group) => ({ ...group, rules: group.rules.filter(isKept) }));
  const path = join(folder, "rules.yml");
  // JSON is YAML.
  writeFileSync(path, JSON.stringify({ groups }));
  return path;
}
