// The performance data of `status`, as the Monitoring Plugins Development Guidelines define it.
import type { StatusDocument } from "../api/status.ts";

/**
 * Returns the performance data with its separator, or nothing while corosync does not answer. There are no thresholds,
 * because the state does not follow from any single value.
 */
export function performanceData({ quorum, links }: StatusDocument): string {
  if (quorum === null) return "";
  const { totalVotes, expectedVotes, quorumVotes, nodeFailuresTolerated, missing } = quorum;
  const values = [
    `votes=${totalVotes};;;0;${expectedVotes}`,
    `votes_needed=${quorumVotes}`,
    `failures_tolerated=${nodeFailuresTolerated}`,
    `nodes_missing=${missing.length}`,
    `links_down=${links.filter(({ connected }) => !connected).length}`,
  ];
  return ` | ${values.join(" ")}`;
}
