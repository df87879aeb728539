// Says which nodes were without quorum, and for how long: briefly for the headline, and in full if that is not enough.
import { type Group, groupBy } from "../../groups.ts";
import { abbreviatedListText, durationText, listText } from "../../text.ts";
import { SAME_QUORUM_LOSS_WINDOW_MS } from "../incidents/impact.ts";
import type { Incident } from "../incidents/incidents.ts";
import type { InquoratePeriod } from "../incidents/inquorate.ts";
import { earliestStartMs, groupByTime, maxOf, minOf, nodesOf, sortByStart } from "../periods.ts";
import type { NodeId, NodeNameLookup } from "../records.ts";

/** A sentence about nodes that were without quorum. It has no full stop. */
export interface QuorumNote {
  readonly startMs: number;
  readonly summary: string;
}

export const ONGOING_SUFFIX = " (still going on)";
/** A headline names this many nodes, and counts the others. */
const MAX_HEADLINE_NAMES = 5;

/** Returns a text such as "node3 lost quorum for 60 s", or "" if the headline has no room for the incident's losses. */
export function headlineLossText(incident: Incident, nameOf: NodeNameLookup): string {
  const periods = periodsInHeadline(incident);
  const [first] = periods;
  if (first === undefined) return "";
  const names = (nodes: readonly NodeId[]) => abbreviatedListText(nodes.map(nameOf), MAX_HEADLINE_NAMES);
  const nodes = nodesOf(periods);
  const areAll = areAllNodes(nodes, incident);
  const lost = `${areAll && !incident.isKept ? "All nodes" : names(nodes)} lost quorum`;
  const subject = areAll && incident.isKept ? `${lost} in turn` : lost;
  const still = nodesOf(periods.filter(({ end }) => end === "ongoing"));
  if (still.length === nodes.length) return subject + ONGOING_SUFFIX;
  if (still.length > 0) return `${subject} (still going on for ${names(still)})`;
  const isRepeated = incident.faults.some(({ times }) => times > 1);
  const hasOneEnd = incident.impact.kind === "quorum-lost" && periods.every(({ end }) => end === first.end);
  const until = hasOneEnd && (first.end === "reset" || first.end === "exit") ? ` (${endText(first.end, nodes)})` : "";
  return subject + lengthSuffix(periods, isRepeated) + until;
}

/** Returns a note for each set of nodes that fared alike, oldest first, or none if the headline says as much. */
export function quorumNotes(incident: Incident, nameOf: NodeNameLookup): readonly QuorumNote[] {
  const periods = [...incident.earlierInquorate, ...reportedPeriods(incident)];
  const groups = groupAlikePeriods(periods);
  const nodes = nodesOf(periods);
  const areNamed = nodes.length <= MAX_HEADLINE_NAMES || areAllNodes(nodes, incident);
  if (groups.length === 1 && areNamed && periodsInHeadline(incident).length === periods.length) return [];
  return sortByStart(
    groups.map((group) => ({ startMs: earliestStartMs(group), summary: noteText(group, incident, nameOf) })),
  );
}

function reportedPeriods({ impact, inquorate }: Incident): readonly InquoratePeriod[] {
  return inquorate.filter(({ isPartOfShutdown }) => impact.kind !== "all-down" || !isPartOfShutdown);
}

function periodsInHeadline(incident: Incident): readonly InquoratePeriod[] {
  const { impact } = incident;
  const periods = reportedPeriods(incident);
  if (impact.kind === "all-down") return periods.filter(({ startMs }) => startMs <= impact.startMs);
  return impact.kind === "quorum-lost" ? periods : [];
}

/**
 * Groups the periods that ended in the same way, began at about the same time, and lasted about as long. A flapping
 * network can cause hundreds, so the periods of one node that began and ended in the same way stay together.
 */
function groupAlikePeriods(periods: readonly InquoratePeriod[]): readonly (readonly InquoratePeriod[])[] {
  const lengthMs = (own: Group<InquoratePeriod>) => (own[0].end === "ongoing" ? 0 : maxOf(own, (each) => each.leastMs));
  return [...groupBy(periods, ({ isAfterStart, end }) => `${isAfterStart} ${end}`).values()]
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
  const { isAfterStart = false, end = "unknown" } = periods[0] ?? {};
  const others = incident.configured.filter((node) => !nodes.includes(node));
  const isMost = nodes.length > Math.max(MAX_HEADLINE_NAMES, others.length);
  const some = isMost ? `All nodes except ${listText(others.map(nameOf))}` : listText(nodes.map(nameOf));
  const who = areAllNodes(nodes, incident) ? "All nodes" : some;
  const [has, was] = nodes.length > 1 ? ["have", "were"] : ["has", "was"];
  if (end === "ongoing")
    return `${who} ${isAfterStart ? `${has} been without quorum since corosync started again` : "lost quorum"}${ONGOING_SUFFIX}`;
  const length = lengthSuffix(periods);
  const duration = length !== "" && periods.length > nodes.length ? `${length} at a time` : length;
  const what = isAfterStart
    ? `${was} without quorum${duration} after corosync started again`
    : `lost quorum${duration}`;
  return `${who} ${what}, ${endText(end, nodes)}`;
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
