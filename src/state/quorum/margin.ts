// How many nodes may fail before quorum is lost.
import type { ClusterConfig } from "../cmap/cluster-config.ts";
import { MEMBER, type NodeInfo } from "./corosync-event.ts";
import { isQdeviceVoting } from "./flags.ts";

/**
 * Counts how many of the nodes with the most votes can fail at once without losing quorum. Returns 0 without quorum. The
 * quorum device is not a node: it keeps its votes.
 *
 * Ignores auto_tie_breaker, which keeps quorum only in the half with the tie breaker node, and last_man_standing, which
 * lowers quorum only after its window.
 */
export function nodeFailuresTolerated(
  nodes: readonly [NodeInfo, ...NodeInfo[]],
  quorate: boolean,
): number {
  if (!quorate) return 0;
  const [own] = nodes;
  const members = nodes.filter((node) => node.state === MEMBER);
  const voters = members.map((node) => node.votes);
  const qdeviceVotes = isQdeviceVoting(own.flags) ? own.qdeviceVotes : 0;
  // Treat votes of unknown origin as one more node, so that the result is never too high.
  voters.push(
    voters.reduce((rest, votes) => rest - votes, own.totalVotes - qdeviceVotes),
  );

  const needed = Math.max(1, own.quorum);
  let remaining = own.totalVotes;
  let failures = 0;
  for (const votes of voters.filter((each) => each > 0).sort((a, b) => b - a)) {
    remaining -= votes;
    if (remaining < needed) break;
    failures += 1;
  }
  return failures;
}

/** All votes in the node list of corosync.conf. */
export function listedVotes({ nodes }: ClusterConfig): number {
  return nodes.reduce((sum, { votes }) => sum + votes, 0);
}

/** The votes that corosync.conf expects. 0 if that is not known, because its nodes have no IDs. */
export function configuredVotes(config: ClusterConfig): number {
  const expected = Number(config.quorum["quorum.expected_votes"] ?? 0);
  return expected || listedVotes(config);
}
