// Statistics that explain a quorum loss, from cmap. corosync counts them from its start, or since they were cleared.
import {
  type CmapValues,
  configuredLinks,
  cmapBoolean,
  isCorosync2,
  type LinkId,
  cmapNumber,
} from "./cluster-config.ts";

/** How often to read cmap. */
export const CMAP_INTERVAL_MS = 5_000;

/** A value is undefined if this version of corosync lacks it. */
export interface CmapStats {
  /** Only the knet transport has statistics for each link. */
  readonly links: readonly KnetLink[];
  /** Set if `links` are those of the previous read. */
  readonly areLinksReused?: true;
  /** Only corosync 2 has redundant rings. */
  readonly rings: readonly RedundantRing[];
  readonly totem: TotemStats;
  /** Newest first: the last ten times that corosync got no CPU time for most of a token timeout. */
  readonly pauses: readonly SchedulingPause[] | undefined;
  /** How much older than the read the counters can be, because corosync 2 copies them to cmap only at intervals. */
  readonly lagMs: number;
}

export interface KnetLink extends LinkId {
  readonly connected: boolean;
  /** knet's long-term average. undefined while disconnected, when knet keeps the last value, and before the first answer. */
  readonly latencySeconds: number | undefined;
  /** The count starts at 1, because every link is down when corosync starts. */
  readonly downCount: number;
  readonly upCount: number;
  readonly rxBytes: number | undefined;
  readonly txBytes: number | undefined;
  readonly txErrors: number | undefined;
  /** The MTU is undefined while disconnected, and until knet has probed it. */
  readonly mtuBytes: number | undefined;
  /** The number of pings over which knet averages the latency. */
  readonly latencySamples: number | undefined;
  readonly pings: PingCounts | undefined;
}

export interface PingCounts {
  readonly sent: number;
  readonly answered: number;
}

interface RedundantRing {
  readonly ring: number;
  readonly isFaulty: boolean;
}

interface TotemStats {
  /** How often the token was lost in totem's operational state. Each loss starts a membership change. */
  readonly tokenLost: number | undefined;
  readonly consensusTimeouts: number | undefined;
  /** How often totem began to gather members. */
  readonly gathers: number | undefined;
  /** Messages that this node resent for other nodes. */
  readonly retransmits: number | undefined;
  readonly messagesReceived: number | undefined;
  readonly firewallEnabledOrNicFailure: boolean | undefined;
}

export interface SchedulingPause {
  readonly realtimeMs: number;
  readonly delaySeconds: number;
}

export type CmapName = "icmap" | "stats";

/** Where a version of corosync keeps its statistics. */
interface StatsSource {
  readonly map: CmapName;
  /** The prefix of totem's counters. */
  readonly totem: string;
  readonly lagMs: number;
}

const COROSYNC_3_STATS_SOURCE: StatsSource = { map: "stats", totem: "stats.srp", lagMs: 0 };
/** corosync 2 copies its counters to cmap every 1.5 s. The rest of the lag allows for a late timer. */
const COROSYNC_2_STATS_SOURCE: StatsSource = { map: "icmap", totem: "runtime.totem.pg.mrp.srp", lagMs: 2_000 };

const LINK_KEYS = [
  "connected",
  "down_count",
  "up_count",
  "latency_ave",
  "latency_samples",
  "tx_ping_packets",
  "tx_ping_retries",
  "rx_pong_packets",
  "mtu",
  "rx_total_bytes",
  "tx_total_bytes",
  "tx_total_errors",
] as const;

const TOTEM_KEYS = [
  "operational_token_lost",
  "consensus_timeouts",
  "gather_entered",
  "mcast_retx",
  "mcast_rx",
  "firewall_enabled_or_nic_failure",
] as const;

const RING_NUMBERS = [0, 1];
const PAUSE_KEY_PREFIXES = Array.from({ length: 10 }, (_, index) => `stats.schedmiss.${index}`);
export const NEWEST_PAUSE_KEY = "stats.schedmiss.0.timestamp";
export const pauseKeys: readonly string[] = PAUSE_KEY_PREFIXES.flatMap((pause) => [
  `${pause}.timestamp`,
  `${pause}.delay`,
]);
/** Until knet has probed a link, it assumes the smallest MTU of IPv4. */
const UNPROBED_MTU_BYTES = 576;

export function statsSource(config: CmapValues): StatsSource {
  return isCorosync2(config) ? COROSYNC_2_STATS_SOURCE : COROSYNC_3_STATS_SOURCE;
}

/** The key that counts the memberships that totem has formed. */
export function membershipCountKey(config: CmapValues): string {
  return `${statsSource(config).totem}.operational_entered`;
}

export function linkStatKeys(config: CmapValues): readonly string[] {
  return configuredLinks(config)
    .map(linkKeyPrefix)
    .flatMap((prefix) => LINK_KEYS.map((key) => `${prefix}.${key}`));
}

