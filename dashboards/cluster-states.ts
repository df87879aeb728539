// The state of a cluster, of which a higher one is worse. It follows from what the nodes export, so it is the same with any
// rule file or none. The rules add only what no node can report.
import { forcedFinding, LEADERS_DIFFER, leadersDiffer, splitBrainFinding } from "./conditions.ts";
import { colours, type State } from "./fields.ts";
import { enclosed, firstState } from "./parts.ts";
import { failingTargets, recent, rememberedTargets } from "./queries.ts";

/**
 * The whole numbers are those of cluster:votequorum_state:code. Whatever pages is red. So is forced quorum, because it is
 * shown in place of a node that has no quorum.
 */
export const CLUSTER = {
  splitBrain: { value: 10, text: "Split brain", colour: colours.urgent },
  unresponsive: { value: 9, text: "Unresponsive", colour: colours.urgent },
  corosyncDown: { value: 8.5, text: "Corosync down", colour: colours.urgent },
  noQuorum: { value: 8, text: "No quorum", colour: colours.urgent },
  blocked: { value: 7, text: "Blocked services", colour: colours.urgent },
  forced: { value: 6, text: "Forced quorum", colour: colours.urgent },
  partial: { value: 5, text: "Lost on some nodes", colour: colours.urgent },
  atRisk: { value: 4, text: "Yes, but at risk", colour: colours.urgent },
  misconfigured: { value: 3, text: "Yes, misconfigured", colour: colours.warning },
  voterMissing: { value: 2, text: "Yes, voter missing", colour: colours.warning },
  partlyMonitored: { value: 1.5, text: "Yes, partly monitored", colour: colours.warning },
  healthy: { value: 1, text: "Yes", colour: colours.good },
} as const satisfies Record<string, State>;

export const clusterStates: readonly State[] = Object.values(CLUSTER);

export const clusterStatesExplained =
  "Red needs attention now. Yellow has quorum, and can wait. Unresponsive: no node reports its state, or one of several clusters with this name is down. Corosync down: all exporters respond, but corosync is stopped, hangs or refuses them. No quorum: on any node that responds. Blocked: cluster membership is stuck, even if corosync reports quorum. Forced: votes were changed by hand, so the missing nodes could form a second partition with quorum. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster. Misconfigured: expected votes are too high, or corosync.conf allows a split brain. Partly monitored: the nodes that respond miss no voter, but a target of this cluster reports nothing, and without the full rules it could be a dead cluster of the same name.";

/** One of `clusterStates` per cluster. */
export function clusterState(clusters: string): string {
  const exporters = `votequorum_up{${clusters}}`;
  const quorate = `votequorum_quorate{${clusters}}`;
  const missingVoters = `votequorum_missing_voters{${clusters}}`;
  return firstState("cluster_name", [
    {
      state: CLUSTER.splitBrain,
      when: "an exporter or a rule has found two partitions with quorum, and a node still reports.",
      condition: `(
  ${splitBrainFinding(clusters)}
  or ALERTS{${clusters}, alertname="CorosyncSplitBrain", alertstate="firing"}
  or cluster:votequorum_state:code{${clusters}} == ${CLUSTER.splitBrain.value}
)
and on (cluster_name) ${quorate}`,
    },
    { state: CLUSTER.splitBrain, when: LEADERS_DIFFER, condition: leadersDiffer(clusters) },
    {
      state: CLUSTER.unresponsive,
      when: "an exporter cannot be scraped, and no other one reports whether there is quorum.",
      condition: `${enclosed("", rememberedTargets(clusters))}
unless on (job, instance, cluster_name) ${exporters}
unless on (cluster_name) ${quorate}`,
    },
    {
      state: CLUSTER.unresponsive,
      when: "no sample has arrived for 2 minutes, as when nodes that push their samples die.",
      condition: `(${exporters} or ALERTS{${clusters}, alertname="CorosyncClusterDown"})
unless on (cluster_name) ${recent(exporters)}`,
    },
    {
      state: CLUSTER.unresponsive,
      when: "the full rules have found that one of several clusters with this name is down.",
      condition: `cluster:votequorum_namesakes_down:count{${clusters}}`,
    },
    {
      state: CLUSTER.corosyncDown,
      when: "exporters respond, but none of them can read corosync.",
      condition: `max by (cluster_name) (${exporters}) == 0`,
    },
    {
      state: CLUSTER.noQuorum,
      when: "none of the nodes that have reported in the last 2 minutes has quorum.",
      condition: `${enclosed("max by (cluster_name)", `${quorate}\nand ${recent(quorate)}`)} == 0`,
    },
    {
      state: CLUSTER.blocked,
      when: "cluster membership is stuck on a node, even if corosync reports quorum.",
      condition: `votequorum_sync_blocked_seconds{${clusters}} > 0`,
    },
    {
      state: CLUSTER.forced,
      when: "votes were changed by hand, so that a minority can have quorum.",
      condition: forcedFinding(clusters),
    },
    { state: CLUSTER.partial, when: "at least one node has no quorum.", condition: `${quorate} == 0` },
    {
      state: CLUSTER.atRisk,
      when: "two or more voters are missing, and one more failure stops the cluster.",
      condition: `${missingVoters} >= 2\nand votequorum_node_failures_tolerated{${clusters}} == 0`,
    },
    {
      state: CLUSTER.misconfigured,
      when: "expected votes are too high, or corosync.conf allows a split brain.",
      condition: `votequorum_finding{${clusters}, severity="warning",
  code=~"expected-votes-raised|quorum-raised|expected-votes-overridden|two-node-misused"}`,
    },
    {
      state: CLUSTER.voterMissing,
      when: "a node is not a member, or the quorum device does not vote.",
      condition: `${missingVoters} > 0`,
    },
    {
      state: CLUSTER.partlyMonitored,
      when: "a node has quorum, but the exporter of another cannot be scraped or cannot read corosync.",
      condition: `(
  ${failingTargets(clusters)}
  or ${exporters} == 0
  or ALERTS{${clusters}, alertname="VotequorumExporterDown", alertstate="firing", clash=""}
)
and on (cluster_name) ${quorate} == 1`,
    },
    {
      state: CLUSTER.healthy,
      when: "a node has quorum, and none of the states above applies.",
      condition: `${quorate} == 1`,
    },
  ]);
}
