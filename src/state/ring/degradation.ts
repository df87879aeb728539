// Judges the network: which links flap, lose pings, are slow or have a small MTU, and whether messages must be resent.
import { type CmapStats, findLink, type KnetLink } from "../cmap/cmap-stats.ts";
import type { Instant } from "../../instant.ts";
import {
  FLAPPING_DOWNS,
  highestMtuBytes,
  type LinkQuality,
  type PingLoss,
  lossRatio,
  pingLossWithin,
  RECENT_WINDOW_MS,
  recentLatencySeconds,
  sustainedLatencySeconds,
} from "./link-quality.ts";

/** The signs of a degrading network. A cable that is simply cut shows none of them. */
export const degradationSigns = ["loss", "latency", "retransmits", "mtu"] as const;
export type DegradationSign = (typeof degradationSigns)[number];

/** The latest statistics, and what was kept of earlier ones. */
interface NetworkMeasurements {
  readonly stats: CmapStats | undefined;
  readonly statsAt: Instant | undefined;
  readonly linkQualities: readonly LinkQuality[];
  readonly traffic: readonly TrafficSample[];
}

/** How many totem messages were received and retransmitted between two reads of the statistics. */
export interface TrafficSample {
  readonly at: Instant;
  readonly received: number;
  readonly retransmits: number;
}

export interface LinkAssessment {
  readonly link: KnetLink;
  readonly loss: PingLoss;
  readonly recentLatencySeconds: number | undefined;
  /** The MTU that links with this number have, or recently had. */
  readonly usualMtuBytes: number;
  readonly signs: readonly DegradationSign[];
  readonly isFlapping: boolean;
}

// alerts/votequorum.rules.yml has the same thresholds. test/alerts/thresholds.slow.test.ts compares them.

export const LOSS_WINDOW_MS = 300_000;
/**
 * The loss ratio from which to warn. A healthy LAN loses nothing, and from 1% on links flap, because one lost ping can
 * take a link down.
 */
const LOSS_WARNING_RATIO = 0.01;
/** A warning needs at least this many lost pings, because with a long token timeout a single one is already over 1%. */
const MIN_LOST_PINGS = 3;
/** A warning needs packet loss in this many reads of the statistics, because one short outage can span two reads. */
const MIN_LOSSY_READS = 3;
/**
 * A link is slow if its latency exceeds twice its usual latency plus this margin, which is Proxmox VE's latency limit.
 * Comparing with the usual latency keeps a cluster that spans several sites from counting as slow.
 */
const SLOW_LINK_MARGIN_SECONDS = 0.005;
/** Fewer retransmits than this are ignored, because a busy ring resends a message now and then. */
const MIN_RETRANSMITS = 10;
/**
 * A single burst is reported from this many retransmits on. A message that never gets through reaches that quickly,
 * because it is resent with every token.
 */
const MIN_BURST_RETRANSMITS = 100;
/**
 * A retransmit storm begins when retransmits reach this share of the received messages, which include the resent ones.
 * Random packet loss stays far below it.
 */
const RETRANSMIT_STORM_RATIO = 0.5;
/** A retransmit storm is detected over this window, which covers two reads of the statistics. */
const RETRANSMIT_STORM_WINDOW_MS = 10_000;
/** Caps the traffic history, because each membership change adds a read of the statistics to the regular ones. */
const MAX_TRAFFIC_SAMPLES = 150;

/** Adds the traffic since the last read, and keeps that of the last five minutes. */
export function updateTrafficHistory(
  { traffic, stats: previous, statsAt }: NetworkMeasurements,
  { totem }: CmapStats,
  at: Instant,
): readonly TrafficSample[] {
  const kept = trafficWithin(traffic, LOSS_WINDOW_MS, at);
  // Skip an interval that contains a membership change, because retransmits are normal then.
  if (previous?.totem.gathers !== totem.gathers) return kept;
  const received = counterIncrease(previous?.totem.messagesReceived, totem.messagesReceived);
  const retransmits = counterIncrease(previous?.totem.retransmits, totem.retransmits);
  const isRecent = statsAt !== undefined && at.monotonicMs - statsAt.monotonicMs <= RECENT_WINDOW_MS;
  if (!isRecent || received === undefined || retransmits === undefined) return kept;
  return [...kept, { at, received, retransmits }].slice(-MAX_TRAFFIC_SAMPLES);
}

