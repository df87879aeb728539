// Decides why a node was dropped when its own journal shows no reason or cannot be read. The decision then rests on
// what the other nodes recorded.
import type { Group } from "../../groups.ts";
import { minOf, nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { nodeIdsAt, wasRunningAndRecording, wereInDifferentPartitions } from "../timeline/lookups.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { createFaultByRules, type RuleTable } from "./decide.ts";
import { type NodeDeparture, departureExtent } from "./departure.ts";
import { earliestFailureTimeMs, OWN_FAILURE_RECORD_LAG_MS } from "./downtime-match.ts";
import { type FaultExtent, mergeFaultExtents, lastTokenTimeMs } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { seemRemoved } from "./removal.ts";
import { beganTogether, groupSimultaneous } from "./repeats.ts";

/** The evidence about nodes that left together, and in the same way. */
interface UnexplainedDropEvidence {
  readonly ownJournal: OwnJournalEvidence;
  readonly appearance: DepartureSeenByPeers;
  /** Whether several nodes left, a single node recorded that, and this node was then alone in its membership. */
  readonly areAllOthers: boolean;
  readonly seemsRemoved: boolean;
  /** The downtimes that were ruled out, which are kept only for `--debug`. */
  readonly ruledOut: readonly string[];
}

type OwnJournalEvidence = "undated-pause" | "claims-all-was-well" | "says-nothing";
type DepartureSeenByPeers = "clean-stop" | "links-up" | "unreachable";

const unexplainedDropRules: RuleTable<UnexplainedDropEvidence> = {
  rules: [
    {
      name: "dropped-in-undated-pause",
      when: ({ ownJournal }) => ownJournal === "undated-pause",
      cause: "vanished",
      uncertainty: "stood-still",
    },
    {
      // The node's journal shows no trouble, but that does not prove that the node was running. A virtual machine that
      // is paused together with its clock leaves no trace in its journal either.
      name: "dropped-without-noticing",
      when: ({ ownJournal }) => ownJournal === "claims-all-was-well",
      cause: "vanished",
      uncertainty: "not-noticed",
    },
    { name: "lost-all-others", when: hasLostAllPeers, cause: "alone" },
    { name: "left-as-votes-fell", when: ({ seemsRemoved }) => seemsRemoved, cause: "removed" },
    { name: "left-like-clean-stop", when: ({ appearance }) => appearance === "clean-stop", cause: "seems-stopped" },
    { name: "left-with-links-up", when: ({ appearance }) => appearance === "links-up", cause: "seems-hung" },
  ],
  otherwise: { name: "unreachable", cause: "vanished" },
};

/**
 * Whether all peers of one node became unreachable at once, and their journals give no reason. The fault is then
 * attributed to the remaining node, because it may itself be the one that was cut off.
 */
function hasLostAllPeers({ ownJournal, appearance, areAllOthers }: UnexplainedDropEvidence): boolean {
  return ownJournal === "says-nothing" && appearance === "unreachable" && areAllOthers;
}

interface UnexplainedDrop
  extends FaultExtent, Pick<UnexplainedDropEvidence, "ownJournal" | "appearance" | "ruledOut"> {}

/**
 * The longest time from a failure to the drop that is assumed if the cluster's timeouts are unknown. It is a little
 * more than the token + consensus that cloud providers recommend.
 */
const MAX_FAILURE_DETECTION_MS = 75_000;

/** The faults for the departures that no downtime explains. */
export function unexplainedDropFaults(departures: readonly NodeDeparture[], timeline: Timeline): readonly Fault[] {
  const nodes = departures
    .filter(({ downtime }) => downtime === undefined)
    .map((departure): UnexplainedDrop => {
      const wereLinksDown = departure.drops.some(({ links }) => links.kind === "down");
      return {
        ...departureExtent(departure, wereLinksDown, timeline),
        ownJournal: classifyOwnJournal(departure, timeline),
        appearance: classifyAsSeenByPeers(departure, timeline),
        ruledOut: departure.ruledOut,
      };
    });
  const keyOf = ({ ownJournal, appearance }: UnexplainedDrop) => `${ownJournal} ${appearance}`;
  return groupSimultaneous(nodes, keyOf, beganTogether).map((group) => faultOfUnexplainedDrops(group, timeline));
}

function faultOfUnexplainedDrops(group: Group<UnexplainedDrop>, timeline: Timeline): Fault {
  const extent = mergeFaultExtents(group);
  const evidence: UnexplainedDropEvidence = {
    ownJournal: group[0].ownJournal,
    appearance: group[0].appearance,
    areAllOthers: group.length > 1 && isReporterAlone(extent, timeline),
    seemsRemoved: seemRemoved(extent, timeline),
    ruledOut: group.flatMap(({ ruledOut }) => ruledOut),
  };
  return createFaultByRules(
    unexplainedDropRules,
    evidence,
    hasLostAllPeers(evidence) ? attributeToReportingNode(extent) : extent,
  );
}

/**
 * Whether a single node recorded these departures, and was alone in its membership afterwards. Every other configured
 * node must either be one of the departures, or have been missing already, like a spare that is switched off.
 */
function isReporterAlone(extent: FaultExtent, timeline: Timeline): boolean {
  const [reporter, another] = reportingNodesOf(extent);
  if (reporter === undefined || another !== undefined) return false;
  return nodeIdsAt(timeline, extent.noticedMs).every(
    (node) =>
      node === reporter ||
      extent.nodes.includes(node) ||
      wereInDifferentPartitions(timeline, [reporter, node], extent.noticedMs),
  );
}

/**
 * Turns the departure of all others into a fault of the node that reported it. That node is alone until the first of the
 * others is back.
 */
function attributeToReportingNode(extent: FaultExtent): FaultExtent {
  return { ...extent, nodes: reportingNodesOf(extent), endMs: minOf(extent.separations, ({ endMs }) => endMs) };
}

function reportingNodesOf({ nodes, separations }: FaultExtent): readonly NodeId[] {
  return nodesOf(separations).filter((node) => !nodes.includes(node));
}

function classifyOwnJournal(
  { node, droppedMs, timers, isInUndatedPause }: NodeDeparture,
  timeline: Timeline,
): OwnJournalEvidence {
  if (isInUndatedPause) return "undated-pause";
  // If the cluster's timeouts are unknown, they may be longer than the defaults in `timers`. The node may then have
  // failed up to `MAX_FAILURE_DETECTION_MS` before the drop, so check its journal that far back.
  const fromMs = timers.areKnown ? earliestFailureTimeMs(droppedMs, timers) : droppedMs - MAX_FAILURE_DETECTION_MS;
  const wasWell =
    wasRunningAndRecording(timeline, node, fromMs, droppedMs + OWN_FAILURE_RECORD_LAG_MS) &&
    timeline.stalls.of(node, droppedMs, droppedMs).length === 0;
  return wasWell ? "claims-all-was-well" : "says-nothing";
}

function classifyAsSeenByPeers(departure: NodeDeparture, timeline: Timeline): DepartureSeenByPeers {
  const states = departure.drops.map(({ links }) => links.kind);
  // A node that leaves without a token loss has usually been stopped cleanly. But a corosync that fails to receive
  // messages also leaves without a token loss, and its links stay up. Links that stayed up therefore rule out a clean
  // stop. The exception is a node that is no longer configured, because a reload can delete its links before they are
  // read as down.
  const haveLinksStayedUp = states.includes("up") && timeline.nodeIds.includes(departure.node);
  if (departure.token === "kept" && !haveLinksStayedUp) return "clean-stop";
  // If the journals do not say whether the token was lost, go by the order of events. In a clean stop, the node is
  // dropped first, and its links go down afterwards.
  if (departure.token === "unknown" && states.every((state) => state === "down-later")) return "clean-stop";
  const stayedUp = states.every((state) => state === "up") && !hasLinkFailedInStall(departure, timeline);
  // The exporter cannot read the links while corosync waits for the quorum device. Shortly after a drop, "up" may
  // therefore be an old reading.
  const mayBeUnread =
    timeline.syncTimeoutMs !== undefined && timeline.nowMs < departure.droppedMs + timeline.qdeviceWaitMs;
  return stayedUp && !mayBeUnread ? "links-up" : "unreachable";
}

/**
 * Whether a link to the node failed between the last token and the drop. The link state at the drop may not show such a
 * failure, because the link can come up again during a long stall.
 */
function hasLinkFailedInStall({ node, drops, droppedMs }: NodeDeparture, timeline: Timeline): boolean {
  const fromMs = lastTokenTimeMs(drops, timeline);
  return (
    fromMs !== undefined && timeline.linkFailures.of(node, fromMs, droppedMs).some(({ startMs }) => startMs > fromMs)
  );
}
