// The state of a cluster, of which a higher one is worse. It follows from what the nodes export, so it is the same with any
// rule file or none. The rules add only what no node can report.
import { colours, type State } from "./fields.ts";
import { current, knownTargets, targets, when } from "./queries.ts";

/** The whole numbers are those of cluster:votequorum_state:code. */
export const CLUSTER = {
  healthy: 1,
  partlyMonitored: 1.5,
  voterMissing: 2,
  misconfigured: 3,
  atRisk: 4,
  partial: 5,
  forced: 6,
  blocked: 7,
  noQuorum: 8,
  corosyncDown: 8.5,
  unresponsive: 9,
  splitBrain: 10,
} as const;

/** Whatever pages is red. So is forced quorum, because it is shown in place of a node that has no quorum. */
export const clusterStates: readonly State[] = [
  { value: CLUSTER.healthy, text: "Yes", colour: colours.good },
  { value: CLUSTER.partlyMonitored, text: "Partly monitored", colour: colours.warning },
  { value: CLUSTER.voterMissing, text: "Voter missing", colour: colours.warning },
  { value: CLUSTER.misconfigured, text: "Misconfigured votes", colour: colours.warning },
  { value: CLUSTER.atRisk, text: "At risk", colour: colours.urgent },
  { value: CLUSTER.partial, text: "Lost on some nodes", colour: colours.urgent },
  { value: CLUSTER.forced, text: "Forced quorum", colour: colours.urgent },
  { value: CLUSTER.blocked, text: "Blocked services", colour: colours.urgent },
  { value: CLUSTER.noQuorum, text: "No quorum", colour: colours.urgent },
  { value: CLUSTER.corosyncDown, text: "Corosync down", colour: colours.urgent },
  { value: CLUSTER.unresponsive, text: "Unresponsive", colour: colours.urgent },
  { value: CLUSTER.splitBrain, text: "Split brain", colour: colours.urgent },
];

export const clusterStatesExplained =
  "Red needs attention now. Yellow has quorum, and can wait. Unresponsive: no node reports its state, or one of several clusters with this name is down. Corosync down: all exporters respond, but corosync is stopped, hangs or refuses them. No quorum: on any node that responds. Blocked: cluster membership is stuck, even if corosync reports quorum. Forced: votes were changed by hand, so the missing nodes could form a second partition with quorum. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster. Misconfigured: expected votes are too high, or corosync.conf allows a split brain. Partly monitored: the nodes that respond miss no voter, but a target of this cluster reports nothing, and without the full rules it could be a dead cluster of the same name.";

/** Matchers for votequorum_finding. */
export const FORCED = 'code="expected-votes-lowered"';
export const SPLIT_BRAIN = 'code="split-brain"';
const MISCONFIGURED =
  'code=~"expected-votes-raised|quorum-raised|expected-votes-overridden|two-node-misused", severity="warning"';

/**
 * `CLUSTER.splitBrain` per cluster in which partitions with quorum name different leaders. A node counts once it has kept
 * its leader for 2 minutes. By then all others have been scraped too, and the last pushed sample of a node that was fenced
 * is too old to count. The full rules find the same sooner, so they decide where they are loaded.
 */
export function splitBrain(clusters: string): string {
  const leader = `votequorum_ring_representative_node_id{${clusters}}`;
  const leadersDiffer = `stddev by (cluster_name) (
    ${leader} == ${leader} offset 2m
    and present_over_time(${leader}[70s])
    and votequorum_quorate{${clusters}} == 1
    and votequorum_missing_voters{${clusters}} > 0
    and votequorum_sync_blocked_seconds{${clusters}} == 0
  ) > 0`;
  return `max by (cluster_name) (
  cluster:votequorum_state:code{${clusters}}
  or on (cluster_name) ${when(CLUSTER.splitBrain, leadersDiffer)}
) == ${CLUSTER.splitBrain}`;
}

/** The state of the cluster as each node with a recent sample sees it. Of lines with the same labels, the first one counts. */
function asSeenByNodes(clusters: string): string {
  const quorate = `votequorum_quorate{${clusters}}`;
  const missingVoters = `votequorum_missing_voters{${clusters}}`;
  return `(
  ${CLUSTER.splitBrain} * ${current("votequorum_finding", `${clusters}, ${SPLIT_BRAIN}`)}
  or ${when(CLUSTER.blocked, `votequorum_sync_blocked_seconds{${clusters}} > 0`)}
  or ${CLUSTER.forced} * ${current("votequorum_finding", `${clusters}, ${FORCED}`)}
  or ${when(CLUSTER.partial, `${quorate} == 0`)}
  or ${when(CLUSTER.atRisk, `${missingVoters} >= 2 and votequorum_node_failures_tolerated{${clusters}} == 0`)}
  or ${CLUSTER.misconfigured} * ${current("votequorum_finding", `${clusters}, ${MISCONFIGURED}`)}
  or ${when(CLUSTER.voterMissing, `${missingVoters} > 0`)}
  or ${CLUSTER.healthy} * ${quorate}
) and on (job, instance, cluster_name, node_name) present_over_time(${quorate}[2m])`;
}

/** The highest value per cluster. Of lines whose series have the same labels, only the first one counts. */
function worstOf(lines: readonly string[]): string {
  return `max by (cluster_name) (\n${lines.join("\nor ")}\n)`;
}

/**
 * The state of each cluster in which a node reports on quorum. A target that reports nothing may belong to a dead cluster of
 * the same name. Only the full rules can find that out, so without them such a target keeps a cluster from being healthy.
 */
function whileNodesReport(clusters: string): string {
  const quorate = current("votequorum_quorate", clusters);
  const silentTargets = `${targets(clusters)} unless on (job, instance, cluster_name) ${quorate}
  unless on (cluster_name) cluster:votequorum_state:code{${clusters}}`;
  return `${worstOf([
    splitBrain(clusters),
    `${CLUSTER.splitBrain} * ALERTS{${clusters}, alertname="CorosyncSplitBrain", alertstate="firing"}`,
    when(CLUSTER.unresponsive, `cluster:votequorum_namesakes_down:count{${clusters}}`),
    when(CLUSTER.noQuorum, `max by (cluster_name) ${quorate} == 0`),
    asSeenByNodes(clusters),
    `${CLUSTER.partlyMonitored} * group by (cluster_name, instance) (${silentTargets})`,
  ])} and on (cluster_name) ${quorate}`;
}

/** The state of any other cluster, which depends on whether all of its exporters respond. */
function whileNoNodeReports(clusters: string): string {
  return `max by (cluster_name) (
${when(CLUSTER.corosyncDown, `${current("votequorum_up", clusters)} == 0`)}
or on (job, instance, cluster_name) ${CLUSTER.unresponsive} * ${knownTargets(clusters)}
or on (cluster_name) ${CLUSTER.unresponsive} * ALERTS{${clusters}, alertname="CorosyncClusterDown"}
)`;
}

/** One of `clusterStates` per cluster. */
export function clusterState(clusters: string): string {
  return `(${whileNodesReport(clusters)}\nor ${whileNoNodeReports(clusters)})`;
}
