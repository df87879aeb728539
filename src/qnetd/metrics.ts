// The metrics of the quorum device's side, in Prometheus' text format.
import { Gauge, Registry } from "prom-client";
import { BUILD_INFO_HELP } from "../metrics/process.ts";
import type { CommandDeps } from "../runtime/command.ts";
import type { Cluster } from "./cluster.ts";

/** @param clusters undefined if corosync-qnetd does not answer */
export function renderQnetdMetrics(
  clusters: readonly Cluster[] | undefined,
  build: CommandDeps["build"],
): Promise<string> {
  const registry = new Registry();
  const gauge = (name: string, help: string, labelNames: string[] = []) =>
    new Gauge({ name, help, labelNames, registers: [registry] });

  gauge("corosync_qnetd_up", "Whether corosync-qnetd answered within the last 10 seconds.").set(
    Number(clusters !== undefined),
  );
  const configured = gauge(
    "corosync_qnetd_cluster_configured_nodes",
    "Nodes of a cluster, as its configuration said when it was last connected.",
    ["cluster_name"],
  );
  const connected = gauge(
    "corosync_qnetd_cluster_connected_nodes",
    "Nodes of a cluster that are connected to the quorum device.",
    ["cluster_name"],
  );
  const nodeConnected = gauge("corosync_qnetd_node_connected", "Whether a node is connected to the quorum device.", [
    "cluster_name",
    "peer_id",
  ]);
  const nodeVote = gauge("corosync_qnetd_node_vote", "Whether a node has the vote of the quorum device.", [
    "cluster_name",
    "peer_id",
  ]);
  for (const { name, nodes } of clusters ?? []) {
    const cluster = { cluster_name: name };
    configured.set(cluster, nodes.length);
    connected.set(cluster, nodes.filter((node) => node.isConnected).length);
    for (const { nodeId, isConnected, hasVote } of nodes) {
      const node = { ...cluster, peer_id: String(nodeId) };
      nodeConnected.set(node, Number(isConnected));
      if (hasVote !== undefined) nodeVote.set(node, Number(hasVote));
    }
  }
  gauge("votequorum_exporter_build_info", BUILD_INFO_HELP, ["version", "revision"]).set(build, 1);
  return registry.metrics();
}
