import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { fileNeeds, groupPatterns, suites, testFiles } from "./selection.ts";

test("`npm test` and `npm run test:all` together run each test file once, apart from the sanitizers", () => {
  const found = execFileSync("find", ["test", "-name", "*.test.ts"], {
    encoding: "utf8",
  });
  const selected = ["quick", "long"]
    .flatMap((name) => suites[name]?.stages ?? [])
    .filter(({ prepare }) => prepare === undefined)
    .flatMap(({ files }) => files);
  assert.deepEqual(selected.sort(), found.trim().split("\n").sort());
});

test("no pattern and no stage is left without files after a move", () => {
  const patterns = [
    ...Object.values(groupPatterns),
    ...fileNeeds.map(({ files }) => files),
  ];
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
