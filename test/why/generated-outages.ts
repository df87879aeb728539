// Judges what `why` says about the outages of a generated history, and whether its headlines do them justice. The
// functions named `…Errors` yield what is false or missing.
import { shortName, START_MS } from "../helpers/journals.ts";
import { durationOf, idsIn, lossStatements, OUTAGE, SHORTER_LOSSES } from "../robustness/chains/quorum-words.ts";
import type { View } from "../robustness/chains/recording.ts";
import { lengthMs, overlap, type Span, spansOf } from "../robustness/chains/views.ts";
import {
  configuredAt,
  hasGap,
  isLength,
  leadingIncident,
  ranUnseen,
  RESET_MS,
  SAME_LINE_MS,
  type TimedText,
  type Told,
  trueOutages,
} from "./generated-answers.ts";
import { DETECTION_SECONDS, faultActions, type Played } from "./simulated-cluster.ts";

/** A time in which none of the nodes that have a journal had quorum. */
interface KnownOutage extends Span {
  /** How much too early its beginning can be told. */
  readonly earlyMs: number;
  /** The configured nodes whose journal is missing, or has a gap in it. */
  readonly withoutData: readonly number[];
  readonly withData: readonly number[];
}

/** The manual allows fencing this long to decide a split of a two_node pair. */
const FENCING_MS = 50_000;
/** A node that leaves this shortly before an outage is a part of its beginning. */
const QUORUM_LAG_MS = 3_000;

/** Whether an outage of the nodes that have a journal began at this time. */
export function beginsOutage(atMs: number, played: Played): boolean {
  return knownOutages(played).some((outage) => beginsAt(outage, atMs));
}

export function* outageErrors(told: readonly Told[], played: Played): Generator<string> {
  const outages = knownOutages(played);
  const firstMs = ({ document }: Told) => Math.min(document.startMs, document.faults[0]?.startMs ?? 0) - START_MS;
  // An incident can have a further outage after the next incident has begun. One of its lines then has the time.
  const ownerOf = (outage: KnownOutage) =>
    told.find(({ lines }) => lines.some(({ atMs, words }) => words.match(OUTAGE) && beginsAt(outage, atMs))) ??
    told.findLast((each) => each.document.outageMs !== 0 && firstMs(each) <= outage.fromMs);
  for (const each of told) {
    const own = outages.filter((outage) => ownerOf(outage) === each);
    if (own.some((outage) => ranUnseen(outage, played))) continue;
    yield* figureErrors(each, own, played);
    for (const line of each.lines) yield* lineErrors(line, own, played);
  }
  const evident = outages.filter((outage) => isEvident(outage, played));
  for (const outage of evident) {
    const { headline, lines = [] } = ownerOf(outage) ?? {};
    if (!lines.some(({ atMs, words }) => toldSeries(words, atMs, outages).includes(outage)))
      yield `outage: no line has the outage at ${outage.fromMs} ms`;
    if (headline?.words.search(OUTAGE) !== 0 && !headline?.words.startsWith("All nodes are down"))
      yield `outage: "${headline?.words}" does not begin with the outage at ${outage.fromMs} ms`;
  }
  const last = evident.at(-1);
  if (last) yield* leadErrors(last, ownerOf(last), told, played);
}

/** No headline makes an incident look smaller than its lines do. */
export function* headlineErrors({ headline, lines, document }: Told, played: Played): Generator<string> {
  const { words } = headline;
  if (["split-brain", "all-down", "quorum-moved"].includes(document.impact)) return;
  const all = configuredAt(headline.atMs, played);
  const losses = lines.flatMap((line) => lossStatements(line.words, all));
  const hasOutageLine = lines.some((line) => line.words.match(OUTAGE));
  if (/^(Quorum was kept|No node recorded)/.test(words) && (hasOutageLine || losses.length > 0))
    yield `headline: "${words}" denies its lines`;

  const [outage] = words.matchAll(OUTAGE);
  const said = lossStatements(words, all);
  const longestMs = Math.max(
    0,
    ...[...said, ...(outage ? [durationOf(outage)] : [])].map((each) => each.lengthMs ?? 0),
  );
  for (const { words: line, lengthMs: ms = 0, qualifier } of losses) {
    // The line of a loss that ends in a reset gives its upper limit.
    if (ms > longestMs + SAME_LINE_MS + (qualifier === "up to " ? RESET_MS : 0))
      yield `headline: "${words}" is shorter than "${line}"`;
  }
  const shorter = [...words.matchAll(SHORTER_LOSSES)].map(({ groups }) => groups?.["who"] ?? "");
  if (outage || said.some(({ isAbbreviated }) => isAbbreviated) || shorter.some((who) => who.endsWith("nodes"))) return;
  const named = [...said.flatMap(({ nodeIds }) => nodeIds), ...shorter.flatMap(idsIn)];
  for (const id of new Set(losses.flatMap(({ nodeIds }) => nodeIds)))
    if (!named.includes(id)) yield `headline: "${words}" leaves out the loss of node ${id}`;
}

