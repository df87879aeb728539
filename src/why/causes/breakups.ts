// Groups separations into breakups, one for each membership change. For each breakup, it finds which dropped nodes may
// have been down, and which were running but lost contact.
import { earliestStartMs, groupByTime, periodLengthMs, nodesOf } from "../periods.ts";
import type { NodePairSeparation, Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { type NodeDeparture, findNodeDeparture } from "./departure.ts";
import { lastTokenTimeMs } from "./extent.ts";
import { findSignOfLife } from "./signs-of-life.ts";

/** One membership change in which nodes lost contact with each other at about the same time. */
export interface MembershipBreakup {
  /** The nodes that others dropped, and for which there is no evidence that they were still running at the time. */
  readonly departures: readonly NodeDeparture[];
  /** The losses of contact between nodes that were both running, which are blamed on the network. */
  readonly betweenRunning: readonly NodePairSeparation[];
  /** For `--debug`: the nodes that were dropped but did not drop the others, and why they count as running all the same. */
  readonly signsOfLife: readonly string[];
}

/** A membership that corosync replaces within this time was only a step towards the next one. */
const TRANSIENT_MEMBERSHIP_MS = 3_000;

export function findMembershipBreakups(timeline: Timeline): readonly MembershipBreakup[] {
  return groupSeparations(timeline).map((group) =>
    classifySeparations(withoutTransientSeparations(group, timeline), timeline),
  );
}

/** Groups losses of contact by time. If two nodes rejoin and lose contact again, the second loss starts a new group. */
function groupSeparations({ separations }: Timeline): readonly (readonly NodePairSeparation[])[] {
  return groupByTime(separations.all, () => CROSS_NODE_SKEW_MS).flatMap((close) => {
    const groups: [NodePairSeparation, ...NodePairSeparation[]][] = [];
    for (const separation of close) {
      const group = groups.at(-1);
      if (group && separation.togetherSinceMs <= group[0].startMs) group.push(separation);
      else groups.push([separation]);
    }
    return groups;
  });
}

/**
 * If the links between some nodes failed, leaves out the brief separations of other pairs of nodes whose links stayed
 * up. These are only a side effect: if the failed links come back just as corosync forms the new membership, it can
 * separate unaffected nodes for a moment. The other side may have formed its membership much earlier, so every
 * separation counts that began since the token was last seen.
 */
function withoutTransientSeparations(
  separations: readonly NodePairSeparation[],
  timeline: Timeline,
): readonly NodePairSeparation[] {
  const droppedMs = earliestStartMs(separations);
  const lastTokenMs = lastTokenTimeMs(separations, timeline) ?? droppedMs;
  const earlier = timeline.separations
    .during(lastTokenMs, droppedMs)
    .filter(({ startMs }) => startMs > lastTokenMs + RECORDING_LAG_MS);
  const haveLinksFailed = [...earlier, ...separations].some(({ links }) => links.kind === "down");
  const isOfBystanders = (each: NodePairSeparation) =>
    each.links.kind === "up" && each.token === "lost" && periodLengthMs(each) < TRANSIENT_MEMBERSHIP_MS;
  return haveLinksFailed ? separations.filter((each) => !isOfBystanders(each)) : separations;
}

function classifySeparations(separations: readonly NodePairSeparation[], timeline: Timeline): MembershipBreakup {
  const departures: NodeDeparture[] = [];
  const signsOfLife: string[] = [];
  for (const node of nodesOf(separations)) {
    const departure = findNodeDeparture(node, separations, timeline);
    if (departure === undefined) continue;
    const sign = findSignOfLife(departure, timeline);
    if (sign === undefined) departures.push(departure);
    else signsOfLife.push(`node ${node} ${sign}`);
  }
  const betweenRunning = separations.filter(({ nodes }) => !departures.some(({ node }) => nodes.includes(node)));
  return { departures, betweenRunning, signsOfLife };
}
