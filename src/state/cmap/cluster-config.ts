// The running configuration of corosync, from cmap.
import { isQdeviceConfigured } from "./qdevice.ts";

/** Values by cmap key, without keys that do not exist. */
export type CmapValues = Readonly<Record<string, string | number>>;

/** The totem settings that the journal records, so that `why` knows which timeouts applied at the time of an incident. */
export interface TotemSettings {
  readonly tokenTimeoutSeconds: number;
  readonly consensusTimeoutSeconds: number;
  /** knet, udp or udpu. */
  readonly transport: string;
  /** The configured link numbers. */
  readonly links: readonly number[];
}

/** An optional field is undefined if its cmap key does not exist, or if it comes from an old journal. */
export interface ClusterConfig {
  readonly clusterName: string;
  readonly configVersion?: number | undefined;
  readonly tokenTimeoutSeconds?: number | undefined;
  readonly consensusTimeoutSeconds?: number | undefined;
  /** The longest ping timeout of all links. */
  readonly knetPingTimeoutSeconds?: number | undefined;
  /** knet, udp or udpu. */
  readonly transport?: string | undefined;
  /** The configured link numbers. */
  readonly links?: readonly number[] | undefined;
  /** `knet_link_priority` by link number, where it is set. */
  readonly linkPriorities?: Readonly<Record<number, number>> | undefined;
  /** Whether all nodes need the same authkey. */
  readonly isAuthenticated?: boolean | undefined;
  /** The addresses that corosync uses on this node. */
  readonly boundAddresses?: readonly string[] | undefined;
  /** Whether corosync.conf was reloaded. Then cmap can show options that only take effect at the next start. */
  readonly isReloaded?: boolean | undefined;
  readonly ownNodeId?: number | undefined;
  /** Sorted by node ID. Empty with multicast and no node list, and if corosync 2 derives the IDs from the addresses. */
  readonly nodes: readonly ConfiguredNode[];
  /** Only if `nodes` is empty: the nodes that corosync has seen since its start, sorted by ID. */
  readonly discoveredNodes?: readonly DiscoveredNode[] | undefined;
  /** Whether the configuration names a quorum device. `clusterHasQdevice()` decides whether the cluster has one. */
  readonly hasQdevice: boolean;
  /** Whether there is no quorum until all nodes have been members at the same time. */
  readonly isWaitingForAll?: boolean | undefined;
  readonly isReloadFailed?: boolean | undefined;
  /** The options and the runtime state of votequorum, by cmap key. */
  readonly quorum: CmapValues;
}

export interface ConfiguredNode {
  readonly nodeId: number;
  /** The name, or the node ID if corosync.conf gives no name. */
  readonly name: string;
  readonly votes: number;
  /** The ring addresses, in the order of the link numbers. */
  readonly addresses: readonly string[];
}

type DiscoveredNode = Pick<ConfiguredNode, "nodeId" | "addresses">;

export interface LinkId {
  readonly nodeId: number;
  readonly link: number;
}

export interface TotemTimeouts {
  readonly tokenMs: number;
  readonly consensusMs: number;
}

const LINK_NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];
/** Only corosync 2 has this key, from its start on. */
const COROSYNC_2_ONLY_KEY = "runtime.totem.pg.mrp.srp.mtt_rx_token";

/** Only these keys of `quorum` are read, because the commands of `quorum.device.heuristics` can contain secrets. */
const quorumKeys: readonly string[] = [
  "provider",
  "expected_votes",
  "expected_votes_tracking",
  "two_node",
  "wait_for_all",
  "last_man_standing",
  "last_man_standing_window",
  "auto_tie_breaker",
  "auto_tie_breaker_node",
  "allow_downscale",
  "device.model",
  "device.votes",
  "device.timeout",
  "device.sync_timeout",
  "device.net.algorithm",
  "device.net.host",
  "device.net.port",
  "device.net.tie_breaker",
].map((name) => `quorum.${name}`);

