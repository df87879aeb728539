// How long each early warning of the health table has lasted.
import { findings } from "../../state/health/explain.ts";
import type { Finding } from "../../state/health/finding.ts";
import { meaningOf, worstFirst } from "../../state/health/table.ts";
import type { Instant } from "../../instant.ts";
import type { Current } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";

/** Judging all links is too much work for each event, and a warning waits 10 minutes anyway. */
const CHECK_INTERVAL_MS = 5_000;

export interface Warning {
  /** By code, because each end of a link describes the same fault in other words. */
  readonly subject: string;
  readonly finding: Finding;
  readonly sinceMs: number;
}

/** Times are on the monotonic clock. */
export interface Warnings {
  /** The worst first. */
  readonly present: readonly Warning[];
  readonly checkedAtMs: number;
}

export const noWarnings: Warnings = { present: [], checkedAtMs: -Infinity };

export function followWarnings(
  before: Warnings,
  state: State,
  quorum: Current | undefined,
  now: Instant,
): Warnings {
  const nowMs = now.monotonicMs;
  if (quorum?.quorate !== true) return noWarnings;
  if (nowMs - before.checkedAtMs < CHECK_INTERVAL_MS) return before;
  const present = worstFirst(findings(state, quorum, now))
    .filter((finding) => meaningOf(finding).effect === "degraded")
    .map((finding) => {
      const subject = `warning/${finding.code}`;
      const known = before.present.find((each) => each.subject === subject);
      return { subject, finding, sinceMs: known?.sinceMs ?? nowMs };
    });
  return { present, checkedAtMs: nowMs };
}
