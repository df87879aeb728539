// What `why` says about a generated history, taken apart as a reader would, and what both of its judges need for that.
import type { IncidentDocument } from "../../src/api/incidents.ts";
import { findIncidents, type Incident } from "../../src/why/incidents/incidents.ts";
import { mainIncident, selectIncidents } from "../../src/why/incidents/selection.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { shortName, START_MS } from "../helpers/journals.ts";
import { durationOf } from "../robustness/chains/quorum-words.ts";
import { lengthMs, overlap, type Span, spansOf, spansWhere } from "../robustness/chains/views.ts";
import { type Played, recordsOf, reportOf, SAVE_INTERVAL_SECONDS, type TimedGap } from "./simulated-cluster.ts";

/** An incident as its reader sees it. Times count from `START_MS`. */
export interface Told {
  readonly incident: Incident;
  readonly document: IncidentDocument;
  readonly text: string;
  readonly headline: TimedText;
  readonly lines: readonly TimedText[];
}

export interface TimedText {
  readonly atMs: number;
  readonly words: string;
}

/** A reset is dated by the last save of the journal. */
export const RESET_MS = SAVE_INTERVAL_SECONDS * 1000;
/** Nodes share a line if their times differ by less than this. */
export const SAME_LINE_MS = 8_000;

export function tell(played: Played): readonly Told[] {
  const cluster = recordsOf(played);
  return findIncidents(cluster).map((incident) => {
    const text = reportOf(cluster, [incident]);
    const [date = "", ...rest] = text.split("\n");
    const timeOf = (time: string) => Date.parse(`${time.length > 8 ? time : date.slice(0, 11) + time}Z`) - START_MS;
    const [headline = "", ...paragraphs] = rest.join("\n").split(/\n {2}(?=\d+[:-]|Check|Note)/);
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

/** The incident that `why` explains in full, if it is asked about these nodes. */
export function leadingIncident(told: readonly Told[], nodes: readonly number[], played: Played): Told | undefined {
  const question = { sinceMs: 0, nodes };
  const incidents = told.map(({ incident }) => incident);
  const main = mainIncident(selectIncidents(incidents, question, played.nodeIds, shortName), question);
  return told.find(({ incident }) => incident === main);
}

export function trueOutages(played: Pick<Played, "views">): readonly Span[] {
  return spansWhere(played, (views) => views.every(({ quorate }) => quorate !== true)).filter(
    (span) => lengthMs(span) > 0,
  );
}

export function configuredAt(atMs: number, { views, done }: Played): readonly number[] {
  const seen = views.filter((view) => view.atMs <= atMs).map(({ nodeId }) => nodeId);
  const removals = done.filter((step) => step.action === "remove" && step.atMs <= atMs);
  const removed = removals.filter((step, index) => removals[index + 1]?.atMs !== step.atMs);
  return [...new Set(seen)].filter((id) => !removed.some(({ nodeId }) => nodeId === id));
}

/** Whether a duration, as one of the patterns of quorum-words.ts has matched it, is right. */
export function isLength(match: RegExpMatchArray, trueMs: number, marginMs: number): boolean {
  const { lengthMs: saidMs, qualifier, roundingMs } = durationOf(match);
  if (saidMs === undefined) return true;
  if (saidMs === Infinity) return trueMs === Infinity;
  const excessMs = saidMs - trueMs;
  return (qualifier === "at least " ? excessMs : Math.abs(excessMs)) <= marginMs + roundingMs;
}

/** Whether the journal of a node lacks some of this time, although its host ran. */
export function hasGap(id: number, span: Span, { gaps }: Played): boolean {
  return gaps.some((gap) => gap.nodeId === id && overlap(gap, span));
}

/**
 * Whether corosync ran on a node at this time without leaving any trace. No running exporter saw it join, and its own
 * started late, and found no quorum, or one that it may have got by a later start or join. That looks like a host that has taken long to boot.
 */
export function ranUnseen(span: Span, played: Played): boolean {
  const { gaps, views, journals } = played;
  const isWitness = (id: number, atMs: number) =>
    shortName(id) in journals && !hasGap(id, { fromMs: atMs, untilMs: atMs }, played);
  const wasSeen = (gap: TimedGap) =>
    views.some(
      ({ nodeId, atMs, members }) => members?.includes(gap.nodeId) && atMs === gap.fromMs && isWitness(nodeId, atMs),
    );
  const hasEnded = (gap: TimedGap) =>
    spansOf(played, gap.nodeId, ({ quorate }) => quorate === undefined).some((down) => overlap(down, gap, -1));
  const wasMetLater = (gap: TimedGap) =>
    views.some(
      ({ nodeId, atMs, members }) =>
        members?.includes(gap.nodeId) && atMs > gap.fromMs && atMs < gap.untilMs && isWitness(nodeId, atMs),
    );
  return gaps.some(
    (gap) =>
      gap.lateStart &&
      (!gap.lateStart.hasQuorum || hasEnded(gap) || wasMetLater(gap)) &&
      overlap(gap, span) &&
      !wasSeen(gap),
  );
}
