// As root, `npm start` installs the system packages of this stage.
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lab/process.ts";

async function stageOf(words: string): Promise<string> {
  const command = `${process.execPath} --import tsx demo/stage.ts ${words}`;
  return (await run(command)).trim();
}

test("npm start installs no system package for --mode recording, -h or an invalid flag", async () => {
  for (const words of ["--mode recording", "-h", "--mod=recording"]) assert.equal(await stageOf(words), "none", words);
});

test("npm start with --mode cluster installs Prometheus only with --monitoring", async () => {
  assert.equal(await stageOf("--mode cluster"), "lab");
  assert.equal(await stageOf("--mode=cluster --monitoring"), "monitoring");
});
