// Decides which messages are due for a receiver. There is no queue of messages: each is written just before it is sent,
// from the state at that moment.
import type {
  MessageLog,
  PeriodApart,
  TrackedProblem,
  ProblemKind,
  SentMessage,
  MessageTopic,
} from "../../api/messages.ts";
import { type Group, groupBy } from "../../groups.ts";
import { findPastSplitBrain } from "./apart.ts";
import type { MessagePriority } from "./message.ts";
import { FLAP_WINDOW_MS, isFlapping } from "../rules/flapping.ts";
import { nextResendTimeMs } from "../rules/repeats.ts";
import {
  findLogEntry,
  isAboutUnsafeQuorum,
  isOutageOrFaultTopic,
  wasAllClearSent,
  hasFiringProblem,
  withoutClearedFailures,
} from "./log.ts";
import { allClearText, flappingText, problemText, type MessageText, warningText } from "./text.ts";
import { type Absence, absences, isHealthy, isTwoNode, type ClusterView } from "./view.ts";
import { isWorthReporting, WARN_AFTER_MS, type Warning } from "./warnings.ts";

interface MessageInput {
  readonly view: ClusterView;
  readonly warnings: readonly Warning[];
  readonly log: MessageLog;
  /** The problems that other exporters have reported in their recent answers. */
  readonly peerProblems: readonly TrackedProblem[];
  /**
   * The periods in which the cluster worked on a node while other nodes were missing. They come from this node, and
   * from the exporters that have answered recently.
   */
  readonly periodsApart?: readonly PeriodApart[];
  /** The topics for which this node or another exporter is sending a message now. */
  readonly sending: readonly string[];
  readonly nowMs: number;
}

export interface DueMessage {
  readonly text: MessageText;
  readonly priority: MessagePriority;
  /** The earliest time for the message, on the monotonic clock. */
  readonly notBeforeMs: number;
  /**
   * Identifies what the message reports. After a failed attempt, the next one normally has to wait. That wait is
   * skipped if `version` has changed since the failed attempt.
   */
  readonly version?: string;
  /** What to add to the log once the message is delivered. */
  readonly entries: readonly SentMessage[];
  /** What an all-clear names as still missing. */
  readonly stillMissing?: readonly Absence[];
}

/**
 * The least time between two messages about one outage. Nodes notice a dead switch one after the other. With this wait,
 * all nodes that noticed too late to be named in the first message are named together in the second.
 */
const GROUP_INTERVAL_MS = 10_000;

/** An outage stops the services of a node, or runs them twice. A fault leaves the cluster working. */
const topicByProblemKind: Readonly<Record<ProblemKind, MessageTopic>> = {
  "no-quorum": "outage",
  "not-answering": "outage",
  stuck: "outage",
  "split-brain": "outage",
  forced: "fault",
  vanished: "fault",
  absent: "fault",
  reset: "fault",
  qdevice: "fault",
};

export function dueMessage(topic: MessageTopic, input: MessageInput): DueMessage | undefined {
  // During a split brain, send only outage messages. A message of another topic would read as if the cluster were in
  // order, or could lead its reader to reconnect the partitions.
  if (topic !== "outage" && isSplitBrainReported(input)) return undefined;
  switch (topic) {
    case "outage":
      return outageMessage(input);
    case "fault":
      return soonest([...faultMessages(input), flappingMessage(input)]);
    case "all-clear":
      return allClearMessage(input);
    case "warning":
      return warningMessage(input);
  }
}

/** Whether a node with these problems can have a message of this topic to send. */
export function mayHaveMessage(topic: MessageTopic, problems: readonly TrackedProblem[]): boolean {
  if (topic === "warning") return true;
  if (topic !== "outage") return problems.length > 0;
  return problems.some(({ kind, phase }) => phase === "firing" && topicByProblemKind[kind] === topic);
}

/**
 * Whether a message that was written earlier is still true. An announcement is true while at least one of its subjects
 * has a firing problem. An all-clear or a warning is true while none of its subjects has one.
 */
export function isMessageStillAccurate({ entries }: DueMessage, log: MessageLog): boolean {
  return entries.some(({ topic }) => isOutageOrFaultTopic(topic))
    ? entries.some(({ subject }) => hasFiringProblem(subject, log))
    : !entries.some(({ subject }) => hasFiringProblem(subject, log));
}

