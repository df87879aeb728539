// Starts corosync 2 or 3: its command and its corosync.conf. Parses the output of corosync-quorumtool.
import { spawnSync } from "node:child_process";
import { SEARCH_VARIABLES } from "./process.ts";

/** Keys of a section. Those that are undefined are left out. */
type Keys = Readonly<Record<string, number | string | undefined>>;

export interface CorosyncOptions {
  /** "short" (if left out): a failure is noticed within about 2 s. "default": corosync's own timers. */
  readonly timers?: "short" | "default";
  /** Additional keys of `totem`: token, consensus, transport, … */
  readonly totem?: Keys;
  /** Additional keys of `logging`. */
  readonly logging?: Keys;
  /** If false, the node list has no names. */
  readonly names?: boolean;
  /**
   * Only corosync 2 runs without node IDs, and derives them from the addresses. "addresses": the node list has no IDs.
   * "none": there is no node list, and the nodes find each other by multicast.
   */
  readonly nodeList?: "ids" | "addresses" | "none";
  /** `totem.cluster_name`, default "lab". */
  readonly clusterName?: string;
  /** Additional keys of `quorum`: two_node, wait_for_all, last_man_standing, auto_tie_breaker, … */
  readonly quorum?: Readonly<Record<string, number | string>>;
  /** `quorum_votes` of each node, default 1. */
  readonly votes?: readonly number[];
  /** Whether there is a quorum device, and its algorithm. */
  readonly qdevice?: boolean | "ffsplit" | "lms";
}

const SHORT_TOTEM_TIMERS: Keys = {
  token: 1000,
  // Large clusters detect a failure as fast as small ones.
  token_coefficient: 0,
  // With two rings, the loss of one does not change the membership.
  link_mode: "active",
};
/**
 * From the short token timeout, knet would derive a ping timeout of 500 ms, and ping every 400 ms. A stall of 0.2 s on a
 * busy host would then take links down, and the token would be lost before they are up again.
 */
const SHORT_LINK_TIMERS: Keys = { knet_ping_interval: 100, knet_ping_timeout: 800 };
const SHORT_DEVICE_TIMERS: Keys = { timeout: 3000, sync_timeout: 6000 };

/** No real-time priority on a shared host, but its other work must not cost a token. */
const NICENESS = -15;

/** Whether the lab runs corosync 2, which has no knet and no section `system`. */
export function isCorosync2(): boolean {
  const { stdout } = spawnSync("corosync", ["-v"], { env: SEARCH_VARIABLES });
  return String(stdout).includes("version '2.");
}

export function corosyncCommand(): readonly string[] {
  const priority = isCorosync2() ? ["-p", "-R", "-P", String(NICENESS)] : [];
  return ["corosync", "-f", ...priority];
}

/**
 * The text of corosync.conf.
 * @param nodes the ring addresses of each node
 */
