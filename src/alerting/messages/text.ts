// Writes the texts of the messages. A lock screen may show only the title, so the title names the cluster, the node and
// what happened. A message may be read long after a node was fenced or the cluster has recovered. So it says what was
// seen, what not to do and how to check the present state. It never tells the reader to do something that can stop a
// service.
import { type TrackedProblem, type ProblemKind, problemKinds } from "../../api/messages.ts";
import { type Group, groupBy } from "../../groups.ts";
import { findingText } from "../../state/health/finding.ts";
import { DO_NOT_START_ADVICE } from "../../state/health/quorum-findings.ts";
import { DO_NOT_RECONNECT_ADVICE, splitBrainSentence } from "../../state/health/split-brain.ts";
import { findingDefinitionOf } from "../../state/health/table.ts";
import { lacksOwnQdeviceVote, memberIdsWithoutQdeviceVote } from "../../state/verdict/voters.ts";
import { durationText, listNames, listText, printable } from "../../text.ts";
import {
  corosyncFlappingSentences,
  DOWN_SINCE_RESET_TEXT,
  FENCING_CHECK_ADVICE,
  TWO_NODE_TEXT,
} from "../rules/text.ts";
import { absences, type ClusterView, isTwoNode } from "./view.ts";
import type { Warning } from "./warnings.ts";

export interface MessageText {
  readonly title: string;
  readonly body: string;
}

/** A verb phrase in singular and plural, such as "is back" and "are back". */
interface VerbPhrase {
  readonly one: string;
  readonly many?: string;
}

interface ProblemPhrases {
  readonly now: VerbPhrase;
  readonly past: VerbPhrase;
  readonly again: VerbPhrase;
}

const RUN_WHY_ADVICE = 'Run "votequorum-exporter why" on any node.';
const RUN_DOCTOR_ADVICE = 'Run "votequorum-exporter doctor" on any node.';
const RUN_STATUS_ADVICE = 'Run "votequorum-exporter status --cluster" to see the present state.';
const CHECK_DATA_ADVICE = "Check the data to which both sides could write.";
const MAX_NAMES_IN_TITLE = 3;

const WAS_AWAY_PHRASE = { one: "was away", many: "were away" };
const IS_BACK_PHRASE = { one: "is back", many: "are back" };
const WAS_STOPPED_PHRASE = { one: "was stopped cleanly", many: "were stopped cleanly" };
const WAS_RESET_PHRASE = { one: "was reset", many: "were reset" };

const phrasesByProblemKind: Readonly<Record<ProblemKind, ProblemPhrases>> = {
  "no-quorum": {
    now: { one: "has lost quorum", many: "have lost quorum" },
    past: { one: "had no quorum" },
    again: IS_BACK_PHRASE,
  },
  "not-answering": {
    now: { one: "has no working corosync", many: "have no working corosync" },
    past: { one: "had no working corosync" },
    again: IS_BACK_PHRASE,
  },
  vanished: {
    now: { one: "is down or cut off", many: "are down or cut off" },
    past: WAS_AWAY_PHRASE,
    again: IS_BACK_PHRASE,
  },
  absent: {
    now: { one: "has not come back", many: "have not come back" },
    past: WAS_AWAY_PHRASE,
    again: IS_BACK_PHRASE,
  },
  reset: { now: WAS_RESET_PHRASE, past: WAS_RESET_PHRASE, again: IS_BACK_PHRASE },
  stuck: { now: { one: "is stuck" }, past: { one: "was stuck" }, again: { one: "works again" } },
  qdevice: { now: { one: "is not voting" }, past: { one: "did not vote" }, again: { one: "votes again" } },
  "split-brain": {
    now: { one: "has a split brain" },
    past: { one: "had a split brain" },
    again: { one: "is whole again" },
  },
  forced: { now: { one: "is forced" }, past: { one: "was forced" }, again: { one: "is regular again" } },
};

