// Tracks the findings that are sent as quiet messages if they last: a degraded ring, and problems of the exporters.
import { findings } from "../../state/health/explain.ts";
import type { Finding } from "../../state/health/finding.ts";
import { meaningOf, worstFirst } from "../../state/health/table.ts";
import type { Instant } from "../../instant.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";

export const WARN_AFTER_MS = 600_000;
/**
 * Findings are computed only this often: checking all links at each event is costly, and a warning waits 10 minutes
 * anyway.
 */
const CHECK_INTERVAL_MS = 5_000;

export interface Warning {
  /**
   * Warnings are deduplicated by the code of their finding, because each end of a link describes the same fault in other
   * words.
   */
  readonly subject: string;
  readonly finding: Finding;
  /** The node that has this finding, unless it is this one. */
  readonly peerName?: string;
  readonly sinceMs: number;
}

/**
 * A finding that becomes a warning if it lasts. `sinceMs` defaults to when it is first seen, and `subject` to
 * "warning/CODE".
 */
export type Concern = Pick<Warning, "finding"> & Partial<Warning>;

/** Times are on the monotonic clock. */
export interface Warnings {
  /** The warnings that hold now, the worst first. */
  readonly present: readonly Warning[];
  readonly checkedAtMs: number;
}

export const noWarnings: Warnings = { present: [], checkedAtMs: -Infinity };

export function followWarnings(
  before: Warnings,
  state: State,
  quorum: CurrentQuorum | undefined,
  now: Instant,
  aboutExporters: () => readonly Concern[] = () => [],
): Warnings {
  const nowMs = now.monotonicMs;
  if (quorum?.quorate !== true) return noWarnings;
  if (nowMs - before.checkedAtMs < CHECK_INTERVAL_MS) return before;
  const aboutRing = worstFirst(findings(state, quorum, now))
    .filter((finding) => meaningOf(finding).effect === "degraded")
    .map((finding): Concern => ({ finding }));
  const present = [...aboutRing, ...aboutExporters()].map((concern) => {
    const { subject = `warning/${concern.finding.code}`, peerName } = concern;
    const known = before.present.find(
      (each) => each.subject === subject && each.peerName === peerName,
    );
    return { subject, sinceMs: known?.sinceMs ?? nowMs, ...concern };
  });
  return { present, checkedAtMs: nowMs };
}
