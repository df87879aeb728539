// Reads the state that an earlier exporter saved. A damaged part counts as unknown, and the other parts are kept.
import * as v from "valibot";
import { amount, count } from "../api/schema.ts";
import type { SavedState } from "../quorum/state.ts";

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
    members: v.exactOptional(v.array(count)),
  }),
  isLost: v.boolean(),
  countedUntilMs: milliseconds,
});

const configuration = v.object({
  config: v.object({
    clusterName: v.string(),
    configVersion: v.optional(count),
    tokenTimeoutSeconds: v.optional(amount),
    consensusTimeoutSeconds: v.optional(amount),
    ownNodeId: v.optional(count),
    nodes: v.array(
      v.object({
        nodeId: count,
        name: v.string(),
        votes: count,
        addresses: v.array(v.string()),
      }),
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

/** Only all three together tell a reset from a clean shutdown. */
const lastSignOfLife = v.object({
  bootId: v.string(),
  savedAtMs: milliseconds,
  isStopping: v.boolean(),
});

/** @param isStale whether the exporter ran on after it saved this, so that nobody knows how it ended */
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
