// How people see and name nodes. Metrics, alerts and JSON keep the label: `name` in corosync.conf, or else the node ID.
import { distinctName } from "../quorum/names.ts";
import type { StatusConfig, StatusDocument } from "./status.ts";

export interface NamedNode {
  readonly nodeId: number;
  /** To show: its name, else its host name, else its ID. Includes the ID if another node has the same name. */
  readonly name: string;
  readonly label: string;
  /** Its host names, with and without the domain, and its ring addresses. */
  readonly aliases: readonly string[];
  /** Ring addresses, as written in corosync.conf. */
  readonly addresses: readonly string[];
}

/**
 * The nodes of corosync's node list, and the node of `status` itself.
 * @param hostnames by node ID, as the exporters of other nodes report them
 */
export function namedNodes(
  status: StatusDocument,
  hostnames: ReadonlyMap<number, string | undefined> = new Map(),
): readonly NamedNode[] {
  const ownId = ownNodeId(status);
  const nodes = listNodes(status).map(({ nodeId, name: label, addresses }) => {
    const reported = nodeId === ownId ? status.hostname : hostnames.get(nodeId);
    const hosts = [...addresses, reported ?? ""].filter(isHostName);
    const hasName = label !== String(nodeId);
    const shortNames = [label, ...hosts].filter(isHostName).map(withoutDomain);
    return {
      nodeId,
      name: hasName ? label : (hosts[0] ?? label),
      label,
      aliases: [...new Set([...hosts, ...shortNames, ...addresses])],
      addresses,
    };
  });
  return nodes.map((node) => ({ ...node, name: distinctName(node, nodes) }));
}

/** The nodes that somebody means by `word`. Names and IDs take precedence over aliases. */
export function findNodes<Node extends Omit<NamedNode, "addresses">>(
  nodes: readonly Node[],
  word: string,
): readonly Node[] {
  const named = nodes.filter(({ nodeId, name, label }) =>
    [String(nodeId), name, label].includes(word),
  );
  if (named.length > 0) return named;
  return nodes.filter(({ aliases }) =>
    aliases.some((alias) => alias.toLowerCase() === word.toLowerCase()),
  );
}

/** undefined if the exporter has never reached corosync. */
export function ownNodeId(status: StatusDocument): number | undefined {
  const { nodeId, nodeName, config } = status;
  // Version 0.1.0 reports only this key, or only the name.
  const id = nodeId ?? config?.quorum["runtime.votequorum.this_node_id"];
  if (id !== undefined) return Number(id);
  return config?.nodes.find(({ name }) => name === nodeName)?.nodeId;
}

export function withoutDomain(hostname: string): string {
  return hostname.replace(/\..*/, "");
}

function listNodes(status: StatusDocument): StatusConfig["nodes"] {
  const listed = status.config?.nodes ?? [];
  const nodeId = ownNodeId(status);
  if (!nodeId || listed.some((node) => node.nodeId === nodeId)) return listed;
  // A node keeps running after it was removed from corosync.conf, or got another ID there.
  const name = status.nodeName ?? String(nodeId);
  return [...listed, { nodeId, name, addresses: [] }];
}

/** As opposed to an IP address or a node ID. */
function isHostName(text: string): boolean {
  return /^[\w.-]{1,253}$/.test(text) && /[a-z]/i.test(text);
}
