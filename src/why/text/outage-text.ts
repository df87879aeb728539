// Says from when to when the cluster was down, and names the nodes of which no journal shows that.
import { groupBy } from "../../groups.ts";
import { listText } from "../../text.ts";
import type { Incident } from "../incidents/incidents.ts";
import { indexPeriods, latestEndMs, maxOf, minOf, type Period, periodLengthMs, sumOf } from "../periods.ts";
import type { NodeId, NodeNameLookup } from "../records.ts";
import type { ShownOutage } from "../timeline/outages.ts";
import { CROSS_NODE_SKEW_MS, MOMENT_MS } from "../tolerances.ts";
import { durationSuffix, type QuorumNote, seriesSuffix } from "./note.ts";
import { findSeries } from "./series.ts";

/** What the headline says of the outages of an incident. */
export interface HeadlineOutage extends Pick<ShownOutage, "nodes" | "withoutData"> {
  /** Infinity if it goes on. */
  readonly totalMs: number;
  readonly count: number;
  readonly mayBeLonger: boolean;
}

/** A headline with nodes without data has up to three lists of nodes. It counts the nodes of a longer list than this. */
export const MAX_NAMES_BESIDE_MISSING_DATA = 3;
const MAX_NAMES_IN_NOTE = 16;

/** Adds up the outages that are shown for the same nodes as the longest one. */
export function headlineOutage({ outages, mayHaveMoreOutages, impact, losses }: Incident): HeadlineOutage | undefined {
  const longestMs = maxOf(outages, periodLengthMs);
  const longest = outages.find((outage) => periodLengthMs(outage) === longestMs);
  if (longest === undefined) return undefined;
  const { nodes, withoutData } = longest;
  const counted = outages.filter((outage) => outage.withoutData.every((node) => withoutData.includes(node)));
  const totalMs = sumOf(counted, periodLengthMs);
  // An outage of less than a moment is told only if there is nothing else to say.
  if (totalMs < MOMENT_MS && (impact.kind !== "quorum-lost" || losses.length > 0)) return undefined;
  const mayBeLonger = mayHaveMoreOutages || counted.length < outages.length;
  return { nodes, withoutData, totalMs, count: counted.length, mayBeLonger };
}

/** Returns a text such as "No node had quorum for 5 s", or "n1 and n2 had no quorum for 5 s; no data from n3". */
export function headlineOutageText(outage: HeadlineOutage, nameOf: NodeNameLookup): string {
  const { totalMs, count, mayBeLonger } = outage;
  const total = count > 1 && totalMs < Infinity ? " in total" : "";
  const duration = durationSuffix(totalMs, mayBeLonger ? "at least " : "") + total;
  return outageText(outage, totalMs === Infinity, duration, (nodes) =>
    namesOrCount(nodes, MAX_NAMES_BESIDE_MISSING_DATA, nameOf),
  );
}

export function namesOrCount(nodes: readonly NodeId[], maxNames: number, nameOf: NodeNameLookup): string {
  return nodes.length > maxNames ? `${nodes.length} nodes` : listText(nodes.map(nameOf));
}

/** Returns a note for each outage, or for each series of them. */
export function outageNotes(incident: Incident, nameOf: NodeNameLookup): readonly QuorumNote[] {
  const outages = [...incident.outages, ...toldPossibleOutages(incident)].filter(
    (outage) => periodLengthMs(outage) >= MOMENT_MS,
  );
  const alike = groupBy(outages, ({ nodes, withoutData, isClusterWide, isWhole }) =>
    [nodes, withoutData, isClusterWide, isWhole].join(" "),
  );
  return [...alike.values()].flatMap(findSeries).map((series) => {
    const [{ startMs, isWhole, withoutData }] = series;
    const endMs = latestEndMs(series);
    const qualifier = isWhole ? (series.length > 1 ? "up to " : "") : "at least ";
    const lengthMs = (isWhole ? maxOf : minOf)(series, periodLengthMs);
    const duration = seriesSuffix(series.length, durationSuffix(lengthMs, qualifier));
    // The nodes without data are always named.
    const names = (nodes: readonly NodeId[]) =>
      namesOrCount(nodes, Math.max(MAX_NAMES_IN_NOTE, withoutData.length), nameOf);
    return {
      startMs,
      summary: outageText(series[0], endMs === Infinity, duration, names),
      ...(isWhole && endMs < Infinity && { quorumBackMs: endMs }),
      isInHeadline: true,
    };
  });
}

/**
 * If the nodes without data may have kept quorum, a restart of the others is no outage. After a loss of quorum or a
 * failure of several nodes, the time until quorum was back is told all the same, unless a loss gives it already.
 */
function toldPossibleOutages({ possibleOutages, losses, impact }: Incident): readonly ShownOutage[] {
  if (losses.length === 0 && !(impact.kind === "unknown" && impact.down.length > 1)) return [];
  const inquorate = indexPeriods(losses.flatMap(({ parts }) => parts));
  const isLoss = ({ startMs, endMs }: Period) =>
    inquorate.during(startMs, startMs + CROSS_NODE_SKEW_MS).some((part) => part.endMs > endMs - CROSS_NODE_SKEW_MS);
  return possibleOutages.filter((outage) => outage.endMs < Infinity && !isLoss(outage));
}

function outageText(
  { nodes, withoutData }: Pick<ShownOutage, "nodes" | "withoutData">,
  isOngoing: boolean,
  duration: string,
  names: (nodes: readonly NodeId[]) => string,
): string {
  if (withoutData.length === 0) return `No node ${isOngoing ? "has" : "had"} quorum${duration}`;
  const has = nodes.length > 1 ? "have" : "has";
  return `${names(nodes)} ${isOngoing ? has : "had"} no quorum${duration}; no data from ${names(withoutData)}`;
}
