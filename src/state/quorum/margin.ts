// How many nodes may fail before quorum is lost.
import { type ClusterConfig, cmapNumber } from "../cmap/cluster-config.ts";
import { mayVoteWithoutQnetd, qdeviceAlgorithm } from "../cmap/qdevice.ts";
import { MEMBER, type NodeInfo } from "./corosync-event.ts";
import { hasFlag, isQdeviceVoting } from "./flags.ts";

/**
 * Counts how many nodes can fail at once, whichever they are, with every survivor keeping quorum. Returns 0 without
 * quorum. The quorum device is not a node. Each node has its own connection to it, and counts only the vote that it gets.
 *
 * Ignores auto_tie_breaker, which keeps quorum only in the half with the tie breaker node, and last_man_standing, which
 * lowers quorum only after its window.
 */
export function nodeFailuresTolerated(
  nodes: readonly [NodeInfo, ...NodeInfo[]],
  quorate: boolean,
  config?: ClusterConfig,
): number {
  if (!quorate) return 0;
  const [own] = nodes;
  const members = nodes.filter((node) => node.state === MEMBER);
  const nodeVotes = own.totalVotes - (isQdeviceVoting(own.flags) ? own.qdeviceVotes : 0);
  const unknownVotes = members.reduce((rest, { votes }) => rest - votes, nodeVotes);
  const fewestForQdevice = minSurvivorsForQdeviceVote(own, config);

  function toleratedBy(survivor: NodeInfo): number {
    const others = members.filter((node) => node !== survivor).map(({ votes }) => votes);
    // Treat votes of unknown origin as one more node, so that the result is never too high.
    if (unknownVotes > 0) others.push(unknownVotes);
    let remaining = nodeVotes;
    let failures = 0;
    for (const votes of others.sort((a, b) => b - a)) {
      remaining -= votes;
      const survivors = others.length - failures;
      const hasVote = isQdeviceVoting(survivor.flags) && survivors >= fewestForQdevice;
      if (remaining + (hasVote ? own.qdeviceVotes : 0) < Math.max(1, own.quorum)) break;
      failures += 1;
    }
    return failures;
  }

  // Only two survivors can be the worst case: the member with the fewest votes, and the one with the fewest votes among
  // those that lack the quorum device's vote.
  const lightestFirst = [...members].sort((a, b) => a.votes - b.votes);
  const [lightest = own] = lightestFirst;
  const withoutQdevice = lightestFirst.find(({ flags }) => !isQdeviceVoting(flags));
  return Math.min(toleratedBy(lightest), toleratedBy(withoutQdevice ?? lightest));
}

/** How many nodes have to survive for the quorum device to go on voting for them. */
function minSurvivorsForQdeviceVote({ flags }: NodeInfo, config: ClusterConfig | undefined): number {
  if (mayVoteWithoutQnetd(config?.quorum, hasFlag(flags, "wait_for_all"))) return Infinity;
  return qdeviceAlgorithm(config?.quorum) === "lms" ? 1 : (config?.nodes.length ?? 0) / 2;
}

/** All votes in the node list of corosync.conf. */
export function nodeListVotes({ nodes }: ClusterConfig): number {
  return nodes.reduce((sum, { votes }) => sum + votes, 0);
}

/** The votes that corosync.conf expects. 0 if that is not known, because its nodes have no IDs. */
export function configuredExpectedVotes(config: ClusterConfig): number {
  const expected = Number(config.quorum["quorum.expected_votes"] ?? 0);
  return expected || nodeListVotes(config);
}

/**
 * The most votes that corosync has ever expected, if it tracks them, as expected_votes_tracking and allow_downscale make
 * it do. It keeps them in a file, and they replace those of corosync.conf at each start and reload.
 */
export function trackedExpectedVotes({ quorum }: ClusterConfig): number | undefined {
  const votes = cmapNumber(quorum, "runtime.votequorum.ev_tracking_barrier");
  return votes === 0 ? undefined : votes;
}

/** The votes of the node list and of a configured quorum device, or undefined without a node list. */
export function configuredVotes(config: ClusterConfig, qdeviceVotes: number): number | undefined {
  if (config.nodes.length === 0) return undefined;
  return nodeListVotes(config) + (config.hasQdevice ? qdeviceVotes : 0);
}
