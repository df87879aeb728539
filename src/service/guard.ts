// Contains the errors of one part, so that a bug in it stops none of the others.
import type { Instant } from "../instant.ts";
import { bugFields, type Log } from "../runtime/log.ts";
import { type FailedPart, failedPartFindings } from "../state/health/exporter-findings.ts";
import type { Finding } from "../state/health/finding.ts";

/** A part has recovered once it has had no error for this long. Until then it is a finding, and is not logged again. */
const RECOVERED_AFTER_MS = 5 * 60_000;
/** A part keeps failing if its errors go on for this long. */
const KEEPS_FAILING_AFTER_MS = 60_000;

export interface Guard {
  readonly name: string;
  /** Returns undefined if `call` throws. */
  readonly run: <Result>(call: () => Result) => Result | undefined;
  /** Takes an error that the part has caught itself, as in one of its timers. */
  readonly report: (error: unknown) => void;
  readonly errors: () => number;
  readonly keepsFailing: () => boolean;
  readonly findings: () => readonly Finding[];
}

interface GuardDeps {
  readonly log: Log;
  readonly now: () => Instant;
}

export function createGuard(part: FailedPart, { log, now }: GuardDeps): Guard {
  let errors = 0;
  let firstErrorMs = -Infinity;
  let lastErrorMs = -Infinity;
  const isFailing = () => now().monotonicMs - lastErrorMs < RECOVERED_AFTER_MS;

  function report(error: unknown): void {
    if (!isFailing()) {
      firstErrorMs = now().monotonicMs;
      log.error({ part: part.name, ...bugFields(error) }, "Internal error in one part: please report this bug");
    }
    lastErrorMs = now().monotonicMs;
    errors += 1;
  }

  return {
    name: part.name,
    run(call) {
      try {
        return call();
      } catch (error) {
        report(error);
        return undefined;
      }
    },
    report,
    errors: () => errors,
    keepsFailing: () => isFailing() && lastErrorMs - firstErrorMs >= KEEPS_FAILING_AFTER_MS,
    findings: () => (isFailing() ? failedPartFindings(part) : []),
  };
}
