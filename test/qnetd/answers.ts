// Writes answers like corosync-qnetd 3.0.

export interface Node {
  readonly nodeId: number;
  readonly configured?: string;
  /** undefined: no such line. */
  readonly vote?: string | undefined;
}

export type Clusters = Readonly<Record<string, readonly Node[]>>;

/** The answer to `list verbose`. */
export function list(clusters: Clusters): string {
  return ["OK\n", ...Object.entries(clusters).map(clusterText)].join("");
}

function clusterText([name, nodes]: readonly [string, readonly Node[]]) {
  return `Cluster "${name}":
    Algorithm:		Fifty-Fifty split (KAP Tie-breaker)
    Tie-breaker:	Node with lowest node ID
${nodes.map(nodeText).join("")}`;
}

function nodeText({ nodeId, configured = "1, 2", vote = "No change (ACK)" }: Node): string {
  return `    Node ID ${nodeId}:
        Client address:		::ffff:192.0.2.${nodeId}:59290
        HB interval:		8000ms
${configured && `        Configured node list:	${configured}\n`}        Ring ID:		1.9
        Membership node list:	1, 2
        Heuristics:		Undefined (membership: Undefined, regular: Undefined)
        TLS active:		Yes (client certificate verified)
${vote && `        Vote:			${vote}\n`}`;
}

/** The answer to `status verbose`. */
export function status(clusters: Clusters, otherClients = 0): string {
  const nodes = Object.values(clusters).flat();
  return `OK
QNetd address:			*:5403
TLS:				Supported (client certificate required)
Connected clients:		${nodes.length + otherClients}
Connected clusters:		${Object.keys(clusters).length}
Maximum send/receive size:	32768/32768 bytes
`;
}
