// Recent loss, latency and outages of a knet link, from the differences between reads of its statistics.
import type { LinkId } from "../cmap/cluster-config.ts";
import { CMAP_INTERVAL_MS, type KnetLink, type PingCounts } from "../cmap/cmap-stats.ts";
import type { Instant } from "../../instant.ts";

export interface LinkQuality extends LinkId {
  /** The pings since the exporter started. */
  readonly pings: PingCounts;
  /** The measurements of the last ten minutes in buckets of about 30 s, oldest first. */
  readonly periods: readonly QualityPeriod[];
  /** knet's ping counters at the last read in which the count of replies had risen. undefined during an outage. */
  readonly answeredUntil: PingCounts | undefined;
  /**
   * The pings of the interval that ended at `answeredUntil`. They are counted only once another reply arrives, because
   * unanswered pings at the start of an outage must not count as packet loss.
   */
  readonly unconfirmed: PingCounts;
  readonly usualLatency: BaselineLatency | undefined;
  /** The latest times at which the link went down within `FLAPPING_WINDOW_MS`, by CLOCK_MONOTONIC. */
  readonly downTimesMs: readonly number[];
}

/** The baseline for detecting a slow link: the lowest value of knet's average latency. */
interface BaselineLatency {
  readonly seconds: number;
  /** When the average was last near this value, by CLOCK_MONOTONIC. */
  readonly seenMs: number;
}

interface QualityPeriod extends PingLoss, RoundTripTotals {
  /** The start, by CLOCK_MONOTONIC. */
  readonly startMs: number;
  /** The highest MTU of the period, or 0 if unknown. */
  readonly highestMtuBytes: number;
}

export interface PingLoss {
  readonly sent: number;
  readonly lost: number;
  /** How many reads showed lost pings. If a reply was merely in flight at one read, the next read subtracts it again. */
  readonly lossyReads: number;
}

interface RoundTripTotals {
  readonly roundTrips: number;
  /** A lower bound for the sum of the round trips. */
  readonly roundTripSeconds: number;
}

/** Two reads of a link in a row. `previous` is undefined if the counters have started anew in between. */
interface ConsecutiveLinkReads {
  readonly previous: KnetLink | undefined;
  readonly link: KnetLink;
  readonly isMember: boolean;
  readonly at: Instant;
}

const QUALITY_PERIOD_MS = 30_000;
export const RECENT_WINDOW_MS = 60_000;
const HISTORY_MS = 600_000;
/** A link is flapping if it went down this often within the window. The alert CorosyncLinkFlapping has the same values. */
export const FLAPPING_DOWNS = 5;
export const FLAPPING_WINDOW_MS = 900_000;
/** A higher latency counts as usual after this time, which is longer than any backup takes. */
const NEW_BASELINE_AFTER_MS = 6 * 3_600_000;
/** If more pings than this go unanswered in a row, the link is treated as down, and they do not count as packet loss. */
const MAX_UNANSWERED_PINGS = 10;
/** knet rounds its average latency down to whole microseconds with each ping reply. */
const KNET_LATENCY_ROUNDING_SECONDS = 1e-6;
/**
 * The default of `knet_ping_precision`. With more samples, recent latency is not derived, because knet's rounding would
 * cause an error of more than 2 ms.
 */
const MAX_LATENCY_SAMPLES = 2048;

const noPings: PingCounts = { sent: 0, answered: 0 };
const noLatency: RoundTripTotals = { roundTrips: 0, roundTripSeconds: 0 };

