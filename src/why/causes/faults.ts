// Finds all faults by applying the rules: to the nodes that were dropped, to the rest of each node's history, and then to
// whatever that leaves unexplained.
import { groupBy } from "../../groups.ts";
import { type Departure, findDeparture } from "./departure.ts";
import type { Fault } from "./fault.ts";
import { asShutdown, withDowntimes } from "./history.ts";
import { tokenBefore } from "../timeline/losses.ts";
import { networkFaults } from "./network-rules.ts";
import { departureFault } from "./node-rules.ts";
import { groupByTime, indexPeriods, lengthOf, nodesOf } from "../periods.ts";
import {
  degradedBefore,
  lostAllOthers,
  powerFailure,
  removedFromConfig,
  withForcedQuorum,
} from "./refining-rules.ts";
import { remainingRules } from "./remaining-rules.ts";
import { joinRepeated, joinSimultaneous } from "./repeats.ts";
import { untilBack } from "./returns.ts";
import { stayedApart } from "./stayed-apart.ts";
import type { Separation, Timeline } from "../timeline/timeline.ts";
import { JITTER_MS, TOLERANCE_MS } from "../clocks/timers.ts";
import { withUndated } from "./undated.ts";

export function findFaults(timeline: Timeline): readonly Fault[] {
  const dropped = joinSimultaneous(explainSeparations(timeline), timeline).map(
    (fault) => removedFromConfig(lostAllOthers(fault, timeline), timeline),
  );
  const histories = withDowntimes(dropped, timeline);
  const dated = joinRepeated(joinSimultaneous(histories, timeline)).map(
    (fault) => untilBack(fault, timeline),
  );
  let faults = withUndated(dated, timeline);
  for (const rule of [stayedApart, ...remainingRules]) {
    faults = [...faults, ...rule({ faults: indexPeriods(faults), timeline })];
  }
  return withForcedQuorum(faults, timeline).map((fault) =>
    degradedBefore(powerFailure(fault, timeline), timeline),
  );
}

function explainSeparations(timeline: Timeline): readonly Fault[] {
  const departures: Departure[] = [];
  const ofNetwork = breakups(timeline).flatMap((breakup) => {
    const separations = withoutBystanders(breakup);
    const found = nodesOf(separations).flatMap(
      (node) => findDeparture(node, separations, timeline) ?? [],
    );
    departures.push(...found);
    const betweenRunning = separations.filter(
      ({ nodes }) => !found.some(({ node }) => nodes.includes(node)),
    );
    return networkFaults(betweenRunning, timeline);
  });
  // The sides of a split can drop a node at different times, for the same downtime.
  const distinct = groupBy(departures, (each) => each.downtime ?? each);
  return [
    ...ofNetwork,
    ...[...distinct.values()].map(([first]) =>
      asShutdown(departureFault(first, timeline), timeline),
    ),
  ];
}

/** Separations that began at about the same time. Two nodes that have met since then, and part again, begin the next group. */
function breakups({
  separations,
}: Timeline): readonly (readonly Separation[])[] {
  return groupByTime(separations.all, () => TOLERANCE_MS).flatMap((close) => {
    const groups: [Separation, ...Separation[]][] = [];
    for (const separation of close) {
      const group = groups.at(-1);
      if (group && separation.togetherSinceMs <= group[0].startMs)
        group.push(separation);
      else groups.push([separation]);
    }
    return groups;
  });
}

/** If a fault ends just as corosync decides, nodes that reached each other all the time can part for a moment. */
function withoutBystanders(
  separations: readonly Separation[],
): readonly Separation[] {
  const areOthersUnreached = separations.some(
    ({ links }) => links.kind === "down",
  );
  const isOfBystanders = (each: Separation) =>
    each.links.kind === "up" &&
    lengthOf(each) < JITTER_MS &&
    tokenBefore([each]) === "lost";
  return areOthersUnreached
    ? separations.filter((each) => !isOfBystanders(each))
    : separations;
}
