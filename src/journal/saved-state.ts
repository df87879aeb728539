// Reads the state that an earlier exporter saved. A damaged part counts as unknown, and the other parts are kept.
import * as v from "valibot";
import { amount, count } from "../api/schema.ts";
import type { SavedState } from "../state/quorum/state.ts";
import { MAX_STATE_BYTES, parsedBytes } from "./size.ts";

/** Each part of the saved state is parsed by the module that wrote it. */
export interface SavedParts {
  readonly state?: unknown;
  readonly alert?: unknown;
}

const boundedPart = v.fallback(
  v.optional(
    v.pipe(
      v.unknown(),
      v.check((value) => parsedBytes(JSON.stringify(value)) <= MAX_STATE_BYTES),
    ),
  ),
  undefined,
);
const parts = v.fallback(
  v.object({ state: boundedPart, alert: boundedPart }),
  {},
);

export function savedParts(restored: unknown): SavedParts {
  return v.parse(parts, restored);
}

/** This limit is well above the 384 nodes that corosync supports. */
const MAX_NODES = 1_000;
/**
 * Names are limited in length, because many series and events repeat them. Any name that fits a line of corosync.conf
 * passes.
 */
const name = v.pipe(v.string(), v.maxLength(1_024));

/** A time or a duration. The limit is in the year 5138. */
const milliseconds = v.pipe(v.number(), v.minValue(0), v.maxValue(1e14));
const counter = v.fallback(count, 0);
const countedMs = v.fallback(milliseconds, 0);

const counters = v.object({
  counters: v.object({
    quorumLost: counter,
    quorumGained: counter,
    expectedVotesUp: counter,
    expectedVotesDown: counter,
    totalVotesUp: counter,
    totalVotesDown: counter,
    nodes: v.fallback(
      v.record(
        v.pipe(v.string(), v.digits()),
        v.object({ joins: counter, leaves: counter }),
      ),
      {},
    ),
    lastQuorumLossMs: countedMs,
    lastQuorumGainMs: countedMs,
    lastResetMs: countedMs,
    inquorateMs: countedMs,
    unobservedMs: countedMs,
  }),
});

const observation = v.object({
  life: v.optional(v.string()),
  known: v.object({
    quorate: v.exactOptional(v.boolean()),
    expectedVotes: v.exactOptional(count),
    totalVotes: v.exactOptional(count),
    isQdeviceVoting: v.exactOptional(v.boolean()),
    members: v.exactOptional(v.pipe(v.array(count), v.maxLength(MAX_NODES))),
  }),
  isLost: v.boolean(),
  countedUntilMs: milliseconds,
});

const configuration = v.object({
  config: v.object({
    clusterName: name,
    configVersion: v.optional(count),
    tokenTimeoutSeconds: v.optional(amount),
    consensusTimeoutSeconds: v.optional(amount),
    ownNodeId: v.optional(count),
    nodes: v.pipe(
      v.array(
        v.object({
          nodeId: count,
          name,
          votes: count,
          addresses: v.array(v.string()),
        }),
      ),
      v.maxLength(MAX_NODES),
    ),
    discoveredNodes: v.optional(
      v.pipe(
        v.array(v.object({ nodeId: count, addresses: v.array(v.string()) })),
        v.maxLength(MAX_NODES),
      ),
    ),
    transport: v.optional(v.string()),
    links: v.optional(v.array(count)),
    boundAddresses: v.optional(v.array(v.string())),
    isAuthenticated: v.optional(v.boolean()),
    isReloaded: v.optional(v.boolean()),
    hasQdevice: v.boolean(),
    isWaitingForAll: v.optional(v.boolean()),
    isReloadFailed: v.optional(v.boolean()),
    quorum: v.optional(
      v.record(v.string(), v.union([v.string(), v.number()])),
      {},
    ),
  }),
});

/**
 * Telling a reset from a clean shutdown needs `bootId`, `savedAtMs` and `isStopping`, so they are restored all or none.
 */
const lastSignOfLife = v.object({
  bootId: v.string(),
  savedAtMs: milliseconds,
  savedAtMonotonicMs: v.exactOptional(v.pipe(milliseconds, v.maxValue(1e13))),
  isStopping: v.boolean(),
});

/** @param isStale whether the exporter kept running after it saved this state, so that it is unknown how it stopped */
export function parseSavedState(
  input: unknown,
  { isStale }: { readonly isStale: boolean },
): SavedState {
  function part(schema: v.GenericSchema<unknown, SavedState>): SavedState {
    const result = v.safeParse(schema, input);
    return result.success ? result.output : {};
  }
  return {
    ...part(counters),
    ...part(observation),
    ...part(configuration),
    ...(!isStale && part(lastSignOfLife)),
  };
}
