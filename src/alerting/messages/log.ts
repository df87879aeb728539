// What one receiver has been told by any node, like Alertmanager's notification log. An entry keeps this node silent, so
// it is dropped as soon as an all-clear of another node may have overtaken it.
import {
  MAX_SUBJECTS,
  type MessageLog,
  type Problem,
  type Sent,
} from "../../api/messages.ts";
import { afterGap, CALM_MS, followProblems } from "./problems.ts";
import type { View } from "./view.ts";

/** Also how often an early warning is repeated. */
const KEEP_MS = 86_400_000;
/** No all-clear follows this soon after something fired. */
const STILL_OPEN_MS = CALM_MS / 2;

export const emptyLog: MessageLog = { problems: [], sent: [] };

export function updateLog(
  { problems, sent }: MessageLog,
  view: View,
  nowMs: number,
): MessageLog {
  const isBackAfterCalm = ({ subject }: Sent) =>
    view.sightings.some((each) => each.subject === subject) &&
    problems.some(
      (each) => each.subject === subject && nowMs - each.lastSeenMs >= CALM_MS,
    );
  return prune(
    {
      problems: followProblems(problems, view, nowMs),
      sent: sent.filter(
        (each) => !isAnnouncement(each) || !isBackAfterCalm(each),
      ),
    },
    nowMs,
  );
}

/** Adds what this node or a peer has delivered. */
export function recordSent(
  log: MessageLog,
  entries: readonly Sent[],
  nowMs: number,
): MessageLog {
  const oldestFirst = [...log.sent, ...entries].sort((a, b) => a.atMs - b.atMs);
  const latest = new Map(oldestFirst.map((each) => [each.subject, each]));
  return prune({ ...log, sent: [...latest.values()] }, nowMs);
}

export function lastSent(
  { sent }: MessageLog,
  subject: string,
): Sent | undefined {
  return sent.find((each) => each.subject === subject);
}

/** Whether an all-clear has to follow it. */
export function isAnnouncement(sent: Sent | undefined): boolean {
  return sent?.topic === "outage" || sent?.topic === "fault";
}

export function isCleared(problem: Problem, log: MessageLog): boolean {
  const last = lastSent(log, problem.subject);
  return (
    problem.phase !== "firing" &&
    last?.topic === "all-clear" &&
    last.atMs > problem.lastSeenMs
  );
}

/** For peers and the journal, with times relative to now. A node does not vouch for what it has long lost sight of. */
export function exportLog(log: MessageLog, nowMs: number): MessageLog {
  const isOutOfSight = ({ subject }: Sent) =>
    log.problems.some(
      (problem) =>
        problem.subject === subject &&
        problem.phase === "unclear" &&
        nowMs - problem.phaseSinceMs > STILL_OPEN_MS,
    );
  const sent = log.sent.filter((each) => !isOutOfSight(each));
  return shiftLog({ ...log, sent }, -nowMs);
}

/**
 * Continues from what a previous process exported.
 * @param gapMs how long ago that was, by a clock that may have been set since
 */
export function resumeLog(
  saved: MessageLog,
  gapMs: number,
  nowMs: number,
): MessageLog {
  const { problems, sent } = shiftLog(saved, nowMs - Math.max(0, gapMs));
  const isBrief = gapMs >= 0 && gapMs < STILL_OPEN_MS;
  const wasFiring = ({ subject }: Sent) =>
    problems.some(
      (each) => each.subject === subject && each.phase === "firing",
    );
  return {
    problems: problems.map((problem) => afterGap(problem, nowMs)),
    sent: sent.filter(
      (each) =>
        each.topic === "warning" ||
        (isBrief && (each.topic === "all-clear" || wasFiring(each))),
    ),
  };
}

/** Moves all times to another clock. */
export function shiftLog(log: MessageLog, byMs: number): MessageLog {
  return {
    problems: log.problems.map((problem) => ({
      ...problem,
      phaseSinceMs: problem.phaseSinceMs + byMs,
      lastSeenMs: problem.lastSeenMs + byMs,
      beganMs: problem.beganMs === null ? null : problem.beganMs + byMs,
    })),
    sent: log.sent.map((each) => ({ ...each, atMs: each.atMs + byMs })),
  };
}

function prune(log: MessageLog, nowMs: number): MessageLog {
  const problems = log.problems
    .filter((problem) => !isCleared(problem, log))
    .map((problem) =>
      isAnnouncement(lastSent(log, problem.subject))
        ? { ...problem, wasAnnounced: true }
        : problem,
    );
  const isFollowed = ({ subject }: Sent) =>
    problems.some((each) => each.subject === subject && each.phase !== "over");
  const sent = log.sent.filter((each) =>
    isAnnouncement(each)
      ? isFollowed(each) || nowMs - each.atMs < STILL_OPEN_MS
      : nowMs - each.atMs < KEEP_MS,
  );
  return {
    problems: problems.slice(-MAX_SUBJECTS),
    sent: sent.slice(-MAX_SUBJECTS),
  };
}