/** The keys of totem's statistics, plus the newest scheduling pause or, in corosync 2, whether each ring is faulty. */
export function totemStatKeys(config: CmapValues): readonly string[] {
  const { totem } = statsSource(config);
  return [
    ...TOTEM_KEYS.map((key) => `${totem}.${key}`),
    ...(isCorosync2(config) ? RING_NUMBERS.map(faultyRingKey) : [NEWEST_PAUSE_KEY]),
  ];
}

/** Returns the counter to watch for each link's next change: `down_count` if the link is up, otherwise `up_count`. */
export function linkCountersToWatch(
  links: readonly KnetLink[],
): readonly { readonly name: string; readonly value: number }[] {
  return links.map((link) =>
    link.connected
      ? { name: `${linkKeyPrefix(link)}.down_count`, value: link.downCount }
      : { name: `${linkKeyPrefix(link)}.up_count`, value: link.upCount },
  );
}

/** @param stats the values of `linkStatKeys()` */
export function parseKnetLinks(config: CmapValues, stats: CmapValues): readonly KnetLink[] {
  return configuredLinks(config).flatMap((id) => parseKnetLink(id, stats) ?? []);
}

/** @param stats the values of `totemStatKeys()` and `pauseKeys` */
export function parseCmapStats(links: readonly KnetLink[], config: CmapValues, stats: CmapValues): CmapStats {
  const source = statsSource(config);
  return {
    links,
    rings: redundantRings(stats),
    totem: parseTotemStats(source, stats),
    pauses: isCorosync2(config) ? undefined : schedulingPauses(stats),
    lagMs: source.lagMs,
  };
}

export function findLink<Link extends LinkId>(
  links: readonly Link[] | undefined,
  { nodeId, link }: LinkId,
): Link | undefined {
  return links?.find((each) => each.nodeId === nodeId && each.link === link);
}

function linkKeyPrefix({ nodeId, link }: LinkId): string {
  return `stats.knet.node${nodeId}.link${link}`;
}

/** Returns undefined if knet has no such link. */
function parseKnetLink(id: LinkId, stats: CmapValues): KnetLink | undefined {
  const prefix = linkKeyPrefix(id);
  const connected = cmapBoolean(stats, `${prefix}.connected`);
  if (connected === undefined) return undefined;
  const value = (key: (typeof LINK_KEYS)[number]) => cmapNumber(stats, `${prefix}.${key}`);
  const latencyMicroseconds = value("latency_ave") ?? 0;
  const mtuBytes = value("mtu") ?? 0;
  const attempts = value("tx_ping_packets");
  // knet counts each attempt to send a ping, and retries when the socket reports "port unreachable" of another peer.
  const sent = attempts && attempts - (value("tx_ping_retries") ?? 0);
  const answered = value("rx_pong_packets");
  return {
    nodeId: id.nodeId,
    link: id.link,
    connected,
    latencySeconds: connected && latencyMicroseconds > 0 ? latencyMicroseconds / 1e6 : undefined,
    downCount: value("down_count") ?? 0,
    upCount: value("up_count") ?? 0,
    rxBytes: value("rx_total_bytes"),
    txBytes: value("tx_total_bytes"),
    txErrors: value("tx_total_errors"),
    mtuBytes: connected && mtuBytes > UNPROBED_MTU_BYTES ? mtuBytes : undefined,
    latencySamples: value("latency_samples"),
    pings: sent === undefined || answered === undefined ? undefined : { sent, answered },
  };
}

function faultyRingKey(ring: number): string {
  return `runtime.totem.pg.mrp.rrp.${ring}.faulty`;
}

function redundantRings(stats: CmapValues): readonly RedundantRing[] {
  return RING_NUMBERS.flatMap((ring) => {
    const isFaulty = cmapBoolean(stats, faultyRingKey(ring));
    return isFaulty === undefined ? [] : [{ ring, isFaulty }];
  });
}

function parseTotemStats({ totem }: StatsSource, stats: CmapValues): TotemStats {
  const key = (name: (typeof TOTEM_KEYS)[number]) => `${totem}.${name}`;
  return {
    tokenLost: cmapNumber(stats, key("operational_token_lost")),
    consensusTimeouts: cmapNumber(stats, key("consensus_timeouts")),
    gathers: cmapNumber(stats, key("gather_entered")),
    retransmits: cmapNumber(stats, key("mcast_retx")),
    messagesReceived: cmapNumber(stats, key("mcast_rx")),
    firewallEnabledOrNicFailure: cmapBoolean(stats, key("firewall_enabled_or_nic_failure")),
  };
}

function schedulingPauses(stats: CmapValues): readonly SchedulingPause[] {
  return PAUSE_KEY_PREFIXES.flatMap((pause) => {
    const realtimeMs = cmapNumber(stats, `${pause}.timestamp`);
    const delayMs = cmapNumber(stats, `${pause}.delay`);
    if (realtimeMs === undefined || delayMs === undefined) return [];
    return [{ realtimeMs, delaySeconds: delayMs / 1e3 }];
  });
}
