// Monitors corosync and writes events and log lines to standard output as JSON. Closes on SIGTERM.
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
const log = {
  debug: logs("debug"),
  info: logs("info"),
  warn: logs("warn"),
  error: logs("error"),
};

const corosync = watchCorosync(
  {
    pollIntervalMs: 100,
    timeoutMs: TIMEOUT_MS,
    collectCmap: true,
    addonDirectory: resolve(
      process.env["ADDON_DIRECTORY"] ?? "native/build/Release",
    ),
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
