// Records which messages any node has sent to one receiver, like Alertmanager's notification log. It holds the last
// message of each topic about each subject: a node, the membership, the quorum device or a kind of warning. An
// announcement is a message of the topic "outage" or "fault".
import {
  type ExportedMessageLog,
  MAX_MESSAGE_LOG_ENTRIES,
  type MessageLog,
  type TrackedProblem,
  type SentMessage,
  type MessageTopic,
  unsafeQuorumKinds,
} from "../../api/messages.ts";
import { FLAP_WINDOW_MS } from "../rules/flapping.ts";
import type { Leaving } from "../rules/leaving.ts";
import { addUnconfirmedAttempt } from "../rules/repeats.ts";
import type { FailureStartTimes } from "./onsets.ts";
import { afterObservationGap, afterRemoval, updateProblems } from "./problems.ts";
import { type ClusterView, isJustAdded } from "./view.ts";

const WARNING_REPEAT_INTERVAL_MS = 86_400_000;

export const emptyMessageLog: MessageLog = { problems: [], sent: [], unconfirmed: [] };

export function updateMessageLog(
  before: MessageLog,
  view: ClusterView,
  onsets: FailureStartTimes,
  nowMs: number,
): MessageLog {
  // Prune expired entries first, and update the problems afterwards. The entry of an announcement is kept while its
  // subject has a firing problem. In the opposite order, a new failure would keep the entry of an earlier failure
  // alive. The new failure would then count as announced, although the receiver's last message may have been an
  // all-clear.
  const log = withoutAnnouncements(pruneExpiredEntries(before, nowMs), (subject) => isJustAdded(subject, view));
  return { ...log, problems: updateProblems(log.problems, view, onsets, nowMs) };
}

/** Takes the place of `updateMessageLog` on a node that is leaving its cluster. */
export function messageLogAfterLeaving(log: MessageLog, { reason, isFinal }: Leaving, nowMs: number): MessageLog {
  const problems = log.problems.map((problem) => afterObservationGap(problem, nowMs));
  if (!isFinal) return { ...log, problems };
  if (reason === "clone" || reason === "other-cluster") return emptyMessageLog;
  // The node may be added again, or the whole cluster may be set up again. What was announced then needs an all-clear,
  // unless the others have sent one.
  const owed = problems.filter(({ wasAnnounced }) => wasAnnounced);
  return { ...withoutAnnouncements(log, () => true), problems: owed.map(afterRemoval) };
}

/** Forgets what was announced about some subjects, so that it holds back no message about their next failure. */
function withoutAnnouncements(log: MessageLog, isForgotten: (subject: string) => boolean): MessageLog {
  const isKept = ({ subject, topic }: SentMessage) => !isOutageOrFaultTopic(topic) || !isForgotten(subject);
  return { ...log, sent: log.sent.filter(isKept), unconfirmed: log.unconfirmed.filter(isKept) };
}

/**
 * Merges the sent and unconfirmed entries of a peer's log into this node's log. The peer's problems are not copied. But
 * if they show that a subject has failed again after an unconfirmed all-clear, that all-clear's entry is dropped.
 */
export function mergeMessageLog(log: MessageLog, theirs: Partial<MessageLog>, nowMs: number): MessageLog {
  const sent = latestPerSubjectAndTopic([...log.sent, ...(theirs.sent ?? [])]);
  const unconfirmed = latestPerSubjectAndTopic([...log.unconfirmed, ...(theirs.unconfirmed ?? [])]).filter(
    (entry) => !isOvertakenAllClear(entry, theirs.problems ?? []),
  );
  return pruneExpiredEntries({ ...log, sent, unconfirmed }, nowMs);
}

/** Adds a delivered message to the log. The times in `entries` say when it was composed, not when it arrived. */
export function recordDelivered(log: MessageLog, entries: readonly SentMessage[], nowMs: number): MessageLog {
  // If a subject failed again while its all-clear was in flight, the all-clear may have arrived after the announcement
  // of the new failure. Give the all-clear the current time. The log then treats that announcement as cleared, and it
  // is sent again.
  const sent = entries.map((entry) =>
    entry.topic === "all-clear" && hasFiringProblem(entry.subject, log) ? { ...entry, atMs: nowMs } : entry,
  );
  return mergeMessageLog(log, { sent }, nowMs);
}

