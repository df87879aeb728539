import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { fileNeeds, groupPatterns, hasShortWaits, suites, testFiles } from "./selection.ts";

test("`npm run test:all` runs each test file once, apart from the sanitizers, and so do `npm test` and `npm run test:long` together", () => {
  const found = execFileSync("find", ["test", "-name", "*.test.ts"], { encoding: "utf8" });
  for (const names of [["all"], ["quick", "long"]]) {
    const selected = names
      .flatMap((name) => suites[name]?.stages ?? [])
      .filter(({ prepare }) => prepare === undefined)
      .flatMap(({ files }) => files);
    assert.deepEqual(selected.sort(), found.trim().split("\n").sort());
  }
});

test("unit test files get short timeouts, but files with a test that needs a cluster do not", () => {
  assert.ok(hasShortWaits("test/runner/selection.test.ts"));
  assert.ok(!hasShortWaits("test/corosync/cluster.thorough.test.ts"));
  assert.ok(!hasShortWaits("test/dashboards/dashboards.thorough.test.ts"));
});

test("every pattern and every stage of the runner matches some test file", () => {
  const patterns = [...Object.values(groupPatterns), ...fileNeeds.map(({ files }) => files)];
  for (const pattern of patterns) {
    assert.ok(
      testFiles.some((path) => pattern.test(path)),
      String(pattern),
    );
  }
  for (const [name, { stages }] of Object.entries(suites)) {
    for (const { files } of stages) assert.notEqual(files.length, 0, name);
  }
});
