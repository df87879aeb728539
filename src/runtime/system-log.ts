// journald takes the priority of a line from a prefix, which it removes (sd-daemon(3)). Without one, every line is "info".
import { fstatSync } from "node:fs";
import type { Environment } from "../config/flags/command-line.ts";

export const priorityPrefix = { ERROR: "<3>", WARN: "<4>", INFO: "<6>", DEBUG: "<7>" } as const;

/**
 * Whether `fd` is connected to journald. Its device and inode must match JOURNAL_STREAM, because a process inherits that
 * variable even if its output is redirected.
 */
export function isConnectedToJournald(fd: number, { JOURNAL_STREAM }: Environment): boolean {
  if (JOURNAL_STREAM === undefined) return false;
  const { dev, ino } = fstatSync(fd, { bigint: true });
  return JOURNAL_STREAM === `${dev}:${ino}`;
}
