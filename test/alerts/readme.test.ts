import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { groupsIn, RULES, rules } from "./shipped.ts";

const readme = readFileSync("alerts/README.md", "utf8");

test("alerts/README.md lists the groups of the rule file in their order", () => {
  assert.deepEqual(
    readme.match(/(?<=^\| `)[a-z-]+(?=` +\|)/gm),
    groupsIn(RULES).map(({ name }) => name),
  );
});

test("the project's README lists exactly the alerts that page", () => {
  const pages = rules.filter(({ labels }) => labels?.["severity"] === "critical").map(({ alert }) => alert);
  assert.deepEqual(
    readFileSync("README.md", "utf8")
      .match(/(?<=^\| `)(?:Corosync|Votequorum)\w+/gm)
      ?.sort(),
    pages.sort(),
  );
});
