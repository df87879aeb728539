// Creates faults for nodes that are missing now, if nobody saw them leave and their own journals cannot be read.
import { nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { runStateOf } from "../timeline/lookups.ts";
import { type LossPeriod, wasStartRecorded } from "../timeline/losses.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { KnownFaults } from "./consequences.ts";
import { createFaultWithCause } from "./decide.ts";
import { faultExtentOf } from "./extent.ts";
import type { Fault } from "./fault.ts";

interface MissingNode {
  readonly node: NodeId;
  /** Of the ongoing losses of contact that involve `node` and that no fault explains, the one that began last. */
  readonly loss: LossPeriod;
}

export function missingNodeFaults(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const missing = timeline.nodeIds.flatMap((node) => findUnexplainedAbsence(node, known) ?? []);
  const losses = missing.map(({ loss }) => loss);
  // If only the journal of `reporter` is available, and `reporter` reaches no other node, it may itself be the node
  // that is cut off. Create one `alone` fault for it, instead of a fault for each missing node.
  const [reporter, another] = timeline.answering;
  if (reporter !== undefined && another === undefined && hasStayedAlone(reporter, losses, timeline)) {
    return [
      createFaultWithCause(
        { name: "reached-nobody", cause: "alone", uncertainty: "found-late" },
        { ...faultExtentOf(losses), nodes: [reporter] },
      ),
    ];
  }
  return missing.map(({ node, loss }) =>
    createFaultWithCause(
      { name: "found-missing", cause: "vanished", uncertainty: "found-late" },
      { ...faultExtentOf([loss]), nodes: [node] },
    ),
  );
}

/**
 * Returns `node` with its latest loss of contact if it is missing now for no known reason. Returns undefined in any of
 * these cases: its exporter answers, no journal shows it as missing, a running node has it as a member, or a known
 * fault explains its absence.
 */
function findUnexplainedAbsence(node: NodeId, { faults, timeline }: KnownFaults): MissingNode | undefined {
  const { answering, contactLosses, nowMs } = timeline;
  if (answering.includes(node) || faults.of(node, nowMs, nowMs).length > 0) return undefined;
  const losses = contactLosses.of(node, Infinity, Infinity);
  const missedBy = nodesOf(losses);
  const isSeen = answering.some((other) => !missedBy.includes(other) && runStateOf(timeline, other, nowMs) === "ran");
  const isAlone = (other: NodeId) => faults.of(other, nowMs, nowMs).some(({ cause }) => cause === "alone");
  // A node that was cut off itself has dropped all others, which says nothing about them.
  const isExplained = (loss: LossPeriod) =>
    wasStartRecorded(loss) && loss.nodes.some((other) => faults.of(other, nowMs, nowMs).length > 0);
  const loss = losses.findLast((each) => !isExplained(each));
  return loss === undefined || isSeen || missedBy.some(isAlone) ? undefined : { node, loss };
}

/** Whether the node has been apart from all others since the latest of these losses began. */
function hasStayedAlone(node: NodeId, losses: readonly LossPeriod[], { nodeIds, contactLosses }: Timeline): boolean {
  if (losses.length === 0) return false;
  const { lastNoticedMs } = faultExtentOf(losses);
  const unreached = nodesOf(
    contactLosses.of(node, lastNoticedMs, lastNoticedMs).filter(({ endMs }) => endMs === Infinity),
  );
  return nodeIds.every((other) => unreached.includes(other));
}
