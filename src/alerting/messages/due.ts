// Decides which messages are due for a receiver. None is queued: each is written from what is true when it is sent.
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
import { WARN_AFTER_MS, type Warning } from "./warnings.ts";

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
   * Identifies what the message reports. When it changes, the message is sent without waiting for the retry delay of a
   * failed attempt.
   */
  readonly version?: string;
  /** What to add to the log once the message is delivered. */
  readonly entries: readonly SentMessage[];
  /** What an all-clear names as still missing. */
  readonly stillMissing?: readonly Absence[];
}

/**
 * The least time between two messages about one outage. Nodes notice a dead switch one after the other, so those that
 * missed the first message are grouped into the second.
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

/** Whether a message that was written earlier could still be sent. */
export function isMessageStillAccurate({ entries }: DueMessage, log: MessageLog): boolean {
  return entries.some(({ topic }) => isOutageOrFaultTopic(topic))
    ? entries.some(({ subject }) => hasFiringProblem(subject, log))
    : !entries.some(({ subject }) => hasFiringProblem(subject, log));
}

/**
 * Whether a split brain is going on, or was announced and last seen only recently. In both cases no other message may
 * follow the urgent one: the other side may still be running even if its answers are lost or its exporter is
 * restarting.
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
  // A message that was sent before this node went down is about another outage, so it does not delay this one.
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
 * Returns the message that may be sent first. A message whose attempt got no answer can wait hours for its repetition,
 * and must not hold up the others.
 */
function soonest(messages: readonly (DueMessage | undefined)[]): DueMessage | undefined {
  const due = messages.filter((message) => message !== undefined);
  const soonestMs = Math.min(...due.map(({ notBeforeMs }) => notBeforeMs));
  return due.find(({ notBeforeMs }) => notBeforeMs === soonestMs);
}

/** One message for each kind of fault. */
function faultMessages(input: MessageInput): readonly DueMessage[] {
  const { log, nowMs } = input;
  // A node that has announced its own outage is often fenced next, and an immediate "is down" would add nothing. So the
  // other nodes wait for `FLAP_WINDOW_MS`. If the node is still away then, they report that it is down and that they
  // have quorum.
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
 * The message for failures that are always over before they can be announced. It is not urgent, because the cluster works
 * again.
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
  // With two_node, send no all-clear while the other node is missing. Both sides of a split have quorum, so each would
  // clear the other's message about it.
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
  // An announcement that is still on its way to a slow receiver must not arrive after its all-clear.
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
  return {
    text: warningText(first, warnings, view),
    priority: "quiet",
    version: [...new Set(news.map(({ subject }) => subject))].sort().join(),
    notBeforeMs: earliestResendTimeMs("warning", news, log),
    entries: sentLogEntries("warning", warnings, input),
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
 * Returns the earliest time for a message whose earlier attempts got no answer. There is no delay if the message has a
 * subject that those attempts did not have.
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
  return subjects.map(({ subject }) => ({ subject, topic, atMs: nowMs, serial: 1 }));
}
