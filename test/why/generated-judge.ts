// Judges each figure, time and claim that `why` gives about a generated incident against what was injected. The
// functions named `…Errors` yield what is false or missing.
import type { IncidentDocument } from "../../src/api/incidents.ts";
import { findIncidents, type Incident } from "../../src/why/incidents/incidents.ts";
import { mainIncident, selectIncidents } from "../../src/why/incidents/selection.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { shortName, START_MS } from "../helpers/journals.ts";
import {
  BLOCK,
  lossStatements,
  MS_BY_UNIT,
  OUTAGE,
  quorumWordErrors,
  SPLIT_BRAIN,
} from "../robustness/chains/quorum-words.ts";
import { lengthMs, overlap, type Span, spansOf, spansWhere } from "../robustness/chains/views.ts";
import {
  DETECTION_SECONDS,
  play,
  type Played,
  recordsOf,
  reportOf,
  SAVE_INTERVAL_SECONDS,
  type Step,
  type TimedLoss,
} from "./simulated-cluster.ts";

/** An incident as its reader sees it. Times count from `START_MS`. */
interface Told {
  readonly incident: Incident;
  readonly document: IncidentDocument;
  readonly text: string;
  readonly headline: TimedText;
  readonly lines: readonly TimedText[];
}

interface TimedText {
  readonly atMs: number;
  readonly words: string;
}

/** A reset is dated by the last save of the journal. */
const RESET_MS = SAVE_INTERVAL_SECONDS * 1000;
/** Nodes share a line if their times differ by less than this. */
const SAME_LINE_MS = 8_000;
/** A step that follows sooner than this can be a part of the incident before it. */
const NEW_INCIDENT_SECONDS = 90;

export function generatedErrors(size: number, steps: readonly Step[]): readonly string[] {
  const played = play(size, steps);
  const told = tell(played);
  // The list of other incidents is judged as one text, in which "all nodes" has to mean the same throughout.
  const hasSameNodes = played.done.every(({ action }) => action !== "add" && action !== "remove");
  return [
    ...(hasSameNodes ? quorumWordErrors(reportOf(recordsOf(played)), played.losses, played.nodeIds, 0) : []),
    ...told.flatMap((each) => [...timeErrors(each, played), ...lossErrors(each, played), ...claimErrors(each, played)]),
    ...untoldErrors(told, played),
    ...outageErrors(told, played),
    ...played.nodeIds.flatMap((nodeId) => [...nodeQueryErrors(nodeId, told, played)]),
    ...changedPastErrors(size, steps, told, played),
  ];
}

function tell(played: Played): readonly Told[] {
  const cluster = recordsOf(played);
  return findIncidents(cluster).map((incident) => {
    const text = reportOf(cluster, [incident]);
    const [date = "", ...rest] = text.split("\n");
    const timeOf = (time: string) => Date.parse(`${time.length > 8 ? time : date.slice(0, 11) + time}Z`) - START_MS;
    const [headline = "", ...paragraphs] = rest.join("\n").split(/\n {2}(?=\d|Check)/);
    const lines = paragraphs.flatMap((paragraph) => {
      const [, time, words = ""] = /^([\d :-]+\d) {2}(.*)/s.exec(paragraph) ?? [];
      return time === undefined ? [] : { atMs: timeOf(time), words: words.replace(/\s+/g, " ") };
    });
    return {
      incident,
      document: incidentDocument(incident, shortName),
      text,
      headline: { atMs: timeOf(date.slice(0, 19)), words: headline.replace(/\s+/g, " ").trim() },
      lines,
    };
  });
}

function trueOutages(played: Played): readonly Span[] {
  return spansWhere(played, (views) => views.every(({ quorate }) => quorate !== true)).filter(
    (span) => lengthMs(span) > 0,
  );
}

/** How much too early the beginning of an outage can be told. */
function earlyMs({ fromMs }: Span, { done }: Played): number {
  return done.some(({ action, atMs }) => action === "reset" && atMs <= fromMs && fromMs - atMs < RESET_MS)
    ? RESET_MS
    : 0;
}

