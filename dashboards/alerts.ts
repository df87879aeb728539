// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { OUR_ALERTS, warnings } from "./conditions.ts";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { enclosed, indented } from "./parts.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { blankIfMissing, type Column, table, textRow } from "./tables.ts";

/** The node that has one of these open is not the one that is at fault, and its findings say the same. */
const ABOUT_OTHERS = "CorosyncNodeLost|CorosyncPeerVanished|CorosyncQdeviceNotVoting";

const NONE_IN_CLUSTER = `# Most warnings raise an alert only after 10 minutes, and their table is below the first screen.
${textRow("note", "None: see the warnings below", `group(${warnings(THIS_CLUSTER)})`)}
or on () ${noneReported(THIS_CLUSTER)}`;

export const alertsOfCluster = firingAlerts(8, THIS_CLUSTER, NONE_IN_CLUSTER, []);

/** It includes the alerts that belong to no cluster. */
const ANY_CLUSTER = 'cluster_name=~".*"';

export const alertsOfFleet = firingAlerts(7, ANY_CLUSTER, noneReported(ANY_CLUSTER), [clusterColumn]);

/** The tickets that count for a cluster of the fleet. The table lists each of them, so that the count has a visible reason. */
export const LISTED_TICKETS = `ALERTS{${OUR_ALERTS}, severity="warning", alertstate="firing"}
or votequorum_alerts_firing{severity="warning", alertname!~"${ABOUT_OTHERS}"}`;

function noneReported(clusters: string): string {
  return textRow("note", "None reported", `group(votequorum_up{${clusters}})`);
}

/**
 * @param clusters a label matcher, such as cluster_name="shop"
 * @param none the query for the note while a node is scraped and no alert fires
 */
function firingAlerts(id: number, clusters: string, none: string, moreColumns: readonly Column[]): Panel {
  // An empty table cannot say "None", because it is also empty while Prometheus is down.
  const note = `(
  # The note for an empty table.
${indented(none)}
  # Without any node, nothing is known.
  or on () ${textRow("note", "Unknown: no node is scraped", "vector(1)")}
)
# There is no note while a rule fires, or a node has an alert open.
unless on () ${enclosed("", fromRules(clusters))}
unless on () ${enclosed("", fromNodes(clusters))}`;
  return table({
    id,
    title: "Firing alerts",
    description:
      "The alerts of Prometheus' rules, if any are loaded, and those that the scraped nodes have open for Alertmanager, including silenced ones. The severity of CorosyncHealthWarning is followed by the finding that it is about. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", expr: rows(clusters), link: runbookLink, width: 240 },
      // The note has no runbook, so it has its own column, which appears only in place of the one above.
      { heading: "Alerts", label: "note", width: 240 },
      ...moreColumns,
      { heading: "Node", label: "node_name", isShortened: true },
      { heading: "Severity", label: "severity" },
    ],
    moreRows: [blankIfMissing(note, [...moreColumns.flatMap(({ label }) => label ?? []), "node_name", "severity"])],
    sortBy: "Severity",
  });
}

/** One series for each row, however many rules and jobs report it. */
function rows(clusters: string): string {
  const alerts = `# The alerts of the rules.
${withInstanceAsNode(fromRules(clusters))}
# The alerts that nodes have open.
or ${fromNodes(clusters)}`;
  const grouped = enclosed("group by (alertname, cluster_name, node_name, severity)", withFinding(alerts));
  return blankIfMissing(grouped, ["node_name"]);
}

/** Only one alert has a finding, so a column of its own would mostly be empty, and take the room of the node's name. */
function withFinding(alerts: string): string {
  return `label_replace(label_join(
${indented(alerts)},
  # An alert about a finding shows its code after the severity.
  "both", ": ", "severity", "code"), "severity", "$1", "both", "(.+: .+)"
)`;
}

/** An alert about a target whose node is unknown, or about the host of a quorum device, names only an instance. */
function withInstanceAsNode(alerts: string): string {
  return `label_replace(label_join(
${indented(alerts)},
  # An alert that names no node shows its instance instead.
  "names", " ", "node_name", "instance"), "node_name", "$1", "names", " (.+)"
)`;
}

function fromRules(clusters: string): string {
  return `ALERTS{${OUR_ALERTS}, alertstate="firing", ${clusters}}
# This alert has no cluster_name, because it covers all clusters of a quorum device.
or ALERTS{alertname="CorosyncQnetdDown", alertstate="firing"}
  and on (job, instance) instance:corosync_qnetd_cluster:last{${clusters}}`;
}

/** Those that a node sends to Alertmanager. The others go only to webhooks. */
function fromNodes(clusters: string): string {
  return `votequorum_alerts_firing{${clusters}, alertname!~"${ABOUT_OTHERS}"}
# With two_node, a node also reports that the other has vanished. Its own name would mislead.
or group without (node_name) (
  votequorum_alerts_firing{${clusters}, alertname="CorosyncPeerVanished"}
  and on (job, instance) votequorum_flag{flag="two_node"} == 1
)`;
}
