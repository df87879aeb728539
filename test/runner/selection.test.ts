import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { test } from "node:test";
import { fileNeeds, groupPatterns, hasShortWaits, isBundled, stagesOfChosen, suites, testFiles } from "./selection.ts";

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

test("a file runs in one way, as a bundle or through tsx, in each suite and however its path is typed", () => {
  const [bundled, slow] = ["test/runner/selection.test.ts", "test/runner/runner.slow.test.ts"];
  const chosen = stagesOfChosen([`./${slow}`, resolve(bundled)]);
  assert.deepEqual(
    chosen.map(({ files }) => files),
    [[bundled], [slow]],
  );
  for (const { files } of Object.values(suites).flatMap(({ stages }) => stages)) {
    assert.equal(new Set(files.map(isBundled)).size, 1, files.join());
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
