// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { OUR_ALERTS } from "./conditions.ts";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { colours } from "./fields.ts";
import { enclosed, indented } from "./parts.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { type Column, table, textRow } from "./tables.ts";

/** The node that has one of these open is not the one that is at fault, and its findings say the same. */
const ABOUT_OTHERS = "CorosyncNodeLost|CorosyncPeerVanished|CorosyncQdeviceNotVoting";

const ROW_LABELS = "alertname, cluster_name, node_name, code, severity";

const UNKNOWN_AGE = { value: -1, text: "Unknown", colour: colours.transparent };

export const alertsOfCluster = firingAlerts(8, THIS_CLUSTER, []);

/** It includes the alerts that belong to no cluster. */
export const alertsOfFleet = firingAlerts(7, 'cluster_name=~".*"', [clusterColumn]);

/** @param clusters a label matcher, such as cluster_name="shop" */
function firingAlerts(id: number, clusters: string, moreColumns: readonly Column[]): Panel {
  // An empty table cannot say "None", because it is also empty while Prometheus is down.
  const note = `(
  # The note for an empty table, if the full rules are loaded.
  ${textRow("note", "None", `group(instance:votequorum_cluster:last{${clusters}})`)}
  # Other rules leave no trace until one of them fires.
  or on () ${textRow("note", "None, or no rules are loaded", `group(votequorum_up{${clusters}})`)}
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
      "The alerts of Prometheus' rules, and those that the scraped nodes have open for Alertmanager, including silenced ones. Only a rule says for how long. Finding: what CorosyncHealthWarning is about. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", link: runbookLink, width: 240 },
      // The note has no runbook, so it has its own column, which appears only in place of the one above.
      { heading: "Alerts", label: "note", width: 240 },
      ...moreColumns,
      { heading: "Node", label: "node_name", isShortened: true },
      { heading: "Finding", label: "code" },
      { heading: "Severity", label: "severity", width: 85 },
      {
        heading: "For",
        expr: blankIfMissing(ages(clusters), ["node_name", "code"]),
        unit: "s",
        decimals: 0,
        states: [UNKNOWN_AGE],
        width: 80,
      },
    ],
    moreRows: [
      blankIfMissing(note, [...moreColumns.flatMap(({ label }) => label ?? []), "node_name", "code", "severity"]),
    ],
    sortBy: "Severity",
  });
}

/**
 * If a refresh adds columns to a table, Grafana ignores their widths and fits them to their first content for good, which
 * cuts off longer texts later. A space in each missing label keeps the number of columns the same.
 */
function blankIfMissing(expr: string, labels: readonly string[]): string {
  return labels.reduce(
    (filled, label) => `label_replace(${filled}, "${label}", " ", "${label}", "")`,
    `${expr}\n# A space in each missing label keeps its column in the table.\n`,
  );
}

/** In seconds, with one series for each row, however many rules and jobs report it. */
function ages(clusters: string): string {
  return `
# The alerts of the rules, with their age.
time() - ${enclosed(`min by (${ROW_LABELS})`, withInstanceAsNode(fromRules(clusters)))}
# The alerts that nodes have open. They export no start time.
or ${UNKNOWN_AGE.value} * ${enclosed(`group by (${ROW_LABELS})`, fromNodes(clusters))}`;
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
  return `(
  ALERTS_FOR_STATE{${OUR_ALERTS}, ${clusters}}
  # This alert has no cluster_name, because it covers all clusters of a quorum device.
  or ALERTS_FOR_STATE{alertname="CorosyncQnetdDown"} and on (job, instance) instance:corosync_qnetd_cluster:last{${clusters}}
) and ignoring (alertstate) ALERTS{alertstate="firing"}`;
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
