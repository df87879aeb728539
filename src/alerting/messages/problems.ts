// Tracks each problem of a node, the membership or the quorum device, from its first alert until recovery has lasted:
//
//   firing ◄──► unclear ◄──► recovering ──► over
//                  ▲                          │
//                  └──────────────────────────┘
import { type TrackedProblem, problemKinds } from "../../api/messages.ts";
import { FLAP_WINDOW_MS } from "../rules/flapping.ts";
import { type FailureStartTimes, observedHealthOf } from "./onsets.ts";
import {
  type Absence,
  isAbsent,
  isHealthy,
  isInvolvedNodeAbsent,
  isJustAdded,
  type Symptom,
  type ClusterView,
} from "./view.ts";

export function updateProblems(
  before: readonly TrackedProblem[],
  view: ClusterView,
  onsets: FailureStartTimes,
  nowMs: number,
): readonly TrackedProblem[] {
  const bySubject = new Map(
    before.map((each) => [each.subject, isJustAdded(each.subject, view) ? afterRemoval(each) : each]),
  );
  for (const symptom of view.symptoms) {
    const known = bySubject.get(symptom.subject) ?? newProblem(symptom, nowMs);
    bySubject.set(symptom.subject, applySymptom(known, symptom, onsets, nowMs));
  }
  return [...bySubject.values()].map((problem) => updateRecovery(recordCleanStops(problem, view), view, nowMs));
}

/**
 * Starts tracking the absences that an all-clear has named as still missing, so that another all-clear follows when
 * they end. For example, no problem is tracked yet for a node that was just stopped cleanly. The problem that is added
 * for it has the phase "unclear", which causes no announcement.
 */
export function trackAbsences(
  problems: readonly TrackedProblem[],
  missing: readonly Absence[],
  onsets: FailureStartTimes,
  nowMs: number,
): readonly TrackedProblem[] {
  const added = missing
    .filter(({ subject }) => !problems.some((each) => each.subject === subject))
    .map((absence): TrackedProblem => {
      const symptom: Symptom = { ...absence, firingSinceMs: nowMs };
      const problem = applySymptom(newProblem(symptom, nowMs), symptom, onsets, nowMs);
      // This runs after the request with the all-clear has ended. If the request took long, the missing node or device
      // may be back already. `onsets` then no longer has the start of the absence, so mark the duration as unknown
      // (null).
      const lastedMs = onsets.get(absence.subject) === "none" ? null : problem.lastedMs;
      return { ...problem, phase: "unclear", wasAnnounced: true, lastedMs };
    });
  return [...problems, ...added];
}

/**
 * Updates a problem whose subject this node could not observe for a while. Unless the problem is over, its phase
 * becomes "unclear". If a failure was going on, it may have ended unobserved, so `lastedMs` becomes unknown (null).
 */
export function afterObservationGap(problem: TrackedProblem, nowMs: number): TrackedProblem {
  if (problem.phase === "over") return problem;
  const lastedMs = problem.beganMs === null ? problem.lastedMs : null;
  return { ...withPhase(problem, "unclear", nowMs), lastedMs };
}

/**
 * Updates a problem after its subject or this node was removed from the cluster. It keeps only that the problem needs
 * an all-clear, which has no count or time then.
 */
export function afterRemoval(problem: TrackedProblem): TrackedProblem {
  const forgotten = {
    beganMs: null,
    count: 0,
    lastedMs: null,
    wasReset: false,
    earlier: undefined,
    stopped: undefined,
  };
  return { ...problem, ...forgotten, wasRemoved: true };
}