/**
 * Whether a split brain is going on, or was announced and was last seen less than `FLAP_WINDOW_MS` ago. The second case
 * is included because a split brain that is no longer seen need not be over: the answers of the other side may have
 * been lost, or its exporter may be restarting.
 */
function isSplitBrainReported({ log, nowMs }: MessageInput): boolean {
  return log.problems.some(
    ({ kind, phase, wasAnnounced, lastSeenMs }) =>
      kind === "split-brain" && (phase === "firing" || (wasAnnounced && nowMs - lastSeenMs < FLAP_WINDOW_MS)),
  );
}

function outageMessage(input: MessageInput): DueMessage | undefined {
  const { view, log, peerProblems } = input;
  // A node sends an outage message only if its own outage is unannounced. Otherwise two nodes that had each announced
  // their quorum loss could announce each other's when they form a partition that still lacks quorum.
  const own = unannouncedProblems("outage", log).find(
    ({ kind, subject }) => kind === "stuck" || kind === "split-brain" || subject === view.self.subject,
  );
  if (own === undefined) return undefined;
  const alike = [...log.problems, ...peerProblems].filter(({ kind, phase }) => kind === own.kind && phase === "firing");
  // Wait for `GROUP_INTERVAL_MS` after each outage message that any node has sent since this node's outage began. Older
  // messages are about another outage, and cause no wait.
  const groupEndsMs = log.sent
    .filter(({ topic }) => topic === "outage")
    .filter(({ atMs }) => atMs >= (view.downSinceMs ?? Infinity))
    .map(({ atMs }) => atMs + GROUP_INTERVAL_MS);
  return {
    text: problemText(own, alike, view),
    priority: "urgent",
    version: view.isLossDeclared ? "loss declared" : "no loss declared",
    notBeforeMs: Math.max(earliestResendTimeMs("outage", [own], log), ...groupEndsMs),
    entries: sentLogEntries("outage", alike, input),
  };
}

/**
 * Returns the message with the earliest `notBeforeMs`. Taking the first in the list would not do: after an unanswered
 * attempt, that message can wait hours to be resent, and would hold up the others.
 */
function soonest(messages: readonly (DueMessage | undefined)[]): DueMessage | undefined {
  const due = messages.filter((message) => message !== undefined);
  const soonestMs = Math.min(...due.map(({ notBeforeMs }) => notBeforeMs));
  return due.find(({ notBeforeMs }) => notBeforeMs === soonestMs);
}

/** One message for each kind of fault. */
function faultMessages(input: MessageInput): readonly DueMessage[] {
  const { log, nowMs } = input;
  // A peer whose outage has been announced is often fenced next, and an immediate "is down" would add nothing. So if
  // the subject of a fault already has an outage message, wait for `FLAP_WINDOW_MS`. If the peer is still away then,
  // report that it is down and that the rest of the cluster has quorum.
  const news = unannouncedProblems("fault", log).filter(
    ({ subject, phaseSinceMs }) =>
      findLogEntry(log.sent, subject, "outage") === undefined || nowMs - phaseSinceMs >= FLAP_WINDOW_MS,
  );
  return [...groupBy(news, ({ kind }) => kind).values()].map((alike) => faultMessage(alike, input));
}

function faultMessage(alike: Group<TrackedProblem>, input: MessageInput): DueMessage {
  const { view, log } = input;
  const [first] = alike;
  return {
    text: problemText(first, alike, view),
    priority: first.kind === "vanished" || first.kind === "forced" ? "high" : "normal",
    notBeforeMs: earliestResendTimeMs("fault", alike, log),
    entries: sentLogEntries("fault", alike, input),
  };
}

/**
 * Returns the "keeps failing" message for subjects that have failed repeatedly, but each time too briefly to be
 * announced. The message is not urgent, because the cluster works again by the time it is sent.
 */
function flappingMessage(input: MessageInput): DueMessage | undefined {
  const { view, log } = input;
  const untold = log.problems.filter(
    ({ phase, count, wasAnnounced }) => phase === "recovering" && isFlapping(count) && !wasAnnounced,
  );
  if (untold.length === 0) return undefined;
  return {
    text: flappingText(untold, view),
    priority: "high",
    notBeforeMs: earliestResendTimeMs("fault", untold, log),
    entries: sentLogEntries("fault", untold, input),
  };
}

