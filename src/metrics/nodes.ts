// The nodes of the cluster as seen from this node, including itself.
import { DEAD, LEAVING, MEMBER } from "../state/quorum/corosync-event.ts";
import { nodeName } from "../state/quorum/names.ts";
import type { MetricSample, ScrapeSnapshot, MetricSection, MetricValue } from "./section.ts";

const nodeStateCodes = { member: MEMBER, dead: DEAD, leaving: LEAVING };

export const peerLabelNames = ["peer_name", "peer_id"] as const;

/** The labels include the node ID, because names are not necessarily unique. */
export function peerLabels(name: string, nodeId: number): Record<(typeof peerLabelNames)[number], string> {
  return { peer_name: name, peer_id: String(nodeId) };
}

export const nodesSection: MetricSection = {
  title: "Nodes",
  absent:
    "While `votequorum_up` is 0, state and votes are absent. Joins and leaves are absent until the journal has been read.",
  metrics: {
    votequorum_node_state: {
      help: "1 for the state that a node is in; configured nodes that were never seen are dead (votequorum_info.node_state).",
      read: ({ quorum }) =>
        quorum?.nodes.flatMap((peer) =>
          Object.entries(nodeStateCodes).map(([state, number]): MetricSample => {
            const labels = peerLabels(peer.name, peer.nodeId);
            return { labels: { ...labels, state }, value: peer.state === number };
          }),
        ),
      labelNames: [...peerLabelNames, "state"],
    },
    votequorum_node_votes: {
      help: "Votes of a node; absent until it has been seen (votequorum_info.node_votes).",
      read: ({ quorum }) =>
        quorum?.nodes.map(({ name, nodeId, votes }) => ({ labels: peerLabels(name, nodeId), value: votes })),
      labelNames: peerLabelNames,
    },
    votequorum_node_joins_total: {
      help: "How often a node joined the partition of this node (node list callback).",
      read: (scrape) => joinOrLeaveSamples(scrape, "joins"),
      labelNames: peerLabelNames,
    },
    votequorum_node_leaves_total: {
      help: "How often a node left the partition of this node (node list callback).",
      read: (scrape) => joinOrLeaveSamples(scrape, "leaves"),
      labelNames: peerLabelNames,
    },
  },
};

function joinOrLeaveSamples(
  { counters, state }: ScrapeSnapshot,
  what: "joins" | "leaves",
): MetricValue | readonly MetricSample[] {
  if (counters === undefined) return undefined;
  const configured = state.config?.nodes.map((node) => node.nodeId) ?? [];
  // Without a node list, only nodes that joined or left are known.
  const nodeIds = configured.length > 0 ? configured : Object.keys(counters.nodes).map(Number);
  return nodeIds.map((nodeId) => ({
    labels: peerLabels(nodeName(state.config, nodeId), nodeId),
    value: counters.nodes[nodeId]?.[what] ?? 0,
  }));
}