/** Writes one message about all problems in `alike`. They have the same kind as `first`, and can come from any node. */
export function problemText(first: TrackedProblem, alike: readonly TrackedProblem[], view: ClusterView): MessageText {
  const { kind } = first;
  const problems = mergeProblemsBySubject(alike);
  return buildMessageText(view, problemTitle(kind, problems, view), [
    ...affectedNodesLine(problems, view),
    problemDetailSentences(first, problems, view).join(" "),
    ...adviceLines(kind, view),
  ]);
}

function adviceLines(kind: ProblemKind, view: ClusterView): readonly string[] {
  switch (kind) {
    case "split-brain":
      return [DO_NOT_RECONNECT_ADVICE, FENCING_CHECK_ADVICE];
    case "forced":
      return [...(missingNodes(view).silent.length > 0 ? [DO_NOT_START_ADVICE] : []), RUN_STATUS_ADVICE];
    case "vanished":
      return isTwoNode(view) ? [TWO_NODE_TEXT, FENCING_CHECK_ADVICE] : [RUN_WHY_ADVICE];
    case "qdevice":
      return [RUN_DOCTOR_ADVICE];
    case "no-quorum":
    case "not-answering":
    case "stuck":
    case "absent":
    case "reset":
      return [RUN_WHY_ADVICE];
  }
}

function problemTitle(kind: ProblemKind, problems: readonly TrackedProblem[], view: ClusterView): string {
  if (kind === "no-quorum" && isEveryNode(problems, view)) return "no node has quorum";
  if (kind === "no-quorum" && view.isWaitingSinceStart === true)
    return headline(problems, { one: "has no quorum", many: "have no quorum" }, view);
  const title = headline(problems, phrasesByProblemKind[kind].now, view);
  const members = view.nodes.filter(({ isMember }) => isMember);
  return kind === "forced" ? `${title} on ${namesInTitle(members, view)}` : title;
}

export function flappingText(flapping: readonly TrackedProblem[], view: ClusterView): MessageText {
  const problems = mergeProblemsBySubject(flapping.map(withOverallKind));
  const failing = { one: "keeps failing", many: "keep failing" };
  return buildMessageText(view, headline(problems, failing, view), [
    ...historySentences(problems, view),
    RUN_WHY_ADVICE,
  ]);
}

/** Writes the all-clear. `lasting` has the problems that are not over yet. */
export function allClearText(
  over: readonly TrackedProblem[],
  lasting: readonly TrackedProblem[],
  view: ClusterView,
): MessageText {
  const problems = mergeProblemsBySubject(withoutDoubtfulAbsences(over.map(withOverallKind), view));
  const missing = missingNodeNames(view);
  const untracked = absences(view).filter(({ subject }) => !lasting.some((each) => each.subject === subject));
  const remaining = [...mergeProblemsBySubject(lasting), ...untracked]
    // Leave missing nodes out of "Not over", because "Still missing" names them. Leave out a split brain too: its other
    // side is only known to be missing, and may no longer be running.
    .filter(({ name, kind }) => !missing.includes(name) && kind !== "split-brain")
    .map(
      ({ name, kind }) =>
        `${name} ${phrasesByProblemKind[kind].now.one}${kind === "qdevice" ? qdeviceSuffix(view) : ""}`,
    );
  const isWhole = missing.length === 0 && remaining.length === 0;
  const isLate = !over.some(({ wasAnnounced }) => wasAnnounced);
  return buildMessageText(view, allClearTitle(problems, { isWhole, isLate }, view), [
    ...cleanStopLine(over, lasting, view),
    ...historySentences(problems, view),
    ...(problems.some(({ kind }) => kind === "split-brain") ? [CHECK_DATA_ADVICE] : []),
    ...(missing.length > 0 ? [`Still missing: ${missing.join(", ")}.`] : []),
    ...(remaining.length > 0 ? [`Not over: ${listText(remaining)}.`] : []),
    ...(remaining.length > 0 ? ['Do not stop a node before "votequorum-exporter ok-to-stop" allows it.'] : []),
    ...(isLate ? [isWhole ? `This is already over. ${RUN_WHY_ADVICE}` : RUN_WHY_ADVICE] : []),
  ]);
}