const votequorumKeys: readonly string[] = [
  "atb_type",
  "ev_barrier",
  "ev_tracking_barrier",
  "highest_node_id",
  "lowest_node_id",
  "qdevice_can_operate",
  "qdevice_master_wins",
  "this_node_id",
  "two_node",
].map((name) => `runtime.votequorum.${name}`);

/** Every change of the running configuration also changes one of these keys, so reading them is enough to detect it. */
export const changeIndicatorKeys: readonly string[] = [
  // Counts reloads, also those that fail.
  "runtime.services.cfg.3.rx",
  // These keys count what votequorum sends when a key of `quorum` or `nodelist` is set, and when votes are set.
  "runtime.services.votequorum.0.rx",
  "runtime.services.votequorum.1.rx",
  // These keys can change without any of the counters above.
  "totem.config_version",
  "runtime.config.totem.token",
  "runtime.config.totem.consensus",
  "runtime.config.totem.hold",
  "runtime.votequorum.wait_for_all_status",
];

/** The configuration keys with fixed names, other than `changeIndicatorKeys`. */
export const settingKeys: readonly string[] = [
  "totem.cluster_name",
  "totem.transport",
  "totem.secauth",
  "totem.crypto_hash",
  ...quorumKeys,
  ...votequorumKeys,
  COROSYNC_2_ONLY_KEY,
  "config.reload_in_progress",
  "config.reload_status",
  "config.reload_error_message",
  "config.totemconfig_reload_in_progress",
];

const ENCRYPTED_PACKETS_KEY = "stats.knet.handle.tx_crypt_packets";
const CS_OK = 1;

export function parseClusterConfig(values: CmapValues): ClusterConfig {
  const nodes = configuredNodes(values);
  return {
    clusterName: cmapString(values, "totem.cluster_name") ?? "",
    configVersion: cmapNumber(values, "totem.config_version"),
    tokenTimeoutSeconds: cmapMsAsSeconds(values, "runtime.config.totem.token"),
    consensusTimeoutSeconds: cmapMsAsSeconds(values, "runtime.config.totem.consensus"),
    knetPingTimeoutSeconds: longestPingTimeoutSeconds(values),
    transport: totemTransport(values),
    links: linkNumbers(values),
    linkPriorities: linkPriorities(values),
    isAuthenticated: isAuthenticated(values),
    boundAddresses: memberAddresses(values, ownNodeId(values) ?? 0),
    isReloaded: "config.reload_in_progress" in values,
    ownNodeId: ownNodeId(values),
    nodes,
    ...(nodes.length === 0 && { discoveredNodes: discoveredNodes(values) }),
    hasQdevice: isQdeviceConfigured(values),
    isWaitingForAll: cmapBoolean(values, "runtime.votequorum.wait_for_all_status"),
    isReloadFailed: isReloadFailed(values),
    quorum: Object.fromEntries(Object.entries(values).filter(([key]) => /^(quorum|runtime\.votequorum)\./.test(key))),
  };
}

export function totemTimeouts(config: ClusterConfig | undefined): TotemTimeouts | undefined {
  const { tokenTimeoutSeconds: token, consensusTimeoutSeconds: consensus } = config ?? {};
  if (token === undefined || consensus === undefined) return undefined;
  return { tokenMs: Math.round(token * 1e3), consensusMs: Math.round(consensus * 1e3) };
}

/** The defaults of corosync.conf(5), for as long as the actual timeouts have not been read. */
export function defaultTotemTimeouts(listedNodeCount: number): TotemTimeouts {
  const tokenMs = 3_000 + 650 * Math.max(0, listedNodeCount - 2);
  return { tokenMs, consensusMs: Math.round(1.2 * tokenMs) };
}

export function totemTimeoutsOrDefaults(config: ClusterConfig | undefined): TotemTimeouts {
  return totemTimeouts(config) ?? defaultTotemTimeouts(config?.nodes.length ?? 0);
}

