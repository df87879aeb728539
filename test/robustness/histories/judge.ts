// The rules that hold in every history. It imports nothing from src/: its figures are those of the manual.
import {
  hasExpired,
  isBehindHangingPage,
  isDownAfterMistakenReset,
  isFiredByClock,
  isForgotten,
  isLeftBehind,
  isLeftToLowerIds,
  isLeftToPrometheus,
  isMistakenForReset,
  isPageRepeatedSlowly,
  isRepeatedSlowly,
  isReturnUnseen,
  isStillSettling,
  isTakingOver,
  isWaitingForReceiver,
  SETTLES_MS,
} from "./exceptions.ts";
import {
  canTell,
  covers,
  during,
  factsOf,
  isHealthy,
  knewOfRemovalMs,
  lastRemoval,
  listedNodes,
  type Loss,
  lossesOf,
  nodeIdsOf,
  periods,
  unchangedSinceMs,
} from "./periods.ts";
import { nameOf, type NodeFacts, type Recording, type Told, type Word } from "./recording.ts";

export interface Violation {
  readonly rule: keyof typeof rules;
  readonly text: string;
}

const MINUTE = 60_000;
export const TOLD_WITHIN_MS = 3 * MINUTE;
export const ENDS_WITHIN_MS = 6 * MINUTE;
/** The alert about a reset lasts an hour. */
export const RESET_ENDS_WITHIN_MS = 60 * MINUTE + ENDS_WITHIN_MS;
export const PAGES_WITHIN_MS = 20_000;
const LEFT_AFTER_MS = 3 * MINUTE;
const PLANNED_ABSENCE_MS = 10 * MINUTE;
/** A fault that returns this soon belongs to the same incident, and after the longer time if it keeps doing so. */
const SAME_INCIDENT_MS = 25_000;
const KEEPS_COMING_BACK_MS = 100_000;
const MAX_INCIDENTS_IN_A_ROW = 3;
/** How old the facts behind a word may be: a token timeout, and Alertmanager's `group_interval`. */
const LAG_MS = { webhook: 4_000, phone: 4_000, alertmanager: 10_000 };
/** Alertmanager passes a new alert on after this time. */
const GROUP_WAIT_MS = 5_000;
const URGENT_WITHIN_MS = { webhook: 2_000, phone: 2_000, alertmanager: 7_000 };
/** Nodes that notice the same outage after its first message share a second one. */
const SAME_OUTAGE_WITHIN_MS = 13_000;
/** A first attempt and five repetitions. */
const MAX_COPIES = 6;
/** A page that the receiver does not confirm goes on at this pace. */
const PAGE_REPEATS_MS = 10 * MINUTE;
/** A node that takes over a repetition starts a little ahead of the one that has failed. */
const HEAD_START_MS = 1_000;

type Rule = (recording: Recording, receiver: Told) => readonly string[];

const rules = {
  "nobody is left untold": untold,
  "no false all-clear": falseAllClears,
  "what comes back stays one incident": repeatedIncidents,
  "everything ends": leftOpen,
  "the next loss pages again": unpagedLosses,
  "a removed node starts afresh": alertsAfterRemoval,
  "planned work is silent": noise,
  "urgent means now": latePages,
  "nothing urgent about a node that works": falsePages,
  "no flood": floods,
} satisfies Record<string, Rule>;

export function judge(recording: Recording): readonly Violation[] {
  const names = Object.keys(rules) as readonly Violation["rule"][];
  return names.flatMap((rule) =>
    recording.receivers.flatMap((receiver) =>
      rules[rule](recording, receiver).map((text) => ({ rule, text: `${receiver.name}: ${text}` })),
    ),
  );
}