/**
 * Records an attempt that got no answer, but may have arrived. All nodes share the count of attempts, so that the
 * retries do not multiply with the number of nodes.
 *
 * `ofPeers` holds the unconfirmed attempts from the logs of the peers. It is needed because a message can also cover a
 * problem that only a peer tracks. This node's entry for such a problem expires after `FLAP_WINDOW_MS`, which can be
 * before the next repetition. Without the peer's entry, the count would then start again at 1.
 */
export function recordUnconfirmed(
  log: MessageLog,
  entries: readonly SentMessage[],
  nowMs: number,
  ofPeers: MessageLog["unconfirmed"] = [],
): MessageLog {
  const earlier = latestPerSubjectAndTopic([...log.unconfirmed, ...ofPeers]);
  return entries.reduce((result, entry) => {
    const { subject, topic } = entry;
    const doubt = addUnconfirmedAttempt(findLogEntry(earlier, subject, topic), { isUrgent: topic === "outage" }, nowMs);
    return doubt === undefined
      ? recordDelivered(result, [entry], nowMs)
      : mergeMessageLog(result, { unconfirmed: [{ subject, topic, ...doubt }] }, nowMs);
  }, log);
}

/** Returns the unconfirmed attempts at announcements whose subject still has a firing problem. */
export function attemptsAtFiringProblems(log: MessageLog): MessageLog["unconfirmed"] {
  return log.unconfirmed.filter(({ subject, topic }) => isOutageOrFaultTopic(topic) && hasFiringProblem(subject, log));
}

/** How many attempts at a message with these entries have got no answer. */
export function countUnconfirmed(
  { unconfirmed }: Pick<MessageLog, "unconfirmed">,
  entries: readonly SentMessage[],
): number {
  return Math.max(0, ...entries.map(({ subject, topic }) => findLogEntry(unconfirmed, subject, topic)?.attempts ?? 0));
}

export function findLogEntry<Entry extends SentMessage>(
  entries: readonly Entry[],
  subject: string,
  topic: MessageTopic,
): Entry | undefined {
  return entries.find((each) => each.subject === subject && each.topic === topic);
}

/** Whether an all-clear has to follow a message of this topic. */
export function isOutageOrFaultTopic(topic: string): boolean {
  return topic === "outage" || topic === "fault";
}

export function hasFiringProblem(subject: string, { problems }: MessageLog): boolean {
  return problems.some((each) => each.subject === subject && each.phase === "firing");
}

export function wasAllClearSent(problem: TrackedProblem, { sent }: MessageLog): boolean {
  // A problem from before a removal ends with an all-clear about any subject, because the others may know the incident
  // under another one. For example, if node2 of a pair is cut off, "node2 was removed" also ends its "node1 is down".
  const isFromBeforeRemoval = problem.wasRemoved === true && problem.count === 0;
  const messages = sent.filter(({ subject }) => isFromBeforeRemoval || subject === problem.subject);
  const isCleared = messages.some(({ topic, atMs }) => topic === "all-clear" && atMs > problem.lastSeenMs);
  return problem.phase !== "firing" && isCleared;
}

/**
 * Subtracts from a problem's count and duration the failures that an all-clear has already reported. A node reads the
 * logs of its peers only when it is about to send, so it can learn of their all-clear late.
 *
 * For example, node3 fails, node1 sends the all-clear, and node3 fails again before node2 has read node1's log. node2
 * has then counted two failures, but its all-clear must report only the second.
 */
export function withoutClearedFailures(problem: TrackedProblem, { sent }: MessageLog): TrackedProblem {
  if (problem.earlier === undefined) return problem;
  const { earlier, ...whole } = problem;
  const clearedMs = findLogEntry(sent, problem.subject, "all-clear")?.atMs ?? -Infinity;
  if (clearedMs <= earlier.lastSeenMs || whole.count <= earlier.count) return problem;
  return {
    ...whole,
    count: whole.count - earlier.count,
    lastedMs: whole.lastedMs === null ? null : Math.max(0, whole.lastedMs - (earlier.lastedMs ?? 0)),
    wasReset: earlier.wasResetSince,
  };
}

