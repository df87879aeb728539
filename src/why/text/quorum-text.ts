// Says when each node was without quorum: the worst of it for the headline, and each time in a note.
import { type Group, groupBy } from "../../groups.ts";
import { abbreviatedListText, exactDurationText, listText } from "../../text.ts";
import type { Incident } from "../incidents/incidents.ts";
import { maxOf, minOf, nodesOf, sortByStart, sumOf } from "../periods.ts";
import type { NodeId, NodeNameLookup } from "../records.ts";
import type { InquoratePeriod } from "../timeline/inquorate.ts";
import { CROSS_NODE_SKEW_MS, MOMENT_MS } from "../tolerances.ts";
import { durationSuffix, ONGOING_SUFFIX, type QuorumNote, seriesSuffix } from "./note.ts";
import { headlineOutage, MAX_NAMES_BESIDE_MISSING_DATA, namesOrCount, outageNotes } from "./outage-text.ts";
import { findSeries, groupAlikeSeries } from "./series.ts";

/** The parts of one node's loss, between which corosync did not run. */
type Loss = readonly InquoratePeriod[];

/** A headline names this many nodes, and counts the others. */
const MAX_HEADLINE_NAMES = 5;

/** Returns a text such as "node3 lost quorum for 60 s", or "" if the outage says as much. */
export function headlineLossText(incident: Incident, nameOf: NodeNameLookup): string {
  const periods = lossesInHeadline(incident).flatMap(joinParts);
  const names = (nodes: readonly NodeId[]) =>
    lacksData(incident)
      ? namesOrCount(nodes, MAX_NAMES_BESIDE_MISSING_DATA, nameOf)
      : abbreviatedListText(nodes.map(nameOf), MAX_HEADLINE_NAMES);
  const awaited = incident.impact.kind === "quorum-lost" ? incident.impact.awaited : [];
  const [first] = periods;
  if (first === undefined) {
    const waiting = nodesOf(notedPeriods(incident).filter(({ begin, end }) => begin === "start" && end === "ongoing"));
    return waiting.length > 0 && awaited.length > 0
      ? `${names(waiting)} ${verbsFor(waiting).waits} for ${names(awaited)}`
      : "";
  }
  const nodes = nodesOf(periods);
  const areAll = areAllNodes(nodes, incident);
  const who = areAll && !incident.isKept ? "All nodes" : names(nodes);
  const { is, has, was, waits } = verbsFor(nodes);
  const areLosses = periods.every(({ begin }) => begin === "loss");
  const areWaits = periods.every(({ begin }) => begin === "start");
  if (first.end === "ongoing") {
    if (!areWaits) return `${who} ${areLosses ? "lost" : `${is} without`} quorum${ONGOING_SUFFIX}`;
    const wait = awaited.length > 0 ? `, and ${waits} for ${names(awaited)}` : "";
    return `${who} ${has} had no quorum since corosync started${wait}${ONGOING_SUFFIX}`;
  }
  const subject = `${who} ${areLosses ? "lost" : `${was} without`} quorum${areAll && incident.isKept ? " in turn" : ""}`;
  const hasOneEnd = periods.every(({ end }) => end === first.end);
  const until = hasOneEnd && (first.end === "reset" || first.end === "exit") ? ` (${endText(first.end, nodes)})` : "";
  const isRepeated =
    toldLosses(incident).filter((parts) => nodesOf(parts).some((node) => nodes.includes(node))).length > nodes.length;
  return subject + lengthSuffix(periods, isRepeated) + (areWaits ? " after corosync started" : "") + until;
}

/** Without an outage before it, the longest loss alone would read as if all other nodes had kept quorum. */
export function shorterLossesClause(incident: Incident, nameOf: NodeNameLookup): string {
  const named = nodesOf(lossesInHeadline(incident).flat());
  if (named.length === 0 || headlineOutage(incident)) return "";
  const others = nodesOf(notedPeriods(incident)).filter((node) => !named.includes(node));
  return others.length > 0 ? `, and ${namesOrCount(others, MAX_HEADLINE_NAMES, nameOf)} for a shorter time` : "";
}

