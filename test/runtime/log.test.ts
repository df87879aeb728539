import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, statSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import fc from "fast-check";
import { createLog, type Log, logChange } from "../../src/runtime/log.ts";
import type { ServerConfig } from "../../src/config/flags/server-flags.ts";
import { folderOf } from "../helpers/folder.ts";
import { until } from "../helpers/serve.ts";

/** The first `count` lines in the file. */
async function written(
  count: number,
  logFormat: ServerConfig["logFormat"],
  act: (log: Log) => void,
): Promise<readonly string[]> {
  const folder = mkdtempSync(join(tmpdir(), "votequorum-log-"));
  const path = join(folder, "log");
  const fd = openSync(path, "a");
  const { log } = createLog({ logLevel: "info", logFormat }, fd);
  act(log);
  const lines = () => readFileSync(path, "utf8").split("\n").slice(0, -1);
  await until(() => lines().length >= count);
  const result = lines();
  closeSync(fd);
  rmSync(folder, { recursive: true });
  return result;
}

test("logfmt lines look like those of Prometheus' exporters", async () => {
  const [line = "", ...others] = await written(2, "logfmt", (log) => {
    log.debug("not shown");
    log.info({ address: "[::]:10064", tls: false, user: "a b" }, "Listening");
    logChange(log, {
      kind: "node-left",
      nodeId: 2,
      nodeName: "pve2",
      at: { realtimeMs: 2_000, monotonicMs: 0 },
      since: { realtimeMs: 1_000, monotonicMs: 0 },
    });
  });
  assert.match(line, /^time=\S+Z level=INFO msg=Listening address=\[::\]:10064 tls=false user="a b"$/);
  assert.match(
    others.join("\n"),
    /^time=\S+Z level=WARN msg="Node left" nodeId=2 nodeName=pve2 since=1970-01-01T00:00:01.000Z$/,
  );
});

test("names and client input cannot add log lines or control a terminal", async () => {
  const texts = fc.sample(fc.string({ unit: "binary" }), 300);
  const act = (log: Log) => {
    for (const value of texts) log.info({ value }, "Said");
  };
  const json = await written(texts.length, "json", act);
  for (const line of [...json, ...(await written(texts.length, "logfmt", act))]) {
    assert.match(line, /^[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]+$/u);
  }
  assert.deepEqual(
    json.map((line) => (JSON.parse(line) as { value: string }).value),
    texts,
  );
});

const HANG_GUARD = { timeout: 120_000 };

test(
  "a stuck standard error neither blocks the process nor fills its memory, and dropped lines are counted",
  HANG_GUARD,
  async (context) => {
    const program = `
      import { createLog } from "./src/runtime/log.ts";
      const { log, flush } = createLog({ logLevel: "info", logFormat: "logfmt" });
      const line = "x".repeat(1000);
      for (let turn = 0; turn < 100; turn += 1) {
        for (let n = 0; n < 1000; n += 1) log.info(line);
        await new Promise(setImmediate);
      }
      await flush();
      gc();
      const { heapUsed, external } = process.memoryUsage();
      console.log(heapUsed + external);`;
    const flags = ["--expose-gc", "--import=tsx", "--input-type=module"];
    const child = spawn(process.execPath, [...flags, "-e", program]);
    context.after(() => child.kill("SIGKILL"));
    const [bytes] = (await once(child.stdout, "data")) as [Buffer];
    assert.ok(Number(bytes) < 50e6, `${String(bytes)} bytes after 100 MB`);
    let end = "";
    for await (const chunk of child.stderr) end = end.slice(-300) + String(chunk);
    assert.match(end, /msg="Log lines were dropped.*" lines=\d+\n$/);
  },
);

test("a log file whose disk was full is written again once there is space", HANG_GUARD, async (context) => {
  const path = join(folderOf(context), "log");
  const program = `
    import { createLog } from "./src/runtime/log.ts";
    const { log } = createLog({ logLevel: "info", logFormat: "logfmt" });
    const line = "x".repeat(1000);
    setInterval(() => {
      for (let n = 0; n < 100; n += 1) log.info(line);
      console.log("logged");
    }, 5);`;
  // A limit on the size of files fails a write as a full disk does, and needs no mount.
  const limited = ["--fsize=100000", process.execPath, "--import=tsx", "--input-type=module", "-e", program];
  const fd = openSync(path, "a");
  const env = { ...process.env, TSX_DISABLE_CACHE: "1" };
  const child = spawn("prlimit", limited, { env, stdio: ["ignore", "pipe", fd] });
  closeSync(fd);
  context.after(() => child.kill("SIGKILL"));
  let progress = "";
  child.stdout?.on("data", (chunk) => (progress += String(chunk)));
  await until(() => progress.split("\n").length > 20);

  truncateSync(path);
  await until(() => statSync(path).size > 0);
});
