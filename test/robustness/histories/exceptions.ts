// Where the judge does not apply a rule. Each exception covers only the node, receiver and incident that it is about,
// and has a test in exceptions.thorough.test.ts.
import { isDeepStrictEqual } from "node:util";
import { canTell, covers, during, factsOf, incidentStartMs, momentAt, outageStartMs, periods } from "./periods.ts";
import { type Moment, nameOf, type Recording, type Told, type Word } from "./recording.ts";

/** An exporter that starts during an outage reports it after 2 minutes, and the next poll can come 30 s later. */
const TAKE_OVER_MS = 150_000;

/** After each attempt without an answer. */
const REPEAT_DELAYS_MS = [1_000, 30_000, 120_000, 900_000, 7_200_000];
const LONGEST_PAGE_DELAY_MS = 590_000;
/** For the nodes to agree on which of them sends. */
const TURN_MS = 15_000;
const LONGEST_RETRY_AFTER_MS = 120_000;
/** A request to a receiver that has hung ends this much later, and the next one waits for it. */
const REQUEST_TIMEOUT_MS = 10_000;
/** A node renews its alerts in Alertmanager this often, each time for four hours. */
const RENEW_MS = 60_000;
const UNRENEWED_MS = 4 * 3_600_000 - 2 * RENEW_MS;
/** Membership counts as stuck until the members have stayed together for a while. */
export const SETTLES_MS = 20_000;

/** Alertmanager resolves an alert that has not been renewed for four hours, because its sender cannot or has forgotten it. */
export function hasExpired(recording: Recording, receiver: Told, { id, sender, ms }: Word): boolean {
  const firing = receiver.words.findLast((word) => word.id === id && word.isOpen && word.ms < ms);
  if (receiver.kind !== "alertmanager" || firing === undefined) return false;
  const isCutOff = during(recording, ms - UNRENEWED_MS, ms - RENEW_MS).every(
    (moment) => !canTell(moment, factsOf(moment, sender), receiver),
  );
  const isLost = wasNeverSaved(recording, firing) || isReplacedBy(recording, firing, ms);
  return ms - firing.ms >= UNRENEWED_MS && (isCutOff || isLost);
}

/**
 * What a receiver leaves unanswered may have been stored, so it is repeated ever more slowly. Only a page goes on.
 * @param isMeant whether a word is an attempt at the same news in the same incident
 */
export function isRepeatedSlowly({ lost }: Told, isMeant: (word: Word) => boolean, ms: number): boolean {
  const attempts = lost.filter((word) => word.ms <= ms && isMeant(word));
  const last = attempts.at(-1);
  if (last === undefined) return false;
  // One request can carry several words.
  const count = new Set(attempts.map((word) => word.ms)).size;
  const delayMs = Math.min(
    REPEAT_DELAYS_MS[count - 1] ?? Infinity,
    last.isOpen && last.isCritical ? LONGEST_PAGE_DELAY_MS : Infinity,
  );
  return ms <= last.ms + REQUEST_TIMEOUT_MS + delayMs + TURN_MS;
}

/** The same for the page about the present outage of a node. */
export function isPageRepeatedSlowly(recording: Recording, receiver: Told, nodeId: number, ms: number): boolean {
  const fromMs = outageStartMs(recording, nodeId, ms);
  const isMeant = (word: Word) =>
    word.isOpen &&
    word.isCritical &&
    word.ms >= fromMs &&
    covers(recording, word, nodeId, { fromMs: word.ms, untilMs: ms });
  return isRepeatedSlowly(receiver, isMeant, ms);
}

/** A node honours `Retry-After`, and lets a request for the same message end before it makes the next. */
export function isWaitingForReceiver({ holdups }: Recording, { name }: Told, nodeId: number, ms: number): boolean {
  return holdups.some((holdup) => {
    const { sender, receiver, kind } = holdup;
    const waitMs = kind === "Retry-After" ? LONGEST_RETRY_AFTER_MS : REQUEST_TIMEOUT_MS;
    return sender === nodeId && receiver === name && holdup.ms <= ms && ms <= holdup.ms + waitMs;
  });
}

/** One node at a time sends urgent messages, and the others cannot tell a request that hangs from a slow receiver. */
export function isBehindHangingPage({ kind, lost }: Told, nodeId: number, ms: number): boolean {
  const isUnderWay = (word: Word) => word.ms <= ms && ms <= word.ms + REQUEST_TIMEOUT_MS;
  return kind === "phone" && lost.some((word) => word.isCritical && word.sender !== nodeId && isUnderWay(word));
}

/**
 * A node that has reported an absence does not know that the other partition has sent an all-clear since, so it does not
 * report it again in that incident. The page of the missing node has to be open instead.
 */
