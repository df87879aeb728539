import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { test, type TestContext } from "node:test";
import { folderOf } from "../helpers/folder.ts";

/** Runs `source` and a file that needs a cluster, on a machine that has only Node.js. */
function runTests(t: TestContext, source: string, env: NodeJS.ProcessEnv = {}) {
  const folder = folderOf(t, {
    "a.test.mjs": `import { test } from "node:test"; import { needs } from "${resolve("test/helpers/needs.ts")}"; ${source}`,
  });
  const files = [join(folder, "a.test.mjs"), "test/e2e/losses.thorough.test.ts"];
  return spawnSync(process.execPath, ["test/runner/start.js", "unit", ...files], {
    env: { PATH: process.env["PATH"], TMPDIR: folder, ...env },
    encoding: "utf8",
  });
}

const ONE_SKIPPED = 'test("a", () => { setInterval(() => {}, 1000); }); test("b", needs("root"), () => { throw 1; });';

test("tests with missing prerequisites are skipped, and the last line says how many, why, and how to run them", (t) => {
  const { status, stdout } = runTests(t, ONE_SKIPPED);
  assert.match(stdout, /\nTests: 1 passed, 0 failed, 1 skipped, and 1 of 2 files skipped \(needs .*as root.*\n$/);
  assert.equal(status, 0);
});

test("in a clone without history, the last line also says how to run the tests of the last release", (t) => {
  const source = `import { needsRelease } from "${resolve("test/packaging/release.ts")}"; test("a", needsRelease, () => {});`;
  const { status, stdout } = runTests(t, source, { GIT_DIR: folderOf(t, {}) });
  assert.match(stdout, /To run them: "npm test" as root.*; use a full clone\.\n$/);
  assert.equal(status, 0);
});

test("with TEST_STRICT=1, as in CI, a skipped test fails the run", (t) => {
  assert.equal(runTests(t, ONE_SKIPPED, { TEST_STRICT: "1" }).status, 1);
});

test("a test that fails, and a file that does not load, fail the run", (t) => {
  for (const source of ['test("a", () => { throw 1; });', "throw 1;"]) {
    const { status, stdout } = runTests(t, source);
    assert.match(stdout, /0 passed, 1 failed/);
    assert.equal(status, 1);
  }
});

test("failures and their reasons are repeated at the end, where a reader of a long output looks", (t) => {
  const { stdout } = runTests(
    t,
    'test("a", () => { throw new Error("no quorum"); }); test("b", () => {}); test("c", () => { throw new Error("no page"); });',
  );
  assert.match(stdout, /\n✖ a\n {2}no quorum\n✖ c\n {2}no page\nTests: .*\n$/);
});

test("the output has a line for each file and the details of each failure, but no title of a test that passes", (t) => {
  const { stdout } = runTests(t, 'test("passes", () => {}); test("fails", () => { throw new Error("no quorum"); });');
  assert.match(stdout, /^✖ 1\/1 \S*a\.test\.mjs \(\d+ s\)$/m);
  assert.match(stdout, /✖ fails\nError: no quorum\n +at .*a\.test\.mjs/);
  assert.doesNotMatch(stdout, /passes/);
  assert.match(runTests(t, 'throw new Error("cannot load");').stdout, /Error: cannot load/);
});

/** Pauses the runner, as a busy machine can, and fills the pipe to it. */
const BUSY_RUNNER = `
  import { spawn } from "node:child_process";
  process.kill(process.ppid, "SIGSTOP");
  spawn("sh", ["-c", "sleep 2; kill -CONT " + process.ppid], { stdio: "ignore" });
  for (let i = 0; i < 2000 && process.stdout.writableLength === 0; i++) console.log("x".repeat(500));`;

test("no result is lost if the runner is too busy to read, so no skip escapes TEST_STRICT=1", (t) => {
  const { status, stdout } = runTests(t, `${BUSY_RUNNER} ${ONE_SKIPPED}`);
  assert.match(stdout, /\nTests: 1 passed, 0 failed, 1 skipped/);
  assert.equal(status, 0);
});
