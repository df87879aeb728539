// `npm test` plays the rules that page for a quorum loss. rules.thorough.test.ts plays all cases, which takes much longer.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parse } from "yaml";
import { withRunbookUrls } from "../../scripts/homepage.ts";
import { needs } from "../helpers/needs.ts";
import { assertRuleTests, type RuleTest } from "./promtool.ts";

interface RuleTestFile {
  readonly evaluation_interval: string;
  readonly tests: readonly (RuleTest & { readonly name: string })[];
}

const yaml = withRunbookUrls(readFileSync("test/alerts/rules.test.yml", "utf8"));
const { evaluation_interval, tests } = parse(yaml, { merge: true }) as RuleTestFile;

for (const alert of ["CorosyncQuorumLost", "CorosyncClusterDown"]) {
  test(
    `in promtool, ${alert} pages for a quorum loss, and not for what only looks like one`,
    needs("prometheus"),
    () => {
      const cases = tests.filter(({ name }) => name.startsWith(`${alert} `));
      assert.notEqual(cases.length, 0);
      assertRuleTests(cases, evaluation_interval);
    },
  );
}