/** The retransmits of the last minute, or 0 if they are normal. */
export function abnormalRetransmitCount({ traffic }: NetworkMeasurements, now: Instant): number {
  const { retransmits, received } = sumTraffic(trafficWithin(traffic, RECENT_WINDOW_MS, now));
  const affectedReads = trafficWithin(traffic, LOSS_WINDOW_MS, now).filter((read) => read.retransmits > 0).length;
  const limit = affectedReads >= MIN_LOSSY_READS ? MIN_RETRANSMITS : MIN_BURST_RETRANSMITS;
  return retransmits >= Math.max(limit, LOSS_WARNING_RATIO * received) ? retransmits : 0;
}

/** Whether most of the latest traffic was retransmits. */
export function isRetransmitStorm(measurements: NetworkMeasurements, now: Instant): boolean {
  const { retransmits, received } = sumTraffic(trafficWithin(measurements.traffic, RETRANSMIT_STORM_WINDOW_MS, now));
  return (
    abnormalRetransmitCount(measurements, now) > 0 &&
    retransmits >= Math.max(MIN_RETRANSMITS, RETRANSMIT_STORM_RATIO * received)
  );
}

/** @param lossWindowMs how far back lost pings count */
export function assessLinks(
  { stats, linkQualities }: NetworkMeasurements,
  lossWindowMs: number,
  now: Instant,
): readonly LinkAssessment[] {
  const usualMtus = highestMtus(linkQualities);
  return (stats?.links ?? []).flatMap((link) => {
    const quality = findLink(linkQualities, link);
    if (quality === undefined) return [];
    const loss = pingLossWithin(quality, lossWindowMs, now);
    const usualMtuBytes = usualMtus.get(link.link) ?? 0;
    const signs: DegradationSign[] = [];
    if (isLossy(loss)) signs.push("loss");
    if (isSlow(quality)) signs.push("latency");
    if ((link.mtuBytes ?? Infinity) < usualMtuBytes) signs.push("mtu");
    const latencySeconds = recentLatencySeconds(quality, link, now);
    const isFlapping = quality.downTimesMs.length >= FLAPPING_DOWNS;
    return [{ link, loss, recentLatencySeconds: latencySeconds, usualMtuBytes, signs, isFlapping }];
  });
}

function isLossy(loss: PingLoss): boolean {
  return (
    loss.lost >= MIN_LOST_PINGS && loss.lossyReads >= MIN_LOSSY_READS && (lossRatio(loss) ?? 0) >= LOSS_WARNING_RATIO
  );
}

function isSlow(quality: LinkQuality): boolean {
  const limitSeconds = 2 * (quality.usualLatency?.seconds ?? Infinity) + SLOW_LINK_MARGIN_SECONDS;
  return (sustainedLatencySeconds(quality) ?? 0) > limitSeconds;
}

/** The highest MTU, by link number. Links with other numbers are other networks, which may have other MTUs on purpose. */
function highestMtus(qualities: readonly LinkQuality[]): ReadonlyMap<number, number> {
  const highest = new Map<number, number>();
  for (const quality of qualities) {
    const known = highest.get(quality.link) ?? 0;
    highest.set(quality.link, Math.max(known, highestMtuBytes(quality)));
  }
  return highest;
}

function trafficWithin(traffic: readonly TrafficSample[], windowMs: number, now: Instant): readonly TrafficSample[] {
  return traffic.filter(({ at }) => now.monotonicMs - at.monotonicMs < windowMs);
}

function sumTraffic(reads: readonly TrafficSample[]): Omit<TrafficSample, "at"> {
  return {
    received: reads.reduce((sum, read) => sum + read.received, 0),
    retransmits: reads.reduce((sum, read) => sum + read.retransmits, 0),
  };
}

/** The increase of a counter, or undefined if the counter is unknown or was cleared. */
function counterIncrease(from: number | undefined, to: number | undefined): number | undefined {
  return from === undefined || to === undefined || to < from ? undefined : to - from;
}