export function totemSettings(config: ClusterConfig | undefined): TotemSettings | undefined {
  if (config?.transport === undefined) return undefined;
  const { tokenTimeoutSeconds, consensusTimeoutSeconds, links = [] } = config;
  if (tokenTimeoutSeconds === undefined || consensusTimeoutSeconds === undefined) return undefined;
  return { tokenTimeoutSeconds, consensusTimeoutSeconds, transport: config.transport, links };
}

export function isCorosync2(values: CmapValues): boolean {
  return COROSYNC_2_ONLY_KEY in values;
}

export function totemTransport(values: CmapValues): string {
  return cmapString(values, "totem.transport") ?? (isCorosync2(values) ? "udp" : "knet");
}

/**
 * Returns the cmap key that holds the addresses with which a node first joined. The key differs between corosync 2 and 3,
 * so `values` must include `settingKeys`, which reveal the version.
 */
export function memberAddressesKey(values: CmapValues, nodeId: number): string {
  const members = isCorosync2(values) ? "runtime.totem.pg.mrp.srp.members" : "runtime.members";
  return `${members}.${nodeId}.ip`;
}

export function nodeIdKey(position: number): string {
  return `nodelist.node.${position}.nodeid`;
}

/** The keys of a node in the node list, other than its ID. */
export function nodeKeys(position: number): readonly string[] {
  return ["name", "quorum_votes", ...LINK_NUMBERS.map((link) => `ring${link}_addr`)].map(
    (name) => `nodelist.node.${position}.${name}`,
  );
}

/** Keys of the statistics that show which links knet has to a node. */
export function knetLinkKeys(nodeId: number): readonly string[] {
  return LINK_NUMBERS.map((link) => `stats.knet.node${nodeId}.link${link}.enabled`);
}

/** The links to other nodes: those of the node list, and those that `knetLinkKeys()` have shown. */
export function configuredLinks(values: CmapValues): readonly LinkId[] {
  if (totemTransport(values) !== "knet") return [];
  const links = new Map<string, LinkId>();
  for (const key of Object.keys(values)) {
    const id = linkFromNodeListKey(values, key) ?? linkFromKnetStatsKey(values, key);
    if (id !== undefined && id.nodeId !== ownNodeId(values)) links.set(`${id.nodeId} ${id.link}`, id);
  }
  return [...links.values()].sort((a, b) => a.nodeId - b.nodeId || a.link - b.link);
}

function linkFromNodeListKey(values: CmapValues, key: string): LinkId | undefined {
  const [, node, link] = /^(nodelist\.node\.\d+)\.ring(\d)_addr$/.exec(key) ?? [];
  if (node === undefined) return undefined;
  const nodeId = cmapNumber(values, `${node}.nodeid`);
  return nodeId === undefined ? undefined : { nodeId, link: Number(link) };
}

function linkFromKnetStatsKey(values: CmapValues, key: string): LinkId | undefined {
  const [, nodeId, link] = /^stats\.knet\.node(\d+)\.link(\d)\.enabled$/.exec(key) ?? [];
  if (nodeId === undefined || cmapBoolean(values, key) !== true) return undefined;
  return { nodeId: Number(nodeId), link: Number(link) };
}

/** The keys of the options that each link has for itself. */
export function linkOptionKeys(values: CmapValues): readonly string[] {
  if (totemTransport(values) !== "knet") return [];
  return [...pingTimeoutKeys(values), ...linkNumbers(values).map(linkPriorityKey)];
}

function linkPriorityKey(link: number): string {
  return `totem.interface.${link}.knet_link_priority`;
}

function linkPriorities(values: CmapValues): Readonly<Record<number, number>> {
  const priorities: Record<number, number> = {};
  for (const link of linkNumbers(values)) {
    const priority = cmapNumber(values, linkPriorityKey(link));
    if (priority !== undefined) priorities[link] = priority;
  }
  return priorities;
}

function pingTimeoutKeys(values: CmapValues): readonly string[] {
  if (totemTransport(values) !== "knet") return [];
  return linkNumbers(values).map((link) => `runtime.config.totem.interface.${link}.knet_ping_timeout`);
}

/**
 * Returns the key of knet's counter of encrypted packets. It is read because no setting shows whether corosync was built
 * to encrypt by default.
 */
