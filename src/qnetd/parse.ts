// Parses the answers of corosync-qnetd, which are the texts that `corosync-qnetd-tool` prints with -lv and -sv.
import { type Cluster, type ClusterNode, disconnectedNode } from "./cluster.ts";

/** A connection that corosync-qnetd lists under a cluster. */
interface Client {
  readonly nodeId: number;
  /** Empty until the node has sent its configuration. */
  readonly configuredIds: readonly number[];
  readonly hasVote: boolean | undefined;
  /** Whether this client's block was cut off: it has neither "Configured node list" nor the later line "Ring ID". */
  readonly isTruncated: boolean;
}

const CLUSTER_BLOCK = /^Cluster "([^\n]*)":\n((?: .*\n)*)/gm;
const CLIENT_BLOCK = /^ {4}Node ID (\d+):\n((?: {5}.*\n)*)/gm;

/**
 * Returns the connected clusters, or undefined if the list is incomplete. Unknown lines, and what is indented below them,
 * are ignored. The reply to `list` has no end marker, but is cut short only if corosync-qnetd exits. So it is complete if
 * the later reply to `status` has the same number of clusters. Client counts cannot be compared, because `status`
 * includes port checks and refused nodes.
 */
export function parseConnectedClusters(list: string, status: string): readonly Cluster[] | undefined {
  if (!list.startsWith("OK\n") || !list.endsWith("\n")) return undefined;
  const listed = Array.from(list.matchAll(CLUSTER_BLOCK), ([, name = "", lines = ""]) => ({
    // Copy the name, because V8 keeps the whole reply in memory for as long as a substring of it is referenced.
    name: structuredClone(name),
    clients: parseClients(lines),
  }));
  const clusterCount = /^Connected clusters:\s*(\d+)\n/m.exec(status)?.[1];
  const isComplete =
    Number(clusterCount) === listed.length &&
    listed.every(({ clients }) => clients.length > 0 && !clients.some((client) => client.isTruncated));
  if (!isComplete) return undefined;
  return listed
    .map(({ name, clients }) => ({ name, nodes: nodesFromClients(clients) }))
    .filter(({ nodes }) => nodes.length > 0);
}

function parseClients(cluster: string): readonly Client[] {
  return Array.from(cluster.matchAll(CLIENT_BLOCK), ([, nodeId, lines = ""]) => {
    const configured = clientFieldValue(lines, "Configured node list");
    return {
      nodeId: Number(nodeId),
      // The number of a data center can follow each ID: "1 (2), 3 (2)".
      configuredIds: configured?.split(",").map((id) => parseInt(id, 10)) ?? [],
      hasVote: parseVote(clientFieldValue(lines, "Vote") ?? ""),
      isTruncated: (configured ?? clientFieldValue(lines, "Ring ID")) === undefined,
    };
  });
}

function clientFieldValue(lines: string, name: string): string | undefined {
  return new RegExp(`^ {8}${name}:\\s*(.*)\n`, "m").exec(lines)?.[1];
}

/**
 * Reads the vote as corosync-qnetd prints it: its last answer to the node, then the last ACK or NACK in brackets. A node
 * that has to wait has no vote.
 */
function parseVote(text: string): boolean | undefined {
  if (/^(?:ACK|No change \(ACK\))/.test(text)) return true;
  if (/^(?:NACK|No change|Ask later|Wait for reply)/.test(text)) return false;
  return undefined;
}

function nodesFromClients(clients: readonly Client[]): readonly ClusterNode[] {
  // A node counts as connected only once it has sent its configuration, because until then it takes no part in voting.
  const active = clients.filter((client) => client.configuredIds.length > 0);
  const nodeIds = new Set(active.flatMap(({ configuredIds, nodeId }) => [...configuredIds, nodeId]));
  return [...nodeIds].map((nodeId) => {
    const client = active.find((each) => each.nodeId === nodeId);
    return client === undefined ? disconnectedNode(nodeId) : { nodeId, isConnected: true, hasVote: client.hasVote };
  });
}
