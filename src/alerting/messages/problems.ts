// Follows each subject from its first alert until it has been in order for long enough:
//
//   firing ◄──► unclear ◄──► recovering ──► over
import type { Problem } from "../../api/messages.ts";
import { isMissing, isWell, type Sighting, type View } from "./view.ts";

/** Failures that are up to 90 s apart are one incident, and corosync needs a token timeout to notice the next one. */
export const CALM_MS = 120_000;
/** A node that flaps without end must not hold back the all-clear of the others. */
const LONGEST_RECOVERY_MS = 900_000;

export function followProblems(
  before: readonly Problem[],
  view: View,
  nowMs: number,
): readonly Problem[] {
  const bySubject = new Map(before.map((each) => [each.subject, each]));
  for (const sighting of view.sightings) {
    const known = bySubject.get(sighting.subject) ?? unseen(sighting, nowMs);
    bySubject.set(sighting.subject, sight(known, sighting, nowMs));
  }
  const problems = [...bySubject.values()].map((problem) =>
    recover(problem, view, nowMs),
  );
  // What recovers at about the same time gets one all-clear.
  const isCalm = problems.every(
    ({ phase, phaseSinceMs }) =>
      phase === "over" || nowMs - phaseSinceMs >= CALM_MS,
  );
  return problems.map((problem) =>
    problem.phase === "recovering" &&
    (isCalm || nowMs - problem.phaseSinceMs >= LONGEST_RECOVERY_MS)
      ? inPhase(problem, "over", nowMs)
      : problem,
  );
}

/** What remains known after a time in which nothing was observed. */
export function afterGap(problem: Problem, nowMs: number): Problem {
  if (problem.phase === "over") return problem;
  const lastedMs = problem.beganMs === null ? problem.lastedMs : null;
  return { ...inPhase(problem, "unclear", nowMs), lastedMs };
}

function unseen({ subject, name, kind }: Sighting, nowMs: number): Problem {
  return {
    subject,
    name,
    kind,
    phase: "unclear",
    phaseSinceMs: nowMs,
    lastSeenMs: nowMs,
    beganMs: null,
    count: 0,
    lastedMs: 0,
    wasReset: false,
    wasAnnounced: false,
  };
}

function sight(
  known: Problem,
  { name, kind, firingSinceMs }: Sighting,
  nowMs: number,
): Problem {
  const isPast = firingSinceMs === undefined;
  // An alert that fires again may still have the time of its first beginning.
  const beganMs = known.count === 0 ? (firingSinceMs ?? nowMs) : nowMs;
  return {
    ...inPhase(known, isPast ? "unclear" : "firing", nowMs),
    name,
    kind: isPast ? known.kind : kind,
    lastSeenMs: nowMs,
    beganMs: known.beganMs ?? Math.min(beganMs, nowMs),
    count: known.beganMs === null ? known.count + 1 : known.count,
    lastedMs: isPast ? null : known.lastedMs,
    wasReset: known.wasReset || kind === "reset",
  };
}

function recover(problem: Problem, view: View, nowMs: number): Problem {
  const { subject, kind, phase, beganMs, lastedMs } = problem;
  const isSighted = view.sightings.some((each) => each.subject === subject);
  if (isSighted || phase === "over") return problem;
  if (view.quorum === undefined) return afterGap(problem, nowMs);
  const next = inPhase(
    problem,
    isWell(subject, view) ? "recovering" : "unclear",
    nowMs,
  );
  // Its duration ends even if the cluster does not work yet for another reason.
  const mayLast =
    kind === "stuck"
      ? view.quorum.blockedSince !== undefined
      : !view.quorum.quorate || isMissing(subject, view);
  if (mayLast) return next;
  return {
    ...next,
    beganMs: null,
    lastedMs:
      lastedMs === null ? null : lastedMs + (nowMs - (beganMs ?? nowMs)),
  };
}

function inPhase(
  problem: Problem,
  phase: Problem["phase"],
  nowMs: number,
): Problem {
  return problem.phase === phase
    ? problem
    : { ...problem, phase, phaseSinceMs: nowMs };
}