function knownOutages(played: Played): readonly KnownOutage[] {
  const { views, gaps, journals, done } = played;
  const isRead = (id: number) => shortName(id) in journals;
  const isInGap = (id: number, atMs: number) =>
    gaps.some(({ nodeId, fromMs, untilMs }) => nodeId === id && fromMs <= atMs && atMs < untilMs);
  const atEdges = gaps.flatMap(({ nodeId, fromMs, untilMs }) =>
    [fromMs, untilMs].map((atMs): View => ({ ...viewAt(nodeId, atMs, played), nodeId, atMs })),
  );
  const recorded = [...views, ...atEdges]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((view) => (isRead(view.nodeId) && !isInGap(view.nodeId, view.atMs) ? view : { ...view, quorate: false }));
  return trueOutages({ views: recorded }).map(({ fromMs, untilMs }) => {
    const wasReset = done.some(({ action, atMs }) => action === "reset" && atMs <= fromMs && fromMs - atMs < RESET_MS);
    const earlyMs = wasReset ? RESET_MS : 0;
    const hasData = (id: number) =>
      isRead(id) && !gaps.some((gap) => gap.nodeId === id && overlap(gap, { fromMs, untilMs }, -1));
    const all = configuredAt(fromMs, played);
    return { fromMs, untilMs, earlyMs, withData: all.filter(hasData), withoutData: all.filter((id) => !hasData(id)) };
  });
}

function viewAt(id: number, atMs: number, { views }: Played): View | undefined {
  return views.findLast((view) => view.nodeId === id && view.atMs <= atMs);
}

function beginsAt({ fromMs, earlyMs }: KnownOutage, atMs: number): boolean {
  return atMs <= fromMs && atMs >= fromMs - earlyMs;
}

/** Whether a node with a journal had quorum until the outage, and those without data were out already or too few. */
function isEvident(outage: KnownOutage, played: Played): boolean {
  const { fromMs, earlyMs } = outage;
  // These journals lack the uptime, so after a late start of the exporter they do not show when the host had booted.
  const isBootUndated = (id: number) =>
    played.gaps.some(
      ({ nodeId, lateStart, untilMs }) =>
        nodeId === id && lateStart && overlap({ fromMs: lateStart.sinceMs, untilMs }, outage),
    );
  const withData = outage.withData.filter((id) => !isBootUndated(id));
  const withoutData = [...outage.withoutData, ...outage.withData.filter(isBootUndated)];
  const witness = withData.find((id) => viewAt(id, fromMs - 1, played)?.quorate === true);
  const outMs = fromMs - earlyMs - (played.isTwoNode ? FENCING_MS : QUORUM_LAG_MS) - 1;
  if (witness === undefined) return false;
  const wasOut = (id: number) =>
    spansOf(played, witness, ({ members }) => members?.includes(id) !== true).some(
      (span) =>
        span.fromMs < outMs &&
        span.untilMs > fromMs &&
        viewAt(witness, outMs, played)?.members &&
        !hasGap(witness, { fromMs: outMs, untilMs: fromMs }, played),
    );
  const votes = withoutData.filter((id) => !wasOut(id)).length;
  const size = withData.length + withoutData.length;
  return played.isTwoNode ? votes === 0 : 2 * votes <= size;
}

/** The outages that a line stands for, judging by its time and its count. */
function toldSeries(words: string, atMs: number, outages: readonly KnownOutage[]): readonly KnownOutage[] {
  const [said] = words.matchAll(OUTAGE);
  const first = outages.find((outage) => beginsAt(outage, atMs));
  if (!said || !first) return [];
  const alike = outages.filter((each) => each.fromMs >= first.fromMs && each.withData.join() === first.withData.join());
  return alike.slice(0, Number(said.groups?.["times"] ?? 1));
}

/** Judges `outageMs`, and the outage in the headline. */
function* figureErrors(
  { document, headline, lines }: Told,
  own: readonly KnownOutage[],
  played: Played,
): Generator<string> {
  const { outageMs } = document;
  const sumMs = (outages: readonly Span[]) => outages.reduce((sum, outage) => sum + lengthMs(outage), 0);
  const real = trueOutages(played).filter((span) => own.some((outage) => overlap(outage, span, -1)));
  const marginMs = own.reduce((sum, { earlyMs }) => sum + earlyMs, 0);
  const areAllRead = (atMs: number) => configuredAt(atMs, played).every((id) => shortName(id) in played.journals);
  const isShown =
    [headline, ...lines].every(({ atMs }) => areAllRead(atMs)) && areAllRead(Infinity) && played.gaps.length === 0;
  if (outageMs === null ? isShown && sumMs(real) < Infinity : Math.abs(outageMs - sumMs(real)) > marginMs)
    yield `outage: outageMs is ${outageMs}, and the truth is ${sumMs(real)}`;
  if (!own.every(({ fromMs }) => areAllRead(fromMs)) && outageMs !== null)
    yield "outage: a node that did not answer counts as being without quorum";

  const [said] = headline.words.matchAll(OUTAGE);
  if (said === undefined) return;
  const { who, withoutData } = said.groups ?? {};
  const shown = own
    .filter(({ fromMs }) => !played.gaps.some((gap) => gap.fromMs === fromMs))
    .filter(({ withData }) => withData.length > 0 || durationOf(said).qualifier === "at least ");
  if (!isLength(said, sumMs(who === undefined ? real : shown), marginMs)) yield `outage: "${said[0]}" is not true`;
  if (who !== undefined && withoutData === undefined) yield `outage: "${said[0]}" does not name the other nodes`;
  if (real.length === 0 && !own.some((outage) => mayHaveBeenOut(outage, played)))
    yield `outage: "${said[0]}" leads, although the cluster worked`;
}

