// Checks a file that needs no reload, for the answers on the control socket.
import { withBoundedResult } from "../../runtime/background.ts";

/** A command waits 9 s for an answer, which it has to get even if the disk is stuck. */
const TIMEOUT_MS = 6_000;

export interface FileCheckResult {
  /** Whether the files as they are now are not used, or may not be. The warnings say why. */
  readonly isRefused?: boolean;
  readonly warnings: readonly string[];
}

export type FileCheck = () => Promise<FileCheckResult>;

/**
 * Wraps a check, so that a file that hangs gets a warning too. Requests share a read that
 * hangs, because each would block one of the threads that the journal needs.
 */
export function warnIfStuck(path: string, check: FileCheck): FileCheck {
  const warning = `Cannot read ${path} and the files that it names within ${TIMEOUT_MS / 1_000} s: check their disk`;
  return withBoundedResult(TIMEOUT_MS, check, { isRefused: true, warnings: [warning] });
}