export function updateLinkQuality(before: LinkQuality | undefined, reads: ConsecutiveLinkReads): LinkQuality {
  const { link, at } = reads;
  const { confirmed, answeredUntil, unconfirmed } = updatePingCounts(before, reads);
  const lost = confirmed.sent - confirmed.answered;
  const { roundTrips, roundTripSeconds } = latencyBetween(reads);
  const total = before?.pings ?? noPings;
  return {
    nodeId: link.nodeId,
    link: link.link,
    pings: { sent: total.sent + confirmed.sent, answered: total.answered + confirmed.answered },
    periods: addToPeriods(before?.periods ?? [], {
      startMs: at.monotonicMs,
      highestMtuBytes: link.mtuBytes ?? 0,
      sent: confirmed.sent,
      lost,
      lossyReads: Math.sign(lost),
      roundTrips,
      roundTripSeconds,
    }),
    answeredUntil,
    unconfirmed,
    usualLatency: updateBaselineLatency(before?.usualLatency, reads),
    downTimesMs: updateDownTimes(before?.downTimesMs ?? [], reads),
  };
}

/**
 * Sums the sent and lost pings in the window. A single missing reply is ignored, because it may still be in flight.
 * `lossyReads` always covers the whole history of ten minutes.
 */
export function pingLossWithin(quality: LinkQuality, windowMs: number, now: Instant): PingLoss {
  const { sent, lost } = sumPeriods(periodsWithin(quality, windowMs, now));
  const { lossyReads } = sumPeriods(quality.periods);
  return { sent, lost: lost > 1 ? lost : 0, lossyReads };
}

export function lossRatio({ sent, lost }: PingLoss): number | undefined {
  return sent > 0 ? lost / sent : undefined;
}

/**
 * Estimates the mean round-trip time of the last minute. knet's rounding allows only a range to be derived, so this
 * returns the value in that range that is nearest to knet's long-term average.
 */
export function recentLatencySeconds(quality: LinkQuality, link: KnetLink, now: Instant): number | undefined {
  const least = meanRoundTripSeconds(sumPeriods(periodsWithin(quality, RECENT_WINDOW_MS, now)));
  if (least === undefined) return undefined;
  const most = least + (link.latencySamples ?? 0) * KNET_LATENCY_ROUNDING_SECONDS;
  const seconds = Math.max(0, least, Math.min(link.latencySeconds ?? 0, most));
  return Math.round(seconds * 1e6) / 1e6;
}

/** Returns the lower of the mean round-trip times of the last two periods, so that one late reply cannot raise it. */
export function sustainedLatencySeconds({ periods }: LinkQuality): number | undefined {
  const means = periods.slice(-2).flatMap((period) => meanRoundTripSeconds(period) ?? []);
  return means.length > 1 ? Math.min(...means) : undefined;
}

/** The highest MTU of the last ten minutes; 0 if unknown. */
export function highestMtuBytes({ periods }: LinkQuality): number {
  return sumPeriods(periods).highestMtuBytes;
}

function updateBaselineLatency(
  usual: BaselineLatency | undefined,
  { link, at }: ConsecutiveLinkReads,
): BaselineLatency | undefined {
  const { latencySeconds: seconds } = link;
  const seenMs = at.monotonicMs;
  if (seconds === undefined) return usual;
  if (usual === undefined || seenMs - usual.seenMs > NEW_BASELINE_AFTER_MS) return { seconds, seenMs };
  return seconds > 2 * usual.seconds ? usual : { seconds: Math.min(seconds, usual.seconds), seenMs };
}

/**
 * A node that is restarted takes its links down with it, and one that is cut off is an incident with its own alerts. So
 * the count starts over whenever the peer is not a member.
 */
function updateDownTimes(
  timesMs: readonly number[],
  { previous, link, isMember, at }: ConsecutiveLinkReads,
): readonly number[] {
  if (!isMember) return [];
  const recent = timesMs.filter((ms) => at.monotonicMs - ms < FLAPPING_WINDOW_MS);
  const newDowns = Math.min(link.downCount - (previous ?? link).downCount, FLAPPING_DOWNS);
  if (newDowns <= 0) return recent;
  return [...recent, ...Array.from({ length: newDowns }, () => at.monotonicMs)].slice(-FLAPPING_DOWNS);
}

interface PingCountUpdate extends Pick<LinkQuality, "answeredUntil" | "unconfirmed"> {
  readonly confirmed: PingCounts;
}