function beginsAt(outage: Span, atMs: number, played: Played): boolean {
  return atMs <= outage.fromMs && atMs >= outage.fromMs - earlyMs(outage, played);
}

/** Whether a duration, as one of the patterns of quorum-words.ts has matched it, is right. */
function isLength({ groups = {} }: RegExpMatchArray, trueMs: number, marginMs: number): boolean {
  const { amount, unit = "", qualifier, ongoing } = groups;
  if (ongoing !== undefined) return trueMs === Infinity;
  if (amount === undefined) return true;
  const unitMs = MS_BY_UNIT[unit] ?? 0;
  const excessMs = Number(amount) * unitMs - trueMs;
  return (qualifier === "at least " ? excessMs : Math.abs(excessMs)) <= marginMs + unitMs / 2;
}

function* timeErrors({ headline, lines, document }: Told, played: Played): Generator<string> {
  const times = lines.map(({ atMs }) => atMs);
  if (times.some((atMs, index) => atMs < (times[index - 1] ?? 0))) yield "time: the lines are not in order";
  const wasDone = (atMs: number) =>
    played.done.some((step) => atMs >= step.atMs - RESET_MS && atMs <= step.atMs + DETECTION_SECONDS * 1000);
  for (const { atMs, words } of lines) if (!wasDone(atMs)) yield `time: nothing happened at the time of "${words}"`;

  const { atMs } = headline;
  const isOutage = trueOutages(played).some((outage) => beginsAt(outage, atMs, played));
  const isLoss = played.losses.some(({ fromMs }) => fromMs === atMs);
  const isFirstFault = atMs === Math.floor(((document.faults[0]?.startMs ?? 0) - START_MS) / 1000) * 1000;
  const isAboutQuorum = document.quorumLost.length > 0 || (document.outageMs ?? 0) > 0;
  if (isAboutQuorum ? !isOutage && !isLoss : !isFirstFault && !isOutage) yield `time: "${headline.words}" is misdated`;
}

/** The losses that the lines and the headline of an incident stand for, judging by their nodes and times. */
function lossesToldBy({ headline, lines }: Told, played: Played): readonly TimedLoss[] {
  return [headline, ...lines].flatMap((line) => lossesAt(line, played));
}

function lossesAt({ atMs, words }: TimedText, played: Played): readonly TimedLoss[] {
  return lossStatements(words, configuredAt(atMs, played)).flatMap(({ nodeIds, times }) =>
    nodeIds.flatMap((nodeId) => {
      const own = played.losses.filter((loss) => loss.nodeId === nodeId && loss.lengthMs > 0 && loss.fromMs >= atMs);
      const [first] = own;
      if (first === undefined || first.fromMs - atMs >= (nodeIds.length > 1 ? SAME_LINE_MS : 1)) return [];
      // Losses of another kind can lie between those of a series.
      return own.filter(({ kind }) => kind === first.kind).slice(0, times);
    }),
  );
}

function configuredAt(atMs: number, { views, done }: Played): readonly number[] {
  const seen = views.filter((view) => view.atMs <= atMs).map(({ nodeId }) => nodeId);
  const removals = done.filter((step) => step.action === "remove" && step.atMs <= atMs);
  const removed = removals.filter((step, index) => removals[index + 1]?.atMs !== step.atMs);
  return [...new Set(seen)].filter((id) => !removed.some(({ nodeId }) => nodeId === id));
}

function* lossErrors({ headline, lines }: Told, played: Played): Generator<string> {
  const falseAbout = ({ atMs, words }: TimedText, losses: readonly TimedLoss[]) =>
    quorumWordErrors(words, losses, configuredAt(atMs, played), 0).filter((error) => !error.endsWith("not told"));
  const since = played.losses.filter(({ fromMs }) => fromMs >= headline.atMs);
  for (const error of falseAbout(headline, since)) yield `duration: ${error}`;
  for (const line of lines) {
    const losses = lossesAt(line, played);
    for (const error of falseAbout(line, losses)) yield `line: ${error} at its time`;
    for (const { nodeIds, times } of lossStatements(line.words, configuredAt(line.atMs, played)))
      if (losses.length !== nodeIds.length * times) yield `line: the count of "${line.words}" is wrong`;
  }
}

