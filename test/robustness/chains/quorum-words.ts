// Compares what `why` prints for people with the times in which nodes ran without quorum. It reads only the text.
import { TOLERANCE_MS, TRANSIENT_MS } from "./claims.ts";
import type { Recording } from "./recording.ts";
import { lengthMs, overlap, spansOf, spansWhere } from "./views.ts";

/** A time in which corosync ran on a node without quorum. */
export interface TrueLoss {
  readonly nodeId: number;
  /** Counts the times that the node has had quorum. Losses with the same number are parts of one, split by restarts. */
  readonly number: number;
  /** Infinity if it lasts. */
  readonly lengthMs: number;
  /** For how much of the time before, during or after the loss no journal can show whether the node had quorum. */
  readonly unobservedMs: number;
  /** False if the text may leave it out, like the moment at the end of a planned shutdown. */
  readonly mustBeTold: boolean;
}

/** What a statement can be about: one part of a loss, or several together. */
interface Subject extends TrueLoss {
  readonly parts: readonly TrueLoss[];
}

export interface LossStatement {
  readonly words: string;
  /** A note is about one part of a loss, and a headline about all of them. */
  readonly scope: "part" | "whole";
  /** How many losses in a row each node had. */
  readonly times: number;
  readonly nodeIds: readonly number[];
  /** Whether the list of nodes ends with "and 3 more", or is only a count. */
  readonly isAbbreviated: boolean;
  /** Infinity for "still going on", and undefined if no duration is given. */
  readonly lengthMs: number | undefined;
  readonly qualifier: string | undefined;
  /** Half of the unit to which the duration is rounded. */
  readonly roundingMs: number;
}

/** No rule pages for a shorter wait, which the first nodes of a cold start may therefore have without a word. */
export const COLD_START_MS = 60_000;

const MS_BY_UNIT: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  min: 60_000,
  h: 3_600_000,
  days: 86_400_000,
};
const NAMES = String.raw`(?:(?:[a-z]+\d+(?:, | and )?)+(?:\d+ more)?|\d+ nodes)`;
const DURATION = String.raw`(?<qualifier>up to |at least )?(?<amount>\d+) (?<unit>ms|s|min|h|days)\b(?: (?<rest>\d+) (?<restUnit>s|min|h)\b)?`;
const LENGTH = String.raw`(?: (?<times>\d+) times,)?(?: for ${DURATION}| \((?<ongoing>still going on)\))?`;
const LOSS = new RegExp(
  String.raw`(?<who>All nodes(?: except ${NAMES})?|${NAMES}) (?:lost|(?:has|have) (?:had no|been without)|(?:is|are|was|were) without) quorum(?! for an unknown)` +
    String.raw`(?: in turn| since corosync started(?: again|, and waits? for ${NAMES})?)?${LENGTH}` +
    String.raw`(?: after corosync started(?: again)?| at a time)*(?<note>, (?:until|and then|and no end))?`,
  "g",
);
export const OUTAGE = new RegExp(
  String.raw`(?:No node ha[ds]|(?<who>${NAMES}) (?:had|has|have) no) quorum${LENGTH}` +
    String.raw`(?: in total| at a time)?(?:; no data from (?<withoutData>${NAMES}))?`,
  "g",
);
/** A headline names the nodes with shorter losses in these words. */
export const SHORTER_LOSSES = new RegExp(`, and (?<who>${NAMES}) for a shorter time`, "g");
export const SPLIT_BRAIN = new RegExp(`sides had quorum${LENGTH}`, "g");
export const BLOCK = new RegExp(`blocked${LENGTH}`, "g");

/** Returns what the text says falsely about losses of quorum, and the losses that it leaves out. */
export function quorumWordErrors(
  text: string,
  losses: readonly TrueLoss[],
  nodeIds: readonly number[],
  toleranceMs: number,
): readonly string[] {
  const statements = lossStatements(text, nodeIds);
  const marginMs = (said: LossStatement, loss: TrueLoss) => toleranceMs + said.roundingMs + loss.unobservedMs;
  const isNear = (said: LossStatement, loss: TrueLoss) =>
    said.lengthMs === loss.lengthMs || Math.abs((said.lengthMs ?? 0) - loss.lengthMs) <= marginMs(said, loss);
  function fits(said: LossStatement, loss: TrueLoss): boolean {
    if (said.lengthMs === Infinity || (loss.lengthMs === Infinity && said.qualifier !== "at least "))
      return said.lengthMs === loss.lengthMs;
    if (said.qualifier === "up to ") return isNear(said, loss) || loss.lengthMs < (said.lengthMs ?? 0);
    if (said.qualifier === "at least ") return isNear(said, loss) || loss.lengthMs > (said.lengthMs ?? 0);
    return isNear(said, loss);
  }
  function isTrue(said: LossStatement): boolean {
    const subjects = subjectsOf(said, losses);
    const own = subjects.filter(({ nodeId }) => said.nodeIds.includes(nodeId));
    const isTrueOf = (id: number) =>
      own.some((loss) => loss.nodeId === id && (said.lengthMs === undefined || fits(said, loss)));
    // "Up to" is true of any shorter loss, so the longest one has to come close.
    const isReached =
      said.qualifier !== "up to " || (said.isAbbreviated ? subjects : own).some((loss) => isNear(said, loss));
    return said.nodeIds.every(isTrueOf) && isReached;
  }
  const isTold = (loss: TrueLoss) =>
    statements.some(
      (said) =>
        said.nodeIds.includes(loss.nodeId) &&
        subjectsOf(said, losses).some((subject) => subject.parts.includes(loss) && fits(said, subject)),
    );
  return [
    ...unreadableSentences(text).map((sentence) => `"${sentence}" cannot be judged`),
    ...statements.filter((said) => !isTrue(said)).map(({ words }) => `"${words}" is not true`),
    ...losses
      .filter((loss) => loss.mustBeTold && !isTold(loss))
      .map(({ nodeId, lengthMs }) => `node ${nodeId} had no quorum for ${lengthMs} ms, and that is not told`),
  ];
}

