// Judges each figure, time and claim that `why` gives about a generated incident against what was injected. The
// functions named `…Errors` yield what is false or missing.
import { shortName, START_MS } from "../helpers/journals.ts";
import { BLOCK, lossStatements, OUTAGE, quorumWordErrors, SPLIT_BRAIN } from "../robustness/chains/quorum-words.ts";
import { lengthMs, overlap, type Span, spansOf, spansWhere } from "../robustness/chains/views.ts";
import {
  configuredAt,
  hasGap,
  isLength,
  leadingIncident,
  ranUnseen,
  RESET_MS,
  SAME_LINE_MS,
  tell,
  type TimedText,
  type Told,
  trueOutages,
} from "./generated-answers.ts";
import { beginsOutage, headlineErrors, outageErrors } from "./generated-outages.ts";
import {
  DETECTION_SECONDS,
  play,
  type Played,
  recordsOf,
  reportOf,
  type Step,
  type TimedLoss,
} from "./simulated-cluster.ts";

/** A step that follows sooner than this can be a part of the incident before it. */
const NEW_INCIDENT_SECONDS = 90;
/** `why` explains one incident, and lists ten others. */
const LISTED_INCIDENTS = 11;

export function generatedErrors(size: number, steps: readonly Step[], isTwoNode = false): readonly string[] {
  const played = play(size, steps, isTwoNode);
  const told = tell(played);
  // The list of other incidents is judged as one text, in which "all nodes" has to mean the same throughout.
  const hasSameNodes = played.done.every(({ action }) => action !== "add" && action !== "remove");
  const areAllListed = told.length <= LISTED_INCIDENTS;
  return [
    ...(hasSameNodes && areAllListed
      ? quorumWordErrors(reportOf(recordsOf(played)), played.losses, played.nodeIds, 0)
      : []),
    ...told.flatMap((each) => [...timeErrors(each, played), ...lossErrors(each, played), ...claimErrors(each, played)]),
    ...untoldErrors(told, played),
    ...told.flatMap((each) => [...headlineErrors(each, played)]),
    ...outageErrors(told, played),
    ...played.nodeIds.flatMap((nodeId) => [...nodeQueryErrors(nodeId, told, played)]),
    ...changedPastErrors(size, steps, told, played),
  ];
}

function* timeErrors({ headline, lines, document }: Told, played: Played): Generator<string> {
  const times = lines.map(({ atMs }) => atMs);
  if (times.some((atMs, index) => atMs < (times[index - 1] ?? 0))) yield "time: the lines are not in order";
  const wasDone = (atMs: number) =>
    played.done.some((step) => atMs >= step.atMs - RESET_MS && atMs <= step.atMs + DETECTION_SECONDS * 1000);
  for (const { atMs, words } of lines) if (!wasDone(atMs)) yield `time: nothing happened at the time of "${words}"`;

  const { atMs } = headline;
  const isOutage = beginsOutage(atMs, played);
  const isLoss = played.losses.some(({ fromMs }) => fromMs === atMs);
  const isFirstFault = atMs === Math.floor(((document.faults[0]?.startMs ?? 0) - START_MS) / 1000) * 1000;
  const isAboutQuorum = document.quorumLost.length > 0 || headline.words.match(OUTAGE) !== null;
  if (document.impact === "split-brain" && isFirstFault) return;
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
  if (/all nodes were down/i.test(words) && !allDown.some((span) => overlap(span, whole)) && !ranUnseen(whole, played))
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
    // A journal that begins during a split brain has only the rest of it.
    const recorded = splitBrains(played).flatMap((span) => [
      span,
      ...played.gaps
        .filter((gap) => gap.fromMs === 0 && overlap(gap, span))
        .map(({ untilMs }) => ({ ...span, fromMs: untilMs })),
    ]);
    if (!recorded.some((span) => overlap(span, whole) && isLength(split, lengthMs(span), marginMs)))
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
    if (hasGap(nodeId, { fromMs: atMs, untilMs: atMs }, played)) continue;
    if (!lines.some((line) => line.atMs === atMs && line.words.includes("by lowering expected votes")))
      yield `untold: the forcing at ${atMs} ms`;
  }
}

/** `why NODE` leads with the latest time in which that node was down or without quorum. */
function* nodeQueryErrors(nodeId: number, told: readonly Told[], played: Played): Generator<string> {
  const out = spansOf(played, nodeId, ({ quorate }) => quorate !== true).findLast((span) => lengthMs(span) > 0);
  if (out === undefined || hasGap(nodeId, out, played)) return;
  // With two_node, a node that is cut off keeps quorum, and is out all the same.
  if (played.isTwoNode && played.done.some(({ action, atMs }) => action === "cut" && atMs > out.fromMs)) return;
  const leading = leadingIncident(told, [nodeId], played);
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
    const isMissed = played.nodeIds.some(
      (id) =>
        shortName(id) in played.journals &&
        played.views.findLast((view) => view.nodeId === id)?.members?.includes(nodeId) === false,
    );
    if (isMissed && out.untilMs === Infinity && leading?.document.isOngoing !== true)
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
  if (played.done.some(({ action }) => action === "delete journal")) return;
  for (const [index, [afterSeconds]] of steps.entries()) {
    if (index === 0 || afterSeconds < NEW_INCIDENT_SECONDS) continue;
    const earlier = play(size, steps.slice(0, index), played.isTwoNode);
    const names = configuredAt(0, earlier).concat(earlier.nodeIds).map(shortName);
    if (!names.every((name) => name in earlier.journals && name in played.journals)) continue;
    for (const each of tell(earlier))
      if (!each.document.isOngoing && !answers.includes(answerOf(each)))
        yield `past: this has changed:\n${answerOf(each)}`;
  }
}