/** The log for peers and the journal, with times relative to now. */
export function exportMessageLog(log: MessageLog, nowMs: number): ExportedMessageLog {
  const { problems, ...entries } = shiftLogTimes(pruneExpiredEntries(log, nowMs), -nowMs);
  const unsafeQuorumProblems = problems.filter(isAboutUnsafeQuorum);
  return {
    problems: problems.filter((problem) => !isAboutUnsafeQuorum(problem)),
    ...(unsafeQuorumProblems.length > 0 && { unsafeQuorumProblems }),
    ...entries,
  };
}

/**
 * Reads a log that a peer or a previous process has exported. The times in that log are relative to the export, and
 * `exportedAtMs` is the time of the export on this process's monotonic clock.
 */
export function importMessageLog(exported: ExportedMessageLog, exportedAtMs: number): MessageLog {
  const { problems, unsafeQuorumProblems = [] } = exported;
  return shiftLogTimes({ ...exported, problems: [...problems, ...unsafeQuorumProblems] }, exportedAtMs);
}

export function isAboutUnsafeQuorum({ kind }: TrackedProblem): boolean {
  return unsafeQuorumKinds.some((each) => each === kind);
}

/**
 * Restores the log that a previous process has saved. `gapMs` says how long ago the log was saved, by the wall clock.
 * It is negative if the clock has been set back.
 */
export function resumeMessageLog(saved: ExportedMessageLog, gapMs: number, nowMs: number): MessageLog {
  const log = importMessageLog(saved, nowMs - Math.max(0, gapMs));
  const isKept = ({ topic }: SentMessage) => {
    if (topic === "warning") return true;
    // If the clock was set back, the age of the entry is unknown, so drop it. An old entry could otherwise look recent,
    // spread to the peers, and keep all nodes from sending a message that is due.
    if (gapMs < 0) return false;
    // Drop the entries of announcements if the exporter was down for `FLAP_WINDOW_MS` or more. The announced incident
    // may have ended meanwhile, and a new one needs its own announcement.
    return topic === "all-clear" || gapMs < FLAP_WINDOW_MS;
  };
  return {
    problems: log.problems.map((problem) => afterObservationGap(problem, nowMs)),
    sent: log.sent.filter(isKept),
    unconfirmed: log.unconfirmed.filter(isKept),
  };
}

/**
 * Adds the log from the journal (`restored`) to the one that this process has kept since its start (`log`). If both
 * have a problem with the same subject, the problem in `log` is newer, and is kept.
 */
export function mergeRestoredLog(log: MessageLog, restored: MessageLog): MessageLog {
  const isOther = ({ subject }: TrackedProblem) => !log.problems.some((each) => each.subject === subject);
  return {
    problems: [...restored.problems.filter(isOther), ...log.problems],
    sent: latestPerSubjectAndTopic([...restored.sent, ...log.sent]),
    unconfirmed: latestPerSubjectAndTopic([...restored.unconfirmed, ...log.unconfirmed]),
  };
}

/** Moves all times to another clock. */
function shiftLogTimes(log: MessageLog, byMs: number): MessageLog {
  return {
    problems: log.problems.map((problem) => ({
      ...problem,
      phaseSinceMs: problem.phaseSinceMs + byMs,
      lastSeenMs: problem.lastSeenMs + byMs,
      beganMs: problem.beganMs === null ? null : problem.beganMs + byMs,
      ...(problem.earlier && { earlier: { ...problem.earlier, lastSeenMs: problem.earlier.lastSeenMs + byMs } }),
    })),
    sent: log.sent.map((each) => ({ ...each, atMs: each.atMs + byMs })),
    unconfirmed: log.unconfirmed.map((each) => ({ ...each, atMs: each.atMs + byMs })),
  };
}

