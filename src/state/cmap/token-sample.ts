// How the token is observed: by sampling the counter of received tokens. corosync's own
// `time_since_token_last_received` is renewed only every 1.5 s, and is wrong after 49.7 days of uptime or a clear.
import { type CmapValues, number } from "./cluster-config.ts";
import {
  type CmapName,
  membershipCountKey,
  statsSource,
} from "./cmap-stats.ts";
import type { Instant } from "../../instant.ts";

/** What native/cmap.cc samples. It reports nothing while the first key keeps moving and the others stay the same. */
export interface Sampling {
  readonly map: CmapName;
  readonly names: readonly string[];
  /**
   * One of `names`. The other keys change only after it has, so they are read only then, during a stall and for the
   * first sample.
   */
  readonly signal: string;
  /** The time between samples. During a stall it is a third of this. */
  readonly intervalMs: number;
  /** How long the first key may stay the same without being reported. */
  readonly restMs: number;
}

export interface RawTokenSample {
  readonly values: CmapValues;
  /** The last earlier sample in which the first key had moved. */
  readonly movedAt: Instant;
  /** How long the first key has stayed the same, at least; 0 if it has moved. */
  readonly stillMs: number;
  /** Whether `stillMs` is longer than `restMs`. */
  readonly isStalled: boolean;
}

export interface TokenSample {
  /** Whether a token arrived since the previous sample. */
  readonly hasArrived: boolean;
  /** When a token was last seen, before this sample. */
  readonly seenAt: Instant;
  /** How long no token has arrived, at least; 0 as long as an idle ring may hold it. */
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
const SHORTEST_INTERVAL_MS = 150;
const LONGEST_INTERVAL_MS = 1_000;
/** An idle ring holds the token for `hold`, by default 19% of the timeout. */
const HOLD_TOLERANCE = 1.25;

/** Returns undefined if the token timeout is unknown. */
export function tokenSampling(config: CmapValues): Sampling | undefined {
  const timeoutMs = number(config, "runtime.config.totem.token");
  if (timeoutMs === undefined) return undefined;
  const holdMs = number(config, "runtime.config.totem.hold") ?? 0;
  const { map, totem, lagMs } = statsSource(config);
  const usefulMs = Math.max(
    timeoutMs / SAMPLES_PER_TIMEOUT,
    lagMs / 4,
    SHORTEST_INTERVAL_MS,
  );
  return {
    map,
    // The keys are read one by one. In this order, the end of a membership change is never seen before its beginning.
    names: [
      `${totem}.orf_token_rx`,
      membershipCountKey(config),
      `${totem}.gather_entered`,
      `${totem}.operational_token_lost`,
    ],
    signal: `${totem}.gather_entered`,
    intervalMs: Math.min(usefulMs, LONGEST_INTERVAL_MS),
    restMs: Math.max(timeoutMs / 4, holdMs * HOLD_TOLERANCE) + lagMs,
  };
}

/** Returns undefined if a counter is missing. */
export function tokenSample(
  config: CmapValues,
  { values, movedAt, stillMs, isStalled }: RawTokenSample,
): TokenSample | undefined {
  const { totem, lagMs } = statsSource(config);
  const memberships = number(values, membershipCountKey(config));
  const gathers = number(values, `${totem}.gather_entered`);
  const timeouts = number(values, `${totem}.operational_token_lost`);
  if (
    memberships === undefined ||
    gathers === undefined ||
    timeouts === undefined
  )
    return undefined;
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
