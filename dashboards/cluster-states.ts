// The state of a cluster, of which a higher one is worse. It follows from what the nodes export, so it is the same with any
// rule file or none. The rules add only what no node can report.
import { finding, openPages, splitBrainAlert, warnings } from "./conditions.ts";
import { colours, type State } from "./fields.ts";
import { aggregated, type Case, selector } from "./parts.ts";
import { silentClusters } from "./queries.ts";

/** The whole numbers are those of cluster:votequorum_state:code. */
export const CLUSTER = {
  splitBrain: { value: 10, text: "Split brain", colour: colours.urgent },
  unresponsive: { value: 9, text: "Unresponsive", colour: colours.urgent },
  noCorosync: { value: 8.5, text: "No corosync answers", colour: colours.urgent },
  noQuorum: { value: 8, text: "No quorum", colour: colours.urgent },
  blocked: { value: 7, text: "Blocked services", colour: colours.urgent },
  forcedAndPaging: { value: 6.5, text: "Forced, critical alert", colour: colours.urgent },
  forced: { value: 6, text: "Forced quorum", colour: colours.forced },
  partial: { value: 5, text: "Lost on some nodes", colour: colours.urgent },
  atRisk: { value: 4, text: "Yes, but at risk", colour: colours.urgent },
  paging: { value: 3.5, text: "Yes, critical alert", colour: colours.urgent },
  misconfigured: { value: 3, text: "Yes, misconfigured", colour: colours.warning },
  voterMissing: { value: 2, text: "Yes, voter missing", colour: colours.warning },
  warning: { value: 1.5, text: "Yes, with warnings", colour: colours.warning },
  healthy: { value: 1, text: "Yes", colour: colours.good },
} as const satisfies Record<string, State>;

export const clusterStates: readonly State[] = Object.values(CLUSTER);

export const clusterStatesExplained =
  "Red and orange need attention now. Yellow has quorum, and can wait. Unresponsive: no exporter responds. No corosync answers: on each node whose exporter responds, corosync is stopped, hangs or refuses it. No quorum: on any node that responds. Blocked: cluster membership is stuck, even if corosync reports quorum. Forced: votes were changed by hand, so the missing nodes could form a second partition with quorum. At risk: two or more voters (nodes or the quorum device) are missing, and one more failure stops the cluster. Critical alert: a rule or a node has one open, for example because corosync has crashed. Misconfigured: expected votes are too high, or corosync.conf allows a split brain. With warnings: a node warns of something else, which the table 'What each node warns of' names.";

/**
 * The states of a cluster in which a node reports. Every red one comes before all others, so that none hides a page.
 * @param clusters a label matcher, or "" for all clusters
 * @param by the label that tells clusters apart, or "" if there is only one
 */
export function reportedCases(clusters: string, by: string): readonly Case[] {
  const quorate = selector("votequorum_quorate", clusters);
  const forced = finding("expected-votes-lowered", clusters);
  const pages = openPages(clusters);
  return [
    {
      state: CLUSTER.splitBrain,
      when: "an exporter or a rule has found two partitions with quorum.",
      condition: `${finding("split-brain", clusters)}\nor ${splitBrainAlert(clusters)}`,
    },
    {
      state: CLUSTER.noQuorum,
      when: "no node that reports has quorum.",
      condition: `${aggregated("max", by, quorate)} == 0`,
    },
    {
      state: CLUSTER.blocked,
      when: "cluster membership is stuck on a node, even if corosync reports quorum.",
      condition: `${selector("votequorum_sync_blocked_seconds", clusters)} > 0`,
    },
    {
      state: CLUSTER.forcedAndPaging,
      when: "votes were changed by hand, and a rule or a node has a page open.",
      condition: `${forced}\nand on (${by}) ${pages}`,
    },
    { state: CLUSTER.partial, when: "at least one node has no quorum.", condition: `${quorate} == 0` },
    {
      state: CLUSTER.atRisk,
      when: "two or more voters are missing, and one more failure stops the cluster.",
      condition: `${finding("quorum-at-risk", clusters)}\nunless on (${by}) ${forced}`,
    },
    {
      state: CLUSTER.paging,
      when: "a rule or a node has a page open.",
      condition: `${pages}\nand on (${by}) ${quorate}`,
    },
    {
      state: CLUSTER.forced,
      when: "votes were changed by hand, so that a minority can have quorum.",
      condition: forced,
    },
    {
      state: CLUSTER.misconfigured,
      when: "expected votes are too high, or corosync.conf allows a split brain.",
      condition: selector(
        "votequorum_finding",
        clusters,
        'severity="warning"',
        'code=~".+-(raised|overridden|misused)"',
      ),
    },
    {
      state: CLUSTER.voterMissing,
      when: "a node is not a member, or the quorum device does not vote.",
      condition: `${selector("votequorum_missing_voters", clusters)} > 0`,
    },
    {
      state: CLUSTER.warning,
      when: "a node warns of something else, such as a lossy link.",
      // An exporter also warns about itself while it cannot read corosync, which is no evidence of quorum.
      condition: `${warnings(clusters)}\nand on (${by}) ${quorate}`,
    },
    {
      state: CLUSTER.healthy,
      when: "a node reports quorum, and none of the states above applies.",
      condition: quorate,
    },
  ];
}

/** The states of any cluster, in the order in which they decide. The parameters are those of `reportedCases()`. */
export function clusterCases(clusters: string, by: string): readonly Case[] {
  return [
    ...reportedCases(clusters, by),
    {
      state: CLUSTER.noCorosync,
      when: "the exporters that respond cannot read corosync. It may run on the other nodes.",
      condition: selector("votequorum_up", clusters),
    },
    { state: CLUSTER.unresponsive, when: "no exporter responds.", condition: silentClusters(clusters) },
  ];
}