export function isClearedElsewhere(
  recording: Recording,
  { words }: Told,
  { witness, nodeId }: { readonly witness: number; readonly nodeId: number },
  ms: number,
): boolean {
  const fromMs = incidentStartMs(recording, ms);
  const told = (name: string) =>
    words.filter((word) => word.id === `node${nodeId} ${name}` && word.ms >= fromMs && word.ms <= ms);
  const absence = told("CorosyncNodeLost");
  const last = absence.at(-1);
  return (
    absence.findLast(({ sender }) => sender === witness)?.isOpen === true &&
    last?.isOpen === false &&
    !factsOf(momentAt(recording, last.ms), witness).members.includes(last.sender) &&
    told("CorosyncQuorumLost").at(-1)?.isOpen === true
  );
}

/** A resolved alert from a node whose clock is ahead ends in Alertmanager's future, so it fires until then. */
export function isFiredByClock(recording: Recording, { kind }: Told, { sender, ms }: Word): boolean {
  return (
    kind === "alertmanager" &&
    during(recording, incidentStartMs(recording, ms), ms).some(
      (moment) => factsOf(moment, sender).corosync !== "works",
    ) &&
    during(recording, ms - REQUEST_TIMEOUT_MS, ms).some((moment) => factsOf(moment, sender).isClockWrong)
  );
}

/** Only the two members of a partition with the lowest IDs report to webhooks at once, and both may be unable to. */
export function isLeftToLowerIds(recording: Recording, receiver: Told, nodeId: number, ms: number): boolean {
  const reporters = lowerIds(momentAt(recording, ms), nodeId).slice(0, 2);
  const hasWatched = (reporter: number) =>
    during(recording, ms - TAKE_OVER_MS, ms).every((moment) => {
      const node = factsOf(moment, reporter);
      return canTell(moment, node, receiver) && node.members.includes(nodeId);
    });
  return receiver.kind === "webhook" && reporters.length === 2 && !reporters.some(hasWatched);
}

/** A node needs time to take over when it becomes one of those two, or when an exporter ahead of it ends or starts. */
export function isTakingOver(recording: Recording, { kind }: Told, nodeId: number, ms: number): boolean {
  const lines = during(recording, ms - TAKE_OVER_MS, ms).map((moment) =>
    lowerIds(moment, nodeId).map((id) => {
      const { exporter, hasReceivers } = factsOf(moment, id);
      return { id, exporter, hasReceivers };
    }),
  );
  const hasChanged = lines.some((line) => !isDeepStrictEqual(line, lines[0]));
  return kind === "webhook" && hasChanged && lines.some((line) => line.length >= 2);
}

function lowerIds(moment: Moment, nodeId: number): readonly number[] {
  return factsOf(moment, nodeId).members.filter((id) => id < nodeId);
}

/** Prometheus' rule reports a node without quorum to Alertmanager, unless the exporter has watched it lose quorum. */
export function isLeftToPrometheus(recording: Recording, { kind }: Told, nodeId: number, ms: number): boolean {
  if (kind !== "alertmanager") return false;
  const facts = during(recording, 0, ms).map((each) => factsOf(each, nodeId));
  const since = facts.slice(facts.findLastIndex(({ corosync }) => corosync === "works"));
  return (
    since.some(({ corosync }) => corosync === "no quorum") &&
    since.some(({ corosync, exporter }) => exporter === undefined || ["stopped", "crashed"].includes(corosync))
  );
}

/** An exporter that ends before it can write its journal does not know what it has sent. */
export function isForgotten(recording: Recording, { kind, name }: Told, word: Word): boolean {
  // Alertmanager can be asked, unless it has forgotten too.
  const canBeAsked =
    kind === "alertmanager" && during(recording, word.ms, Infinity).every(({ failing }) => !failing.includes(name));
  return !canBeAsked && wasNeverSaved(recording, word);
}

/**
 * Only the machine that has sent an alert resolves it. The manual has the step for one that was replaced, and for a
 * removed one whose exporter has not been able to send for `withinMs`.
 */
export function isLeftBehind(recording: Recording, receiver: Told, word: Word, ms: number, withinMs: number): boolean {
  const isSilenced = during(recording, ms - withinMs, ms).some((moment) => {
    const node = factsOf(moment, word.sender);
    return node.isRemoved && !canTell(moment, node, receiver);
  });
  return receiver.kind !== "phone" && (isSilenced || isReplacedBy(recording, word, ms));
}

function isReplacedBy(recording: Recording, { sender, id }: Word, ms: number): boolean {
  return factsOf(momentAt(recording, ms), sender).isReplaced && id.startsWith(`${nameOf(sender, false)} `);
}

