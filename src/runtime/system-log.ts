// journald takes the priority of a line from a prefix, which it removes (sd-daemon(3)). Without one, every line is "info".
import { fstatSync } from "node:fs";
import type { Environment } from "../config/flags/command-line.ts";

export const priorityPrefix = {
  ERROR: "<3>",
  WARN: "<4>",
  INFO: "<6>",
  DEBUG: "<7>",
} as const;

/** A process also inherits JOURNAL_STREAM if its output is redirected, so the descriptor has to match that variable. */
export function isSystemLog(
  fd: number,
  { JOURNAL_STREAM }: Environment,
): boolean {
  if (JOURNAL_STREAM === undefined) return false;
  const { dev, ino } = fstatSync(fd, { bigint: true });
  return JOURNAL_STREAM === `${dev}:${ino}`;
}
