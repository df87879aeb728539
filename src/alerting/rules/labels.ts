// The labels of the alerts, by which Alertmanager identifies and routes them.
import type { OpenAlert, Severity } from "../../state/health/finding.ts";
import { ownClusterAndNodeName } from "../../state/quorum/names.ts";
import type { State } from "../../state/quorum/state.ts";
import { type Alert, type AlertName, isOpen, type Labels } from "./alert.ts";

const severityByName: Readonly<Record<AlertName, Severity>> = {
  CorosyncQuorumLost: "critical",
  CorosyncMembershipStuck: "critical",
  CorosyncNodeReset: "warning",
  CorosyncPeerVanished: "warning",
  CorosyncNodeLost: "warning",
  CorosyncQdeviceNotVoting: "warning",
};

export function isCriticalAlert(name: AlertName): boolean {
  return severityByName[name] === "critical";
}

/** Lists each name once, although a node can have an alert of that name for each of several peers. */
export function openAlerts(alerts: readonly Alert[]): readonly OpenAlert[] {
  const names = new Set(alerts.filter(isOpen).map(({ name }) => name));
  return [...names].map((name) => ({ name, severity: severityByName[name] }));
}

/** The labels of all alerts of this node. Returns undefined until the name of the cluster is known. */
export function nodeLabels(state: State, externalLabels: Labels): Labels | undefined {
  const { config } = state;
  const { clusterName, nodeName } = ownClusterAndNodeName(state);
  // If the cluster has no name, `cluster_name` defaults to the name and addresses of its first node, so that two
  // unnamed clusters get different labels.
  const [first = { name: nodeName, addresses: [] }] = config?.nodes ?? [];
  const labels = {
    ...(config && { cluster_name: [first.name, ...first.addresses].join(" ") }),
    ...externalLabels,
    ...(clusterName !== "" && { cluster_name: clusterName }),
    node_name: nodeName,
    source: "node",
  };
  return "cluster_name" in labels ? labels : undefined;
}

export function alertLabels({ name, peers }: Alert, state: State, externalLabels: Labels): Labels | undefined {
  const labels = nodeLabels(state, externalLabels);
  if (labels === undefined) return undefined;
  const peerNames = peers.map(({ nodeName }) => nodeName).join(", ");
  return {
    ...labels,
    alertname: name,
    severity: severityByName[name],
    ...(peers.length > 0 && { peer_name: peerNames }),
  };
}
