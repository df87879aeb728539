// pino on standard error. A stuck journald or terminal must not block the process or fill its memory.
import { pino } from "pino";
import type { ServerConfig } from "../config/flags/server-flags.ts";
import type { Change } from "../state/quorum/change.ts";
import { logFormatByKind } from "../state/quorum/change-text.ts";
import { errorText, printable } from "../text.ts";
import { isConnectedToJournald, priorityPrefix } from "./system-log.ts";

/** As in pino: `log.info({ address }, "Listening")` */
export type Log = Pick<pino.Logger, "debug" | "info" | "warn" | "error">;

interface LogOutput {
  readonly log: Log;
  /** Waits until all lines are written, but at most 200 ms. */
  readonly flush: () => Promise<void>;
}

interface LogFields extends Readonly<Record<string, unknown>> {
  readonly level: keyof typeof priorityPrefix;
}

/** This much is buffered while standard error is blocked. Further lines are dropped and counted. */
const MAX_BUFFERED_BYTES = 256 * 1024;
const FLUSH_TIMEOUT_MS = 200;

export function createLog({ logLevel, logFormat }: Pick<ServerConfig, "logLevel" | "logFormat">, fd = 2): LogOutput {
  const output = pino.destination({ fd, sync: false, maxLength: MAX_BUFFERED_BYTES });
  const hasPriorities = isConnectedToJournald(fd, process.env);
  let isWritten = true;
  let dropped = 0;
  output.on("drop", () => {
    dropped += 1;
    // After an error such as a full disk, only a new write makes the stream flush its buffer again. A full buffer drops
    // every line, so write an empty string, which still fits.
    output.write("");
  });
  output.on("drain", () => {
    isWritten = true;
    if (dropped === 0) return;
    const lines = dropped;
    dropped = 0;
    log.warn({ lines }, "Log lines were dropped: standard error was stuck");
  });
  // Errors such as a full disk are ignored, because there is nowhere to report them.
  output.on("error", () => undefined);

  const log: Log = pino(
    {
      level: logLevel,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label.toUpperCase() }) },
    },
    {
      write(line: string) {
        isWritten = false;
        const fields = JSON.parse(line) as LogFields;
        const prefix = hasPriorities ? priorityPrefix[fields.level] : "";
        const text = logFormat === "json" ? line.trimEnd() : logfmt(fields);
        output.write(`${prefix}${printable(text)}\n`);
      },
    },
  );
  return {
    log,
    flush: () =>
      new Promise<void>((resolve) => {
        if (isWritten) resolve();
        output.once("drain", resolve);
        setTimeout(resolve, FLUSH_TIMEOUT_MS).unref();
      }),
  };
}

/** The format of Prometheus and its exporters: `time=… level=INFO msg=Listening address=:10064` */
function logfmt({ time, level, msg, ...fields }: LogFields): string {
  return Object.entries({ time, level, msg, ...fields })
    .map(([key, value]) => `${key}=${logfmtValue(value)}`)
    .join(" ");
}

function logfmtValue(value: unknown): string {
  const isPlainList = Array.isArray(value) && value.every((item) => typeof item !== "object");
  if (isPlainList) return logfmtValue(value.join(","));
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return /^[^\s"=\\]+$/.test(text) ? text : JSON.stringify(text);
}

/** The fields for an error that can only be a bug. Its report needs the stack. */
export function bugFields(error: unknown): Readonly<Record<"error" | "stack", string>> {
  return { error: errorText(error), stack: error instanceof Error ? (error.stack ?? "") : "" };
}

/** Logs one line with the fields of the change. */
export function logChange(log: Log, change: Change): void {
  const { level, message } = logFormatByKind[change.kind];
  // A change with `since` was not observed directly: it happened between `since` and the time of this line.
  const since = change.since && new Date(change.since.realtimeMs);
  log[level]({ ...change, kind: undefined, at: undefined, since }, message);
}
