// Which message a receiver is owed. None is queued: each is written from what is true when it is sent.
import type {
  MessageLog,
  Problem,
  ProblemKind,
  Sent,
  Topic,
} from "../../api/messages.ts";
import { isAnnouncement, isCleared, lastSent } from "./log.ts";
import { allClearText, problemText, type Text, warningText } from "./text.ts";
import { isWell, type View } from "./view.ts";
import type { Warning } from "./warnings.ts";

export interface Situation {
  readonly view: View;
  readonly warnings: readonly Warning[];
  readonly log: MessageLog;
  /** Those of the peers that have just answered. */
  readonly peerProblems: readonly Problem[];
  readonly nowMs: number;
}

export interface DueMessage {
  readonly text: Text;
  /** For the log, once it is delivered. */
  readonly entries: readonly Sent[];
}

type Announcement = Extract<Topic, "outage" | "fault">;

/** Nodes notice a dead switch one after the other. Those that were too late for the first message share the second. */
const GROUP_INTERVAL_MS = 10_000;
/** In an incident that comes and goes, a further message is only about something that lasts. */
const MESSAGES_WHILE_FLAPPING = 3;
const LASTING_MS = 60_000;
/** What has begun this often is announced even if it is always over too soon. */
const FLAPS_TO_ANNOUNCE = 3;
const WARN_AFTER_MS = 600_000;

const topicOf: Readonly<Record<ProblemKind, Announcement>> = {
  "no-quorum": "outage",
  "not-answering": "outage",
  stuck: "outage",
  vanished: "fault",
  absent: "fault",
  reset: "fault",
  qdevice: "fault",
};

export function dueMessage(
  topic: Topic,
  situation: Situation,
): DueMessage | undefined {
  switch (topic) {
    case "outage":
    case "fault":
      return announcement(topic, situation);
    case "all-clear":
      return allClear(situation);
    case "warning":
      return warning(situation);
  }
}

function announcement(
  topic: Announcement,
  situation: Situation,
): DueMessage | undefined {
  const { view, log, peerProblems } = situation;
  const news = log.problems.filter(
    (problem) =>
      topicOf[problem.kind] === topic &&
      !covers(lastSent(log, problem.subject), topic) &&
      isWorthAnnouncing(problem, situation),
  );
  const [first] = news;
  if (first === undefined) return undefined;
  // Only its own node knows that a node has no quorum, whereas "missing" depends on who looks.
  const known = topic === "outage" ? [...log.problems, ...peerProblems] : news;
  const alike = known.filter(
    ({ kind, phase }) => kind === first.kind && phase === first.phase,
  );
  return {
    text: problemText(first, alike, view),
    entries: entriesOf(topic, alike, situation),
  };
}

function covers(sent: Sent | undefined, topic: Announcement): boolean {
  return sent?.topic === "outage" || sent?.topic === topic;
}

function isWorthAnnouncing(
  { subject, kind, phase, phaseSinceMs, count }: Problem,
  { view, log, peerProblems, nowMs }: Situation,
): boolean {
  // Nodes without quorum that find each other again are no news.
  if (kind === "no-quorum" && subject !== view.self.subject) return false;
  const earlier = log.sent.filter((sent) => covers(sent, topicOf[kind]));
  if (phase === "recovering")
    return count >= FLAPS_TO_ANNOUNCE && earlier.length === 0;
  if (phase !== "firing") return false;
  if (earlier.length === 0) return true;
  if (earlier.some(({ atMs }) => nowMs - atMs < GROUP_INTERVAL_MS))
    return false;
  const isFlapping = [...log.problems, ...peerProblems].some(
    (problem) => problem.count > 1,
  );
  const hasSaidEnough =
    isFlapping && lastSerial(log) >= MESSAGES_WHILE_FLAPPING;
  return !hasSaidEnough || nowMs - phaseSinceMs >= LASTING_MS;
}

function allClear(situation: Situation): DueMessage | undefined {
  const { view, log, peerProblems } = situation;
  const ofPeers = peerProblems.filter((problem) => !isCleared(problem, log));
  const known = [...log.problems, ...ofPeers];
  const lasting = known.filter(({ phase }) => phase === "firing");
  const isOver = ({ subject, phase }: Problem) =>
    phase === "over" &&
    isWell(subject, view) &&
    !lasting.some((problem) => problem.subject === subject);
  // A node that still counts on the announcement would be silent about the next failure.
  const isEarly = known.some(({ phase }) => phase === "recovering");
  if (isEarly || !view.isSteady || !log.problems.some(isOver)) return undefined;
  const over = known.filter(isOver);
  return {
    text: allClearText(over, lasting, view),
    entries: entriesOf("all-clear", over, situation),
  };
}

function warning(situation: Situation): DueMessage | undefined {
  const { view, warnings, log, nowMs } = situation;
  // An incident explains the signs that come with it.
  const lastEventMs = Math.max(
    ...log.problems.map(({ phaseSinceMs }) => phaseSinceMs),
    ...log.sent.flatMap(({ topic, atMs }) =>
      topic === "all-clear" ? atMs : [],
    ),
  );
  const first = warnings.find(
    ({ subject, sinceMs }) =>
      lastSent(log, subject) === undefined &&
      nowMs - Math.max(sinceMs, lastEventMs) >= WARN_AFTER_MS,
  );
  if (first === undefined || !view.isWorking) return undefined;
  const findings = warnings.map(({ finding }) => finding);
  return {
    text: warningText(first.finding, findings, view),
    entries: entriesOf("warning", warnings, situation),
  };
}

function entriesOf(
  topic: Topic,
  items: readonly { readonly subject: string }[],
  { log, nowMs }: Situation,
): readonly Sent[] {
  const serial = lastSerial(log) + 1;
  return items.map(({ subject }) => ({ subject, topic, atMs: nowMs, serial }));
}

function lastSerial({ sent }: MessageLog): number {
  return Math.max(0, ...sent.filter(isAnnouncement).map((each) => each.serial));
}
