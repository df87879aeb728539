// Reads the messages as a person would, and applies the rules that hold in every history.
import {
  isMistakenForReset,
  isPageRepeatedSlowly,
  isWaitingForReceiver,
} from "../../robustness/histories/exceptions.ts";
import { floods, judge, TOLD_WITHIN_MS } from "../../robustness/histories/judge.ts";
import {
  canTell,
  during,
  factsOf,
  listedIds,
  listedNodes,
  lossesOf,
  momentAt,
  nodeIdsOf,
  periods,
} from "../../robustness/histories/periods.ts";
import type { Moment, Recording, Told, Word } from "../../robustness/histories/recording.ts";
import { withoutNewNames, wrongNames } from "./machines.ts";
import { absenceOf, lossOf, missingMessages, QDEVICE, SPLIT_BRAIN } from "./owed.ts";
import { isAllClear, nodesIn, QUIET, SPLIT_BRAIN_TITLE, URGENT } from "./reading.ts";
import { PHONE, type Played, type Received } from "./simulation.ts";
import { falseStatements } from "./statements.ts";

const STUCK = "CorosyncMembershipStuck";

/** The lines of an all-clear that do not tell of a failure that has ended. */
const NO_HISTORY = /^(Still missing|Not over)|stopped cleanly/;

/** For the sender of a message to ask the other nodes. */
const TURN_MS = 15_000;

export function judgeMessages(played: Played): readonly string[] {
  const { recording, messages, lost } = played;
  return [
    ...messages.flatMap((message) => wrongNames(recording, message)),
    ...judgeByIds({ ...played, messages: messages.map(withoutNewNames), lost: lost.map(withoutNewNames) }),
  ];
}

function judgeByIds(played: Played): readonly string[] {
  const { recording, messages } = played;
  const nodeIds = nodeIdsOf(recording);
  // Whether it names the right nodes is a matter of statements.ts.
  const isFalseReset = (title: string, ms: number) =>
    title.includes(" reset and ") && nodeIds.some((nodeId) => isMistakenForReset(recording, nodeId, ms));
  // If such a message has called a stopped node missing, its reader has to be told that the node is back. That
  // all-clear can miss a further node.
  const followsFalseReset = ({ ms, sender }: Pick<Received, "ms" | "sender">): boolean => {
    const earlier = messages.filter((message) => message.ms < ms && message.priority !== QUIET);
    return [...new Set([earlier.at(-1), earlier.findLast((message) => message.sender === sender)])].some(
      (previous) =>
        previous?.body.includes("Still missing") === true &&
        (isFalseReset(previous.title, previous.ms) || followsFalseReset(previous)),
    );
  };
  const isExcused = (word: Word) => isFalseReset(word.text, word.ms) || (!word.isOpen && followsFalseReset(word));
  const words = messages
    .flatMap((message) => wordsOf(message, recording))
    .filter((word, index, all) => !isExcused(word) || all.slice(0, index).some(({ isOpen }) => isOpen));
  const lost = played.lost.flatMap((message) => wordsOf(message, recording));
  const phone: Told = { name: PHONE, kind: "phone", words, lost };
  return [
    ...judge({ ...recording, receivers: [phone] })
      // Here any node may speak for any other, and not only the two with the lowest IDs have to.
      .filter(({ rule }) => rule !== "nobody is left untold")
      .map(({ rule, text }) => `${rule}: ${text}`),
    ...nodeIds.flatMap((nodeId) => untold(recording, phone, nodeId)),
    ...falseStatements(played),
    ...missingMessages(played, phone),
    ...repeatedNews(played),
    ...sharedFloods(played, phone),
    ...nodeIds.flatMap((nodeId) => missedTurns(played, phone, nodeId)),
  ];
}

