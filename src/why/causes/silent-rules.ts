// Decides why a node was dropped if its own journal shows no reason or cannot be read, from what other nodes recorded.
import type { Group } from "../../groups.ts";
import { minOf, nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { wasWatching, wereApart } from "../timeline/lookups.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { decide, type RuleTable } from "./decide.ts";
import { type Departure, departureExtent } from "./departure.ts";
import { earliestFailure, OWN_RECORD_LAG_MS } from "./downtime-match.ts";
import { type Extent, joinExtents, lastTokenBefore } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { haveVotesFallen } from "./removal.ts";
import { beganTogether, groupSimultaneous } from "./repeats.ts";

/** The evidence about nodes that left together, and in the same way. */
interface SilentEvidence {
  readonly ownJournal: OwnJournal;
  readonly appearance: Appearance;
  /** Whether several nodes left, and the node that reports them has no other member left. */
  readonly areAllOthers: boolean;
  readonly haveVotesFallen: boolean;
  /** The downtimes that were ruled out, which are kept only for `--debug`. */
  readonly ruledOut: readonly string[];
}

type OwnJournal = "undated-pause" | "claims-all-was-well" | "says-nothing";
type Appearance = "clean-stop" | "links-up" | "unreachable";

const silentRules: RuleTable<SilentEvidence> = {
  rules: [
    {
      name: "dropped-in-undated-pause",
      when: ({ ownJournal }) => ownJournal === "undated-pause",
      cause: "vanished",
      uncertainty: "stood-still",
    },
    {
      // That the node recorded nothing does not prove that it ran: its clock may have stopped with it.
      name: "dropped-without-noticing",
      when: ({ ownJournal }) => ownJournal === "claims-all-was-well",
      cause: "vanished",
      uncertainty: "not-noticed",
    },
    { name: "lost-all-others", when: isAlone, cause: "alone" },
    {
      name: "left-as-votes-fell",
      when: ({ haveVotesFallen }) => haveVotesFallen,
      cause: "removed",
    },
    {
      name: "left-like-clean-stop",
      when: ({ appearance }) => appearance === "clean-stop",
      cause: "seems-stopped",
    },
    {
      name: "left-with-links-up",
      when: ({ appearance }) => appearance === "links-up",
      cause: "seems-hung",
    },
  ],
  otherwise: { name: "unreachable", cause: "vanished" },
};

/** If the only node that can report has lost all others, it may itself be the one that failed. */
function isAlone({
  ownJournal,
  appearance,
  areAllOthers,
}: SilentEvidence): boolean {
  return (
    ownJournal === "says-nothing" &&
    appearance === "unreachable" &&
    areAllOthers
  );
}

interface SilentNode
  extends
    Extent,
    Pick<SilentEvidence, "ownJournal" | "appearance" | "ruledOut"> {}

/**
 * The assumed upper bound for unknown timeouts: a little more than the token + consensus that cloud providers recommend.
 */
const LONGEST_USUAL_DETECTION_MS = 75_000;

/** The faults for the departures that no downtime explains. */
export function silentFaults(
  departures: readonly Departure[],
  timeline: Timeline,
): readonly Fault[] {
  const nodes = departures
    .filter(({ downtime }) => downtime === undefined)
    .map((departure): SilentNode => {
      const wereLinksDown = departure.drops.some(
        ({ links }) => links.kind === "down",
      );
      return {
        ...departureExtent(departure, wereLinksDown, timeline),
        ownJournal: ownJournalOf(departure, timeline),
        appearance: appearanceOf(departure, timeline),
        ruledOut: departure.ruledOut,
      };
    });
  const keyOf = ({ ownJournal, appearance }: SilentNode) =>
    `${ownJournal} ${appearance}`;
  return groupSimultaneous(nodes, keyOf, beganTogether).map((group) =>
    faultOfSilentNodes(group, timeline),
  );
}

function faultOfSilentNodes(
  group: Group<SilentNode>,
  timeline: Timeline,
): Fault {
  const extent = joinExtents(group);
  const evidence: SilentEvidence = {
    ownJournal: group[0].ownJournal,
    appearance: group[0].appearance,
    areAllOthers: group.length > 1 && isReporterAlone(extent, timeline),
    haveVotesFallen: haveVotesFallen(extent, timeline),
    ruledOut: group.flatMap(({ ruledOut }) => ruledOut),
  };
  return decide(
    silentRules,
    evidence,
    isAlone(evidence) ? extentOfReporter(extent) : extent,
  );
}

/**
 * Whether the one node that recorded these departures has no other member left. Nodes that were already missing, such as
 * a spare that is switched off, count as gone.
 */
function isReporterAlone(extent: Extent, timeline: Timeline): boolean {
  const [reporter, another] = reportersOf(extent);
  if (reporter === undefined || another !== undefined) return false;
  return timeline.nodeIds.every(
    (node) =>
      node === reporter ||
      extent.nodes.includes(node) ||
      wereApart(timeline, [reporter, node], extent.noticedMs),
  );
}

/**
 * Turns the departure of all others into a fault of the node that reported it. That node is alone until the first of the
 * others is back.
 */
function extentOfReporter(extent: Extent): Extent {
  return {
    ...extent,
    nodes: reportersOf(extent),
    endMs: minOf(extent.separations, ({ endMs }) => endMs),
  };
}

function reportersOf({ nodes, separations }: Extent): readonly NodeId[] {
  return nodesOf(separations).filter((node) => !nodes.includes(node));
}

function ownJournalOf(
  { node, droppedMs, timers, isInUndatedPause }: Departure,
  timeline: Timeline,
): OwnJournal {
  if (isInUndatedPause) return "undated-pause";
  // Unknown timeouts may be longer than assumed, and the failure that much earlier.
  const fromMs = timers.areKnown
    ? earliestFailure(droppedMs, timers)
    : droppedMs - LONGEST_USUAL_DETECTION_MS;
  const wasWell =
    wasWatching(timeline, node, fromMs, droppedMs + OWN_RECORD_LAG_MS) &&
    timeline.stalls.of(node, droppedMs, droppedMs).length === 0;
  return wasWell ? "claims-all-was-well" : "says-nothing";
}

function appearanceOf(departure: Departure, timeline: Timeline): Appearance {
  const states = departure.drops.map(({ links }) => links.kind);
  // Leaving without a token loss is a clean stop only if the links did not stay up, because a corosync that fails to
  // receive messages also leaves that way. Ignore the links of a removed node: a reload can delete them before they are
  // read as down.
  const haveLinksStayedUp =
    states.includes("up") && timeline.nodeIds.includes(departure.node);
  if (departure.token === "kept" && !haveLinksStayedUp) return "clean-stop";
  // If the token was not recorded, a clean stop is recognized by the order: the node is dropped before its links go down.
  if (
    departure.token === "unknown" &&
    states.every((state) => state === "down-later")
  )
    return "clean-stop";
  const stayedUp =
    states.every((state) => state === "up") &&
    !hasLinkFailedInStall(departure, timeline);
  return stayedUp ? "links-up" : "unreachable";
}

/** Whether a link to the node failed while the token was lost. In a long stall it can be up again before the drop. */
function hasLinkFailedInStall(
  { node, drops, droppedMs }: Departure,
  timeline: Timeline,
): boolean {
  const fromMs = lastTokenBefore(drops, timeline);
  return (
    fromMs !== undefined &&
    timeline.linkFailures
      .of(node, fromMs, droppedMs)
      .some(({ startMs }) => startMs > fromMs)
  );
}