export function corosyncConf(
  options: CorosyncOptions,
  nodes: readonly (readonly string[])[],
  qnetdAddress: string,
): string {
  const { clusterName = "lab", timers = "short", names = true, nodeList = "ids", qdevice = false } = options;
  const isVersion2 = isCorosync2();
  const isMulticast = nodeList === "none";
  const rings = nodes[0] ?? [];
  const isKnet = !isVersion2 && (options.totem?.["transport"] ?? "knet") === "knet";
  const hasShortToken = timers === "short" && options.totem?.["token"] === undefined;
  const algorithm = qdevice === "lms" ? "lms" : "ffsplit";
  const device = section(
    "device",
    {
      model: "net",
      // With lms, all nodes but one can fail.
      votes: algorithm === "lms" ? nodes.length - 1 : 1,
      ...(timers === "short" && SHORT_DEVICE_TIMERS),
    },
    section("net", { tls: "off", host: qnetdAddress, algorithm }),
  );
  const nodeSections = nodes.flatMap((addresses, index) =>
    section("node", {
      nodeid: nodeList === "ids" ? index + 1 : undefined,
      name: names ? `node${index + 1}` : undefined,
      quorum_votes: options.votes?.[index] ?? 1,
      ring0_addr: addresses[0],
      ring1_addr: addresses[1],
    }),
  );
  const system = section("system", { sched_rr: "no", priority: NICENESS, allow_knet_handle_fallback: "yes" });
  const lines = [
    ...section(
      "totem",
      {
        version: 2,
        cluster_name: clusterName,
        ...(timers === "short" && SHORT_TOTEM_TIMERS),
        ...(isVersion2 && {
          transport: isMulticast ? "udp" : "udpu",
          rrp_mode: rings.length > 1 ? "passive" : undefined,
        }),
        ...options.totem,
      },
      rings.flatMap((address, ring) => {
        if (isMulticast) return multicastInterface(address, ring);
        return isKnet && hasShortToken ? section("interface", { linknumber: ring, ...SHORT_LINK_TIMERS }) : [];
      }),
    ),
    ...(isVersion2 ? [] : system),
    ...section("logging", {
      to_syslog: "no",
      to_logfile: "yes",
      logfile: "/var/log/corosync/corosync.log",
      timestamp: isVersion2 ? "on" : "hires",
      ...options.logging,
    }),
    ...section(
      "quorum",
      { provider: "corosync_votequorum", expected_votes: isMulticast ? nodes.length : undefined, ...options.quorum },
      qdevice === false ? [] : device,
    ),
    ...(isMulticast ? [] : section("nodelist", {}, nodeSections)),
  ];
  return `${lines.join("\n")}\n`;
}

function multicastInterface(address: string, ring: number): readonly string[] {
  return section("interface", {
    ringnumber: ring,
    // The network, so that all nodes have the same file.
    bindnetaddr: address.replace(/\d+$/, "0"),
    mcastaddr: `239.255.${ring}.1`,
  });
}

function section(name: string, keys: Keys, subsections: readonly string[] = []): readonly string[] {
  const settings = Object.entries(keys)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}: ${value}`);
  const body = [...settings, ...subsections].map((line) => `  ${line}`);
  return [`${name} {`, ...body, "}"];
}

export interface QuorumStatus {
  readonly quorate: boolean;
  readonly expectedVotes: number;
  readonly highestExpected: number;
  readonly totalVotes: number;
  /** Votes needed. */
  readonly quorum: number;
  /** As printed: 2Node, Quorate, WaitForAll, Qdevice, … */
  readonly flags: readonly string[];
  readonly ringNodeId: number;
  readonly members: readonly {
    readonly nodeId: number;
    readonly votes: number;
    /** Empty if the node has no name. */
    readonly name: string;
    /** Like "A,V,NMW": alive, votes, not master wins. */
    readonly qdevice: string | undefined;
  }[];
}

/** @param text output of `corosync-quorumtool -s` */
export function parseQuorumtool(text: string): QuorumStatus {
  const field = (name: string): string => {
    const value = new RegExp(`^${name}:\\s*(.*)$`, "m").exec(text)?.[1];
    if (value !== undefined) return value;
    throw new Error(`corosync-quorumtool printed no "${name}": ${text}`);
  };
  // Node ID, votes, state of the quorum device if there is one, name. The quorum device has node ID 0 and no name.
  const members = text.matchAll(/^ +([1-9]\d*) +(\d+) +(?:(NR|\S+MW) +)?([^\s(]*)/gm);
  return {
    quorate: field("Quorate") === "Yes",
    expectedVotes: Number(field("Expected votes")),
    highestExpected: Number(field("Highest expected")),
    totalVotes: Number(field("Total votes")),
    quorum: Number.parseInt(field("Quorum"), 10),
    flags: field("Flags").trim().split(/\s+/),
    ringNodeId: parseRingNodeId(field("Ring ID")),
    members: [...members].map(([, nodeId, votes, qdevice, name = ""]) => ({
      nodeId: Number(nodeId),
      votes: Number(votes),
      name,
      qdevice,
    })),
  };
}

/** corosync 3 prints "a.2f" in hexadecimal, and corosync 2 "10/47". */
function parseRingNodeId(ringId: string): number {
  return Number.parseInt(ringId, ringId.includes("/") ? 10 : 16);
}
