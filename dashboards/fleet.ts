// The dashboard of all clusters.
import { firing, firingAlerts } from "./alerts.ts";
import { clusterColumn, type Dashboard, row } from "./dashboard.ts";
import { clustersByHeadroom, clustersByLinkQuality } from "./early-signs.ts";
import { colours, zeroIsBad, zeroIsGood } from "./fields.ts";
import { stat } from "./panels.ts";
import { ALL_CLUSTERS, current, knownClusters, knownTargets, lastLosses, toleratedFailures } from "./queries.ts";
import { CLUSTER, clusterState, clusterStates, clusterStatesExplained, recordedClusterState } from "./states.ts";
import { table } from "./tables.ts";

export function fleetDashboard(): Dashboard {
  return {
    uid: "votequorum-fleet",
    title: "Corosync fleet",
    description: "All clusters, worst first.",
    isOfOneCluster: false,
    rows: [
      // A phone shows one panel below the other, so this one comes first. The IDs are in links to single panels.
      row(8, { panel: { ...clusters, id: 6 }, width: 24 }),
      row(
        3,
        { panel: { ...urgent, id: 1 }, width: 7 },
        { panel: { ...withWarning, id: 2 }, width: 6 },
        { panel: { ...allClusters, id: 3 }, width: 3 },
        { panel: { ...allNodes, id: 4 }, width: 3 },
        { panel: { ...notMonitored, id: 5 }, width: 5 },
      ),
      // Includes alerts that belong to no cluster.
      row(5, { panel: firingAlerts('cluster_name=~".*"'), width: 24 }),
    ],
    sections: [
      {
        title: "Early warnings",
        rows: [row(8, { panel: clustersByHeadroom, width: 9 }, { panel: clustersByLinkQuality, width: 15 })],
      },
      { title: "Quorum devices", rows: [row(6, { panel: quorumDevices, width: 24 })] },
    ],
  };
}

const EXPORTERS = current("votequorum_up", "");

/** Members whose exporter is not responding. */
const UNMONITORED_MEMBERS = `
label_replace(
  max by (cluster_name, peer_name) (${current("votequorum_node_state", `${ALL_CLUSTERS}, state="member"`)}) == 1,
  "node_name", "$1", "peer_name", "(.+)"
) unless on (cluster_name, node_name) ${EXPORTERS} == 1`;

/** The targets that do not respond in a cluster without known members. */
const UNREACHABLE_TARGETS = `${knownTargets(ALL_CLUSTERS)} unless on (cluster_name) ${EXPORTERS} == 1
  unless on (cluster_name, job, instance) ${EXPORTERS}`;

/** The minimal rules record nothing, but their alert for such a target has no cluster. */
const NEVER_SCRAPED = `instance:votequorum_never_scraped:group or ALERTS{alertname="VotequorumExporterDown", cluster_name=""}`;

/** Without any cluster, 0 would pass for good news. */
const ZERO_IF_SCRAPED = `count(votequorum_up{${ALL_CLUSTERS}}) * 0`;

/** With the minimal rules, only its alert remembers a cluster that has been down for over an hour. */
const STATES = `${clusterState(ALL_CLUSTERS)}
or ${CLUSTER.unresponsive} * group by (cluster_name) (ALERTS{alertname="CorosyncClusterDown"})`;

const urgent = stat({
  title: "Clusters that need attention now",
  description:
    "Clusters that are down, unresponsive, split or blocked, have forced quorum or nodes without quorum, or are at risk of losing it.",
  expr: `sum((${STATES}) >= bool ${CLUSTER.atRisk})`,
  noValue: "Unknown",
  thresholds: { base: colours.text, steps: [{ from: 0.5, colour: colours.urgent }] },
});

const withWarning = stat({
  title: "Clusters with a warning",
  description:
    "Clusters for which a rule with the severity warning fires, and those whose state is a missing voter or misconfigured votes. Without the full votequorum.rules.yml, only the alerts are known.",
  expr: `count(group by (cluster_name) (
  ${firing(`severity="warning", ${ALL_CLUSTERS}`)}
  or ${recordedClusterState(ALL_CLUSTERS)} > ${CLUSTER.healthy} < ${CLUSTER.atRisk}
))
or 0 * count(${recordedClusterState(ALL_CLUSTERS)})`,
  noValue: "Unknown",
  thresholds: zeroIsGood,
});

