// The dashboard of all clusters.
import { alertsOfFleet, LISTED_TICKETS } from "./alerts.ts";
import { CLUSTER, clusterCases, clusterStates, clusterStatesExplained, reportedCases } from "./cluster-states.ts";
import { clusterColumn, type Dashboard, row } from "./dashboard.ts";
import { clustersByHeadroom, clustersByLinkQuality } from "./early-signs.ts";
import { colours, type State, withoutGreen, zeroIsBad, zeroIsGood } from "./fields.ts";
import { stat } from "./panels.ts";
import { anyOf, enclosed, firstState, indented } from "./parts.ts";
import { ALL_CLUSTERS, failingTargets, knownClusters, peerAsNode, quorumLosses, toleratedFailures } from "./queries.ts";
import { table } from "./tables.ts";

export function fleetDashboard(): Dashboard {
  return {
    uid: "votequorum-fleet",
    title: "Corosync fleet",
    description: "All clusters, worst first.",
    isOfOneCluster: false,
    rows: [
      row(
        3,
        { panel: urgent, width: 7 },
        { panel: withWarning, width: 6 },
        { panel: allClusters, width: 3 },
        { panel: allNodes, width: 3 },
        { panel: notMonitored, width: 5 },
      ),
      row(8, { panel: clusters, width: 24 }),
      row(5, { panel: alertsOfFleet, width: 24 }),
    ],
    sections: [
      {
        id: 8,
        title: "Early warnings",
        rows: [row(8, { panel: clustersByHeadroom, width: 9 }, { panel: clustersByLinkQuality, width: 15 })],
      },
      { id: 11, title: "Quorum devices", rows: [row(6, { panel: quorumDevices, width: 24 })] },
    ],
  };
}

/** The nodes whose exporter responds and can read corosync. */
const MONITORED = `votequorum_up{${ALL_CLUSTERS}} == 1`;

const LISTED_NODES = `group by (cluster_name, peer_name) (votequorum_node_state{${ALL_CLUSTERS}, state="member"})`;

/** After an hour, a target that is down is known from the full rules, or from the ticket of the minimal ones. */
const KNOWN_TARGETS = `group by (cluster_name, instance) (
  votequorum_up{${ALL_CLUSTERS}}
  or ${failingTargets(ALL_CLUSTERS)}
  or instance:votequorum_cluster:last{${ALL_CLUSTERS}}
  or ALERTS{${ALL_CLUSTERS}, alertname="VotequorumExporterDown", instance!=""}
)`;

/** A cluster in which no node responds lists no nodes, so its targets stand for them. */
const SILENT_TARGETS = `${KNOWN_TARGETS}\nunless on (cluster_name) ${MONITORED}`;

/** Per cluster. The listed nodes include those that are not a target. */
const NOT_MONITORED = anyOf(
  {
    meaning: "The nodes that a cluster lists, and that report nothing about quorum.",
    expr: enclosed(
      "count by (cluster_name)",
      `${peerAsNode(LISTED_NODES)}\nunless on (cluster_name, node_name) ${MONITORED}`,
    ),
  },
  {
    meaning: "If no node of a cluster reports, all its targets.",
    expr: enclosed("count by (cluster_name)", SILENT_TARGETS),
  },
  { meaning: "0 for any other cluster.", expr: `0 * group by (cluster_name) (votequorum_up{${ALL_CLUSTERS}})` },
);

/** Nothing but its job or port says that such a target is ours, and the rules decide that. */
const NEVER_SCRAPED = `instance:votequorum_never_scraped:group or ALERTS{alertname="VotequorumExporterDown", cluster_name=""}`;

/** One filter at the end is easier to read than a matcher in each block. */
const ONLY_NAMED = `# Leave out the exporters that do not know the name of their cluster, whose series has no label.
unless vector(1)`;

const STATES = `(\n${firstState("cluster_name", clusterCases("", "cluster_name"))}\n)\n${ONLY_NAMED}`;

/** Has series for each cluster to which any of the chosen states applies. */
function clustersIn(isChosen: (value: number) => boolean): string {
  const parts = reportedCases("", "cluster_name")
    .filter(({ state }) => isChosen(state.value))
    .map(({ state, condition }) => ({ meaning: `${state.text}.`, expr: condition }));
  return enclosed("", anyOf(...parts));
}

const urgent = stat({
  id: 1,
  title: "Clusters that need attention now",
  description:
    "Clusters that are down, unresponsive, split or blocked, have forced quorum or nodes without quorum, are at risk of losing it, or have a critical alert.",
  expr: `sum((\n${STATES}\n# Count the clusters that are red or orange.\n) >= bool ${CLUSTER.paging.value})`,
  noValue: "Unknown",
  thresholds: { base: colours.text, steps: [{ from: 0.5, colour: colours.urgent }] },
});

const WARNED = `${clustersIn((value) => value > CLUSTER.healthy.value && value < CLUSTER.paging.value)}
# Leave out the clusters that need attention now.
unless on (cluster_name) ${clustersIn((value) => value >= CLUSTER.paging.value)}
# Add the clusters with a ticket.
or ${LISTED_TICKETS}`;

const withWarning = stat({
  id: 2,
  title: "Clusters with a warning",
  description:
    "Clusters that are yellow in the table below, because a voter is missing, votes are misconfigured or a node warns, and those for which 'Firing alerts' lists a warning of a rule, or the reset of a node.",
  expr: `count(
${indented(`${enclosed("group by (cluster_name)", WARNED)}\n${ONLY_NAMED}`)}
)
# Show 0 only if any cluster is known.
or 0 * count(${knownClusters(ALL_CLUSTERS)})`,
  noValue: "Unknown",
  thresholds: zeroIsGood,
});