/**
 * Keeps the all-clear from saying that the surviving node of a two_node cluster was away. In a cut, each node records
 * that the other has vanished. If node2 is then fenced, its problem "node1 vanished" has no duration (`lastedMs` is
 * null), and does not show that node1 was ever away. A subject that has only such problems is left out, provided that a
 * problem about a node remains to be reported.
 */
function withoutDoubtfulAbsences(problems: readonly TrackedProblem[], view: ClusterView): readonly TrackedProblem[] {
  const certain = problems.filter(({ kind, lastedMs }) => kind !== "vanished" || lastedMs !== null);
  if (!isTwoNode(view) || !certain.some(isNodeProblem)) return problems;
  return problems.filter(({ subject }) => certain.some((each) => each.subject === subject));
}

/**
 * Names the members that lack the vote of the quorum device, as in " for node2". Returns "" if the device votes for all
 * members or for none.
 */
function qdeviceSuffix({ quorum, nodes }: ClusterView): string {
  if (quorum?.nodes.some(({ hasQdeviceVote }) => hasQdeviceVote) !== true) return "";
  const without = nodes.filter(({ nodeId }) => memberIdsWithoutQdeviceVote(quorum).includes(nodeId));
  return without.length > 0 ? ` for ${listNames(without)}` : "";
}

export function warningText(first: Warning, warnings: readonly Warning[], view: ClusterView): MessageText {
  return buildMessageText(view, findingDefinitionOf(first.finding).headline, [
    ...warnings.map(({ finding, peerName = view.self.name }) => `On ${peerName}: ${findingText(finding)}`),
    `The cluster has ${quorumText(view)}. ${RUN_DOCTOR_ADVICE}`,
  ]);
}

/** Returns a line that lists all affected nodes, if the title has no room for them. */
function affectedNodesLine(problems: readonly TrackedProblem[], view: ClusterView): readonly string[] {
  const isShortened = problems.length > MAX_NAMES_IN_TITLE && !isEveryNode(problems, view);
  return isShortened ? [`Affected: ${listNames(problems)}.`] : [];
}

/** Returns a line that names the nodes whose clean stop has left others without quorum, if there are any. */
function cleanStopLine(
  over: readonly TrackedProblem[],
  lasting: readonly TrackedProblem[],
  view: ClusterView,
): readonly string[] {
  const nodes = view.nodes.filter(({ subject }) => over.some(({ stopped }) => stopped?.includes(subject)));
  // Each problem lists in `stopped` the clean stops that one node saw. One list with all nodes is what a shutdown of
  // the cluster leaves, whereas two nodes that are rebooted in turn each list only the other. Even so, do not say that
  // all were down at once: a stopped node may have started again, cut off from the node that made the list.
  const wereAllStopped = over.some(({ stopped }) =>
    isEveryNode(
      nodes.filter(({ subject }) => stopped?.includes(subject)),
      view,
    ),
  );
  if (wereAllStopped) return ["Each node was down after a clean stop."];
  // Leave out a node that had failed before it was stopped, because its stop would make the failure read like planned
  // work. Such a node has vanished for the others, or lists itself, which it does only while it has no quorum.
  const failed = [...over, ...lasting].filter(
    (problem) => withOverallKind(problem).kind === "vanished" || problem.stopped?.includes(problem.subject),
  );
  return cleanStopSentence(nodes.filter((node) => !failed.some(({ subject }) => subject === node.subject)));
}

/**
 * Describes a quorum loss. For a missing node that was seen to stop cleanly, the text says so. For any other missing
 * node, it says only that the node cannot be reached or is awaited, because the node may be either down or cut off.
 */
