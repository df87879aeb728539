// Files with some of the shipped rules.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { groupsIn, type Rule, RULES } from "../alerts/shipped.ts";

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
