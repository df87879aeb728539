// The table of firing alerts on both dashboards.
import type { Panel } from "@grafana/schema";
import { OUR_ALERTS } from "./conditions.ts";
import { clusterColumn, runbookLink } from "./dashboard.ts";
import { colours } from "./fields.ts";
import { anyOf, indented } from "./parts.ts";
import { knownClusters, THIS_CLUSTER } from "./queries.ts";
import { type Column, table, textRow } from "./tables.ts";

const FROM_RULES = "The alerts that the rules raise, including those about the quorum device.";
const FORCED_QUORUM = "The ticket about forced quorum, also while it is pending.";

/** The node that has one of these open need not be the one that is at fault, so its name would mislead. */
const ABOUT_OTHERS = "CorosyncNodeLost|CorosyncPeerVanished|CorosyncQdeviceNotVoting";

const UNKNOWN_AGE = { value: -1, text: "Unknown", colour: colours.transparent };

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
    { meaning: "The alerts that nodes have open.", expr: `votequorum_alerts_firing{${clusters}}` },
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
      "The alerts that Prometheus' rules and the scraped nodes have open, including silenced ones. Only a rule says for how long. CorosyncQuorumForced is listed while it is pending too. Click an alert to open its runbook.",
    columns: [
      { heading: "Alert", label: "alertname", link: runbookLink, width: 240 },
      // The note has no runbook, so it has its own column, which appears only in place of the one above.
      { heading: "Alerts", label: "note", width: 240 },
      ...moreColumns,
      { heading: "Node", label: "node_name", isShortened: true },
      { heading: "Severity", label: "severity", width: 85 },
      {
        heading: "For",
        expr: blankIfMissing(ages(clusters), ["node_name"]),
        unit: "s",
        decimals: 0,
        states: [UNKNOWN_AGE],
        width: 80,
      },
    ],
    moreRows: [blankIfMissing(note, [...moreColumns.flatMap(({ label }) => label ?? []), "node_name", "severity"])],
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

/** In seconds, with one series for each alert and node, however many rules and nodes raise it. */
function ages(clusters: string): string {
  const startTimes = `
  # ${FROM_RULES}
  ${fromRules(clusters)}
  # ${FORCED_QUORUM}
  or on (alertname, cluster_name) label_replace(${forcedQuorum(clusters)}, "severity", "pending", "", "")`;
  return `time() - min by (alertname, cluster_name, node_name, severity) (${withInstanceAsNode(startTimes)})
# The alerts that nodes have open about themselves. They export no start time.
or ${UNKNOWN_AGE.value} * group by (alertname, cluster_name, node_name, severity) (
  votequorum_alerts_firing{${clusters}, alertname!~"${ABOUT_OTHERS}"}
)
# Their other alerts have one row each, unless a rule has raised the same.
or on (alertname, cluster_name) ${UNKNOWN_AGE.value} * group by (alertname, cluster_name, severity) (
  votequorum_alerts_firing{${clusters}}
)`;
}

/** An alert about a target whose node is unknown, or about the host of a quorum device, names only an instance. */
function withInstanceAsNode(alerts: string): string {
  const both = `label_join(${alerts},\n  # An alert that names no node shows its instance instead.\n  "names", " ", "node_name", "instance")`;
  return `label_replace(${both}, "node_name", "$1", "names", " (.+)")`;
}

/** CorosyncQnetdDown has no cluster_name, because it covers all clusters of a quorum device. */
function fromRules(clusters: string): string {
  return `(ALERTS_FOR_STATE{${OUR_ALERTS}, ${clusters}}
    or ALERTS_FOR_STATE{alertname="CorosyncQnetdDown"} and on (job, instance) instance:corosync_qnetd_cluster:last{${clusters}})
  and ignoring (alertstate) ALERTS{alertstate="firing"}`;
}

/** Forcing quorum resolves the pages, so the table would be empty for the 10 minutes that this ticket waits. */
function forcedQuorum(clusters: string): string {
  return `ALERTS_FOR_STATE{alertname="CorosyncQuorumForced", ${clusters}}`;
}
