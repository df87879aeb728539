// Applies `alert_relabel_configs` to samples of a node's alerts, to find rules that would drop or merge critical alerts.
import { isDeepStrictEqual } from "node:util";
import { type LabelSet, relabel, type RelabelRule } from "./relabel.ts";

/** corosync supplies the values of these labels, which are not known yet when the rules are read. */
const labelsFromCorosync = ["node_name", "peer_name", "cluster_name"];

const sampleNodeLabels = { cluster_name: "cluster", node_name: "node1", source: "node" };
const sampleQuorumLostAlert: LabelSet = { ...sampleNodeLabels, alertname: "CorosyncQuorumLost", severity: "critical" };

/**
 * The labels of each alert that nodes send, before the external labels are added, or null if it never goes to
 * Alertmanager. This folder cannot import the names of the alerts, so test/alerts/relabelling.test.ts has the compiler
 * check that none is missing.
 */
export const sampleAlertsByName = {
  CorosyncQuorumLost: sampleQuorumLostAlert,
  CorosyncMembershipStuck: { ...sampleNodeLabels, alertname: "CorosyncMembershipStuck", severity: "critical" },
  CorosyncNodeReset: { ...sampleNodeLabels, alertname: "CorosyncNodeReset", severity: "warning" },
  CorosyncPeerVanished: {
    ...sampleNodeLabels,
    alertname: "CorosyncPeerVanished",
    severity: "warning",
    peer_name: "node2",
  },
  CorosyncNodeLost: null,
  CorosyncQdeviceNotVoting: null,
} as const;

const sampleAlerts: readonly LabelSet[] = Object.values(sampleAlertsByName).filter((labels) => labels !== null);

/**
 * Returns the first label by which alerts can no longer be told apart after relabelling. Alertmanager identifies an alert
 * by its labels, and a node resolves each of its own alerts that is no longer true. If two alerts got the same labels,
 * resolving one would resolve the other, even another node's page.
 */
export function findLostIdentifyingLabel(rules: readonly RelabelRule[]): string | undefined {
  // Ignore keep and drop rules: one that selects by cluster name would drop the sample alerts, but not the real ones.
  const changes = rules.filter((rule) => !isKeepOrDrop(rule));
  const areMerged = (a: LabelSet, b: LabelSet) =>
    a !== b && isDeepStrictEqual(relabel(a, changes), relabel(b, changes));

  function isLost(name: string, alert: LabelSet): boolean {
    // A rule may set `cluster_name` to a constant, because all nodes that use this file are in the same cluster.
    const isNamed = name === "cluster_name" && relabel(alert, changes)?.[name] !== undefined;
    return name in alert && !isNamed && areMerged(alert, { ...alert, [name]: "node3" });
  }

  if (sampleAlerts.some((a) => sampleAlerts.some((b) => areMerged(a, b)))) return "alertname";
  return labelsFromCorosync.find((name) => sampleAlerts.some((alert) => isLost(name, alert)));
}

/** Whether these rules drop the alert CorosyncQuorumLost, regardless of the names of cluster and node. */
export function dropsQuorumLostAlert(rules: readonly RelabelRule[], externalLabels: LabelSet): boolean {
  const unknown = new Set(labelsFromCorosync);
  const decidable: RelabelRule[] = [];
  for (const rule of rules) {
    const { sourceLabels, targetLabel } = rule;
    const inputs = isKeepOrDrop(rule) ? [...sourceLabels, targetLabel] : sourceLabels;
    if (!inputs.some((name) => unknown.has(name))) decidable.push(rule);
    else if (!isKeepOrDrop(rule)) unknown.add(targetLabel);
  }
  return relabel({ ...externalLabels, ...sampleQuorumLostAlert }, decidable) === undefined;
}

function isKeepOrDrop({ action }: RelabelRule): boolean {
  return ["keep", "drop", "keepequal", "dropequal"].includes(action);
}
