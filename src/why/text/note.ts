// What the sentences about outages and about losses of quorum have in common.
import { exactDurationText } from "../../text.ts";

/** A sentence about a time without quorum. It has no full stop. */
export interface QuorumNote {
  readonly startMs: number;
  readonly summary: string;
  /** For an outage whose end is known, that time. */
  readonly quorumBackMs?: number;
  /** Whether the note only adds details to a duration that the headline gives. */
  readonly isInHeadline: boolean;
}

export const ONGOING_SUFFIX = " (still going on)";

/** @param timeText formats a time for the place where the note is shown */
export function quorumNoteText({ summary, quorumBackMs }: QuorumNote, timeText: (ms: number) => string): string {
  return quorumBackMs === undefined ? `${summary}.` : `${summary}. Quorum was back at ${timeText(quorumBackMs)}.`;
}

export function durationSuffix(ms: number, qualifier = ""): string {
  // A duration of zero is not a real measurement, so omit it. Events that the exporter read from corosync together get
  // the same timestamp, however far apart they happened.
  if (ms < 1) return "";
  return ms === Infinity ? ONGOING_SUFFIX : ` for ${qualifier}${exactDurationText(ms)}`;
}

export function seriesSuffix(times: number, duration: string): string {
  return times > 1 ? ` ${times} times,${duration} at a time` : duration;
}
