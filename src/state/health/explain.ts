// Describes the state to people: a summary, who is missing, and what this node's own facts show. Used by alerts, the
// status page and commands.
import type { Instant } from "../../instant.ts";
import { type CurrentQuorum, currentConfig, currentStats } from "../quorum/current.ts";
import type { Finding } from "./finding.ts";
import { displayName, nameWithIdIfAmbiguous } from "../quorum/names.ts";
import { quorumFindings } from "./quorum-findings.ts";
import { ringFindings } from "./ring-findings.ts";
import { outageFindings } from "./outages.ts";
import { type MissingNodesReason, redundancyFindings } from "./redundancy-findings.ts";
import { type FindingCode, sortFindingsWorstFirst } from "./table.ts";
import type { State } from "../quorum/state.ts";
import { replacedByStockCluster } from "../quorum/stock-cluster.ts";

/** For example "quorate, 4 of 5 votes, tolerates 1 failure" or "no quorum, 2 of 5 votes, 3 needed". */
export function quorumSummaryText(quorum: CurrentQuorum): string {
  const { quorate, totalVotes, expectedVotes, neededVotes } = quorum;
  const votes = `${totalVotes} of ${expectedVotes} votes`;
  if (!quorate) return `no quorum, ${votes}, ${neededVotes} needed`;
  if (quorum.blockedSince !== undefined) {
    return "quorate, but services are blocked: cluster membership is stuck";
  }
  if (quorum.token?.state === "lost") return "quorate, but services are blocked: the token is lost";
  if (quorum.isQuorumPending)
    return `quorum is undecided and services are blocked, ${votes} so far, ${neededVotes} needed`;
  if (quorum.unreachable.length > 0) return `quorate, but all links to ${quorum.unreachable.join(", ")} are down`;
  if (quorum.token?.state === "overdue") return "quorate, but the token is overdue";
  const failures = quorum.nodeFailuresTolerated;
  const margin = `${failures || "no"} ${failures > 1 ? "failures" : "failure"}`;
  return `quorate, ${votes}, tolerates ${margin}`;
}

/** Names of the nodes that are not members of this partition. */
export function nonMemberNames({ nodes }: CurrentQuorum): readonly string[] {
  return nodes.filter((node) => !node.isMember).map((node) => nameWithIdIfAmbiguous(node, nodes));
}

/**
 * Everything that this node has noticed, the worst first.
 * @param absences what the journal says about the missing nodes
 */
export function detectAllFindings(
  state: State,
  quorum: CurrentQuorum,
  now: Instant,
  absences: readonly MissingNodesReason[] = [],
): readonly Finding<FindingCode>[] {
  // If Debian's default cluster has replaced the real one, its findings would say that nothing has failed.
  if (replacedByStockCluster(state) !== undefined) return outageFindings(quorum);
  return sortFindingsWorstFirst([
    ...outageFindings(quorum),
    ...redundancyFindings({
      view: quorum,
      nodeFailuresTolerated: quorum.nodeFailuresTolerated,
      nameOf: (nodeId) => displayName(state.config, nodeId),
      links: currentStats(state, now)?.links ?? [],
      absences,
    }),
    ...findingsAboutQuorum(state, quorum, now, absences),
    ...ringFindings(state, quorum, now),
  ]);
}

/**
 * Returns the findings about membership, votes and configuration, which alerts quote. Findings about the ring are left
 * out: they contain measurements such as packet loss, so the text of an alert would change with each reading.
 */
export function findingsAboutQuorum(
  state: State,
  quorum: CurrentQuorum,
  now: Instant,
  absences: readonly MissingNodesReason[] = [],
): readonly Finding<FindingCode>[] {
  const config = currentConfig(state, now);
  const stats = currentStats(state, now);
  return quorumFindings({ state, quorum, config, stats, absences });
}
