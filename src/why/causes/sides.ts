// Works out the partitions (sides) into which a network failure split the nodes, and which of them to blame.
import { groupBy } from "../../groups.ts";
import { maxRejoinDelayMs } from "../clocks/timers.ts";
import { involvesNode, earliestStartMs, nodesOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { contactLossesOf, nodeIdsAt, runStateOf } from "../timeline/lookups.ts";
import type { NodePairSeparation, Timeline } from "../timeline/timeline.ts";

/** Groups of nodes in which each node reached the rest of its group, but no node outside it. */
type NodePartitions = readonly (readonly NodeId[])[];

export interface SuspectPartition {
  readonly kind: "one-node" | "group" | "everyone";
  readonly nodes: readonly NodeId[];
}

/**
 * Returns all partitions except the largest as the ones that were cut off. If every node was alone, nothing shows whose
 * network failed, and the result is a single suspect that contains all nodes.
 */
export function partitionsToBlame(sides: NodePartitions): readonly SuspectPartition[] {
  if (sides.every((side) => side.length === 1)) return [{ kind: "everyone", nodes: sides.flat() }];
  const [, ...smaller] = [...sides].sort((a, b) => b.length - a.length);
  return smaller.map((nodes) => ({ kind: nodes.length > 1 ? "group" : "one-node", nodes }));
}

/**
 * Derives the partitions from the losses of contact. Nodes that lost the same set of other nodes are assumed to have
 * stayed together.
 */
export function partitionsFromMemberships(pairs: readonly Period[]): NodePartitions {
  const lostBy = (node: NodeId) =>
    nodesOf(pairs.filter(involvesNode(node)))
      .filter((each) => each !== node)
      .join();
  return [...groupBy(nodesOf(pairs), lostBy).values()];
}

/**
 * Derives the partitions from link states. If the network changes again while corosync forms a membership, that
 * membership can be misleading: it may separate nodes that reach each other, or lack a reachable node that has yet to
 * join. Returns undefined if the links agree with the memberships, or show no clear partitions.
 */
export function partitionsFromLinkStates(
  separations: readonly NodePairSeparation[],
  timeline: Timeline,
): NodePartitions | undefined {
  const atMs = earliestStartMs(separations);
  const areLinked = (a: NodeId, b: NodeId) =>
    a === b || timeline.linksOf(a < b ? [a, b] : [b, a]).beforeDrop(atMs).kind === "up";
  // `areLinked` is also true if nothing at all is recorded about a link. So before a node counts as `joining`, also
  // require that it shared a membership with the linked node by `joinedMs`, which proves that they reached each other.
  const joinedMs = atMs + maxRejoinDelayMs(timeline.timersAt(atMs));
  const haveJoined = (a: NodeId, b: NodeId) =>
    contactLossesOf(timeline, [a, b], atMs).every(({ endMs }) => endMs <= joinedMs);
  const parted = nodesOf(separations);
  const joining = nodeIdsAt(timeline, atMs).filter(
    (node) =>
      !parted.includes(node) &&
      runStateOf(timeline, node, atMs) !== "down" &&
      parted.some((other) => areLinked(node, other) && haveJoined(node, other)),
  );
  if (joining.length === 0 && !separations.some(hadLinkUp)) return undefined;
  return cleanPartitions(
    [...parted, ...joining].sort((a, b) => a - b),
    areLinked,
  );
}

export function hadLinkUp({ links }: NodePairSeparation): boolean {
  return links.kind === "up";
}

/**
 * Groups the nodes that reach each other. Returns undefined if all nodes reach each other, or if the groups overlap, as
 * when node1 reaches node2 and node3, but node2 does not reach node3.
 */
function cleanPartitions(
  nodes: readonly NodeId[],
  areLinked: (a: NodeId, b: NodeId) => boolean,
): NodePartitions | undefined {
  const byReach = groupBy(nodes, (node) => nodes.filter((other) => areLinked(node, other)).join());
  const areClosed = [...byReach].every(([reach, side]) => reach === side.join());
  return areClosed && byReach.size > 1 ? [...byReach.values()] : undefined;
}