/** Returns a note for each time without quorum, oldest first. A loss has none if the headline says as much. */
export function quorumNotes(incident: Incident, nameOf: NodeNameLookup): readonly QuorumNote[] {
  const inHeadline = new Set(lossesInHeadline(incident).flat());
  const maxNames = lacksData(incident) ? MAX_NAMES_BESIDE_MISSING_DATA : MAX_HEADLINE_NAMES;
  const areNamed = (nodes: readonly NodeId[]) => nodes.length <= maxNames || areAllNodes(nodes, incident);
  const periods = notedPeriods(incident);
  const ofNodes = [...groupBy(periods, ({ nodes, begin, end }) => `${nodes.join()} ${begin} ${end}`).values()];
  const lossNotes = groupAlikeSeries(ofNodes.flatMap(findSeries)).map((group) => ({
    startMs: group[0][0].startMs,
    summary: lossNoteText(group, incident, nameOf),
    isInHeadline: areNamed(nodesOf(group.flat())) && group.flat().every((period) => inHeadline.has(period)),
  }));
  // The headline stands below the time of the incident, and gives neither another time nor a count.
  const isToldByHeadline =
    lossNotes.length === 1 &&
    periods.length === nodesOf(periods).length &&
    lossNotes.every((note) => note.isInHeadline && note.startMs < incident.startMs + MOMENT_MS);
  return sortByStart([...(isToldByHeadline ? [] : lossNotes), ...outageNotes(incident, nameOf)]);
}

function lacksData(incident: Incident): boolean {
  return (headlineOutage(incident)?.withoutData.length ?? 0) > 0;
}

function notedPeriods(incident: Incident): readonly InquoratePeriod[] {
  return toldLosses(incident)
    .flat()
    .filter(({ mostMs }) => mostMs >= MOMENT_MS);
}

/** Leaves out the moment without quorum that the last nodes have when the whole cluster is stopped. */
function toldLosses({ impact, losses }: Incident): readonly Loss[] {
  const isPlanned = ({ begin, isPartOfShutdown }: InquoratePeriod) =>
    impact.kind === "all-down" && begin === "loss" && isPartOfShutdown;
  return losses.map(({ parts }) => parts.filter((part) => !isPlanned(part))).filter((parts) => parts.length > 0);
}

/** The losses that go on, or else the longest ones. Those that lasted no longer than the outage add nothing to it. */
function lossesInHeadline(incident: Incident): readonly Loss[] {
  if (incident.impact.kind !== "quorum-lost") return [];
  const losses = toldLosses(incident);
  const ongoing = losses.filter((parts) => parts.at(-1)?.end === "ongoing");
  const { totalMs: outageMs = 0, nodes = [] } = headlineOutage(incident) ?? {};
  const waiting = nodesOf(ongoing.flat());
  if (waiting.length > 0) return outageMs === Infinity && nodes.every((node) => waiting.includes(node)) ? [] : ongoing;
  const lengthMs = (parts: Loss) => sumOf(parts, ({ leastMs }) => leastMs);
  const longestMs = maxOf(losses, lengthMs);
  if (outageMs > 0 && longestMs < outageMs + CROSS_NODE_SKEW_MS) return [];
  return losses.filter((parts) => lengthMs(parts) > longestMs - CROSS_NODE_SKEW_MS);
}

/** The node never had quorum between the parts of one loss, so their durations count together. */
function joinParts(parts: Loss): readonly InquoratePeriod[] {
  const [first, last] = [parts[0], parts.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [leastMs, mostMs] = [sumOf(parts, (part) => part.leastMs), sumOf(parts, (part) => part.mostMs)];
  return [{ ...first, endMs: last.endMs, end: last.end, leastMs, mostMs }];
}

/** @param group one series for each node */
function lossNoteText(group: Group<Group<InquoratePeriod>>, incident: Incident, nameOf: NodeNameLookup): string {
  const periods = group.flat();
  const nodes = nodesOf(periods);
  const [[{ begin, end }]] = group;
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
  const duration = seriesSuffix(group[0].length, lengthSuffix(periods));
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
  const isExact = periods.length === 1 && !isRepeated && exactDurationText(leastMs) === exactDurationText(mostMs);
  return durationSuffix(mostMs, isExact ? "" : "up to ");
}
