// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { colours } from "./fields.ts";
import { current, knownClusters, THIS_CLUSTER } from "./queries.ts";
import { table } from "./tables.ts";

/** @param clusters a label matcher, such as cluster_name="shop" */
export function firingAlerts(clusters: string): Panel {
  return table({
    title: "Firing alerts",
    description:
      "Alerts from Prometheus' rules, including silenced ones, and CorosyncQuorumLost from nodes that are still up. CorosyncQuorumForced is listed while it is pending too. Other alerts that nodes send are only in Alertmanager. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", link: runbookLink, width: 270 },
      ...(clusters === THIS_CLUSTER ? [] : [clusterColumn]),
      { heading: "Node", label: "node_name" },
      { heading: "Instance", label: "instance" },
      { heading: "Severity", label: "severity" },
      {
        heading: "Since",
        expr: `${startTimes(clusters)}\nor ${withoutRules(clusters)}`,
        unit: "dateTimeFromNow",
        states: [{ value: -1, text: "Rules are not loaded", colour: colours.unknown }],
        width: 170,
      },
    ],
    sortBy: "Severity",
    noValue: "None",
  });
}

/** In milliseconds. */
function startTimes(clusters: string): string {
  return `
min by (alertname, cluster_name, node_name, instance, severity) (
  ${fromRules(clusters)}
  or ${fromNodes(clusters)}
  or ${pendingForcedQuorum(clusters)}
) * 1000`;
}

/** -1 for each cluster that no rule has recorded. Without a row, the table would say that no alert fires. */
function withoutRules(clusters: string): string {
  return `label_replace(
  -${knownClusters(`${clusters}, cluster_name!=""`)} unless on (cluster_name) instance:votequorum_cluster:last{${clusters}},
  "severity", "unknown", "", "")`;
}

/** CorosyncQnetdDown has no cluster_name, because it covers all clusters of a quorum device. */
function fromRules(clusters: string): string {
  return `(
    ALERTS_FOR_STATE{alertname=~"(Corosync|Votequorum).+", ${clusters}}
    or ALERTS_FOR_STATE{alertname="CorosyncQnetdDown"} and on (job, instance) instance:corosync_qnetd_cluster:last{${clusters}}
  ) and ignoring (alertstate) ALERTS{alertstate="firing"}`;
}

/** Forcing quorum resolves the pages, so the table would be empty for the 10 minutes that this ticket waits. */
function pendingForcedQuorum(clusters: string): string {
  return `label_replace(
    ALERTS_FOR_STATE{alertname="CorosyncQuorumForced", ${clusters}} and ignoring (alertstate) ALERTS{alertstate="pending"},
    "severity", "$1 (pending)", "severity", "(.*)")`;
}

/** Prometheus does not see the alerts that nodes send, so this one is derived from the time of the quorum loss. */
function fromNodes(clusters: string): string {
  return `label_replace(label_replace(
    min by (cluster_name, node_name) (
      votequorum_last_quorum_loss_timestamp_seconds{${clusters}} > votequorum_last_quorum_gain_timestamp_seconds
      and ${current("votequorum_quorate", clusters)} == 0
      and on (cluster_name, node_name) votequorum_alerts_pending
    ),
    "alertname", "CorosyncQuorumLost", "", ""), "severity", "critical", "", "")`;
}