/** Exporters that can query each other all the time share the repetitions of an urgent message. */
function sharedFloods({ route, recording }: Played, phone: Told): readonly string[] {
  if (route !== "management network") return [];
  const words = phone.words.filter(
    ({ isCritical, ms }) =>
      isCritical && during(recording, ms, ms).every(({ nodes }) => nodes.every(({ isUnplugged }) => !isUnplugged)),
  );
  return floods(recording, { ...phone, words }, true).map((text) => `no flood, with the copies of all nodes: ${text}`);
}

/** Another node has made two attempts in vain at the page about this one, which could have sent it all the time. */
function missedTurns({ recording }: Played, phone: Told, nodeId: number): readonly string[] {
  const isPage = ({ id, isOpen }: Word) => id === lossOf(nodeId) && isOpen;
  return lossesOf(recording, nodeId).flatMap(({ lostMs }) => {
    const second = phone.lost
      .filter((word) => isPage(word) && word.ms >= lostMs)
      .find(({ sender }, index, all) => all.slice(0, index).some((earlier) => earlier.sender === sender));
    if (second === undefined) return [];
    const couldSend = during(recording, lostMs, second.ms).every((moment) => {
      const node = factsOf(moment, nodeId);
      return node.corosync === "no quorum" && canTell(moment, node, phone);
    });
    const isTold = phone.words.findLast(({ id, ms }) => id === second.id && ms <= second.ms)?.isOpen === true;
    return couldSend && !isTold && !isWaitingForReceiver(recording, phone, nodeId, lostMs)
      ? `in doubt, send: node${second.sender} has gone before node${nodeId} again at ${second.ms / 1_000} s`
      : [];
  });
}

/**
 * Finds messages that only repeat an earlier one. That is a fault if the sender of the repetition knew that the earlier
 * message was delivered, or could have asked the node that delivered it.
 */
function repeatedNews({ route, recording, messages }: Played): readonly string[] {
  function isKnown(first: Received, { sender, ms }: Received): boolean {
    const process = (moment: Moment) => factsOf(moment, first.sender).exporter;
    const moments = during(recording, first.ms, ms);
    const isConfirmed = moments[0]?.failing.length === 0;
    const isSameProcess = new Set(moments.map(process)).size === 1;
    if (sender === first.sender) return isConfirmed && isSameProcess;
    const hasKeptIt = during(recording, 0, ms).every(({ nodes }) =>
      nodes.every((node) => !node.isDiskFull && !node.isClockWrong),
    );
    const canBeAsked = during(recording, ms - TURN_MS, ms).every(
      (moment) =>
        process(moment) !== undefined &&
        factsOf(moment, first.sender).hasReceivers &&
        factsOf(moment, sender).members.includes(first.sender) &&
        !factsOf(moment, sender).isUnplugged &&
        !factsOf(moment, first.sender).isUnplugged,
    );
    return isConfirmed && route !== "nowhere" && hasKeptIt && canBeAsked;
  }

  function saysNothingNew(first: Received, second: Received): boolean {
    const moments = during(recording, first.ms, second.ms);
    if (isAllClear(second)) {
      return (
        !isSupplement(recording, first, second) &&
        moments.every(
          (moment) => !moment.hasFailure && listedNodes(moment).every(({ corosync }) => corosync === "works"),
        )
      );
    }
    const named = second.title.match(/(?<=node)\d+/g)?.map(Number) ?? [];
    return (
      second.sender === first.sender &&
      named.length > 0 &&
      moments.every((moment) =>
        named.every((id) => factsOf(moment, id).corosync === "stopped" && !factsOf(moment, id).isRemoved),
      )
    );
  }

  return messages
    .filter((second, index) =>
      messages
        .slice(0, index)
        .some((first) => first.title === second.title && saysNothingNew(first, second) && isKnown(first, second)),
    )
    .map(({ title, ms }) => `no flood: "${title}" again at ${ms / 1_000} s`);
}

