// Where the judge does not apply a rule. Each exception is a limit in docs/alerts.md.
import { canTell, during, factsOf } from "./periods.ts";
import type { Recording, Told, Word } from "./recording.ts";

/** For a node to notice that it has become one of the two. */
const HANDOVER_MS = 15_000;
/** The same while its corosync does not answer: a minute to confirm its alert, and the time until the next poll. */
const BLIND_HANDOVER_MS = 60_000 + HANDOVER_MS;

/** The fourth attempt comes after 3 minutes, and the fifth at least 10 minutes later. */
const PROMPT_ATTEMPTS = 4;
/** Ten minutes, and the time for which nodes take turns. */
const PAGE_REPEATS_WITHIN_MS = 605_000;
const LONGEST_RETRY_AFTER_MS = 120_000;
/** A request to a receiver that has hung ends this much later, and the next one waits for it. */
const REQUEST_TIMEOUT_MS = 10_000;
/** A node renews its alerts in Alertmanager this often, each time for four hours. */
const RENEW_MS = 60_000;
const UNRENEWED_MS = 4 * 3_600_000 - 2 * RENEW_MS;

/** Alertmanager resolves an alert that has not been renewed for four hours, because its sender cannot or has forgotten it. */
export function hasExpired(
  recording: Recording,
  receiver: Told,
  { id, sender, ms }: Word,
): boolean {
  const firing = receiver.words.findLast(
    (word) => word.id === id && word.isOpen && word.ms < ms,
  );
  if (receiver.kind !== "alertmanager" || firing === undefined) return false;
  const isCutOff = during(recording, ms - UNRENEWED_MS, ms - RENEW_MS).every(
    (moment) => !canTell(moment, factsOf(moment, sender), receiver),
  );
  return (
    ms - firing.ms >= UNRENEWED_MS &&
    (isCutOff || wasNeverSaved(recording, firing))
  );
}

/** What a receiver leaves unanswered may have been stored, so it is repeated ever more slowly. Only a page goes on. */
export function isRepeatedSlowly(
  { lost }: Told,
  isMeant: (word: Word) => boolean,
  ms: number,
): boolean {
  const attempts = lost.filter((word) => word.ms <= ms && isMeant(word));
  const last = attempts.at(-1);
  const isOverdue =
    last !== undefined &&
    last.isOpen &&
    last.isCritical &&
    ms - last.ms > PAGE_REPEATS_WITHIN_MS;
  return attempts.length >= PROMPT_ATTEMPTS && !isOverdue;
}

/** A node honours `Retry-After`, and lets a request for the same message end before it makes the next. */
export function isWaitingForReceiver(
  recording: Recording,
  { name }: Told,
  ms: number,
): boolean {
  return (
    during(recording, ms - REQUEST_TIMEOUT_MS, ms).some(({ failing }) =>
      failing.includes(name),
    ) ||
    during(recording, ms - LONGEST_RETRY_AFTER_MS, ms).some(({ throttling }) =>
      throttling.includes(name),
    )
  );
}

/** A resolved alert from a node whose clock is ahead ends in Alertmanager's future, so it fires until then. */
export function isFiredByClock(
  recording: Recording,
  { kind }: Told,
  { sender, ms }: Word,
): boolean {
  return (
    kind === "alertmanager" &&
    during(recording, ms - REQUEST_TIMEOUT_MS, ms).some(
      (moment) => factsOf(moment, sender).isClockWrong,
    )
  );
}

/** Only the two members of a partition with the lowest IDs report to webhooks. */
export function isLeftToLowerIds(
  recording: Recording,
  { kind }: Told,
  nodeId: number,
  ms: number,
): boolean {
  return kind === "webhook" && hadLowerIds(recording, nodeId, ms, ms);
}

/** The same, and a little longer: a node that becomes one of those two during an incident needs time to take over. */
export function isTakingOver(
  recording: Recording,
  { kind }: Told,
  nodeId: number,
  ms: number,
): boolean {
  const isBlind = during(recording, ms, ms).some(
    (moment) => factsOf(moment, nodeId).corosync === "crashed",
  );
  const fromMs = ms - (isBlind ? BLIND_HANDOVER_MS : HANDOVER_MS);
  return kind === "webhook" && hadLowerIds(recording, nodeId, fromMs, ms);
}

function hadLowerIds(
  recording: Recording,
  nodeId: number,
  fromMs: number,
  untilMs: number,
): boolean {
  return during(recording, fromMs, untilMs).some(
    (moment) => factsOf(moment, nodeId).members.indexOf(nodeId) >= 2,
  );
}

/** Prometheus' rule reports a node without quorum to Alertmanager, unless the exporter has watched it lose quorum. */
export function isLeftToPrometheus(
  recording: Recording,
  { kind }: Told,
  nodeId: number,
  ms: number,
): boolean {
  if (kind !== "alertmanager") return false;
  const facts = during(recording, 0, ms).map((each) => factsOf(each, nodeId));
  const since = facts.slice(
    facts.findLastIndex(({ corosync }) => corosync === "works"),
  );
  return (
    since.some(({ corosync }) => corosync === "no quorum") &&
    since.some(
      ({ corosync, exporter }) =>
        exporter === undefined || ["stopped", "crashed"].includes(corosync),
    )
  );
}

/** An exporter that ends before it can write its journal does not know what it has sent. */
export function isForgotten(
  recording: Recording,
  { kind, name }: Told,
  word: Word,
): boolean {
  // Alertmanager can be asked, unless it has forgotten too.
  const canBeAsked =
    kind === "alertmanager" &&
    during(recording, word.ms, Infinity).every(
      ({ failing }) => !failing.includes(name),
    );
  return !canBeAsked && wasNeverSaved(recording, word);
}

function wasNeverSaved(recording: Recording, { sender, ms }: Word): boolean {
  const facts = during(recording, ms, Infinity).map((moment) =>
    factsOf(moment, sender),
  );
  const ended = facts.findIndex(({ exporter }) => exporter === undefined);
  return (
    ended >= 0 &&
    facts.slice(0, Math.max(1, ended)).every(({ isDiskFull }) => isDiskFull)
  );
}

/** A host that is shut down while its exporter is dead seems to have been reset. */
export function isMistakenForReset(
  recording: Recording,
  { id, sender, ms }: Word,
): boolean {
  const facts = during(recording, 0, ms).map((each) => factsOf(each, sender));
  const wasKilledBefore = (index: number) => {
    const before = facts.slice(0, index + 1);
    return before
      .slice(before.findLastIndex(({ exporter }) => exporter !== undefined) + 1)
      .some(({ isExporterKilled }) => isExporterKilled);
  };
  return (
    id.endsWith("CorosyncNodeReset") &&
    facts.some(
      ({ corosync }, index) => corosync === "stopped" && wasKilledBefore(index),
    )
  );
}

/** A node that returns and leaves again while the sender's exporter is down seems to have been away all the time. */
export function isReturnUnseen(
  recording: Recording,
  { id, sender, peers, ms }: Word,
): boolean {
  const lastTogether = during(recording, 0, ms)
    .map((moment) => factsOf(moment, sender))
    .findLast(({ members }) => peers.every((peer) => members.includes(peer)));
  return (
    id.includes("CorosyncNodeLost") &&
    lastTogether !== undefined &&
    lastTogether.exporter === undefined
  );
}
