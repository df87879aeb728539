// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { anyOf, indented } from "./parts.ts";
import { knownClusters, THIS_CLUSTER } from "./queries.ts";
import { type Column, table, textRow } from "./tables.ts";

const FROM_RULES = "The alerts that the rules raise, including those about the quorum device.";
const FORCED_QUORUM = "The ticket about forced quorum, also while it is pending.";
const LOSSES_ON_NODES = "The quorum losses that nodes send to Alertmanager themselves.";

export const alertsOfCluster = firingAlerts(8, THIS_CLUSTER, []);

/** It includes the alerts that belong to no cluster. */
export const alertsOfFleet = firingAlerts(7, 'cluster_name=~".*"', [clusterColumn]);

/** @param clusters a label matcher, such as cluster_name="shop" */
function firingAlerts(id: number, clusters: string, moreColumns: readonly Column[]): Panel {
  const hasFullRules = `group(instance:votequorum_cluster:last{${clusters}})`;
  const isScraped = `group(${knownClusters(clusters)})`;
  const listed = anyOf(
    { meaning: FROM_RULES, expr: fromRules(clusters) },
    { meaning: FORCED_QUORUM, expr: forcedQuorum(clusters) },
    { meaning: LOSSES_ON_NODES, expr: lossesOnNodes(clusters) },
  );
  // An empty table cannot say "None", because it is also empty while Prometheus is down. The minimal rules record no series,
  // so they leave no trace until one of them fires.
  const note = `(
# The note for an empty table, if the full rules are loaded.
${textRow("note", "None", hasFullRules)}
# Other rules leave no trace until one of them fires.
or on () ${textRow("note", "None, or no rules are loaded", isScraped)}
# Without any node, nothing is known.
or on () ${textRow("note", "Unknown: no node is scraped", "vector(1)")}
)
# There is no note while the table lists any of the following.
unless on () (\n${indented(listed)}\n)`;
  return table({
    id,
    title: "Firing alerts",
    description:
      "Alerts from Prometheus' rules, including silenced ones, and CorosyncQuorumLost from nodes that are still up. CorosyncQuorumForced is listed while it is pending too. Other alerts that nodes send are only in Alertmanager. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", link: runbookLink, width: 240 },
      // The note has no runbook, so it has its own column, which appears only in place of the one above.
      { heading: "Alerts", label: "note", width: 240 },
      ...moreColumns,
      { heading: "Node", label: "node_name", isShortened: true },
      { heading: "Severity", label: "severity", width: 85 },
      { heading: "For", expr: blankIfMissing(ages(clusters), ["node_name"]), unit: "s", decimals: 0, width: 75 },
    ],
    moreRows: [blankIfMissing(note, [...moreColumns.flatMap(({ label }) => label ?? []), "node_name", "severity"])],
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
  return labels.reduce(
    (filled, label) => `label_replace(${filled}, "${label}", " ", "${label}", "")`,
    `${expr}\n# A space in each missing label keeps its column in the table.\n`,
  );
}

/** In seconds, with one series for each alert and node, however many rules and nodes raise it. */
function ages(clusters: string): string {
  const startTimes = `
  # ${FROM_RULES}
  ${fromRules(clusters)}
  # ${FORCED_QUORUM}
  or on (alertname, cluster_name) label_replace(${forcedQuorum(clusters)}, "severity", "pending", "", "")
  # ${LOSSES_ON_NODES}
  or label_replace(label_replace(${lossesOnNodes(clusters)}, "alertname", "CorosyncQuorumLost", "", ""), "severity", "critical", "", "")`;
  return `time() - min by (alertname, cluster_name, node_name, severity) (${withInstanceAsNode(startTimes)})`;
}

/** An alert about a target whose node is unknown, or about the host of a quorum device, names only an instance. */
function withInstanceAsNode(alerts: string): string {
  const both = `label_join(${alerts},\n  # An alert that names no node shows its instance instead.\n  "names", " ", "node_name", "instance")`;
  return `label_replace(${both}, "node_name", "$1", "names", " (.+)")`;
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