function quorumLossSentences(who: string, votes: string, view: ClusterView): readonly string[] {
  const { stopped, silent } = missingNodes(view);
  const isQdeviceMissing = view.quorum !== undefined && lacksOwnQdeviceVote(view.quorum);
  return [
    votesSentence(who, votes, silent, view),
    ...cleanStopSentence(stopped),
    ...(isQdeviceMissing ? ["The vote of the quorum device is missing."] : []),
  ];
}

/** Divides the missing nodes into those that were seen to stop cleanly, and the others, which may still be running. */
function missingNodes({ nodes, stopped }: ClusterView): Record<"stopped" | "silent", readonly NamedSubject[]> {
  const missing = nodes.filter(({ isMember }) => !isMember);
  return {
    stopped: missing.filter(({ subject }) => stopped.includes(subject)),
    silent: missing.filter(({ subject }) => !stopped.includes(subject)),
  };
}

function cleanStopSentence(nodes: readonly NamedSubject[]): readonly string[] {
  return nodes.length > 0 ? [`${listNames(nodes)} ${singularOrPlural(WAS_STOPPED_PHRASE, nodes)}.`] : [];
}

function votesSentence(who: string, votes: string, silent: readonly NamedSubject[], view: ClusterView): string {
  if (silent.length === 0) return `${who} has ${votes} and may be fenced.`;
  return view.isWaitingSinceStart === true
    ? `${who} has ${votes}, and has been waiting for ${listNames(silent)} since corosync started.`
    : `${who} cannot reach ${listNames(silent)}, has ${votes}, and may be fenced.`;
}

function problemDetailSentences(
  { kind }: TrackedProblem,
  problems: readonly TrackedProblem[],
  view: ClusterView,
): readonly string[] {
  const { self, quorum } = view;
  if (view.isDownSinceReset === true) return [`${self.name} ${DOWN_SINCE_RESET_TEXT}`, otherNodesSentence(view)];
  if (view.isStoppedCleanly === true) return cleanStopSentence([self]);
  if (quorum === undefined || kind === "not-answering")
    return [
      `corosync does not answer on ${self.name}, which may be fenced.`,
      ...corosyncFlappingSentences(view.corosyncFailures),
    ];
  const votes = `${quorum.totalVotes} of ${quorum.expectedVotes} votes`;
  const absent = missingNodeNames(view);
  const missing = absent.length > 0 ? [`Missing: ${absent.join(", ")}.`] : [];
  const status = [...remainingQuorumSentences(votes, view), ...missing];
  const isAlone = problems.length === 1;
  // `lastedMs` is null if part of a problem was not observed. A missing node may have come back and left again during
  // that part, so the text then says neither how the node left nor how long it has been away.
  const wereWatched = problems.every(({ lastedMs }) => lastedMs !== null);
  switch (kind) {
    case "no-quorum":
      return quorumLossSentences(isAlone ? "It" : self.name, view.areVotesOutdated ? "too few votes" : votes, view);
    case "stuck":
      // A stuck corosync usually goes on reporting quorum, but not if it is stuck in the first sync after its start.
      // The words "even if" fit both cases.
      return [`Cluster services on ${self.name} are blocked even if corosync reports quorum, and nodes may be reset.`];
    case "vanished":
    case "reset":
      return [...(wereWatched ? ["No notice of a clean stop arrived."] : []), ...status];
    case "absent":
    case "qdevice": {
      const duration = durationText(Math.min(...problems.map(problemAgeMs)));
      return [...(wereWatched ? [`This has lasted for at least ${duration}.`] : []), ...status];
    }
    case "forced":
      return view.forcedVotes
        ? [...missing, ...cleanStopSentence(missingNodes(view).stopped), view.forcedVotes]
        : status;
    case "split-brain":
      return view.splitBrainSides === undefined ? [] : [splitBrainSentence(view.splitBrainSides)];
  }
}