function newProblem({ subject, name, kind }: Symptom, nowMs: number): TrackedProblem {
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

function applySymptom(
  known: TrackedProblem,
  { subject, name, kind, involved, firingSinceMs }: Symptom,
  onsets: FailureStartTimes,
  nowMs: number,
): TrackedProblem {
  const isPast = firingSinceMs === undefined;
  const onset = onsets.get(subject);
  // `noticedMs` serves as the start of the failure if `onsets` has none. For the first failure of a problem, it is the
  // start of the alert. For a later failure it is the present time, because the alert may have stayed open and still
  // have the start time of the first failure.
  const noticedMs = known.count === 0 ? (firingSinceMs ?? nowMs) : nowMs;
  const beganMs = typeof onset === "number" ? onset : noticedMs;
  // The duration from before a removal is unknown, but that must not hide the duration of the first failure after it.
  const lastedMs = known.count === 0 ? 0 : known.lastedMs;
  const kinds = [known.overallKind, known.kind, kind];
  const next = withPhase(known, isPast ? "unclear" : "firing", nowMs);
  return {
    ...next,
    ...(next.earlier && kind === "reset" && { earlier: { ...next.earlier, wasResetSince: true } }),
    name,
    kind: isPast ? known.kind : kind,
    overallKind: problemKinds.find((each) => kinds.includes(each)),
    lastSeenMs: nowMs,
    beganMs: known.beganMs ?? Math.min(beganMs, nowMs),
    count: known.beganMs === null ? known.count + 1 : known.count,
    lastedMs: isPast || onset === undefined ? null : lastedMs,
    wasReset: known.wasReset || kind === "reset",
    ...(involved && { involved }),
  };
}

/**
 * While this node has no quorum, records in its "no-quorum" problem which nodes are away after a clean stop, so that
 * the all-clear can name them. When a cluster is shut down node by node, only the last node sees all of the stops, and
 * it has no quorum by then.
 */
function recordCleanStops(problem: TrackedProblem, view: ClusterView): TrackedProblem {
  const { subject, kind, beganMs, stopped = [] } = problem;
  const isInOutage = subject === view.self.subject && kind === "no-quorum" && beganMs !== null;
  return isInOutage && view.stopped.length > 0
    ? { ...problem, stopped: [...new Set([...stopped, ...view.stopped])] }
    : problem;
}

function updateRecovery(problem: TrackedProblem, view: ClusterView, nowMs: number): TrackedProblem {
  const { subject, kind, beganMs, lastedMs } = problem;
  if (view.symptoms.some((each) => each.subject === subject)) return problem;
  if (view.quorum === undefined) return afterObservationGap(problem, nowMs);
  const next = withPhase(problem, phaseWithoutSymptom(problem, view, nowMs), nowMs);
  const health = observedHealthOf(subject, view);
  // corosync had crashed or hung, and now answers again, but the node still waits for quorum. If the wait were added to
  // `lastedMs`, the all-clear would overstate how long corosync did not work. So let `afterObservationGap` mark
  // `lastedMs` as unknown.
  const isWaitingForQuorum = problem.overallKind === "not-answering" && health === "out of order";
  if (health === "unknown" || isWaitingForQuorum) return afterObservationGap(next, nowMs);
  // The quorum device had recovered, and has failed again before the all-clear. Count the new failure now, although
  // CorosyncQdeviceNotVoting will produce a symptom for it only after 10 minutes.
  if (kind === "qdevice" && beganMs === null && isAbsent(subject, view))
    return { ...next, beganMs: nowMs, count: problem.count + 1 };
  // The failure goes on while its subject is out of order, or a node of a split brain is still missing. Otherwise it
  // ends now and its length is added to `lastedMs`, even if something else still keeps the cluster from working.
  if (health === "out of order" || isInvolvedNodeAbsent(problem, view)) return next;
  return { ...next, beganMs: null, lastedMs: lastedMs === null ? null : lastedMs + (nowMs - (beganMs ?? nowMs)) };
}

function phaseWithoutSymptom(problem: TrackedProblem, view: ClusterView, nowMs: number): TrackedProblem["phase"] {
  const { phase, phaseSinceMs } = problem;
  if (!isHealthy(problem, view)) return "unclear";
  const isCalm = phase === "over" || (phase === "recovering" && nowMs - phaseSinceMs >= FLAP_WINDOW_MS);
  return isCalm ? "over" : "recovering";
}

function withPhase(problem: TrackedProblem, phase: TrackedProblem["phase"], nowMs: number): TrackedProblem {
  if (problem.phase === phase) return problem;
  const { lastSeenMs, count, lastedMs } = problem;
  const earlier = { lastSeenMs, count, lastedMs, wasResetSince: false };
  return { ...problem, phase, phaseSinceMs: nowMs, ...(problem.phase === "over" && { earlier }) };
}