function untold(recording: Recording, receiver: Told): readonly string[] {
  return nodeIdsOf(recording).flatMap((nodeId) => {
    const owed = periods(recording, (moment) => {
      const node = factsOf(moment, nodeId);
      return isBroken(node) && canTell(moment, node, receiver);
    });
    const times = owed.flatMap(({ fromMs, untilMs }) =>
      timesToCheck(recording, receiver, fromMs + TOLD_WITHIN_MS, untilMs),
    );
    const untoldMs = times.find(
      (ms) =>
        !hasOpenPage(recording, receiver, nodeId, ms) &&
        !isTakingOver(recording, receiver, nodeId, ms) &&
        !isLeftToPrometheus(recording, receiver, nodeId, ms) &&
        !isPageRepeatedSlowly(recording, receiver, nodeId, ms),
    );
    return untoldMs === undefined ? [] : `no open page about node${nodeId} ${at(untoldMs)}`;
  });
}

function hasOpenPage(recording: Recording, receiver: Told, nodeId: number, ms: number): boolean {
  const members = during(recording, ms - LAG_MS[receiver.kind], ms).flatMap(
    (moment) => factsOf(moment, nodeId).members,
  );
  return openAt(receiver, ms).some(({ isCritical, sender }) => isCritical && members.includes(sender));
}

function falseAllClears(recording: Recording, receiver: Told): readonly string[] {
  const { kind, words } = receiver;
  return words
    .filter((word) => {
      const { id, isOpen, ms, sender, peers, text } = word;
      if (isOpen) return false;
      const moments = during(recording, ms - LAG_MS[kind], ms);
      if (id.endsWith("CorosyncQdeviceNotVoting") && moments.every(({ isQnetdDown }) => isQnetdDown)) return true;
      // Such an end claims nothing about the cluster, and can be delivered after the node was added again.
      if (text.includes("no longer has a corosync.conf")) return !hasLackedConf(recording, sender, ms);
      const hasWorked = moments.some((moment) => {
        const { corosync, members } = factsOf(moment, sender);
        const isOver = (peer: number) => members.includes(peer) || isEndedByRemoval(recording, receiver, word, peer);
        return corosync === "works" && (peers.length === 0 || peers.some(isOver));
      });
      return !hasWorked || text.includes("services are blocked");
    })
    .filter((word) => !hasExpired(recording, receiver, word))
    .map(({ id, ms, text }) => `resolved ${id} ${at(ms)}: ${text}`);
}

/** An alert also ends if its node is listed again by then, provided that it says why. A message tells of the present. */
function isEndedByRemoval(recording: Recording, { kind, words }: Told, end: Word, nodeId: number): boolean {
  const removal = lastRemoval(recording, nodeId, end.ms);
  if (removal === undefined) return false;
  if (kind === "phone") return removal.untilMs > end.ms - LAG_MS.phone;
  const begin = words.findLast(({ id, isOpen, ms }) => id === end.id && isOpen && ms < end.ms);
  return end.text.includes("the node list has changed") && removal.untilMs > (begin?.ms ?? 0);
}

function hasLackedConf(recording: Recording, nodeId: number, ms: number): boolean {
  const removal = lastRemoval(recording, nodeId, ms);
  return removal !== undefined && Math.min(removal.untilMs, ms) - removal.fromMs >= LEFT_AFTER_MS;
}

function repeatedIncidents(recording: Recording, receiver: Told): readonly string[] {
  const limits = [
    [SAME_INCIDENT_MS, 1],
    [KEEPS_COMING_BACK_MS, MAX_INCIDENTS_IN_A_ROW],
  ] as const;
  return nodeIdsOf(recording).flatMap((nodeId) =>
    limits.flatMap(([gapMs, maxIncidents]) =>
      periods(recording, (moment) => factsOf(moment, nodeId).corosync === "no quorum", gapMs).flatMap(
        ({ fromMs, untilMs }) => {
          // Otherwise words are late, or sent twice because no answer came.
          const isUndisturbed = during(recording, fromMs - ENDS_WITHIN_MS, untilMs).every((moment) => {
            const node = factsOf(moment, nodeId);
            return (
              canTell(moment, node, receiver) && !node.isClockWrong && !["stopped", "crashed"].includes(node.corosync)
            );
          });
          const ends = receiver.words.filter(
            ({ id, isOpen, ms }) =>
              id === `node${nodeId} CorosyncQuorumLost` &&
              !isOpen &&
              ms > fromMs + LAG_MS[receiver.kind] &&
              ms < untilMs,
          );
          return isUndisturbed && ends.length >= maxIncidents
            ? `${ends.length + 1} incidents of node${nodeId}, the first ${at(fromMs)}`
            : [];
        },
      ),
    ),
  );
}