const allClusters = stat({
  title: "Clusters",
  description: "All clusters that are scraped or push, including those that do not respond.",
  expr: `count(${knownClusters(ALL_CLUSTERS)})`,
  noValue: "Unknown",
});

const allNodes = stat({
  title: "Nodes",
  description:
    "The nodes that the clusters list, and the targets of clusters that do not respond. A cluster that was never scraped is not included.",
  expr: `
sum(
  count by (cluster_name) (group by (cluster_name, peer_name) ${current("votequorum_node_state", `${ALL_CLUSTERS}, state="member"`)})
  or count by (cluster_name) (${knownTargets(ALL_CLUSTERS)})
)`,
  noValue: "Unknown",
});

const notMonitored = stat({
  title: "Nodes not monitored",
  description:
    "Members whose exporter is not responding, targets that were never scraped, and the unreachable nodes of a cluster that reports no members. A quorum loss there may go unnoticed. The first two can be the same nodes, so only the larger of these numbers counts.",
  expr: `sum(
max(count(${UNMONITORED_MEMBERS}) or count_values("never_scraped", ${NEVER_SCRAPED}))
or ${UNREACHABLE_TARGETS}
) or ${ZERO_IF_SCRAPED}`,
  noValue: "Unknown",
  thresholds: zeroIsGood,
});

const clusters = table({
  title: "Clusters, worst first",
  description: clusterStatesExplained,
  by: "cluster_name",
  columns: [
    clusterColumn,
    {
      heading: "Quorum",
      expr: STATES,
      width: 170,
      states: clusterStates.map((state) => {
        // Only problems have a colour, because there can be hundreds of rows.
        const isGood = state.colour === colours.good;
        return isGood ? { ...state, colour: colours.transparent } : state;
      }),
    },
    {
      heading: "Missing voters",
      expr: `min by (cluster_name) (${current("votequorum_missing_voters", ALL_CLUSTERS)})`,
      thresholds: zeroIsGood,
    },
    { heading: "Failures tolerated", expr: toleratedFailures(ALL_CLUSTERS), thresholds: zeroIsBad },
    {
      heading: "Nodes not monitored",
      expr: `
count by (cluster_name) (${UNMONITORED_MEMBERS}
or ${UNREACHABLE_TARGETS})
or max by (cluster_name) (${current("votequorum_up", ALL_CLUSTERS)}) * 0`,
      thresholds: zeroIsGood,
    },
    {
      heading: "Last quorum loss",
      // A removed cluster would be a row without a state, which breaks the order.
      expr: `${lastLosses(ALL_CLUSTERS)}\nand ${knownClusters(ALL_CLUSTERS)}`,
      unit: "dateTimeFromNow",
      states: [{ value: 0, text: "None known", colour: colours.transparent }],
    },
  ],
  sortBy: "Quorum",
  isDescending: true,
});

const HAS_DEVICE = `group by (cluster_name) (${current("corosync_qdevice_configured", ALL_CLUSTERS)} == 1)`;

const quorumDevices = table({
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
        { value: -1, text: "Unresponsive", colour: colours.unreachable },
        { value: 0, text: "None", colour: colours.bad },
      ],
    },
    {
      heading: "Nodes without its vote",
      expr: `
count by (cluster_name) (
  group by (cluster_name, node_name) (${current("corosync_qdevice_configured", ALL_CLUSTERS)} == 1 and votequorum_qdevice_cast_vote == 0)
)
or ${HAS_DEVICE} * 0
or -group by (cluster_name) (instance:corosync_qnetd_cluster:last{${ALL_CLUSTERS}})`,
      states: [{ value: -1, text: "Not reported", colour: colours.text }],
      thresholds: zeroIsGood,
    },
  ],
  sortBy: "Nodes without its vote",
  isDescending: true,
  noValue: "None reported",
});