function wasNeverSaved(recording: Recording, { sender, ms }: Word): boolean {
  const facts = during(recording, ms, Infinity).map((moment) => factsOf(moment, sender));
  // A restart can be so quick that only the process ID shows it.
  const ended = facts.findIndex(({ exporter }) => exporter === undefined || exporter !== facts[0]?.exporter);
  return ended >= 0 && facts.slice(0, Math.max(1, ended)).every(({ isDiskFull }) => isDiskFull);
}

/** A host that is shut down while its exporter is dead seems to have been reset. */
export function isMistakenForReset(recording: Recording, nodeId: number, ms: number): boolean {
  return wentDownUnseen(recording, nodeId, ms, "shut down");
}

/** Until its exporter has seen corosync run, such a host pages as it would after a real reset. */
export function isDownAfterMistakenReset(recording: Recording, { id, sender, ms }: Word): boolean {
  if (id !== `node${sender} CorosyncQuorumLost` || !isMistakenForReset(recording, sender, ms)) return false;
  const facts = during(recording, 0, ms).map((moment) => factsOf(moment, sender));
  const sinceShutdown = facts.slice(facts.findLastIndex(({ model }) => model?.host === "shut down"));
  return sinceShutdown.every(({ corosync, exporter }) => corosync === "stopped" || exporter === undefined);
}

/** A host that is reset after its exporter was stopped seems to have been shut down. */
export function isMistakenForShutdown(recording: Recording, nodeId: number, ms: number): boolean {
  return wentDownUnseen(recording, nodeId, ms, "reset");
}

/** Whether the host went down in this way after its exporter had ended in the other, in the latest incident of that exporter. */
function wentDownUnseen(recording: Recording, nodeId: number, ms: number, how: "shut down" | "reset"): boolean {
  const without = periods(recording, (moment) => {
    const { exporter, isExporterBlind } = factsOf(moment, nodeId);
    return moment.ms <= ms && exporter === undefined && !isExporterBlind;
  });
  const sinceMs = incidentStartMs(recording, without.at(-1)?.fromMs ?? ms);
  return without
    .filter(({ fromMs }) => fromMs >= sinceMs)
    .some(({ fromMs, untilMs }) => {
      const [first, ...later] = during(recording, fromMs, untilMs - 1).map((moment) => factsOf(moment, nodeId));
      return (
        first?.model?.host === "on" &&
        first.isExporterKilled === (how === "shut down") &&
        later.some(({ model }) => model?.host === how)
      );
    });
}

/** A node that returns and leaves again while the sender's exporter is down seems to have been away all the time. */
export function isReturnUnseen(recording: Recording, { id, isOpen, sender, peers, ms, text }: Word): boolean {
  if (!id.includes("CorosyncNodeLost")) return false;
  const areTogether = (moment: Moment) => peers.every((peer) => factsOf(moment, sender).members.includes(peer));
  const wasUnseenBefore = (untilMs: number) => {
    const lastTogether = during(recording, 0, untilMs).findLast(areTogether);
    return lastTogether !== undefined && factsOf(lastTogether, sender).exporter === undefined;
  };
  if (isOpen) return wasUnseenBefore(ms);
  // An all-clear can take the place of the ticket, and further absences in that incident put it off.
  const absences = during(recording, incidentStartMs(recording, ms), ms).filter((moment) => !areTogether(moment));
  return text.includes(" away and ") && absences.some((moment) => wasUnseenBefore(moment.ms));
}

/**
 * Stuck membership can consist of changes with pauses between them. So a node that joins or leaves before the members
 * have settled looks like more of the same, and the wait begins anew.
 */
export function isStillSettling(recording: Recording, nodeId: number, ms: number): boolean {
  const recent = during(recording, ms - SETTLES_MS, ms);
  const facts = recent.map((moment) => factsOf(moment, nodeId));
  if (facts.some(({ corosync }) => corosync === "stuck")) return true;
  const change = recent[facts.findIndex(({ members }) => !isDeepStrictEqual(members, facts[0]?.members))];
  return change !== undefined && isStillSettling(recording, nodeId, change.ms - 1);
}

/**
 * A node sees an absence only from when corosync drops the other node, which a hang of any corosync can put off.
 * @param fromMs when the node failed
 * @returns when the witness dropped it, if a hang fell in between, and otherwise `fromMs`
 */
export function dropAfterHangMs(recording: Recording, witness: number, nodeId: number, fromMs: number): number {
  const drop = during(recording, fromMs, Infinity).find((moment) => {
    const { corosync, members } = factsOf(moment, witness);
    return corosync !== "crashed" && !members.includes(nodeId);
  });
  if (drop === undefined) return fromMs;
  const hasHung = during(recording, fromMs, drop.ms).some(({ nodes }) =>
    nodes.some(({ corosync }, index) => corosync === "crashed" && index + 1 !== nodeId),
  );
  return hasHung ? Math.max(fromMs, drop.ms) : fromMs;
}
