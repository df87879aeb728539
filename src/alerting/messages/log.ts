// What one receiver has been told by any node, like Alertmanager's notification log: the last message of each topic about
// each subject.
import {
  MAX_SUBJECTS,
  type MessageLog,
  type Problem,
  type Sent,
  type Topic,
} from "../../api/messages.ts";
import { FLAP_WINDOW_MS } from "../rules/flapping.ts";
import { addUnconfirmedAttempt } from "../rules/repeats.ts";
import type { Onsets } from "./onsets.ts";
import { afterGap, followProblems } from "./problems.ts";
import type { ClusterView } from "./view.ts";

const REPEAT_WARNING_MS = 86_400_000;

type LogEntry = Pick<Sent, "subject" | "topic" | "atMs">;

export const emptyLog: MessageLog = { problems: [], sent: [], unconfirmed: [] };

export function updateLog(
  before: MessageLog,
  view: ClusterView,
  onsets: Onsets,
  nowMs: number,
): MessageLog {
  // Prune old entries first. Otherwise a new failure would keep the announcement of an earlier one, whose all-clear may
  // have been sent.
  const log = view.isClone === true ? emptyLog : prune(before, nowMs);
  return {
    ...log,
    problems: followProblems(log.problems, view, onsets, nowMs),
  };
}

/** Adds the entries of a peer. */
export function mergeLog(
  log: MessageLog,
  theirs: Partial<Omit<MessageLog, "problems">>,
  nowMs: number,
): MessageLog {
  const sent = latestPerTopic([...log.sent, ...(theirs.sent ?? [])]);
  const unconfirmed = latestPerTopic([
    ...log.unconfirmed,
    ...(theirs.unconfirmed ?? []),
  ]);
  return prune({ ...log, sent, unconfirmed }, nowMs);
}

/** @param entries dated when the message was written */
export function recordDelivered(
  log: MessageLog,
  entries: readonly Sent[],
  nowMs: number,
): MessageLog {
  // An announcement does not wait for an all-clear in flight, so the all-clear may have arrived after it. Dating the
  // all-clear now makes the announcement due again.
  const sent = entries.map((entry) =>
    entry.topic === "all-clear" && isFiring(entry.subject, log)
      ? { ...entry, atMs: nowMs }
      : entry,
  );
  return mergeLog(log, { sent }, nowMs);
}

/** Records an attempt that the receiver may have stored. All nodes share the count, or each would repeat it as often. */
export function recordUnconfirmed(
  log: MessageLog,
  entries: readonly Sent[],
  nowMs: number,
): MessageLog {
  return entries.reduce((result, entry) => {
    const { subject, topic } = entry;
    const doubt = addUnconfirmedAttempt(
      entryOf(log.unconfirmed, subject, topic),
      { isUrgent: topic === "outage" },
      nowMs,
    );
    return doubt === undefined
      ? recordDelivered(result, [entry], nowMs)
      : mergeLog(
          result,
          { unconfirmed: [{ subject, topic, ...doubt }] },
          nowMs,
        );
  }, log);
}

export function entryOf<Entry extends LogEntry>(
  entries: readonly Entry[],
  subject: string,
  topic: Topic,
): Entry | undefined {
  return entries.find(
    (each) => each.subject === subject && each.topic === topic,
  );
}

/** Whether an all-clear has to follow a message of this topic. */
export function isAnnouncement(topic: string): boolean {
  return topic === "outage" || topic === "fault";
}

export function isFiring(subject: string, { problems }: MessageLog): boolean {
  return problems.some(
    (each) => each.subject === subject && each.phase === "firing",
  );
}

export function isCleared(problem: Problem, { sent }: MessageLog): boolean {
  const allClear = entryOf(sent, problem.subject, "all-clear");
  return (
    problem.phase !== "firing" &&
    allClear !== undefined &&
    allClear.atMs > problem.lastSeenMs
  );
}

