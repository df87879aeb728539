// Events of a cluster with three nodes, by default with one vote each.
import assert from "node:assert/strict";
import { applyCorosyncEvent } from "../../src/state/quorum/apply.ts";
import type { Change } from "../../src/state/quorum/change.ts";
import { unobservedMs } from "../../src/state/quorum/current.ts";
import type { ClusterConfig } from "../../src/state/cmap/cluster-config.ts";
import type { CmapStats, KnetLink } from "../../src/state/cmap/cmap-stats.ts";
import type { Instant } from "../../src/instant.ts";
import { type CorosyncEvent, DEAD, MEMBER, type NodeInfo } from "../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../src/state/quorum/flags.ts";
import { initialState, resumeFromSavedState, toSavedState, type State } from "../../src/state/quorum/state.ts";
import type { TokenSample } from "../../src/state/cmap/token-sample.ts";

/** Poll interval plus timeout. */
export const FRESH_MS = 3_000;

export function at(ms: number): Instant {
  return { realtimeMs: 1_800_000_000_000 + ms, monotonicMs: ms };
}

export function connected(ms: number, life = "boot/1") {
  return { kind: "connected", at: at(ms), life } satisfies CorosyncEvent;
}

export function disconnected(ms: number) {
  const call = "votequorum_dispatch";
  return { kind: "disconnected", at: at(ms), call, code: "CS_ERR_LIBRARY" } satisfies CorosyncEvent;
}

export function nodelist(ms: number, members: readonly number[]) {
  const [ringNodeId = 1] = members;
  return { kind: "nodelist", at: at(ms), ringNodeId, members } as const;
}

export function quorum(ms: number, quorate: boolean): CorosyncEvent {
  return { kind: "quorum", at: at(ms), quorate };
}

/** The answers of `getinfo` with these members. `own` overrides fields of this node. */
export function poll(
  ms: number,
  members: readonly number[],
  own: Partial<NodeInfo> = {},
): CorosyncEvent & { readonly kind: "poll" } {
  const info = (nodeId: number): NodeInfo => ({
    nodeId,
    state: members.includes(nodeId) ? MEMBER : DEAD,
    votes: 1,
    expectedVotes: 3,
    flags: members.length >= 2 ? flagBits.quorate : 0,
    qdeviceVotes: 0,
    highestExpected: 3,
    totalVotes: members.length,
    quorum: 2,
  });
  const nodes = [{ ...info(1), ...own }, info(2), info(3)] as const;
  return { kind: "poll", at: at(ms), askedAt: at(ms), nodes };
}

/** The events of a membership change: a sync, and a poll. */
export function membership(ms: number, members: readonly number[]): readonly CorosyncEvent[] {
  const isQuorate = members.length >= 2;
  return [nodelist(ms, members), quorum(ms, isQuorate), poll(ms, members)];
}

export function config(nodeIds: readonly number[], clusterName = "prod"): ClusterConfig {
  return {
    clusterName,
    configVersion: 1,
    tokenTimeoutSeconds: 1,
    consensusTimeoutSeconds: 3.6,
    ownNodeId: 1,
    nodes: nodeIds.map((nodeId) => ({ nodeId, name: `node${nodeId}`, votes: 1, addresses: [] })),
    hasQdevice: false,
    isWaitingForAll: false,
    isReloadFailed: false,
    quorum: { "quorum.provider": "corosync_votequorum" },
  };
}

/** A read of cmap with one link to node 2. */
export function cmap(ms: number, link: Partial<KnetLink> = {}): CorosyncEvent & { readonly kind: "cmap" } {
  const stats: CmapStats = {
    links: [
      {
        nodeId: 2,
        link: 0,
        connected: true,
        latencySeconds: 0.001,
        downCount: 0,
        upCount: 1,
        rxBytes: 0,
        txBytes: 0,
        txErrors: 0,
        mtuBytes: 1446,
        latencySamples: 2048,
        pings: { sent: 0, answered: 0 },
        ...link,
      },
    ],
    totem: {
      tokenLost: 0,
      consensusTimeouts: 0,
      gathers: 1,
      retransmits: 0,
      messagesReceived: 0,
      firewallEnabledOrNicFailure: false,
    },
    rings: [],
    pauses: [],
    lagMs: 0,
  };
  return { kind: "cmap", at: at(ms), config: config([1, 2, 3]), stats };
}

/** A sample with a new token. The one before was seen at `seenMs`. */
export function tokenArrived(ms: number, seenMs: number, fields: Partial<TokenSample> = {}): CorosyncEvent {
  const sample: TokenSample = {
    hasArrived: true,
    seenAt: at(seenMs),
    awayMs: 0,
    memberships: 1,
    gathers: 1,
    timeouts: 0,
    lagMs: 0,
    ...fields,
  };
  return { kind: "token", at: at(ms), sample };
}

/** A sample without a token since `seenMs`. */
export function tokenAway(ms: number, seenMs: number, fields: Partial<TokenSample> = {}): CorosyncEvent {
  return tokenArrived(ms, seenMs, { hasArrived: false, awayMs: ms - seenMs, ...fields });
}

/** The state of a process that starts at `ms`. */
export function started(ms: number, bootId = "boot"): State {
  return initialState(at(ms), { freshForMs: FRESH_MS, bootId });
}

/** As read from the journal. */
export function saved(state: State, ms = 0, isStopping = false) {
  const entry = toSavedState(state, at(ms), isStopping);
  return JSON.parse(JSON.stringify(entry)) as typeof entry;
}

/** A process that started at 0, with three nodes and quorum since 1000. */
export const healthy = run([connected(1000), ...membership(1000, [1, 2, 3])]).state;

export function run(
  events: readonly CorosyncEvent[],
  from: State = started(0),
): { readonly state: State; readonly changes: readonly Change[] } {
  let state = from;
  const changes = events.flatMap((event) => {
    const applied = applyCorosyncEvent(state, event);
    state = applied.state;
    return applied.changes;
  });
  return { state, changes };
}

/** The state of the next process, which starts at `ms`. */
export function restarted(state: State, ms: number): State {
  return resumeFromSavedState(started(ms), saved(state)).state;
}

export function kinds(changes: readonly Change[]): readonly string[] {
  return changes.map(({ kind }) => kind);
}

/** The values of all counters in a scrape. */
export function shownCounters(state: State, now: Instant): ReadonlyMap<string, number> {
  const { nodes, lastQuorumLossMs, lastQuorumGainMs, ...counts } = state.counters;
  assert.ok(lastQuorumLossMs >= 0 && lastQuorumGainMs >= 0);
  const ofNodes = Object.entries(nodes).flatMap(([nodeId, node]) => [
    [`joins of ${nodeId}`, node.joins] as const,
    [`leaves of ${nodeId}`, node.leaves] as const,
  ]);
  return new Map([...Object.entries(counts), ...ofNodes, ["unobservedMs", unobservedMs(state, now)]]);
}

export function assertNeverLess(before: ReadonlyMap<string, number>, after: ReadonlyMap<string, number>): void {
  for (const [name, value] of before) {
    const now = after.get(name) ?? NaN;
    assert.ok(now >= value, `${name} went from ${value} to ${now}`);
  }
}
