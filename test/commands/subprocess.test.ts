import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { until } from "../../lab/until.ts";
import { createToolRunner } from "../../src/commands/subprocess.ts";
import { folderOf } from "../helpers/folder.ts";

const MUST_FINISH = { mustFinish: true };

test("a program that must finish outlives the deadline and the closing of its output, and so can clean up", async (t) => {
  const deadline = new AbortController();
  t.mock.method(AbortSignal, "timeout", () => deadline.signal, { times: 1 });
  const folder = folderOf(t);
  const script = `cd "$0"; touch started; while [ -e started ] && [ ! -e go ]; do sleep 0.05; done; echo late >&2; touch clean`;
  const result = createToolRunner(process.env, 0)("sh", ["-c", script, folder], MUST_FINISH);
  await until("it has started", () => existsSync(`${folder}/started`));
  deadline.abort();
  assert.equal((await result).failure, "too-slow");
  writeFileSync(`${folder}/go`, "");
  await until("it has cleaned up", () => existsSync(`${folder}/clean`));
});

test("a program that must finish reports the same failures as any other", async () => {
  const run = createToolRunner(process.env, 60_000);
  for (const options of [{}, MUST_FINISH]) {
    assert.equal((await run("true", [], options)).failure, undefined);
    assert.equal((await run("false", [], options)).failure, "failed");
    assert.equal((await run("/nonexistent", [], options)).failure, "not-installed");
    assert.equal((await run("sh", ["-c", "kill -KILL $$"], options)).failure, "aborted");
    for (const crash of ["ABRT", "SEGV"])
      assert.equal((await run("sh", ["-c", `ulimit -c 0; kill -${crash} $$`], options)).failure, "failed");
    // The dynamic loader exits with 127 if a library is missing, as a shell does if the program is.
    assert.equal((await run("sh", ["-c", "exit 127"], options)).failure, "failed");
    assert.equal((await run("sh", ["-c", "exit 255"], options)).failure, "failed");
  }
});