/** If a node without data has left the others before, their journals cannot show that it got quorum without them. */
function mayHaveBeenOut({ fromMs, withData, withoutData }: KnownOutage, played: Played): boolean {
  const beforeMs = fromMs - (played.isTwoNode ? FENCING_MS : 0);
  return withData.some((id) =>
    withoutData.some((peer) => viewAt(id, beforeMs, played)?.members?.includes(peer) === false),
  );
}

function* lineErrors({ atMs, words }: TimedText, own: readonly KnownOutage[], played: Played): Generator<string> {
  const [said] = words.matchAll(OUTAGE);
  if (said === undefined) return;
  const series = toldSeries(words, atMs, own);
  const [first, last] = [series[0], series.at(-1)];
  const marginMs = Math.max(...series.map(({ earlyMs }) => earlyMs));
  if (!first || !last || !isLength(said, Math.max(...series.map(lengthMs)), marginMs)) {
    yield `outage: "${words}" is not true at its time`;
    return;
  }
  const { who, withoutData = "" } = said.groups ?? {};
  const all = configuredAt(first.fromMs, played);
  const named = who === undefined ? all : idsIn(who);
  if ([...named, ...idsIn(withoutData)].toSorted((a, b) => a - b).join() !== all.join())
    yield `outage: "${words}" does not name each node once`;
  const { lengthMs: saidMs = 0, qualifier, roundingMs } = durationOf(said);
  const span = { fromMs: first.fromMs, untilMs: Math.min(first.untilMs, atMs + saidMs - roundingMs) };
  for (const id of named) {
    const hadQuorum = spansOf(played, id, ({ quorate }) => quorate === true).some((each) => overlap(each, span, -1));
    if (hadQuorum || !(shortName(id) in played.journals)) yield `outage: nothing shows "${words}" of node ${id}`;
  }
  for (const id of idsIn(withoutData))
    if (!played.gaps.some(({ nodeId }) => nodeId === id) && shortName(id) in played.journals)
      yield `outage: "${words}" ignores the journal of node ${id}`;
  if (last.untilMs === Infinity || qualifier === "at least ") return;
  const end = new Date(START_MS + last.untilMs).toISOString().slice(11, 19);
  if (!words.endsWith(`${end}.`)) yield `outage: "${words}" does not give its end, ${end}`;
}

/**
 * If nothing has failed since, `why` leads with the incident that took the cluster down. So does `why NODE` for a node
 * that was lost in it.
 */
function* leadErrors(
  outage: KnownOutage,
  owner: Told | undefined,
  told: readonly Told[],
  played: Played,
): Generator<string> {
  const { fromMs, untilMs } = outage;
  const disturbing: readonly string[] = [...faultActions, "reload", "add", "delete journal"];
  if (played.done.some(({ action, atMs }) => disturbing.includes(action) && atMs >= untilMs)) return;
  const isAnyoneWaiting = played.losses.some(
    (loss) => loss.lengthMs === Infinity || (loss.fromMs >= untilMs && loss.lengthMs > 0),
  );
  if (isAnyoneWaiting && untilMs < Infinity) return;
  if (leadingIncident(told, [], played) !== owner) yield `lead: why does not lead with the outage at ${fromMs} ms`;
  for (const id of played.nodeIds) {
    const out = spansOf(played, id, ({ quorate }) => quorate !== true).findLast((span) => lengthMs(span) > 0);
    const isLostInIt = out !== undefined && out.fromMs <= fromMs && out.fromMs >= fromMs - DETECTION_SECONDS * 1000;
    const wasApart = (viewAt(id, fromMs - RESET_MS, played)?.members ?? []).length < 2;
    if (
      isLostInIt &&
      !wasApart &&
      !hasGap(id, { fromMs, untilMs: fromMs }, played) &&
      leadingIncident(told, [id], played) !== owner
    )
      yield `lead: why ${shortName(id)} does not lead with the outage at ${fromMs} ms`;
  }
}
