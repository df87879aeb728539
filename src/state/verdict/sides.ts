// On which sides does the cluster work? More than one is a split brain.
import { conditionOf } from "./condition.ts";
import type { PartitionView } from "./view.ts";
import { memberIds } from "./voters.ts";

/** The IDs of the members of one partition. */
export type PartitionIds = readonly number[];

/**
 * The members of the partition, if the cluster works there. A node in a sync is no side: corosync delivers no messages
 * then, and shows the old vote of a quorum device until that has chosen a side.
 */
export function workingSideOf(view: PartitionView | undefined): PartitionIds | undefined {
  return view !== undefined && conditionOf(view) === "works" ? memberIds(view) : undefined;
}

/** Member lists that overlap were read before and after a membership change, and are one side. */
export function areSidesApart(a: PartitionIds, b: PartitionIds): boolean {
  return a !== b && !a.some((nodeId) => b.includes(nodeId));
}

/**
 * Returns the sides of a split brain, the one with the lowest ID first, or none.
 * @param seen what `workingSideOf()` says of each node
 */
export function findSplitBrainSides(seen: readonly (PartitionIds | undefined)[]): readonly PartitionIds[] {
  const working = seen.filter((side) => side !== undefined);
  const first = working.find((a) => working.some((b) => areSidesApart(a, b)));
  if (first === undefined) return [];
  const sides = [first];
  for (const members of working) if (sides.every((side) => areSidesApart(side, members))) sides.push(members);
  return sides.sort((a, b) => Math.min(...a) - Math.min(...b));
}
