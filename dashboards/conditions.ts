// The conditions that the states of clusters and of nodes share. `clusters` is a label matcher, such as cluster_name="shop".

export function splitBrainFinding(clusters: string): string {
  return `votequorum_finding{${clusters}, code="split-brain"}`;
}

export function forcedFinding(clusters: string): string {
  return `votequorum_finding{${clusters}, code="expected-votes-lowered"}`;
}

export const LEADERS_DIFFER = `nodes with quorum have named different leaders for 2 minutes.
stddev is 0 only if all name the same one.`;

/**
 * Has a series per cluster. After 2 minutes all nodes have been scraped since the change, and the last pushed sample of a
 * node that was fenced is too old to count.
 */
export function leadersDiffer(clusters: string): string {
  const leader = `votequorum_ring_representative_node_id{${clusters}}`;
  return `stddev by (cluster_name) (
  ${leader}
  == ${leader} offset 2m
  and last_over_time(votequorum_quorate{${clusters}}[70s]) == 1
  and votequorum_missing_voters{${clusters}} > 0
  and votequorum_sync_blocked_seconds{${clusters}} == 0
) > 0
# Where the full rules are loaded, they decide instead, because they can tell clusters of the same name apart.
unless on (cluster_name) cluster:votequorum_state:code{${clusters}}`;
}
