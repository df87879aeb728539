// Advice for when too few votes would remain. The votes are counted for each remedy, so that none is suggested after
// which the answer would still be NO.
import { listNames, listText } from "../../text.ts";
import {
  countRemainingVotes,
  hasNode,
  type Partition,
  sumVotes,
  type Voter,
} from "./stop-votes.ts";

interface Remedy {
  readonly returning?: readonly Voter[];
  /** The votes of returning nodes that corosync expects but does not know. */
  readonly unknownVotes?: number;
  readonly repairsDevice?: boolean;
}

export function adviseOnNo(
  partition: Partition,
  stopping: readonly Voter[],
): string {
  const leaving = stopping.filter(({ isMember }) => isMember);
  const { nodes, quorum } = partition;
  const helps = (remedy: Remedy) =>
    leavesEnoughVotes(partition, leaving, remedy);
  const missing = nodes.filter(
    (node) => !node.isMember && !stopping.includes(node),
  );
  const enough = missing.filter((node) => helps({ returning: [node] }));
  if (enough.length > 0) return `First bring back ${listNames(enough, "or")}.`;

  const allBack = {
    returning: missing,
    unknownVotes: quorum.unknownVotes ?? 0,
  };
  const bringBack = `First bring back ${listAbsent(partition, missing)}`;
  const withoutDevice = listNames(nodes.filter((node) => node.lacksDeviceVote));
  if (helps(allBack)) return `${bringBack}.`;
  if (helps({ repairsDevice: true }))
    return `The quorum device does not vote on ${withoutDevice}.`;
  if (helps({ ...allBack, repairsDevice: true }))
    return `${bringBack}, and the vote of the quorum device on ${withoutDevice}.`;
  if (leaving.some((node) => leavesEnoughVotes(partition, [node], {})))
    return "Ask about fewer nodes at once.";
  return quorum.qdevice === null
    ? "Plan a downtime, or add nodes or a quorum device."
    : "Plan a downtime, or add nodes.";
}

/** These nodes, and those that corosync expects but does not know. */
export function listAbsent(
  { quorum }: Partition,
  nodes: readonly Voter[],
): string {
  const unknown = quorum.unknownVotes
    ? ["the nodes that have not joined yet"]
    : [];
  return listText([...nodes.map(({ name }) => name), ...unknown]);
}

function leavesEnoughVotes(
  partition: Partition,
  leaving: readonly Voter[],
  { returning = [], unknownVotes = 0, repairsDevice = false }: Remedy,
): boolean {
  const { quorum } = partition;
  const nodes = partition.nodes.map((node) => ({
    ...node,
    isMember: node.isMember || returning.includes(node),
    lacksDeviceVote: node.lacksDeviceVote && !repairsDevice,
  }));
  // Expected votes that were lowered rise again as nodes join.
  const presentVotes =
    sumVotes(nodes.filter(({ isMember }) => isMember)) +
    (quorum.qdevice?.votes ?? 0);
  const expectedVotes =
    returning.length > 0
      ? Math.max(quorum.expectedVotes, presentVotes)
      : quorum.expectedVotes;
  const { possibleVotes, leastNeededVotes } = countRemainingVotes(
    { ...partition, nodes, quorum: { ...quorum, expectedVotes } },
    nodes.filter((node) => hasNode(leaving, node)),
  );
  return possibleVotes + unknownVotes >= leastNeededVotes;
}
