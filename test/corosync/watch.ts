// Monitors corosync and writes events and log lines to standard output as JSON. Closes on SIGTERM.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { now } from "../../src/runtime/clock.ts";
import { watchCorosync } from "../../src/corosync/watch.ts";
import { TIMEOUT_MS } from "./watched.ts";

function write(line: object): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

const logs =
  (level: string) =>
  (fields: object | string, message = fields) => {
    write({ kind: "log", level, message });
  };
const log = { debug: logs("debug"), info: logs("info"), warn: logs("warn"), error: logs("error") };

const corosync = watchCorosync(
  {
    pollIntervalMs: Number(process.env["POLL_INTERVAL_MS"] ?? 100),
    timeoutMs: TIMEOUT_MS,
    collectCmap: true,
    addonDirectory: resolve(process.env["ADDON_DIRECTORY"] ?? "native/build/Release"),
    bootId: "boot",
  },
  {
    now,
    log,
    apply(events) {
      events.forEach((event, index) => write({ ...event, index }));
    },
  },
);
process.on("SIGTERM", () => void corosync.close());
// Hangs like a main thread that waits for a stuck disk, as long as the file exists. The native threads keep running.
process.on("SIGUSR2", () => {
  log.info("Hanging");
  const nothing = new Int32Array(new SharedArrayBuffer(4));
  while (existsSync(process.argv[2] ?? "")) Atomics.wait(nothing, 0, 0, 10);
});