/** Returns the sentence about the other nodes, for a node on which corosync has not been started since a reset. */
function otherNodesSentence({ unanswered = [] }: ClusterView): string {
  return unanswered.length > 0
    ? `${listNames(unanswered)} could not be asked, and may be working.`
    : "No other node is known to work.";
}

/**
 * Says that quorum remains after a fault. With two_node, the text says "node1 has quorum" instead of "The cluster has
 * quorum", because the missing node may have quorum too, and may be the one that survives the fencing.
 */
function remainingQuorumSentences(votes: string, view: ClusterView): readonly string[] {
  const hasQuorum = `has ${quorumText(view)} with ${votes}.`;
  if (isTwoNode(view)) return [`${view.self.name} ${hasQuorum}`];
  return [
    `The cluster ${hasQuorum}`,
    ...(view.quorum?.nodeFailuresTolerated === 0 ? ["The next failure stops it."] : []),
  ];
}

function quorumText({ forcedVotes }: ClusterView): string {
  return forcedVotes === undefined ? "quorum" : "forced quorum";
}

function problemAgeMs({ beganMs, lastSeenMs }: TrackedProblem): number {
  return lastSeenMs - (beganMs ?? lastSeenMs);
}

function allClearTitle(
  problems: readonly TrackedProblem[],
  { isWhole, isLate }: { readonly isWhole: boolean; readonly isLate: boolean },
  view: ClusterView,
): string {
  const isListed = (problem: TrackedProblem) => !isRemovedFromConfig(problem, view);
  const listed = problems.filter(isListed);
  const kind = problemKinds.find((each) => listed.some((problem) => problem.kind === each));
  if (kind === undefined) {
    const removed = { one: "was removed", many: "were removed" };
    return headline(problems, removed, view);
  }
  const { past, again } = phrasesByProblemKind[kind];
  // Select the problems by their phrase rather than by their kind. The kinds "vanished" and "absent" both read "was
  // away", so a title with that phrase has to include the nodes of both kinds.
  const ofKind = listed.filter((problem) => phrasesByProblemKind[problem.kind].past.one === past.one);
  if (isLate) return `${headline(ofKind, past, view)} and ${singularOrPlural(again, ofKind)}`;
  const nodes = listed.filter(isNodeProblem);
  if (nodes.length === 0) return headline(ofKind, again, view);
  return headline(isWhole ? view.nodes : nodes, again, view);
}

/** Writes one sentence for each group of subjects to which the same thing happened. */
function historySentences(problems: readonly TrackedProblem[], view: ClusterView): readonly string[] {
  const groups = groupBy(problems, (problem) =>
    [
      phrasesByProblemKind[problem.kind].past.one,
      problem.count,
      problem.wasReset,
      problem.lastedMs === null,
      isRemovedFromConfig(problem, view),
    ].join(),
  );
  return [...groups.values()].map((group) => {
    const [first] = group;
    const { kind, wasReset } = first;
    const clauses = [
      singularOrPlural(phrasesByProblemKind[kind].past, group) + durationAndCountText(group),
      ...(wasReset && kind !== "reset" ? [singularOrPlural(WAS_RESET_PHRASE, group)] : []),
      ...(isRemovedFromConfig(first, view) ? ["left the configuration"] : []),
    ];
    const sentence = `${listNames(group)} ${listText(clauses)}.`;
    return isNodeProblem(first) ? sentence : sentence.charAt(0).toUpperCase() + sentence.slice(1);
  });
}

/** How long or how often the problems occurred: " for 95 s", or " 7 times (4 min in all)". */
function durationAndCountText(group: Group<TrackedProblem>): string {
  const [{ count }] = group;
  const times = count > 1 ? ` ${count} times` : "";
  const durations = group.flatMap(({ lastedMs }) => lastedMs ?? []);
  if (durations.length === 0) return times;
  const shortest = durationText(Math.min(...durations));
  const longest = durationText(Math.max(...durations));
  const lasted = shortest === longest ? longest : `${shortest} to ${longest}`;
  return count > 1 ? `${times} (${lasted} in all)` : ` for ${lasted}`;
}

