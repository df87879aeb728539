// Writes corosync.conf, and parses the output of corosync-quorumtool.

export interface CorosyncOptions {
  /** `totem.cluster_name`, default "lab". */
  readonly clusterName?: string;
  /** Additional keys of `quorum`: two_node, wait_for_all, last_man_standing, auto_tie_breaker, … */
  readonly quorum?: Readonly<Record<string, number | string>>;
  /** `quorum_votes` of each node, default 1. */
  readonly votes?: readonly number[];
  /** Whether there is a quorum device, and its algorithm. */
  readonly qdevice?: boolean | "ffsplit" | "lms";
}

/**
 * The text of corosync.conf.
 * @param nodes the ring addresses of each node
 */
export function corosyncConf(
  {
    clusterName = "lab",
    quorum = {},
    votes = [],
    qdevice = false,
  }: CorosyncOptions,
  nodes: readonly (readonly string[])[],
  qnetdAddress: string,
): string {
  const quorumKeys = Object.entries(quorum).map(
    ([key, value]) => `  ${key}: ${value}\n`,
  );
  const algorithm = qdevice === "lms" ? "lms" : "ffsplit";
  // The timeouts are a third of the defaults. With lms, all nodes but one can fail.
  const device = `  device {
    model: net
    votes: ${algorithm === "lms" ? nodes.length - 1 : 1}
    timeout: 3000
    sync_timeout: 6000
    net {
      tls: off
      host: ${qnetdAddress}
      algorithm: ${algorithm}
    }
  }
`;
  const nodeList = nodes.map((addresses, index) => {
    const rings = addresses.map(
      (address, ring) => `    ring${ring}_addr: ${address}\n`,
    );
    return `  node {
    nodeid: ${index + 1}
    name: node${index + 1}
    quorum_votes: ${votes[index] ?? 1}
${rings.join("")}  }
`;
  });
  // token_coefficient 0: large clusters detect a failure as fast as small ones. link_mode active: with two rings, the
  // loss of one does not change the membership. sched_rr no: no real-time priority on a shared host. priority: but
  // other work on that host must not cost a token.
  return `totem {
  version: 2
  cluster_name: ${clusterName}
  token: 1000
  token_coefficient: 0
  link_mode: active
}
system {
  sched_rr: no
  priority: -15
  allow_knet_handle_fallback: yes
}
logging {
  to_syslog: no
  to_logfile: yes
  logfile: /var/log/corosync/corosync.log
  timestamp: hires
}
quorum {
  provider: corosync_votequorum
${quorumKeys.join("")}${qdevice === false ? "" : device}}
nodelist {
${nodeList.join("")}}
`;
}

export type QuorumStatus = ReturnType<typeof parseQuorumtool>;

/** @param text output of `corosync-quorumtool -s` */
export function parseQuorumtool(text: string) {
  const field = (name: string): string => {
    const value = new RegExp(`^${name}:\\s*(.*)$`, "m").exec(text)?.[1];
    if (value !== undefined) return value;
    throw new Error(`corosync-quorumtool printed no "${name}": ${text}`);
  };
  // Node ID, votes, state of the quorum device if there is one, name. The quorum device has node ID 0 and no name.
  const members = text.matchAll(/^ +(\d+) +(\d+) +(?:(\S+) +)?(node\d+)/gm);
  return {
    quorate: field("Quorate") === "Yes",
    expectedVotes: Number(field("Expected votes")),
    highestExpected: Number(field("Highest expected")),
    totalVotes: Number(field("Total votes")),
    /** Votes needed. */
    quorum: Number.parseInt(field("Quorum"), 10),
    /** As printed: 2Node, Quorate, WaitForAll, Qdevice, … */
    flags: field("Flags").trim().split(/\s+/),
    ringNodeId: Number.parseInt(field("Ring ID"), 16),
    members: [...members].map(([, nodeId, votes, qdevice, name = ""]) => ({
      nodeId: Number(nodeId),
      votes: Number(votes),
      name,
      /** Like "A,V,NMW": alive, votes, not master wins. */
      qdevice,
    })),
  };
}
