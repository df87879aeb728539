// Parses the answers of corosync-qnetd, which are the texts that `corosync-qnetd-tool` prints with -lv and -sv.
import { type Cluster, type ClusterNode, disconnectedNode } from "./cluster.ts";

/** A connection that corosync-qnetd lists under a cluster. */
interface Client {
  readonly nodeId: number;
  /** Empty until the node has sent its configuration. */
  readonly configuredIds: readonly number[];
  readonly hasVote: boolean | undefined;
  /** Whether the text ends before the line with the configuration could follow. */
  readonly isTruncated: boolean;
}

const CLUSTER_BLOCK = /^Cluster "([^\n]*)":\n((?: .*\n)*)/gm;
const CLIENT_BLOCK = /^ {4}Node ID (\d+):\n((?: {5}.*\n)*)/gm;

/**
 * Returns the connected clusters, or undefined if the list is incomplete. Ignores unknown lines and what is indented
 * below them.
 *
 * The list has no end marker, but corosync-qnetd only cuts it short by exiting. So it is complete if a later status
 * counts as many clusters. The number of clients proves nothing: it includes port checks and refused nodes.
 */
export function parseAnswers(
  list: string,
  status: string,
): readonly Cluster[] | undefined {
  if (!list.startsWith("OK\n") || !list.endsWith("\n")) return undefined;
  const listed = Array.from(
    list.matchAll(CLUSTER_BLOCK),
    ([, name = "", lines = ""]) => ({
      // A copy, because V8 keeps the whole answer in memory for as long as a substring of it is remembered.
      name: structuredClone(name),
      clients: parseClients(lines),
    }),
  );
  const clusterCount = /^Connected clusters:\s*(\d+)\n/m.exec(status)?.[1];
  const isComplete =
    Number(clusterCount) === listed.length &&
    listed.every(
      ({ clients }) =>
        clients.length > 0 && !clients.some((client) => client.isTruncated),
    );
  if (!isComplete) return undefined;
  return listed
    .map(({ name, clients }) => ({ name, nodes: nodesOf(clients) }))
    .filter(({ nodes }) => nodes.length > 0);
}

function parseClients(cluster: string): readonly Client[] {
  return Array.from(
    cluster.matchAll(CLIENT_BLOCK),
    ([, nodeId, lines = ""]) => {
      const configured = valueOf(lines, "Configured node list");
      return {
        nodeId: Number(nodeId),
        // The number of a data center can follow each ID: "1 (2), 3 (2)".
        configuredIds:
          configured?.split(",").map((id) => parseInt(id, 10)) ?? [],
        hasVote: parseVote(valueOf(lines, "Vote") ?? ""),
        isTruncated: (configured ?? valueOf(lines, "Ring ID")) === undefined,
      };
    },
  );
}

function valueOf(lines: string, name: string): string | undefined {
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

function nodesOf(clients: readonly Client[]): readonly ClusterNode[] {
  // A node takes no part until it has sent its configuration.
  const active = clients.filter((client) => client.configuredIds.length > 0);
  const nodeIds = new Set(
    active.flatMap(({ configuredIds, nodeId }) => [...configuredIds, nodeId]),
  );
  return [...nodeIds].map((nodeId) => {
    const client = active.find((each) => each.nodeId === nodeId);
    return client === undefined
      ? disconnectedNode(nodeId)
      : { nodeId, isConnected: true, hasVote: client.hasVote };
  });
}