function* claimErrors(told: Told, played: Played): Generator<string> {
  const { headline, lines, document } = told;
  const { words } = headline;
  const whole = { fromMs: headline.atMs - RESET_MS, untilMs: told.incident.endMs - START_MS };
  const allDown = spansWhere(played, (views) => views.every(({ members }) => !members));
  if (/all nodes were down/i.test(words) && !allDown.some((span) => overlap(span, whole)))
    yield "claim: corosync ran somewhere all the time";
  if (/all nodes are down/i.test(words) && allDown.at(-1)?.untilMs !== Infinity) yield "claim: corosync runs somewhere";

  const losses = lossesToldBy(told, played);
  const isInOutage = ({ fromMs, lengthMs: ms }: TimedLoss) =>
    trueOutages(played).some((outage) => overlap(outage, { fromMs, untilMs: fromMs + ms }, -1));
  if (document.isKept && losses.some(isInOutage)) yield `claim: no node kept quorum in "${words}"`;
  if (words.includes("kept") && !document.isKept) yield `claim: "${words}" contradicts isKept`;
  if (document.impact === "quorum-kept" && losses.length > 0) yield `claim: "${words}" stands above a loss`;

  for (const block of words.matchAll(BLOCK))
    if (!isLength(block, DETECTION_SECONDS * 1000, 0)) yield `duration: "${block[0]}" is not true`;
  for (const split of words.matchAll(SPLIT_BRAIN)) {
    const marginMs = RESET_MS + DETECTION_SECONDS * 1000;
    if (!splitBrains(played).some((span) => overlap(span, whole) && isLength(split, lengthMs(span), marginMs)))
      yield `duration: "${split[0]}" is not true`;
  }
  for (const line of lines) {
    const isForced = played.done.some(({ action, atMs }) => action === "force" && atMs === line.atMs);
    if (line.words.startsWith("Quorum was restored") && !isForced) yield `claim: "${line.words}" is not true`;
  }
}

/** The times in which two nodes had quorum without each other. */
function splitBrains(played: Played): readonly Span[] {
  return played.nodeIds.flatMap((a) =>
    played.nodeIds.flatMap((b) =>
      spansWhere(played, (views) => {
        const [first, second] = [a, b].map((id) => views.find(({ nodeId }) => nodeId === id));
        return first?.quorate === true && second?.quorate === true && first.members?.includes(b) === false;
      }),
    ),
  );
}

function* untoldErrors(told: readonly Told[], played: Played): Generator<string> {
  const losses = told.flatMap((each) => lossesToldBy(each, played));
  for (const { nodeId, fromMs } of played.losses.filter((loss) => loss.mustBeTold && !losses.includes(loss)))
    yield `untold: the time of the loss of node ${nodeId} at ${fromMs} ms`;
  const lines = told.flatMap((each) => each.lines);
  for (const { action, nodeId, atMs } of played.done) {
    if (action !== "force" || !(shortName(nodeId) in played.journals)) continue;
    if (!lines.some((line) => line.atMs === atMs && line.words.includes("by lowering expected votes")))
      yield `untold: the forcing at ${atMs} ms`;
  }
}

