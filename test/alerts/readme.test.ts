import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { groupsIn, RULES } from "./shipped.ts";

const readme = readFileSync("alerts/README.md", "utf8");

test("each test that alerts/README.md names as the guard of a wait exists", () => {
  const guards = [...readme.matchAll(/`([\w-]+\.test\.ts)`: "([^"]+)"/g)];
  assert.notEqual(guards.length, 0);
  for (const [guard, file = "", words = ""] of guards) {
    assert.ok(readFileSync(`test/alerts/${file}`, "utf8").includes(words), guard);
  }
});

test("alerts/README.md lists the groups of the rule file in their order", () => {
  assert.deepEqual(
    readme.match(/(?<=^\| `)[a-z-]+(?=` +\|)/gm),
    groupsIn(RULES).map(({ name }) => name),
  );
});
