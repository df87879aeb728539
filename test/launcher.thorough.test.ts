// The program in shell scripts, started through packaging/start.sh.
// @needs addon
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { launchCommand } from "../lab/launcher.ts";
import { type Outcome, outcomeOf } from "../lab/process.ts";
import { partition } from "./helpers/statuses.ts";
import { folderOf } from "./helpers/folder.ts";
import { serve } from "./helpers/serve.ts";

/** In the script, "$@" is the program. */
function shell(script: string): Promise<Outcome> {
  return outcomeOf(
    spawn("bash", ["-o", "pipefail", "-c", script, "bash", ...launchCommand()], { stdio: ["ignore", "pipe", "pipe"] }),
  );
}

/** Many times what a pipe holds. */
const longStatus = { ...partition, problems: ["x".repeat(500_000)] };

async function longOutput(t: TestContext): Promise<string> {
  const { port } = await serve(t, {}, { status: () => longStatus });
  return `"$@" status --json --url=http://127.0.0.1:${port}`;
}

test("output that is piped to a slow reader is not truncated at exit", async (t) => {
  // The shell reads a pipe one byte at a time.
  const { stdout, exitCode } = await shell(`${await longOutput(t)} | { read -r line; printf %s "$line"; }`);
  assert.deepEqual(JSON.parse(stdout), longStatus);
  assert.equal(exitCode, 2);
});

test("piping the output to head causes no error message, and does not change the exit code", async (t) => {
  assert.deepEqual(await shell(`${await longOutput(t)} | head -c 1`), { exitCode: 2, stdout: "{", stderr: "" });
});

test("output that cannot be written is reported in one line, with a failing exit code", async () => {
  const { exitCode, stderr } = await shell('"$@" --help >/dev/full');
  assert.match(stderr, /^votequorum-exporter: Cannot write .*ENOSPC.*\n$/);
  assert.equal(exitCode, 3);
});

test("an unexpected error is reported in one line without a stack trace, with a failing exit code", async (t) => {
  const folder = folderOf(t, {
    "broken.cjs": 'require("os").hostname = () => { throw new Error("no host name"); };',
    "client.yml": "peers: { node1: 127.0.0.1 }",
  });
  const program = `NODE_OPTIONS=--require=${join(folder, "broken.cjs")} "$@"`;
  assert.deepEqual(await shell(`${program} doctor --http.config.file=${join(folder, "client.yml")}`), {
    exitCode: 1,
    stdout: "",
    stderr: "votequorum-exporter: internal error: no host name\n",
  });
});

test("the launcher sets a small heap limit for the exporter and qnetd, but not for commands", async (t) => {
  const folder = folderOf(t, {
    "heap.cjs": 'console.log(require("v8").getHeapStatistics().heap_size_limit); process.exit();',
  });
  async function heapMiB(args: string) {
    const { stdout } = await shell(`NODE_OPTIONS=--require=${join(folder, "heap.cjs")} "$@" ${args}`);
    return Number.parseFloat(stdout) / 2 ** 20;
  }
  // Leaves 32 MiB of the units' MemoryMax for the rest of Node.js.
  for (const args of ["", "--log.level=warn", "qnetd"]) assert.ok((await heapMiB(args)) < 96, args);
  for (const args of ["why", "status --cluster"]) assert.ok((await heapMiB(args)) > 200, args);
});

test("--help, -h and help with a command name print that command's usage", async () => {
  for (const args of ["why --help", "why node1 -h", "help why"]) {
    const { exitCode, stdout } = await shell(`"$@" ${args}`);
    assert.match(stdout, /^usage: votequorum-exporter why /);
    assert.equal(exitCode, 0);
  }
});

test("a command name after a flag is refused with a hint to put the command first", async () => {
  const { exitCode, stderr } = await shell('"$@" --since=1h why');
  assert.match(stderr, /The command comes first: votequorum-exporter why /);
  assert.equal(exitCode, 2);
});

test("--config.check warns if nobody will be paged, and lists receivers without their secrets", async (t) => {
  const empty = join(folderOf(t, { empty: "" }), "empty");
  const nobody = await shell(`"$@" --config.check --alertmanager.config.file=${empty}`);
  assert.match(nobody.stdout, /^Warning: .*page nobody/m);
  assert.equal(nobody.exitCode, 0);
  const { stdout } = await shell(
    '"$@" --config.check --webhook.url=https://hook.test/secret --heartbeat.url=https://ping.test/secret',
  );
  assert.match(stdout, /^Webhook: .*hook.test.*\nHeartbeat: .*ping.test/m);
  assert.doesNotMatch(stdout, /secret|Warning/);
});

test("a misplaced argument is quoted without secrets and escape sequences", async () => {
  for (const before of ["", "--config.check ", "status ", "--webhook.url:"]) {
    const { stdout, stderr } = await shell(`"$@" ${before}'\x1bhttps://me:secret@hook.test/secret?secret'`);
    assert.match(stdout + stderr, /Unknown .*\\u001bhttps:/);
    assert.doesNotMatch(stdout + stderr, /secret/);
  }
});
