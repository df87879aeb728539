// Tracks how long the findings have lasted that are sent as quiet messages: early warnings, and problems of exporters.
import { findings } from "../../state/health/explain.ts";
import type { Finding } from "../../state/health/finding.ts";
import { meaningOf, worstFirst } from "../../state/health/table.ts";
import type { Instant } from "../../instant.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";

export const WARN_AFTER_MS = 600_000;
/** Judging all links is too much work for each event, and a warning waits 10 minutes anyway. */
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

/** A finding that may become a warning. By default it counts from when it is first seen, and its code is its subject. */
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