function leftOpen(recording: Recording, receiver: Told): readonly string[] {
  return periods(recording, isHealthy).flatMap(({ fromMs, untilMs }) =>
    openAt(receiver, untilMs - 1)
      .filter(({ id }) => {
        const isReset = id.endsWith("CorosyncNodeReset");
        const limitMs = isReset ? RESET_ENDS_WITHIN_MS : ENDS_WITHIN_MS;
        return untilMs - fromMs >= limitMs;
      })
      .filter((word) => !isForgotten(recording, receiver, word))
      .filter((word) => !isLeftBehind(recording, receiver, word, untilMs - 1, ENDS_WITHIN_MS))
      .filter(
        ({ id, ms }) => !isRepeatedSlowly(receiver, (word) => word.id === id && !word.isOpen && word.ms > ms, untilMs),
      )
      .map(({ id }) => `${id} is still open ${at(untilMs)}`),
  );
}

/** The first loss of quorum after a healthy time. A pair with two_node loses none in a cut, and owes a ticket instead. */
function unpagedLosses(recording: Recording, receiver: Told): readonly string[] {
  return periods(recording, isHealthy)
    .filter(({ fromMs, untilMs }) => untilMs - fromMs >= ENDS_WITHIN_MS)
    .flatMap(({ untilMs: faultMs }) => {
      const dueMs = faultMs + PAGES_WITHIN_MS;
      const moments = during(recording, faultMs, dueMs);
      const isUndisturbed = moments.every((moment) =>
        listedNodes(moment).every((node) => canTell(moment, node, receiver) && node.corosync !== "stopped"),
      );
      const outcome = during(recording, (faultMs + dueMs) / 2, dueMs).map(listedNodes);
      const isLost = outcome.every((nodes) => nodes.at(-1)?.corosync === "no quorum");
      const isCutPair = outcome.every(
        (nodes) => nodes.length === 2 && nodes.every((node) => node.corosync === "works" && node.members.length === 1),
      );
      const hasPaged = receiver.words.some(
        ({ isOpen, isCritical, ms }) => isOpen && (isCritical || isCutPair) && ms >= faultMs && ms <= dueMs,
      );
      const isStillOpen = openAt(receiver, faultMs).some((word) => isForgotten(recording, receiver, word));
      return isUndisturbed && (isLost || isCutPair) && !hasPaged && !isStillOpen
        ? `no page for the fault ${at(faultMs)}`
        : [];
    });
}

/** Alerts that begin although their node is out of the cluster, or that tell of the time before it came back. */
function alertsAfterRemoval(recording: Recording, receiver: Told): readonly string[] {
  const isAboutRemoved = ({ id, ms, sender, peers }: Word) =>
    peers.length > 0 &&
    !peers.includes(sender) &&
    during(recording, ms - GROUP_WAIT_MS, ms).every((moment) =>
      peers.every((peer) => {
        const { isRemoved, isReplaced } = factsOf(moment, peer);
        return isRemoved || (isReplaced && receiver.kind !== "phone" && !id.includes(nameOf(peer, true)));
      }),
    );
  const isFromFormerMember = ({ id, ms, sender }: Word) => {
    const knewMs = knewOfRemovalMs(recording, sender, ms - LAG_MS[receiver.kind]);
    if (knewMs === undefined) return false;
    const since = during(recording, knewMs, ms).map((moment) => factsOf(moment, sender));
    const hasBooted = since.some(({ model }) => model?.host !== "on");
    return id.endsWith("CorosyncNodeReset") ? !hasBooted : since.every(({ isRemoved }) => isRemoved);
  };
  return receiver.words
    .filter((word) => word.isOpen && (isAboutRemoved(word) || isFromFormerMember(word)))
    .filter(({ id, ms }) => !openAt(receiver, ms - 1).some((open) => open.id === id))
    .map(({ id, ms, text }) => `${id} begins ${at(ms)}: ${text}`);
}

