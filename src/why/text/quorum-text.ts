// Says which nodes were without quorum, and for how long: briefly for the headline, and in full if that is not enough.
import { type Group, groupBy } from "../../groups.ts";
import { abbreviatedListText, durationText, listText } from "../../text.ts";
import { SAME_QUORUM_LOSS_WINDOW_MS } from "../incidents/impact.ts";
import type { Incident } from "../incidents/incidents.ts";
import { earliestStartMs, groupByTime, maxOf, minOf, nodesOf, sortByStart, sumOf } from "../periods.ts";
import type { NodeId, NodeNameLookup } from "../records.ts";
import type { InquoratePeriod } from "../timeline/inquorate.ts";

/** A sentence about nodes that were without quorum. It has no full stop. */
export interface QuorumNote {
  readonly startMs: number;
  readonly summary: string;
  /** Whether the note only adds details to a duration that the headline gives. */
  readonly isInHeadline: boolean;
}

export const ONGOING_SUFFIX = " (still going on)";
/** A headline names this many nodes, and counts the others. */
const MAX_HEADLINE_NAMES = 5;
/** A shorter time without quorum is a step in a change of members, and not worth a sentence of its own. */
const MIN_NOTE_MS = 1_000;

/** Returns a text such as "node3 lost quorum for 60 s", or "" if the headline has no room for the incident's losses. */
export function headlineLossText(incident: Incident, nameOf: NodeNameLookup): string {
  const periods = lossesInHeadline(incident).flatMap(joinParts);
  const [first] = periods;
  if (first === undefined) return "";
  const names = (nodes: readonly NodeId[]) => abbreviatedListText(nodes.map(nameOf), MAX_HEADLINE_NAMES);
  const nodes = nodesOf(periods);
  const areAll = areAllNodes(nodes, incident);
  const who = areAll && !incident.isKept ? "All nodes" : names(nodes);
  const { is, has, was, waits } = verbsFor(nodes);
  const areLosses = periods.every(({ begin }) => begin === "loss");
  const areWaits = periods.every(({ begin }) => begin === "start");
  const subject = `${who} ${areLosses ? "lost" : `${was} without`} quorum${areAll && incident.isKept ? " in turn" : ""}`;
  const still = nodesOf(periods.filter(({ end }) => end === "ongoing"));
  if (still.length === nodes.length && areWaits) {
    const awaited = incident.impact.kind === "quorum-lost" ? incident.impact.awaited : [];
    const wait = awaited.length > 0 ? `, and ${waits} for ${names(awaited)}` : "";
    return `${who} ${has} had no quorum since corosync started${wait}${ONGOING_SUFFIX}`;
  }
  if (still.length === nodes.length) return (areLosses ? subject : `${who} ${is} without quorum`) + ONGOING_SUFFIX;
  if (still.length > 0) return `${subject} (still going on for ${names(still)})`;
  const isRepeated = incident.faults.some(({ times }) => times > 1);
  const hasOneEnd = incident.impact.kind === "quorum-lost" && periods.every(({ end }) => end === first.end);
  const until = hasOneEnd && (first.end === "reset" || first.end === "exit") ? ` (${endText(first.end, nodes)})` : "";
  return subject + lengthSuffix(periods, isRepeated) + (areWaits ? " after corosync started" : "") + until;
}

/** Returns a note for each set of nodes that fared alike, oldest first, or none if the headline says as much. */
export function quorumNotes(incident: Incident, nameOf: NodeNameLookup): readonly QuorumNote[] {
  const periods = [...incident.earlierInquorate, ...reportedLosses(incident).flat()];
  const groups = groupAlikePeriods(periods);
  const nodes = nodesOf(periods);
  const areNamed = nodes.length <= MAX_HEADLINE_NAMES || areAllNodes(nodes, incident);
  const inHeadline = lossesInHeadline(incident);
  if (groups.length === 1 && areNamed && inHeadline.flat().length === periods.length) return [];
  // While a loss goes on, the headline says only that, and gives no duration for those that are over.
  const ongoing = inHeadline.filter((parts) => parts.at(-1)?.end === "ongoing");
  const told = new Set(areNamed ? (ongoing.length > 0 ? ongoing : inHeadline).flat() : []);
  return sortByStart(
    groups
      .filter((group) => group.some(({ mostMs }) => mostMs >= MIN_NOTE_MS))
      .map((group) => ({
        startMs: earliestStartMs(group),
        summary: noteText(group, incident, nameOf),
        isInHeadline: group.every((period) => told.has(period)),
      })),
  );
}

/** Returns the parts of each loss. */
function reportedLosses({ impact, losses }: Incident): readonly (readonly InquoratePeriod[])[] {
  const isPlanned = ({ begin, isPartOfShutdown }: InquoratePeriod) =>
    impact.kind === "all-down" && begin === "loss" && isPartOfShutdown;
  return losses.map(({ parts }) => parts.filter((part) => !isPlanned(part)));
}

