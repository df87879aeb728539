// How the token is observed: by sampling the counter of received tokens. corosync's own
// `time_since_token_last_received` is renewed only every 1.5 s, and is wrong after 49.7 days of uptime or a clear.
import { type CmapValues, cmapNumber } from "./cluster-config.ts";
import { type CmapName, membershipCountKey, statsSource } from "./cmap-stats.ts";
import type { Instant } from "../../instant.ts";

/**
 * Tells native/cmap.cc which keys to sample. The first key is the counter of received tokens. No sample is reported while
 * that counter keeps rising and the other keys stay the same.
 */
export interface TokenSamplingOptions {
  readonly map: CmapName;
  readonly names: readonly string[];
  /**
   * The key of `names` that changes first in a membership change. The remaining membership counters are read only after
   * this key has changed, while the token is stalled, and for the first sample.
   */
  readonly signal: string;
  /** The time between samples. While the token is stalled, samples are taken three times as often. */
  readonly intervalMs: number;
  /** How long the token counter may stay the same before the token is reported as stalled. */
  readonly restMs: number;
}

export interface RawTokenSample {
  readonly values: CmapValues;
  /** The time of the last earlier sample in which the token counter had changed. */
  readonly movedAt: Instant;
  /** A lower bound for how long the token counter has stayed the same; 0 if it has just changed. */
  readonly stillMs: number;
  /** Whether the token counter has stood still for longer than an idle ring may hold the token (`restMs`). */
  readonly isStalled: boolean;
}

export interface TokenSample {
  /** Whether a token arrived since the previous sample. */
  readonly hasArrived: boolean;
  /** When a token was last seen, before this sample. */
  readonly seenAt: Instant;
  /** A lower bound for the time since the last token. It stays 0 while the wait is still normal for an idle ring. */
  readonly awayMs: number;
  /** How often totem formed a membership, began to gather members, and timed out waiting for the token. */
  readonly memberships: number;
  readonly gathers: number;
  readonly timeouts: number;
  /** How far these counters may lag behind. */
  readonly lagMs: number;
}

const SAMPLES_PER_TIMEOUT = 20;
/** This is the sampling interval for the default token timeout. Shorter ones would cost too much CPU time. */
const MIN_SAMPLE_INTERVAL_MS = 150;
const MAX_SAMPLE_INTERVAL_MS = 1_000;
/** An idle ring holds the token for `totem.hold` (by default 19% of the timeout). Allow this multiple of that time. */
const TOKEN_HOLD_FACTOR = 1.25;

/** Returns undefined if the token timeout is unknown. */
export function tokenSamplingOptions(config: CmapValues): TokenSamplingOptions | undefined {
  const timeoutMs = cmapNumber(config, "runtime.config.totem.token");
  if (timeoutMs === undefined) return undefined;
  const holdMs = cmapNumber(config, "runtime.config.totem.hold") ?? 0;
  const { map, totem, lagMs } = statsSource(config);
  const usefulMs = Math.max(timeoutMs / SAMPLES_PER_TIMEOUT, lagMs / 4, MIN_SAMPLE_INTERVAL_MS);
  return {
    map,
    // The keys are read one by one. In this order, the end of a membership change is never seen before its beginning.
    // Nor is a timeout seen without the gathering that it starts, which would look like a loss that is already over.
    names: [
      `${totem}.orf_token_rx`,
      membershipCountKey(config),
      `${totem}.operational_token_lost`,
      `${totem}.gather_entered`,
    ],
    signal: `${totem}.gather_entered`,
    intervalMs: Math.min(usefulMs, MAX_SAMPLE_INTERVAL_MS),
    restMs: Math.max(timeoutMs / 4, holdMs * TOKEN_HOLD_FACTOR) + lagMs,
  };
}

/** Returns undefined if a counter is missing. */
export function parseTokenSample(
  config: CmapValues,
  { values, movedAt, stillMs, isStalled }: RawTokenSample,
): TokenSample | undefined {
  const { totem, lagMs } = statsSource(config);
  const memberships = cmapNumber(values, membershipCountKey(config));
  const gathers = cmapNumber(values, `${totem}.gather_entered`);
  const timeouts = cmapNumber(values, `${totem}.operational_token_lost`);
  if (memberships === undefined || gathers === undefined || timeouts === undefined) return undefined;
  return {
    hasArrived: stillMs === 0,
    seenAt: movedAt,
    awayMs: isStalled ? stillMs - lagMs : 0,
    memberships,
    gathers,
    timeouts,
    lagMs,
  };
}
