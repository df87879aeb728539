// One entry of the system log.
import * as v from "valibot";
import { dateText, printable } from "../../text.ts";

const MAX_MESSAGE_LENGTH = 500;

/** An entry of the system log. Control characters are already escaped, so any part of its text is safe to print. */
export interface LogEntry {
  readonly timeMs: number;
  /** The time since the boot in which the entry was written. */
  readonly uptimeMs: number;
  /** The name of the program, or "kernel". */
  readonly identifier: string;
  readonly message: string;
}

const microsecondsAsMs = v.pipe(
  v.string(),
  v.regex(/^\d{1,17}$/),
  v.transform((digits) => Math.floor(Number(digits) / 1000)),
);
// journalctl prints text with control characters as an array of bytes.
const bytesAsText = v.pipe(
  v.array(v.number()),
  v.transform((bytes) => Buffer.from(bytes).toString()),
);
const printableLineSchema = v.pipe(
  v.union([v.string(), bytesAsText]),
  // Keep only the first line, because drivers append register dumps.
  v.transform((text) => text.trim().replace(/\n.*/s, "")),
  v.transform((line) => printable(line.slice(0, MAX_MESSAGE_LENGTH))),
);
const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    __REALTIME_TIMESTAMP: microsecondsAsMs,
    __MONOTONIC_TIMESTAMP: microsecondsAsMs,
    SYSLOG_IDENTIFIER: printableLineSchema,
    MESSAGE: printableLineSchema,
  }),
);

/** Parses the output of `journalctl --output=json`, and skips damaged lines. */
export function parseEntries(text: string): readonly LogEntry[] {
  return text.split("\n").flatMap((line) => {
    const { success, output } = v.safeParse(lineSchema, line);
    if (!success) return [];
    return {
      timeMs: output.__REALTIME_TIMESTAMP,
      uptimeMs: output.__MONOTONIC_TIMESTAMP,
      identifier: output.SYSLOG_IDENTIFIER,
      message: output.MESSAGE,
    };
  });
}

/**
 * A pattern for one program's log messages. Anchor it at the start, because a message can quote untrusted text that
 * imitates another message.
 */
export interface LogPattern {
  readonly identifier: string;
  readonly pattern: RegExp;
}

export interface MatchedLogEntry extends LogEntry {
  /** The named groups of the pattern. */
  readonly fields: Readonly<Record<string, string | undefined>>;
}

export function findMatchingEntries(
  entries: readonly LogEntry[],
  { identifier, pattern }: LogPattern,
): readonly MatchedLogEntry[] {
  return entries.flatMap((entry) => {
    const found = entry.identifier === identifier && pattern.exec(entry.message);
    return found ? { ...entry, fields: found.groups ?? {} } : [];
  });
}

/** Formats a log entry as "12:00:00 sbd: …", in UTC. */
export function formatLogEntry({ timeMs, identifier, message }: LogEntry): string {
  const time = dateText(timeMs).slice("YYYY-MM-DD ".length);
  return `${time} ${identifier}: ${message}`;
}