/** The newest entry for each subject and topic, oldest first. */
function latestPerSubjectAndTopic<Kept extends SentMessage>(entries: readonly Kept[]): readonly Kept[] {
  const newestFirst = [...entries].sort((a, b) => a.atMs - b.atMs).reverse();
  return newestFirst.filter((each) => findLogEntry(newestFirst, each.subject, each.topic) === each).reverse();
}

function pruneExpiredEntries(log: MessageLog, nowMs: number): MessageLog {
  const sent = log.sent.filter((entry) => isEntryUnexpired(entry, log, nowMs));
  const unconfirmed = log.unconfirmed.filter(
    (entry) => isEntryUnexpired(entry, log, nowMs) && stillNeedsDelivery(entry, log),
  );
  const isAnnounced = ({ subject }: TrackedProblem) =>
    log.sent.some(
      (each) => each.subject === subject && isOutageOrFaultTopic(each.topic) && !isFollowedByAllClear(each, log),
    );
  const problems = log.problems
    .filter((problem) => !wasAllClearSent(problem, log))
    .map((problem) => withoutClearedFailures(problem, log))
    .map((problem) => (isAnnounced(problem) ? { ...problem, wasAnnounced: true } : problem));
  return {
    problems: problems.slice(-MAX_MESSAGE_LOG_ENTRIES),
    sent: sent.slice(-MAX_MESSAGE_LOG_ENTRIES),
    unconfirmed: unconfirmed.slice(-MAX_MESSAGE_LOG_ENTRIES),
  };
}

/**
 * Whether to keep a log entry. While the entry of an announcement exists, the same announcement is not sent again. The
 * entry has to expire, because another node may send the all-clear without this node noticing, and the next failure
 * must then be announced. Keeping the entry for `FLAP_WINDOW_MS` is safe, because no all-clear comes sooner.
 */
function isEntryUnexpired(entry: SentMessage, log: MessageLog, nowMs: number): boolean {
  const { subject, topic, atMs } = entry;
  // The entry of an all-clear never expires. A node can return much later with the problem still open in its journal,
  // and learns from this entry that the all-clear has been sent.
  if (topic === "all-clear") return true;
  if (topic === "warning") return nowMs - atMs < WARNING_REPEAT_INTERVAL_MS;
  if (isFollowedByAllClear(entry, log)) return false;
  const problem = log.problems.find((each) => each.subject === subject);
  if (problem === undefined) return nowMs - atMs < FLAP_WINDOW_MS;
  // An "outage" entry expires about `FLAP_WINDOW_MS` after its problem stops firing, even if this node has not seen a
  // recovery. The same outage may then be announced twice, which is better than not announcing a new one. A "fault"
  // entry stays until its problem reaches the phase "over".
  return topic === "outage"
    ? problem.phase === "firing" || nowMs - Math.max(atMs, problem.lastSeenMs) < FLAP_WINDOW_MS
    : problem.phase !== "over";
}

function isFollowedByAllClear({ subject, atMs }: SentMessage, { sent }: MessageLog): boolean {
  return (findLogEntry(sent, subject, "all-clear")?.atMs ?? -Infinity) > atMs;
}

/**
 * Whether the message of an unconfirmed attempt still has to be resent. The result is false if some node has delivered
 * the message since. It is also false for an all-clear whose subject has failed again.
 */
function stillNeedsDelivery(entry: SentMessage, { sent, problems }: MessageLog): boolean {
  const { subject, topic, atMs } = entry;
  if (topic !== "all-clear") return findLogEntry(sent, subject, topic) === undefined;
  // Keep the entry of an unconfirmed all-clear even if this node has no problem for its subject. The peers that have
  // such a problem read the number of attempts from this node's log. Without the entry, each would count from 1 again.
  return !sent.some((each) => each.subject === subject && each.atMs >= atMs) && !isOvertakenAllClear(entry, problems);
}

/** Whether the entry is an all-clear whose subject has failed again since. */
function isOvertakenAllClear({ subject, topic, atMs }: SentMessage, problems: readonly TrackedProblem[]): boolean {
  return topic === "all-clear" && problems.some((each) => each.subject === subject && each.lastSeenMs >= atMs);
}