/** The log for peers and the journal, with times relative to now. */
export function exportLog(log: MessageLog, nowMs: number): MessageLog {
  return shiftLog(prune(log, nowMs), -nowMs);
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
  const log = shiftLog(saved, nowMs - Math.max(0, gapMs));
  const isKept = ({ topic }: LogEntry) => {
    if (topic === "warning") return true;
    // After the clock was set back, an old entry would pass for a recent one, and suppress messages on all nodes.
    if (gapMs < 0) return false;
    // In a long gap, the incident may have ended and another one begun.
    return topic === "all-clear" || gapMs < FLAP_WINDOW_MS;
  };
  return {
    problems: log.problems.map((problem) => afterGap(problem, nowMs)),
    sent: log.sent.filter(isKept),
    unconfirmed: log.unconfirmed.filter(isKept),
  };
}

/** If the journal was read late, what this process knows about a subject is newer, and stays. */
export function addRestored(log: MessageLog, restored: MessageLog): MessageLog {
  const isOther = ({ subject }: Problem) =>
    !log.problems.some((each) => each.subject === subject);
  return {
    problems: [...restored.problems.filter(isOther), ...log.problems],
    sent: latestPerTopic([...restored.sent, ...log.sent]),
    unconfirmed: latestPerTopic([...restored.unconfirmed, ...log.unconfirmed]),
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
    unconfirmed: log.unconfirmed.map((each) => ({
      ...each,
      atMs: each.atMs + byMs,
    })),
  };
}

/** The newest entry for each subject and topic, oldest first. */
function latestPerTopic<Kept extends LogEntry>(
  entries: readonly Kept[],
): readonly Kept[] {
  const newestFirst = [...entries].sort((a, b) => a.atMs - b.atMs).reverse();
  return newestFirst
    .filter((each) => entryOf(newestFirst, each.subject, each.topic) === each)
    .reverse();
}

function prune(log: MessageLog, nowMs: number): MessageLog {
  const sent = log.sent.filter((entry) => isInForce(entry, log, nowMs));
  const unconfirmed = log.unconfirmed.filter(
    (entry) => isInForce(entry, log, nowMs) && isStillOwed(entry, log),
  );
  const isAnnounced = ({ subject }: Problem) =>
    log.sent.some(
      (each) =>
        each.subject === subject &&
        isAnnouncement(each.topic) &&
        !isFollowedByAllClear(each, log),
    );
  const problems = log.problems
    .filter((problem) => !isCleared(problem, log))
    .map((problem) =>
      isAnnounced(problem) ? { ...problem, wasAnnounced: true } : problem,
    );
  return {
    problems: problems.slice(-MAX_SUBJECTS),
    sent: sent.slice(-MAX_SUBJECTS),
    unconfirmed: unconfirmed.slice(-MAX_SUBJECTS),
  };
}

/**
 * An announcement suppresses the next one, and any node may send the all-clear without this one learning of it. But no
 * all-clear comes sooner than `FLAP_WINDOW_MS` after a failure, so for that long an announcement is certain to be open.
 */
function isInForce(entry: LogEntry, log: MessageLog, nowMs: number): boolean {
  const { subject, topic, atMs } = entry;
  // An all-clear never expires, because a node can return much later with the problem still open in its journal.
  if (topic === "all-clear") return true;
  if (topic === "warning") return nowMs - atMs < REPEAT_WARNING_MS;
  if (isFollowedByAllClear(entry, log)) return false;
  const problem = log.problems.find((each) => each.subject === subject);
  if (problem === undefined) return nowMs - atMs < FLAP_WINDOW_MS;
  // In doubt, an urgent message is sent again. Any other announcement suppresses the next until this node has seen its
  // subject recover.
  return topic === "outage"
    ? problem.phase === "firing" ||
        nowMs - Math.max(atMs, problem.lastSeenMs) < FLAP_WINDOW_MS
    : problem.phase !== "over";
}

function isFollowedByAllClear(
  { subject, atMs }: LogEntry,
  { sent }: MessageLog,
): boolean {
  return (entryOf(sent, subject, "all-clear")?.atMs ?? -Infinity) > atMs;
}

/** Whether the message of an unconfirmed attempt has neither been delivered since, nor been overtaken by events. */
function isStillOwed(
  { subject, topic, atMs }: LogEntry,
  log: MessageLog,
): boolean {
  if (topic !== "all-clear")
    return entryOf(log.sent, subject, topic) === undefined;
  return log.problems.some(
    (each) => each.subject === subject && each.lastSeenMs < atMs,
  );
}
