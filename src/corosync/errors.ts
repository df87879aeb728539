// Explains and logs connection errors.
import type { Log } from "../runtime/log.ts";
import { type DownReason, type FailureEvidence, reasonForFailure } from "../state/health/down-reason.ts";
import { downReasonText } from "../state/health/down-text.ts";
import type { ConnectionFailure } from "../state/quorum/corosync-event.ts";
import { errorText } from "../text.ts";

/** Returns the reason and what to do, for the user of this process. */
export function explainDownReason(reason: DownReason): string {
  return downReasonText(reason, process.geteuid?.() ?? 0);
}

export function explainConnectionFailure(evidence: FailureEvidence): string {
  return explainDownReason(reasonForFailure(evidence));
}

interface FailureLog {
  /** `error` is the system's own message, if there is one. */
  readonly warn: (failure: FailureEvidence, error?: string) => void;
  readonly clear: () => void;
}

/** Logs each reason once, until `clear()`. */
export function createFailureLog(log: Log, message: string): FailureLog {
  let logged = "";
  return {
    warn(failure: FailureEvidence, error?: string): void {
      const { call, code } = failure;
      if (logged === `${call} ${code}`) return;
      logged = `${call} ${code}`;
      log.warn({ call, code, error }, `${message}: ${explainConnectionFailure(failure)}`);
    },
    clear(): void {
      logged = "";
    },
  };
}

/** Classifies the error of `loadAddon()`. */
export function addonLoadFailure(error: unknown): ConnectionFailure {
  // glibc: "libvotequorum.so.8: cannot open shared object file: No such file or directory"
  const isLibrary = /^lib\S+: cannot open shared object/.test(errorText(error));
  return { call: "dlopen", code: isLibrary ? "LIBRARY_MISSING" : "ADDON_MISSING" };
}
