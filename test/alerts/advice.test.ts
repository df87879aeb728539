// An alert or a dashboard may be read after the cluster has fenced, failed over or healed, and has to be safe to obey then.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { isRepair } from "../docs/repair-pattern.ts";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn, rules } from "./shipped.ts";

test("no annotation orders a step that can stop a service or lose data", () => {
  const allRules = WITH_PUSH_RULES.flatMap(groupsIn).flatMap((group) => group.rules);
  assert.deepEqual(allRules.flatMap(({ annotations = {} }) => Object.values(annotations)).filter(isRepair), []);
});

test("no text in a dashboard orders a step that can stop a service or lose data", () => {
  for (const name of ["cluster", "fleet"]) {
    const json = readFileSync(`dashboards/votequorum-${name}.json`, "utf8");
    const texts =
      json.match(/(?<="(description|title|titleFormat|text|noValue|content)": ")(\\.|[^"\\])+/g) ?? assert.fail();
    assert.deepEqual(texts.filter(isRepair), []);
  }
});

test("each page about one cluster says how to look at it", () => {
  const pages = rules.filter(
    ({ alert, labels }) => labels?.["severity"] === "critical" && alert !== "CorosyncManyClustersDown",
  );
  for (const { alert, annotations } of pages) {
    assert.match(annotations?.["description"] ?? "", /votequorum-exporter status --cluster/, alert);
  }
});