/** An exporter that was down at the all-clear sends another if it knows of a failure that the first did not mention. */
function isSupplement(recording: Recording, first: Received, second: Received): boolean {
  const failedIn = ({ body }: Received): readonly string[] =>
    body
      .split("\n")
      .filter((line) => !NO_HISTORY.test(line))
      .flatMap((line) => line.match(/node\d+|membership|quorum device/g) ?? []);
  const wasDown = during(recording, first.ms - TURN_MS, first.ms).some(
    (moment) => factsOf(moment, second.sender).exporter === undefined || !factsOf(moment, second.sender).hasReceivers,
  );
  return wasDown && failedIn(second).some((name) => !failedIn(first).includes(name));
}

function wordsOf(message: Received, recording: Recording): readonly Word[] {
  const { ms, sender, title, body, priority } = message;
  if (priority === QUIET) return [];
  // A split brain is urgent although each node works, and says of each that the others miss it.
  if (title.endsWith(SPLIT_BRAIN_TITLE)) {
    const word = { ms, sender, isOpen: true, isCritical: false, text: title };
    const absences = nodesIn(body).map((nodeId) => ({ ...word, id: absenceOf(nodeId), peers: [nodeId] }));
    return [{ ...word, id: SPLIT_BRAIN, peers: [] }, ...absences];
  }
  const isOpen = !isAllClear(message);
  const isCritical = priority === URGENT;
  const word = { ms, sender, isOpen, isCritical, text: title, peers: [] };
  const isAboutAll = /all \d+ nodes|both nodes|no node has/.test(title);
  const lines = body.split("\n");
  const text = [title, ...lines.filter((line) => (isOpen ? line.startsWith("Affected") : !NO_HISTORY.test(line)))].join(
    "\n",
  );
  const isAllOver = !isOpen && !/^(Still missing|Not over)/m.test(body);
  const listed = listedIds(momentAt(recording, ms));
  const ofNodes = nodeIdsOf(recording)
    .filter((nodeId) => (isAboutAll && listed.includes(nodeId)) || isAllOver || text.includes(`node${nodeId}`))
    .flatMap((nodeId) =>
      [...(isCritical || !isOpen ? [lossOf(nodeId)] : []), ...(isCritical ? [] : [absenceOf(nodeId)])].map((id) => ({
        ...word,
        id,
        peers: [nodeId],
      })),
    );
  return [
    ...ofNodes,
    ...(isAllOver || text.includes("membership") ? [{ ...word, id: STUCK }] : []),
    ...(!isOpen && text.includes("split brain") ? [{ ...word, id: SPLIT_BRAIN }] : []),
    ...(text.includes("quorum device") ? [{ ...word, id: QDEVICE }] : []),
  ];
}

function untold(recording: Recording, phone: Told, nodeId: number): readonly string[] {
  const { words } = phone;
  const isOpenAt = (ms: number, id: string) =>
    words.findLast((word) => word.id === id && word.ms <= ms)?.isOpen === true;
  const worksAt = (ms: number) =>
    during(recording, ms, ms).some(({ nodes }) => nodes.some(({ corosync }) => corosync === "works"));
  const owed = periods(recording, (moment) => {
    const node = factsOf(moment, nodeId);
    return !["works", "stopped"].includes(node.corosync) && !node.isRemoved && canTell(moment, node, phone);
  });
  return owed
    .flatMap(({ fromMs, untilMs }) =>
      [fromMs + TOLD_WITHIN_MS, ...words.map(({ ms }) => ms), untilMs - 1].filter(
        (ms) => ms >= fromMs + TOLD_WITHIN_MS && ms < untilMs,
      ),
    )
    .filter(
      (ms) =>
        !isOpenAt(ms, lossOf(nodeId)) &&
        !isOpenAt(ms, STUCK) &&
        !(isOpenAt(ms, absenceOf(nodeId)) && worksAt(ms)) &&
        !isPageRepeatedSlowly(recording, phone, nodeId, ms),
    )
    .slice(0, 1)
    .map((ms) => `nobody is left untold: nothing is open about node${nodeId} at ${ms / 1_000} s`);
}