/**
 * Counts the pings since the last read. Pings to a node that is not a member, or over a link that is cut, are left out:
 * knet keeps sending them, but they are not packet loss.
 */
function updatePingCounts(
  before: LinkQuality | undefined,
  { previous, link, isMember }: ConsecutiveLinkReads,
): PingCountUpdate {
  const interrupted = { confirmed: noPings, unconfirmed: noPings, answeredUntil: undefined };
  const { pings } = link;
  if (!isMember || pings === undefined) return interrupted;
  if (before?.answeredUntil === undefined || previous === undefined) {
    return { ...interrupted, answeredUntil: link.connected ? pings : undefined };
  }
  const { answeredUntil, unconfirmed } = before;
  const sent = pings.sent - answeredUntil.sent;
  const answered = pings.answered - answeredUntil.answered;
  if (sent < 0 || answered < 0) return interrupted;
  if (answered > 0) return { confirmed: unconfirmed, unconfirmed: { sent, answered }, answeredUntil: pings };
  return sent > MAX_UNANSWERED_PINGS ? interrupted : { confirmed: noPings, unconfirmed, answeredUntil };
}

/**
 * Derives the sum of the round-trip times between two reads from the change in knet's average latency. Each ping reply
 * moves that average by (round trip − average) / samples.
 */
function latencyBetween({ previous, link }: ConsecutiveLinkReads): RoundTripTotals {
  const { pings, latencySeconds, latencySamples = Infinity } = link;
  if (previous?.pings === undefined || previous.latencySeconds === undefined) return noLatency;
  if (pings === undefined || latencySeconds === undefined) return noLatency;
  const roundTrips = pings.answered - previous.pings.answered;
  if (roundTrips < 0 || latencySamples > MAX_LATENCY_SAMPLES) return noLatency;
  const movement = latencySeconds - previous.latencySeconds;
  return { roundTrips, roundTripSeconds: roundTrips * previous.latencySeconds + movement * latencySamples };
}

function addToPeriods(periods: readonly QualityPeriod[], read: QualityPeriod): readonly QualityPeriod[] {
  const newest = periods.at(-1);
  if (newest !== undefined && read.startMs - newest.startMs < QUALITY_PERIOD_MS) {
    return [...periods.slice(0, -1), mergePeriods(newest, read)];
  }
  return [...periods.filter(({ startMs }) => read.startMs - startMs < HISTORY_MS), read];
}

/**
 * Returns the periods that began within the window. The window is extended by two read intervals, because a period ends
 * only at a read, so each of the two periods in a minute can run one interval over.
 */
function periodsWithin({ periods }: LinkQuality, windowMs: number, now: Instant): readonly QualityPeriod[] {
  return periods.filter(({ startMs }) => now.monotonicMs - startMs <= windowMs + 2 * CMAP_INTERVAL_MS);
}

function sumPeriods(periods: readonly QualityPeriod[]): QualityPeriod {
  return periods.reduce(mergePeriods, {
    startMs: 0,
    highestMtuBytes: 0,
    sent: 0,
    lost: 0,
    lossyReads: 0,
    roundTrips: 0,
    roundTripSeconds: 0,
  });
}

function mergePeriods(first: QualityPeriod, second: QualityPeriod): QualityPeriod {
  return {
    startMs: first.startMs,
    highestMtuBytes: Math.max(first.highestMtuBytes, second.highestMtuBytes),
    sent: first.sent + second.sent,
    lost: first.lost + second.lost,
    lossyReads: first.lossyReads + second.lossyReads,
    roundTrips: first.roundTrips + second.roundTrips,
    roundTripSeconds: first.roundTripSeconds + second.roundTripSeconds,
  };
}

function meanRoundTripSeconds({ roundTrips, roundTripSeconds }: RoundTripTotals): number | undefined {
  return roundTrips > 0 ? roundTripSeconds / roundTrips : undefined;
}
