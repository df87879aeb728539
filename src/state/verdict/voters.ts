// Which voters are missing, and does the quorum device vote?
import type { PartitionView } from "./view.ts";

export function memberIds({ nodes }: PartitionView): readonly number[] {
  return nodes.filter(({ isMember }) => isMember).map(({ nodeId }) => nodeId);
}

export function missingNodeIds({ nodes }: PartitionView): readonly number[] {
  return nodes.filter(({ isMember }) => !isMember).map(({ nodeId }) => nodeId);
}

/** Whether there is a quorum device, and its vote is missing from the votes that this node counts. */
export function lacksOwnQdeviceVote({ hasQdevice, qdevice }: PartitionView): boolean {
  return hasQdevice && !qdevice.castsVote;
}

/** The members for which the quorum device is known not to vote. Each has its own connection to it. */
export function memberIdsWithoutQdeviceVote({ hasQdevice, nodes }: PartitionView): readonly number[] {
  if (!hasQdevice) return [];
  return nodes
    .filter(({ isMember, hasQdeviceVote }) => isMember && hasQdeviceVote === false)
    .map(({ nodeId }) => nodeId);
}

export function anyMemberLacksQdeviceVote(view: PartitionView): boolean {
  return lacksOwnQdeviceVote(view) || memberIdsWithoutQdeviceVote(view).length > 0;
}

/**
 * The value of `votequorum_missing_voters`. Each vote of an unknown node counts as one voter. The quorum device counts only
 * on a node that lacks its vote.
 */
export function countMissingVoters(view: PartitionView): number {
  return countMissingNodes(view) + Number(lacksOwnQdeviceVote(view));
}

/** The lowest of those values among the members, on which Prometheus pages. */
export function countVotersMissingForAll(view: PartitionView): number {
  const hasAnyMemberVote = view.nodes.some(({ hasQdeviceVote }) => hasQdeviceVote === true);
  return hasAnyMemberVote ? countMissingNodes(view) : countMissingVoters(view);
}

function countMissingNodes({ nodes, unknownVotes }: PartitionView): number {
  return nodes.filter(({ isMember, isVoter }) => isVoter && !isMember).length + unknownVotes;
}