function withOverallKind(problem: TrackedProblem): TrackedProblem {
  return { ...problem, kind: problem.overallKind ?? problem.kind };
}

/**
 * Several nodes can each have a problem about the same subject. Merges those into one, which takes its count and
 * duration from the node that counted the most failures (see `byMostObserved`). Nodes are sorted by ID in the result.
 */
function mergeProblemsBySubject(problems: readonly TrackedProblem[]): readonly TrackedProblem[] {
  // Also merge by name. A node whose ID has changed has two subjects, and would otherwise be named twice.
  const merged = mergeProblemsBy("name", mergeProblemsBy("subject", problems));
  return merged.sort((a, b) => a.subject.length - b.subject.length || (a.subject < b.subject ? -1 : 1));
}

function mergeProblemsBy(key: "subject" | "name", problems: readonly TrackedProblem[]): TrackedProblem[] {
  return [...groupBy(problems, (problem) => problem[key]).values()].map((group) => ({
    ...group.reduce((a, b) => (byMostObserved(a, b) <= 0 ? a : b)),
    wasReset: group.some(({ wasReset }) => wasReset),
    wasAnnounced: group.some(({ wasAnnounced }) => wasAnnounced),
  }));
}

function byMostObserved(a: TrackedProblem, b: TrackedProblem): number {
  return (
    // A node that was off when it was removed does not know of that, and still counts its earlier failures.
    Number(b.wasRemoved ?? false) - Number(a.wasRemoved ?? false) ||
    b.count - a.count ||
    problemKinds.indexOf(a.kind) - problemKinds.indexOf(b.kind) ||
    (b.lastedMs ?? -1) - (a.lastedMs ?? -1)
  );
}

type NamedSubject = Pick<TrackedProblem, "subject" | "name">;

function headline(subjects: readonly NamedSubject[], predicate: VerbPhrase, view: ClusterView): string {
  return `${namesInTitle(subjects, view)} ${singularOrPlural(predicate, subjects)}`;
}

function namesInTitle(subjects: readonly NamedSubject[], view: ClusterView): string {
  const names = subjects.map(({ name }) => name);
  if (isEveryNode(subjects, view)) return names.length === 2 ? "both nodes" : `all ${names.length} nodes`;
  if (names.length <= MAX_NAMES_IN_TITLE) return listText(names);
  const shown = names.slice(0, MAX_NAMES_IN_TITLE - 1);
  return listText([...shown, `${names.length - shown.length} more nodes`]);
}

function singularOrPlural({ one, many = one }: VerbPhrase, subjects: readonly NamedSubject[]): string {
  return subjects.length === 1 ? one : many;
}

function isEveryNode(subjects: readonly NamedSubject[], { nodes }: ClusterView): boolean {
  return nodes.length > 1 && nodes.every((node) => subjects.some(({ subject }) => subject === node.subject));
}

function isNodeProblem({ subject }: TrackedProblem): boolean {
  return subject.startsWith("node/");
}

function isRemovedFromConfig(problem: TrackedProblem, { nodes, quorum }: ClusterView): boolean {
  if (problem.kind === "qdevice") return quorum?.hasQdevice === false;
  // Another machine may have taken the ID of a removed node.
  const isReplaced = problem.wasRemoved === true && !nodes.some(({ name }) => name === problem.name);
  return isNodeProblem(problem) && (isReplaced || !nodes.some(({ subject }) => subject === problem.subject));
}

function missingNodeNames({ nodes }: ClusterView): readonly string[] {
  return nodes.filter(({ isMember }) => !isMember).map(({ name }) => name);
}

/** Builds title and body without control characters, so that a line break in a name cannot add a line. */
function buildMessageText(view: ClusterView, title: string, lines: readonly string[]): MessageText {
  return { title: printable(`${view.clusterName}: ${title}`), body: lines.map(printable).join("\n") };
}
