import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parse } from "yaml";
import { groupsIn, MINIMAL_RULES, RULES } from "./shipped.ts";

const readme = readFileSync("alerts/README.md", "utf8");

test("alerts/README.md lists the groups of the rule file in their order", () => {
  assert.deepEqual(
    readme.match(/(?<=^\| `)[a-z-]+(?=` +\|)/gm),
    groupsIn(RULES).map(({ name }) => name),
  );
});

const projectReadme = readFileSync("README.md", "utf8");
const minimalRules = groupsIn(MINIMAL_RULES).flatMap(({ rules }) => rules);

test("the project's README lists exactly the alerts of the minimal rules that page", () => {
  const pages = minimalRules.filter(({ labels }) => labels?.["severity"] === "critical").map(({ alert }) => alert);
  assert.deepEqual(projectReadme.match(/(?<=^\| `)(?:Corosync|Votequorum)\w+/gm)?.sort(), pages.sort());
});

test("the project's README shows one of the minimal rules as it is, and says how many there are", () => {
  const [shown] = parse(/```yaml\n(.*?)```/s.exec(projectReadme)?.[1] ?? assert.fail()) as readonly { alert: string }[];
  const rule = minimalRules.find(({ alert }) => alert === shown?.alert) ?? assert.fail();
  assert.deepEqual({ ...shown, annotations: rule.annotations }, rule);
  assert.ok(projectReadme.includes(` ${minimalRules.length} plain rules`));
});