/** The paragraphs labelled "Now" repeat the findings of `status`, and are not a part of any incident. */
function proseOf(text: string): string {
  return text.replace(/^ {2}Now .*/ms, "").replace(/\s+/g, " ");
}

/** A new way to word a duration must not escape the judges. */
function unreadableSentences(text: string): readonly string[] {
  return proseOf(text)
    .split(/\. | \d\d:\d\d:\d\d /)
    .filter((sentence) => /\bquorum\b/i.test(sentence))
    .filter((sentence) => {
      const rest = [LOSS, OUTAGE, SPLIT_BRAIN, BLOCK].reduce((left, form) => left.replace(form, ""), sentence);
      return new RegExp(`${DURATION}|\\d+ times(?! in a row)`).test(rest);
    });
}

function subjectsOf({ scope }: LossStatement, losses: readonly TrueLoss[]): readonly Subject[] {
  return losses.flatMap((loss, index) => {
    if (scope === "part") return { ...loss, parts: [loss] };
    const isSameLoss = ({ nodeId, number }: TrueLoss) => nodeId === loss.nodeId && number === loss.number;
    if (losses.slice(index + 1).some((later) => isSameLoss(later) && later.mustBeTold)) return [];
    const parts = losses.slice(0, index + 1).filter(isSameLoss);
    const sum = (msOf: (part: TrueLoss) => number) => parts.reduce((total, part) => total + msOf(part), 0);
    // A part that may be left out of the text may also be left out of the sum.
    const optionalMs = sum((part) => (part.mustBeTold || part === loss ? 0 : part.lengthMs));
    return {
      ...loss,
      parts,
      lengthMs: sum((part) => part.lengthMs) - optionalMs / 2,
      unobservedMs: sum((part) => part.unobservedMs) + optionalMs / 2,
    };
  });
}

export function idsIn(names: string): readonly number[] {
  return [...names.matchAll(/[a-z](\d+)/g)].map(([, id]) => Number(id));
}

/** Reads the duration from a match of one of the patterns in this file. */
export function durationOf({
  groups = {},
}: RegExpMatchArray): Pick<LossStatement, "lengthMs" | "qualifier" | "roundingMs"> {
  const { qualifier, amount, unit = "", rest = 0, restUnit = unit, ongoing } = groups;
  const [unitMs = 0, restUnitMs = 0] = [MS_BY_UNIT[unit], MS_BY_UNIT[restUnit]];
  const lengthMs = amount === undefined ? undefined : Number(amount) * unitMs + Number(rest) * restUnitMs;
  return { lengthMs: ongoing === undefined ? lengthMs : Infinity, qualifier, roundingMs: restUnitMs / 2 };
}

export function lossStatements(text: string, all: readonly number[]): readonly LossStatement[] {
  return [...proseOf(text).matchAll(LOSS)].map((match): LossStatement => {
    const { who = "", note, times = 1 } = match.groups ?? {};
    return {
      words: match[0],
      scope: note === undefined ? "whole" : "part",
      times: Number(times),
      nodeIds: who.startsWith("All") ? all.filter((id) => !idsIn(who).includes(id)) : idsIn(who),
      isAbbreviated: /\d (more|nodes)$/.test(who),
      ...durationOf(match),
    };
  });
}

/** Like `quorumWordErrors()`, with the losses that the independent listeners of a chain saw. */
export function chainQuorumWordErrors(text: string, { truth, answers }: Recording): readonly string[] {
  const startMs = truth.detectionMs + TOLERANCE_MS;
  const losses = answers.flatMap(({ nodeId }) => {
    const quorate = spansOf(truth, nodeId, (view) => view.quorate === true);
    const unobserved = truth.injections
      .filter((each) => each.nodeId === nodeId && /stop exporter|pause|freeze/.test(each.action))
      .map(({ action, fromMs, untilMs = truth.askedMs }) => ({ action, fromMs, untilMs }));
    return spansOf(truth, nodeId, (view) => view.quorate === false).map((span): TrueLoss => {
      // A pause that stops the clock leaves no record of its time, so it may seem to have been during the loss.
      const blind = unobserved.filter(
        (each) => each.action === "pause with clock" || overlap(each, span, TRANSIENT_MS),
      );
      const hadQuorum = quorate.some(({ untilMs }) => untilMs === span.fromMs);
      const hadOthersQuorum = spansWhere(truth, (views) =>
        views.some((view) => view.quorate === true && answers.some((answer) => answer.nodeId === view.nodeId)),
      ).some(({ fromMs, untilMs }) => fromMs < span.fromMs - startMs && untilMs > span.fromMs);
      const usualMs = hadOthersQuorum ? startMs : COLD_START_MS;
      return {
        nodeId,
        number: quorate.filter(({ fromMs }) => fromMs < span.fromMs).length,
        lengthMs: lengthMs(span),
        unobservedMs: blind.reduce((sum, each) => sum + lengthMs(each), 0),
        mustBeTold: blind.length === 0 && lengthMs(span) > (hadQuorum ? 0 : usualMs) + TOLERANCE_MS,
      };
    });
  });
  const nodeIds = Array.from({ length: truth.nodes }, (_, index) => index + 1);
  return quorumWordErrors(text, losses, nodeIds, TOLERANCE_MS);
}