const allClusters = stat({
  id: 3,
  title: "Clusters",
  description: "All clusters that are scraped or push, including those that do not respond.",
  expr: `count(${knownClusters(ALL_CLUSTERS)})`,
  noValue: "Unknown",
});

const allNodes = stat({
  id: 4,
  title: "Nodes",
  description:
    "The nodes that the clusters list, and the targets of clusters that do not respond. A cluster that was never scraped is not included.",
  expr: `
sum(
  count by (cluster_name) (${LISTED_NODES})
  or count by (cluster_name) (${KNOWN_TARGETS})
)`,
  noValue: "Unknown",
});

const notMonitored = stat({
  id: 5,
  title: "Nodes not monitored",
  description:
    "Nodes that report nothing about quorum, because the host, its exporter or corosync is down, or because they are not scraped. If the rules know of more targets that were never scraped, their number is shown instead, so this is a lower bound.",
  expr: `# The higher of two counts, because a node can be in both.
max(
${indented(enclosed("sum", NOT_MONITORED))}
  # The targets that were never scraped, which only the rules know. Without a label, "or" would drop this count.
  or count_values("never_scraped", group by (instance) (
    ${NEVER_SCRAPED}
  ))
)`,
  noValue: "Unknown",
  thresholds: zeroIsGood,
});

/** A removed cluster would be a row without a state, which breaks the order. */
function ofKnownClusters(expr: string): string {
  return `${expr}\nand ${knownClusters(ALL_CLUSTERS)}`;
}

/** Per cluster, in milliseconds, or 0 for never. */
function latest(timestamps: string): string {
  return ofKnownClusters(`1000 * max by (cluster_name) (${timestamps})`);
}

const MISSING_VOTERS = `votequorum_missing_voters{${ALL_CLUSTERS}}`;

const noneKnown: State = { value: 0, text: "None known", colour: colours.transparent };

const clusters = table({
  id: 6,
  title: "Clusters, worst first",
  description: `${clusterStatesExplained} Quorum losses: in the selected time range, added up over the nodes. A node that loses power counts no loss, but a reset once it is back.`,
  by: "cluster_name",
  columns: [
    { ...clusterColumn, width: 220 },
    { heading: "Quorum", expr: STATES, width: 170, states: withoutGreen(clusterStates) },
    {
      heading: "Missing voters",
      expr: `# The most that a node with quorum misses, because the quorum device can vote for only some of them.
max by (cluster_name) (${MISSING_VOTERS} and votequorum_quorate == 1)
# Without quorum, those that the largest partition misses.
or min by (cluster_name) (${MISSING_VOTERS})`,
      thresholds: zeroIsGood,
    },
    { heading: "Failures tolerated", expr: toleratedFailures(ALL_CLUSTERS), thresholds: zeroIsBad },
    { heading: "Not monitored", expr: NOT_MONITORED, thresholds: zeroIsGood },
    {
      heading: "Quorum losses",
      expr: ofKnownClusters(`sum by (cluster_name) (${quorumLosses(ALL_CLUSTERS)})`),
      thresholds: zeroIsGood,
    },
    {
      heading: "Last quorum loss",
      // The range keeps the loss of a node that was fenced for it.
      expr: latest(`last_over_time(votequorum_last_quorum_loss_timestamp_seconds{${ALL_CLUSTERS}}[$__range])`),
      unit: "dateTimeFromNow",
      states: [noneKnown],
    },
    {
      heading: "Last node reset",
      expr: latest(`votequorum_last_reset_timestamp_seconds{${ALL_CLUSTERS}}`),
      unit: "dateTimeFromNow",
      states: [noneKnown],
    },
  ],
  sortBy: "Quorum",
  isDescending: true,
});

const HAS_DEVICE = `group by (cluster_name) (corosync_qdevice_configured{${ALL_CLUSTERS}} == 1)`;

const quorumDevices = table({
  id: 12,
  title: "Quorum devices and their clusters",
  description:
    "Unresponsive: corosync-qnetd or its host is down. Not monitored: no exporter runs on the quorum device's host.",
  by: "cluster_name",
  columns: [
    { heading: "Quorum device", label: "instance" },
    clusterColumn,
    {
      heading: "Connected nodes",
      expr: `
topk by (cluster_name) (1, instance:corosync_qnetd_cluster:last{${ALL_CLUSTERS}})
or on (cluster_name) ${HAS_DEVICE} * -2`,
      states: [
        { value: -2, text: "Not monitored", colour: colours.transparent },
        { value: -1, text: "Unresponsive", colour: colours.unresponsive },
        { value: 0, text: "None", colour: colours.warning },
      ],
    },
    {
      heading: "Nodes without its vote",
      expr: `
count by (cluster_name) (
  group by (cluster_name, node_name) (corosync_qdevice_configured{${ALL_CLUSTERS}} == 1 and votequorum_qdevice_cast_vote == 0)
)
or ${HAS_DEVICE} * 0
or -group by (cluster_name) (instance:corosync_qnetd_cluster:last{${ALL_CLUSTERS}})`,
      states: [{ value: -1, text: "Not reported", colour: colours.text }],
      thresholds: zeroIsGood,
    },
    {
      heading: "Configured host",
      label: "host",
      expr: `# A cluster has one row, also while its nodes differ.
topk by (cluster_name) (1, group by (cluster_name, host, algorithm) (corosync_qdevice_info{${ALL_CLUSTERS}}))`,
    },
    { heading: "Algorithm", label: "algorithm" },
  ],
  sortBy: "Nodes without its vote",
  isDescending: true,
  noValue: "None reported",
});