export function encryptionKeys(values: CmapValues): readonly string[] {
  return totemTransport(values) === "knet" ? [ENCRYPTED_PACKETS_KEY] : [];
}

/**
 * Reads the local node's ID from votequorum's key, because `nodelist.local_node_pos` is missing after a failed reload.
 */
export function ownNodeId(values: CmapValues): number | undefined {
  return cmapNumber(values, "runtime.votequorum.this_node_id");
}

export function configuredNodes(values: CmapValues): readonly ConfiguredNode[] {
  return Object.entries(values)
    .flatMap(([key, nodeId]) => {
      const [, node] = /^(nodelist\.node\.\d+)\.nodeid$/.exec(key) ?? [];
      if (node === undefined || typeof nodeId === "string") return [];
      const addresses = LINK_NUMBERS.flatMap((ring) => cmapString(values, `${node}.ring${ring}_addr`) ?? []);
      return [
        {
          nodeId,
          name: cmapString(values, `${node}.name`) ?? String(nodeId),
          votes: cmapNumber(values, `${node}.quorum_votes`) ?? 1,
          addresses,
        },
      ];
    })
    .sort((a, b) => a.nodeId - b.nodeId);
}

function discoveredNodes(values: CmapValues): readonly DiscoveredNode[] {
  return Object.keys(values)
    .flatMap((key) => /\.members\.(\d+)\.ip$/.exec(key)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b)
    .map((nodeId) => ({ nodeId, addresses: memberAddresses(values, nodeId) }));
}

/** Reads the link numbers from the first node of the node list, because all nodes have the same links. */
function linkNumbers(values: CmapValues): readonly number[] {
  return LINK_NUMBERS.filter((link) => `nodelist.node.0.ring${link}_addr` in values);
}

function isAuthenticated(values: CmapValues): boolean {
  const hash = cmapString(values, "totem.crypto_hash");
  if (hash !== undefined) return hash !== "none";
  const secauth = cmapString(values, "totem.secauth");
  if (secauth !== undefined) return secauth === "on";
  return isCorosync2(values) || cmapBoolean(values, ENCRYPTED_PACKETS_KEY) === true;
}

function longestPingTimeoutSeconds(values: CmapValues): number | undefined {
  const timeouts = pingTimeoutKeys(values).flatMap((name) => cmapMsAsSeconds(values, name) ?? []);
  return timeouts.length > 0 ? Math.max(...timeouts) : undefined;
}

/** Parses the addresses from "r(0) ip(10.0.0.1) r(1) ip(10.0.1.1) ". */
function memberAddresses(values: CmapValues, nodeId: number): readonly string[] {
  const addresses = cmapString(values, memberAddressesKey(values, nodeId));
  return addresses?.match(/(?<=ip\()[^)]+/g) ?? [];
}

export function isReloadFailed(values: CmapValues): boolean | undefined {
  // corosync 2 does not record the result of a reload.
  if (isCorosync2(values)) return undefined;
  return (
    (cmapNumber(values, "config.reload_status") ?? CS_OK) !== CS_OK ||
    cmapString(values, "config.reload_error_message") !== undefined ||
    // This flag stays 1 if the file could not be parsed. corosync does not update the status then.
    cmapBoolean(values, "config.totemconfig_reload_in_progress") === true
  );
}

/** Returns undefined if the key does not exist or is empty. */
function cmapString(values: CmapValues, key: string): string | undefined {
  const value = values[key];
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** Returns undefined if the key does not exist. */
export function cmapNumber(values: CmapValues, key: string): number | undefined {
  const value = values[key];
  return typeof value === "number" && Number.isFinite(value) ? value : undefined;
}

function cmapMsAsSeconds(values: CmapValues, key: string): number | undefined {
  const ms = cmapNumber(values, key);
  return ms && ms / 1e3;
}

export function cmapBoolean(values: CmapValues, key: string): boolean | undefined {
  const value = cmapNumber(values, key);
  return value === undefined ? undefined : value !== 0;
}
