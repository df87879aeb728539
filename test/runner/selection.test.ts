import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { test } from "node:test";
import { until } from "../../lab/until.ts";
import { folderOf } from "../helpers/folder.ts";
import { needs } from "../helpers/needs.ts";
import { groupPatterns, hasShortWaits, isBundled, stagesOfChosen, suites, testFiles } from "./selection.ts";
import { readTags } from "./tags.ts";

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

test("unit test files get short timeouts, but files that need a cluster do not", () => {
  assert.ok(hasShortWaits("test/runner/selection.test.ts"));
  assert.ok(!hasShortWaits("test/corosync/cluster.thorough.test.ts"));
});

test("a file of unit tests gets the long timeout once one of its tests needs another program", async (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => (nowMs += 100_000));
  needs("openssl");
  await assert.rejects(
    until("nothing", () => false),
    /Not within 120 s/,
  );
});

test("a file states its own needs, and a misspelt tag or need is refused with the name of the file", (t) => {
  const folder = folderOf(t, {
    right: "// A test.\n// @needs lab prometheus\n// @needs openssl\n// @group alone\n",
    need: "// @needs labs\n",
    tag: "// @need lab\n",
  });
  const tagsOf = (name: string) => readTags(resolve(folder, name));
  assert.deepEqual(tagsOf("right"), { needs: ["lab", "prometheus", "openssl"], group: ["alone"], instruments: [] });
  assert.throws(() => tagsOf("need"), /\/need has an invalid tag.*"lab".*"labs"/);
  assert.throws(() => tagsOf("tag"), /\/tag has an invalid tag.*@needs.*"need"/);
});

test("every pattern and every stage of the runner matches some test file", () => {
  for (const pattern of Object.values(groupPatterns)) {
    assert.ok(
      testFiles.some((path) => pattern.test(path)),
      String(pattern),
    );
  }
  for (const [name, { stages }] of Object.entries(suites)) {
    for (const { files } of stages) assert.notEqual(files.length, 0, name);
  }
});
