// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { knownClusters, THIS_CLUSTER } from "./queries.ts";
import { table, textRow } from "./tables.ts";

/** @param clusters a label matcher, such as cluster_name="shop" */
export function firingAlerts(clusters: string): Panel {
  const recorded = `instance:votequorum_cluster:last{${clusters}}`;
  const listed = [fromRules(clusters), forcedQuorum(clusters), lossesOnNodes(clusters)].join("\n  or ");
  return table({
    title: "Firing alerts",
    description:
      "Alerts from Prometheus' rules, including silenced ones, and CorosyncQuorumLost from nodes that are still up. CorosyncQuorumForced is listed while it is pending too. Other alerts that nodes send are only in Alertmanager. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", link: runbookLink, width: 250 },
      // It has a column of its own, because it has no runbook.
      { heading: "Alerts", label: "note", minWidth: 250 },
      ...(clusters === THIS_CLUSTER ? [] : [clusterColumn]),
      { heading: "Node", label: "node_name" },
      { heading: "Severity", label: "severity", minWidth: 140 },
      {
        heading: "Since",
        expr: blankIfMissing(startTimes(clusters), ["node_name"]),
        unit: "dateTimeFromNow",
        width: 150,
      },
      // Few alerts have this label, so its column comes and goes. As the last one, it disturbs no other.
      { heading: "Instance", label: "instance" },
    ],
    // An empty table cannot say "None", because it is also empty while Prometheus is down.
    moreRows: [
      textRow("note", "None", `group(${recorded}) unless on () (\n  ${listed}\n)`),
      // The minimal rules record no series, so they leave no trace until one of them fires.
      textRow(
        "note",
        "No rule fires, or none is loaded",
        `${knownClusters(`${clusters}, cluster_name!=""`)} unless on (cluster_name) ${recorded}
unless on () ${firing(clusters)}`,
      ),
      textRow("note", "Unknown: no node is scraped", `absent(${knownClusters(clusters)})`),
    ].map((row) =>
      blankIfMissing(row, [...(clusters === THIS_CLUSTER ? [] : ["cluster_name"]), "node_name", "severity"]),
    ),
    sortBy: "Severity",
  });
}

/** The series of the alerts that our rules raise now. */
export function firing(matchers: string): string {
  return `ALERTS{alertname=~"(Corosync|Votequorum).+", alertstate="firing", ${matchers}}`;
}

/**
 * If a refresh adds columns to a table, Grafana ignores their widths and fits them to their first content for good, which
 * cuts off longer texts later. A space in each missing label keeps the number of columns the same.
 */
function blankIfMissing(expr: string, labels: readonly string[]): string {
  return labels.reduce((filled, label) => `label_replace(${filled}, "${label}", " ", "${label}", "")`, expr);
}

/** In milliseconds. */
function startTimes(clusters: string): string {
  return `
1000 * min by (alertname, cluster_name, node_name, instance, severity) (
  ${fromRules(clusters)}
  or on (alertname, cluster_name) label_replace(${forcedQuorum(clusters)}, "severity", "warning (pending)", "", "")
  or label_replace(label_replace(${lossesOnNodes(clusters)}, "alertname", "CorosyncQuorumLost", "", ""), "severity", "critical", "", "")
)`;
}

/** CorosyncQnetdDown has no cluster_name, because it covers all clusters of a quorum device. */
function fromRules(clusters: string): string {
  return `(ALERTS_FOR_STATE{alertname=~"(Corosync|Votequorum).+", ${clusters}}
    or ALERTS_FOR_STATE{alertname="CorosyncQnetdDown"} and on (job, instance) instance:corosync_qnetd_cluster:last{${clusters}})
  and ignoring (alertstate) ALERTS{alertstate="firing"}`;
}

/** Forcing quorum resolves the pages, so the table would be empty for the 10 minutes that this ticket waits. */
function forcedQuorum(clusters: string): string {
  return `ALERTS_FOR_STATE{alertname="CorosyncQuorumForced", ${clusters}}`;
}

/** Prometheus does not see the alerts that nodes send, so theirs is derived from the time of the quorum loss. */
function lossesOnNodes(clusters: string): string {
  return `min without (instance) (
    votequorum_last_quorum_loss_timestamp_seconds{${clusters}} > votequorum_last_quorum_gain_timestamp_seconds
    and last_over_time(votequorum_quorate{${clusters}}[2m]) == 0
    and ignoring (alertmanager) votequorum_alerts_pending
  )`;
}