function noise(recording: Recording, receiver: Told): readonly string[] {
  const { moments } = recording;
  const unplanned = moments.find(
    ({ hasFailure, nodes }, index) =>
      hasFailure ||
      nodes.every(({ corosync }) => corosync !== "works") ||
      nodes.some(
        ({ corosync }, node) => corosync === "no quorum" && moments[index - 1]?.nodes[node]?.corosync === "works",
      ),
  );
  const overdue = nodeIdsOf(recording)
    .flatMap((nodeId) =>
      periods(recording, (each) => factsOf(each, nodeId).corosync !== "works" && !factsOf(each, nodeId).isRemoved),
    )
    .filter(({ fromMs, untilMs }) => untilMs - fromMs >= PLANNED_ABSENCE_MS)
    .map(({ fromMs }) => fromMs + PLANNED_ABSENCE_MS);
  const plannedUntilMs = Math.min(unplanned?.ms ?? Infinity, ...overdue);
  // Whoever was told that something began has to be told that it ended, so only the beginning can be noise.
  const isOwedEnd = ({ id, isOpen, ms }: Word) => !isOpen && openAt(receiver, ms - 1).some((open) => open.id === id);
  // On the phone, "all nodes are back" has a word for each node, even if only one was reported.
  const wordsOfMessage = (word: Word) =>
    receiver.kind === "phone"
      ? receiver.words.filter(({ ms, sender, text }) => ms === word.ms && sender === word.sender && text === word.text)
      : [word];
  return receiver.words
    .filter(
      (word) =>
        word.ms < plannedUntilMs &&
        !wordsOfMessage(word).some(isOwedEnd) &&
        !isDownAfterMistakenReset(recording, word) &&
        !(word.id.endsWith("CorosyncNodeReset") && isMistakenForReset(recording, word.sender, word.ms)) &&
        !wordsOfMessage(word).some((each) => isReturnUnseen(recording, each)),
    )
    .map(({ id, ms }) => `${id} ${at(ms)}`);
}

function latePages(recording: Recording, receiver: Told): readonly string[] {
  return nodeIdsOf(recording).flatMap((nodeId) =>
    lossesOf(recording, nodeId).flatMap((loss) => {
      const { lostMs } = loss;
      const dueMs = pageDueMs(receiver, nodeId, loss);
      const isOwed = during(recording, lostMs, dueMs).every((moment) => {
        const node = factsOf(moment, nodeId);
        return node.corosync === "no quorum" && canTell(moment, node, receiver);
      });
      const isTold = openAt(receiver, dueMs).some(
        (word) => word.isCritical && covers(recording, word, nodeId, { fromMs: lostMs, untilMs: dueMs }),
      );
      const isLate =
        isOwed &&
        !isTold &&
        dueMs < recording.endMs &&
        !isWaitingForReceiver(recording, receiver, nodeId, lostMs) &&
        !isPageRepeatedSlowly(recording, receiver, nodeId, dueMs) &&
        !isLeftToLowerIds(recording, receiver, nodeId, dueMs);
      return isLate ? `no page for the loss of node${nodeId} ${at(lostMs)}` : [];
    }),
  );
}

