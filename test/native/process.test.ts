// @needs addon
// @instruments sanitizers
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, test } from "node:test";

const folder = mkdtempSync(join(tmpdir(), "process-"));
after(() => {
  rmSync(folder, { recursive: true });
});

/** Runs JavaScript with `addon` and `argument` in a new process. */
function run(code: string, argument: string) {
  const directory = resolve(process.env["ADDON_DIRECTORY"] ?? "native/build/Release");
  const load = `const addon = require("${directory}/process.node"), argument = process.argv[1];`;
  return spawnSync(process.execPath, ["--eval", load + code, argument], {
    encoding: "utf8",
    env: { ...process.env, LD_PRELOAD: process.env["TEST_PRELOAD"] ?? "" },
  });
}

test("exit() does not wait for a stuck disk", () => {
  const path = join(folder, "pipe");
  execFileSync("mkfifo", [path]);
  const code = `require("node:fs").readFile(argument, () => undefined);
    setTimeout(() => addon.exit(7), 100);`;
  assert.equal(run(code, path).status, 7);
});

test("notify() sends to a Unix socket by path or abstract name, and returns an error if nobody listens", async () => {
  const receive = `import socket, sys
address = sys.argv[1]
receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
receiver.bind("\\0" + address[1:] if address[0] == "@" else address)
print("ready", end="", flush=True)
print(receiver.recv(100).decode(), end="", flush=True)`;
  const notify = `console.log(addon.notify(argument, "READY=1"))`;
  for (const address of [join(folder, "notify"), `@test-${process.pid}`]) {
    assert.notEqual(run(notify, address).stdout, "undefined\n");
    const receiver = spawn("python3", ["-c", receive, address]);
    await once(receiver.stdout, "data");
    const received = once(receiver.stdout, "data");
    assert.equal(run(notify, address).stdout, "undefined\n");
    assert.equal(String(await received), "READY=1");
  }
});