function allClearMessage(input: MessageInput): DueMessage | undefined {
  const { view, log, peerProblems, periodsApart = [], sending } = input;
  if (!view.isSteady || view.forcedVotes !== undefined) return undefined;
  if (!log.problems.some(({ phase }) => phase === "over")) return undefined;
  // With two_node, send no all-clear while the other node is missing. In a split, both nodes keep quorum and consider
  // themselves healthy. So node1 could send the all-clear for node2's message "node1 is down or cut off", and vice
  // versa.
  if (isTwoNode(view) && view.absent.length > 0) return undefined;
  const ofPeers = peerProblems
    .filter((problem) => !wasAllClearSent(problem, log))
    .map((problem) => withoutClearedFailures(problem, log));
  const known = [...log.problems, ...ofPeers];
  // Delay the all-clear while any node still has a problem in the phase "recovering". That node's log still lists the
  // problem as announced. If the failure came back after the all-clear, the node would take the new announcement for a
  // duplicate, and not send it.
  if (known.some(({ phase }) => phase === "recovering")) return undefined;
  if (known.some((problem) => isAboutUnsafeQuorum(problem) && problem.phase === "firing")) return undefined;
  // Wait while any node is sending an announcement. If the receiver is slow, the all-clear could otherwise arrive
  // first.
  if (sending.some(isOutageOrFaultTopic)) return undefined;
  const lasting = known.filter((problem) => problem.phase === "firing" || !isHealthy(problem, view));
  const isOver = ({ subject, phase }: TrackedProblem) =>
    phase === "over" && !lasting.some((each) => each.subject === subject);
  const own = log.problems.filter(isOver);
  if (own.length === 0) return undefined;
  const splitBrain = findPastSplitBrain(periodsApart, view, log);
  const over = [...known, ...(splitBrain ? [splitBrain] : [])].filter(isOver);
  return {
    text: allClearText(over, lasting, view),
    priority: "normal",
    notBeforeMs: earliestResendTimeMs("all-clear", own, log),
    entries: sentLogEntries("all-clear", over, input),
    stillMissing: absences(view),
  };
}

function warningMessage(input: MessageInput): DueMessage | undefined {
  const { view, warnings, log, nowMs } = input;
  if (warnings.length === 0 || !view.isWorking) return undefined;
  if (faultMessages(input).length > 0 || allClearMessage(input) !== undefined) return undefined;
  // Most incidents also cause late tokens, dead links and failed requests. To avoid warnings about those, the warning
  // delay restarts whenever a problem changes phase or a message about one is sent.
  const lastNewsMs = Math.max(
    ...log.problems.map(({ phaseSinceMs }) => phaseSinceMs),
    ...log.sent.flatMap(({ topic, atMs }) => (topic === "warning" ? [] : atMs)),
  );
  const news = warnings.filter(
    ({ subject, sinceMs }) =>
      findLogEntry(log.sent, subject, "warning") === undefined &&
      nowMs - Math.max(sinceMs, lastNewsMs) >= WARN_AFTER_MS,
  );
  const [first] = news;
  if (first === undefined) return undefined;
  const reported = warnings.filter((warning) => isWorthReporting(warning, nowMs));
  return {
    text: warningText(first, reported, view),
    priority: "quiet",
    version: [...new Set(news.map(({ subject }) => subject))].sort().join(),
    notBeforeMs: earliestResendTimeMs("warning", news, log),
    entries: sentLogEntries("warning", reported, input),
  };
}

function unannouncedProblems(topic: MessageTopic, log: MessageLog): readonly TrackedProblem[] {
  return log.problems.filter(
    ({ subject, kind, phase }) =>
      phase === "firing" && topicByProblemKind[kind] === topic && findLogEntry(log.sent, subject, topic) === undefined,
  );
}

type ItemsWithSubject = readonly { readonly subject: string }[];

/**
 * Returns the earliest time for a message about the subjects in `news`. Each subject has its own resend time after an
 * unanswered attempt, and the earliest of these times counts. If any subject has had no unanswered attempt, the result
 * is -Infinity, so the message need not wait.
 */
function earliestResendTimeMs(topic: MessageTopic, news: ItemsWithSubject, log: MessageLog): number {
  return Math.min(
    ...news.map(({ subject }) =>
      nextResendTimeMs(findLogEntry(log.unconfirmed, subject, topic), { isUrgent: topic === "outage" }),
    ),
  );
}

function sentLogEntries(
  topic: MessageTopic,
  subjects: ItemsWithSubject,
  { nowMs }: MessageInput,
): readonly SentMessage[] {
  return subjects.map(({ subject }) => ({ subject, topic, atMs: nowMs }));
}