function* outageErrors(told: readonly Told[], played: Played): Generator<string> {
  const outages = trueOutages(played);
  const firstMs = ({ document }: Told) => Math.min(document.startMs, document.faults[0]?.startMs ?? 0) - START_MS;
  // An incident can have a further outage after the next incident has begun. One of its lines then has the time.
  const ownerOf = (outage: Span) =>
    told.find(({ lines }) => lines.some(({ atMs, words }) => words.match(OUTAGE) && beginsAt(outage, atMs, played))) ??
    told.findLast((each) => each.document.outageMs !== 0 && firstMs(each) <= outage.fromMs);
  const areAllRead = (atMs: number) => configuredAt(atMs, played).every((id) => shortName(id) in played.journals);
  // Only the nodes that answer can have recorded anything.
  const isAnyRead = Object.keys(played.journals).length > 0;
  for (const { fromMs } of outages.filter((outage) => isAnyRead && !ownerOf(outage)))
    yield `outage: no incident has the outage at ${fromMs} ms`;
  for (const each of told) {
    const { document, headline, lines } = each;
    const own = outages.filter((outage) => ownerOf(outage) === each);
    const trueMs = own.reduce((sum, outage) => sum + lengthMs(outage), 0);
    const marginMs = own.reduce((sum, outage) => sum + earlyMs(outage, played), 0);
    const { outageMs } = document;
    const isShown =
      [headline, ...lines].every(({ atMs }) => areAllRead(atMs)) && areAllRead(Infinity) && trueMs < Infinity;
    if (outageMs === null ? isShown : Math.abs(outageMs - trueMs) > marginMs)
      yield `outage: outageMs is ${outageMs}, and the truth is ${trueMs}`;
    if (!own.every(({ fromMs }) => areAllRead(fromMs)) && outageMs !== null)
      yield "outage: a node that did not answer counts as being without quorum";

    const [said] = headline.words.matchAll(OUTAGE);
    if (said && (own.length === 0 || !isLength(said, trueMs, marginMs))) yield `outage: "${said[0]}" is not true`;
    if ((outageMs ?? 0) >= 1000 && said?.index !== 0) yield `outage: "${headline.words}" does not begin with it`;
    for (const { atMs, words } of lines) {
      for (const line of words.matchAll(OUTAGE)) {
        const index = own.findIndex((outage) => beginsAt(outage, atMs, played));
        const series = index < 0 ? [] : own.slice(index, index + Number(line.groups?.["times"] ?? 1));
        if (series.length === 0 || !isLength(line, Math.max(...series.map(lengthMs)), marginMs))
          yield `outage: "${words}" is not true at its time`;
      }
    }
  }
}

/** `why NODE` leads with the latest time in which that node was down or without quorum. */
function* nodeQueryErrors(nodeId: number, told: readonly Told[], played: Played): Generator<string> {
  const out = spansOf(played, nodeId, ({ quorate }) => quorate !== true).findLast((span) => lengthMs(span) > 0);
  if (out === undefined) return;
  const question = { sinceMs: 0, nodes: [nodeId] };
  const incidents = told.map(({ incident }) => incident);
  const main = mainIncident(selectIncidents(incidents, question, played.nodeIds, shortName), question);
  const leading = told.find(({ incident }) => incident === main);
  const losses = played.losses.filter((loss) => loss.nodeId === nodeId && loss.mustBeTold && loss.fromMs >= out.fromMs);
  if (shortName(nodeId) in played.journals) {
    const isLeading =
      leading !== undefined &&
      (losses.length > 0
        ? lossesToldBy(leading, played).some((loss) => losses.includes(loss))
        : leading.lines.some(({ atMs }) => atMs >= out.fromMs - RESET_MS) ||
          leading.incident.endMs - START_MS >= out.untilMs);
    if (!isLeading) yield `node: why ${shortName(nodeId)} does not lead with its outage at ${out.fromMs} ms`;
  } else {
    const isMissed = played.nodeIds.some((id) => played.views.findLast((view) => view.nodeId === id)?.members);
    if (isMissed && leading?.document.isOngoing !== true)
      yield `node: why ${shortName(nodeId)} does not say that it is out`;
  }
}

function* changedPastErrors(
  size: number,
  steps: readonly Step[],
  told: readonly Told[],
  played: Played,
): Generator<string> {
  const answerOf = ({ text, document }: Told) => `${text}\n${JSON.stringify(document)}`;
  const answers = told.map(answerOf);
  for (const [index, [afterSeconds]] of steps.entries()) {
    if (index === 0 || afterSeconds < NEW_INCIDENT_SECONDS) continue;
    const earlier = play(size, steps.slice(0, index));
    const names = configuredAt(0, earlier).concat(earlier.nodeIds).map(shortName);
    if (!names.every((name) => name in earlier.journals && name in played.journals)) continue;
    for (const each of tell(earlier))
      if (!each.document.isOngoing && !answers.includes(answerOf(each)))
        yield `past: this has changed:\n${answerOf(each)}`;
  }
}