function lossesInHeadline(incident: Incident): readonly (readonly InquoratePeriod[])[] {
  const { impact } = incident;
  const losses = reportedLosses(incident);
  if (impact.kind === "all-down")
    return losses.map((parts) => parts.filter(({ startMs }) => startMs <= impact.startMs));
  return impact.kind === "quorum-lost" ? losses : [];
}

/** The node never had quorum between the parts of one loss, so their durations count together. */
function joinParts(parts: readonly InquoratePeriod[]): readonly InquoratePeriod[] {
  const [first, last] = [parts[0], parts.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [leastMs, mostMs] = [sumOf(parts, (part) => part.leastMs), sumOf(parts, (part) => part.mostMs)];
  return [{ ...first, endMs: last.endMs, end: last.end, leastMs, mostMs }];
}

/**
 * Groups the periods that ended in the same way, began at about the same time, and lasted about as long. A flapping
 * network can cause hundreds, so the periods of one node that began and ended in the same way stay together.
 */
function groupAlikePeriods(periods: readonly InquoratePeriod[]): readonly (readonly InquoratePeriod[])[] {
  const lengthMs = (own: Group<InquoratePeriod>) => (own[0].end === "ongoing" ? 0 : maxOf(own, (each) => each.leastMs));
  return [...groupBy(periods, ({ begin, end }) => `${begin} ${end}`).values()]
    .map((alike) => [...groupBy(alike, ({ nodes }) => nodes[0]).values()])
    .flatMap((byNode) => groupNearValues(byNode, earliestStartMs, () => SAME_QUORUM_LOSS_WINDOW_MS))
    .flatMap((byNode) => groupNearValues(byNode, lengthMs, (ms) => Math.max(SAME_QUORUM_LOSS_WINDOW_MS, ms / 2)))
    .map((byNode) => byNode.flat());
}

function groupNearValues<Item>(
  items: readonly Item[],
  valueOf: (item: Item) => number,
  gapAt: (value: number) => number,
): readonly (readonly Item[])[] {
  const values = items.map((item) => ({ item, startMs: valueOf(item) }));
  return groupByTime(values, gapAt).map((group) => group.map(({ item }) => item));
}

function noteText(periods: readonly InquoratePeriod[], incident: Incident, nameOf: NodeNameLookup): string {
  const nodes = nodesOf(periods);
  const { begin = "unknown", end = "unknown" } = periods[0] ?? {};
  const others = incident.configured.filter((node) => !nodes.includes(node));
  const isMost = nodes.length > Math.max(MAX_HEADLINE_NAMES, others.length);
  const some = isMost ? `All nodes except ${listText(others.map(nameOf))}` : listText(nodes.map(nameOf));
  const who = areAllNodes(nodes, incident) ? "All nodes" : some;
  const { is, has, was } = verbsFor(nodes);
  if (end === "ongoing") {
    const what = {
      loss: "lost quorum",
      start: `${has} been without quorum since corosync started again`,
      unknown: `${is} without quorum`,
    };
    return `${who} ${what[begin]}${ONGOING_SUFFIX}`;
  }
  const length = lengthSuffix(periods);
  const duration = length !== "" && periods.length > nodes.length ? `${length} at a time` : length;
  const what = {
    loss: `lost quorum${duration}`,
    start: `${was} without quorum${duration} after corosync started again`,
    unknown: `${was} without quorum${duration}`,
  };
  return `${who} ${what[begin]}, ${endText(end, nodes)}`;
}

function verbsFor(nodes: readonly NodeId[]): Readonly<Record<"is" | "has" | "was" | "waits", string>> {
  if (nodes.length > 1) return { is: "are", has: "have", was: "were", waits: "wait" };
  return { is: "is", has: "has", was: "was", waits: "waits" };
}

function endText(end: Exclude<InquoratePeriod["end"], "ongoing">, nodes: readonly NodeId[]): string {
  switch (end) {
    case "regained":
      return "and then regained it";
    case "exit":
      return "until corosync stopped there";
    case "reset":
      return `until ${nodes.length > 1 ? "they" : "it"} went down`;
    case "unknown":
      return "and no end is recorded";
  }
}

function areAllNodes(nodes: readonly NodeId[], { configured }: Incident): boolean {
  return nodes.length > 1 && configured.every((node) => nodes.includes(node));
}

function lengthSuffix(periods: readonly InquoratePeriod[], isRepeated = false): string {
  const leastMs = minOf(periods, (period) => period.leastMs);
  const mostMs = maxOf(periods, (period) => period.mostMs);
  if (mostMs === Infinity) return durationSuffix(leastMs, "at least ");
  const isExact = periods.length === 1 && !isRepeated && durationText(leastMs) === durationText(mostMs);
  return durationSuffix(mostMs, isExact ? "" : "up to ");
}

export function durationSuffix(ms: number, qualifier = ""): string {
  // A duration of zero is not a real measurement, so omit it. Events that the exporter read from corosync together get
  // the same timestamp, however far apart they happened.
  if (ms < 1) return "";
  return ms === Infinity ? ONGOING_SUFFIX : ` for ${qualifier}${durationText(ms)}`;
}