/** A node may take longer only if another one has paged the phone since this one last worked, or is still trying to. */
function pageDueMs(receiver: Told, nodeId: number, { workedMs, lostMs }: Loss): number {
  const { kind, words, lost } = receiver;
  const dueMs = lostMs + URGENT_WITHIN_MS[kind];
  const isReportedByOthers =
    kind === "phone" &&
    [...words, ...lost].some(
      (word) => isPage(word) && word.sender !== nodeId && word.ms >= workedMs && word.ms <= dueMs,
    );
  return isReportedByOthers || isBehindHangingPage(receiver, nodeId, lostMs) ? lostMs + SAME_OUTAGE_WITHIN_MS : dueMs;
}

function falsePages(recording: Recording, receiver: Told): readonly string[] {
  const { kind, words } = receiver;
  return words
    .filter(isPage)
    .filter((word) => !isFiredByClock(recording, receiver, word))
    .filter(({ id, text, ms, sender, peers: [nodeId = sender] }) => {
      // A node that writes about itself, straight to the receiver, knows the present.
      const isFirstHand = nodeId === sender && kind !== "alertmanager";
      // Alertmanager notifies with the latest text of an alert, which may no longer name the reason for the page.
      const wasStuck =
        kind === "alertmanager" &&
        text.includes("and has it again") &&
        during(recording, ms - LAG_MS[kind] - SETTLES_MS, ms).some(
          (moment) => factsOf(moment, nodeId).corosync === "stuck",
        );
      // An open CorosyncQuorumLost stands for stuck membership too.
      const isStuck = id.endsWith("Stuck") || text.includes("membership is stuck") || wasStuck;
      const ageMs = isFirstHand ? 1 : LAG_MS[kind];
      if (isStuck && isStillSettling(recording, nodeId, ms - ageMs)) return false;
      const lagMs = ageMs + (isStuck ? SETTLES_MS : 0);
      return during(recording, ms - lagMs, ms).every((moment) => factsOf(moment, nodeId).corosync === "works");
    })
    .map(({ id, ms, text }) => `${id} ${at(ms)}: ${text}`);
}

/**
 * Counts what one exporter says again and again while nothing changes on the nodes.
 * @param areCopiesShared counts those of all exporters together
 */
export function floods(recording: Recording, { name, words }: Told, areCopiesShared = false): readonly string[] {
  const copies = new Map<string, number>();
  const lastMs = new Map<string, number>();
  return words.flatMap((word) => {
    const { id, isOpen, sender, ms } = word;
    const key = [id, isOpen, areCopiesShared || sender, unchangedSinceMs(recording, ms)].join();
    const previousMs = lastMs.get(key) ?? ms;
    lastMs.set(key, ms);
    const wasUnconfirmed = during(recording, previousMs, previousMs).some(({ failing }) => failing.includes(name));
    const repeatsMs = PAGE_REPEATS_MS - (areCopiesShared ? HEAD_START_MS : 0);
    if (isPage(word) && wasUnconfirmed && ms - previousMs >= repeatsMs) return [];
    copies.set(key, (copies.get(key) ?? 0) + 1);
    return copies.get(key) === MAX_COPIES + 1 ? `node${sender} has sent ${id} ${MAX_COPIES + 1} times ${at(ms)}` : [];
  });
}

function isPage({ isOpen, isCritical }: Word): boolean {
  return isOpen && isCritical;
}

function isBroken({ corosync, isRemoved }: NodeFacts): boolean {
  return corosync !== "works" && corosync !== "stopped" && !isRemoved;
}

/** Both ends, and each change in between. */
function timesToCheck({ moments }: Recording, { words }: Told, fromMs: number, untilMs: number): readonly number[] {
  const changes = [...moments, ...words].flatMap(({ ms }) => [ms - 1, ms]);
  return [fromMs, ...changes, untilMs - 1].filter((ms) => ms >= fromMs && ms < untilMs);
}

function openAt({ words }: Told, ms: number): readonly Word[] {
  const last = new Map<string, Word>();
  for (const word of words) if (word.ms <= ms) last.set(word.id, word);
  return [...last.values()].filter(({ isOpen }) => isOpen);
}

function at(ms: number): string {
  return `at ${(ms / 1_000).toFixed(1)} s`;
}
