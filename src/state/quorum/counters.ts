// Counters that survive a restart.
import type { Change } from "./change.ts";

export interface Counters {
  readonly quorumLost: number;
  readonly quorumGained: number;
  readonly expectedVotesUp: number;
  readonly expectedVotesDown: number;
  readonly totalVotesUp: number;
  readonly totalVotesDown: number;
  readonly crashes: number;
  /** The counters of each node, by node ID. */
  readonly nodes: Readonly<Record<number, NodeCounters>>;
  /** The time of the last loss, as CLOCK_REALTIME in milliseconds; 0 if never. */
  readonly lastQuorumLossMs: number;
  readonly lastQuorumGainMs: number;
  /** The last sign of life before the host was reset. */
  readonly lastResetMs: number;
  readonly inquorateMs: number;
  /** Time in which the quorum state was unknown. */
  readonly unobservedMs: number;
}

interface NodeCounters {
  readonly joins: number;
  readonly leaves: number;
}

export const zeroCounters: Counters = {
  quorumLost: 0,
  quorumGained: 0,
  expectedVotesUp: 0,
  expectedVotesDown: 0,
  totalVotesUp: 0,
  totalVotesDown: 0,
  crashes: 0,
  nodes: {},
  lastQuorumLossMs: 0,
  lastQuorumGainMs: 0,
  lastResetMs: 0,
  inquorateMs: 0,
  unobservedMs: 0,
};

export function addChangeToCounters(counters: Counters, change: Change): Counters {
  return { ...counters, ...counterUpdatesFor(counters, change) };
}

/**
 * Adds the increase from `from` to `counters` onto `to`. This combines the counts since the exporter's start with those
 * of a journal that was read late.
 */
export function rebaseCounters(counters: Counters, from: Counters, to: Counters): Counters {
  type Name = Exclude<keyof Counters, "nodes">;
  const shifted = (read: (each: Counters) => number) => Math.max(0, read(counters) - read(from) + read(to));
  const sum = (name: Name) => shifted((each) => each[name]);
  const latest = (name: Name) => (counters[name] === from[name] ? to[name] : counters[name]);
  const ofNode = (nodeId: number): NodeCounters => ({
    joins: shifted(({ nodes }) => nodes[nodeId]?.joins ?? 0),
    leaves: shifted(({ nodes }) => nodes[nodeId]?.leaves ?? 0),
  });
  const nodeIds = Object.keys({ ...to.nodes, ...counters.nodes }).map(Number);
  return {
    quorumLost: sum("quorumLost"),
    quorumGained: sum("quorumGained"),
    expectedVotesUp: sum("expectedVotesUp"),
    expectedVotesDown: sum("expectedVotesDown"),
    totalVotesUp: sum("totalVotesUp"),
    totalVotesDown: sum("totalVotesDown"),
    crashes: sum("crashes"),
    nodes: Object.fromEntries(nodeIds.map((id) => [id, ofNode(id)])),
    lastQuorumLossMs: latest("lastQuorumLossMs"),
    lastQuorumGainMs: latest("lastQuorumGainMs"),
    lastResetMs: latest("lastResetMs"),
    inquorateMs: sum("inquorateMs"),
    unobservedMs: sum("unobservedMs"),
  };
}

function counterUpdatesFor(before: Counters, change: Change): Partial<Counters> {
  const { quorumLost, quorumGained, nodes } = before;
  const { realtimeMs } = change.at;
  switch (change.kind) {
    case "quorum-lost":
      return { quorumLost: quorumLost + 1, lastQuorumLossMs: realtimeMs };
    case "quorum-gained":
      return { quorumGained: quorumGained + 1, lastQuorumGainMs: realtimeMs };
    case "expected-votes-changed":
      return change.to > change.from
        ? { expectedVotesUp: before.expectedVotesUp + 1 }
        : { expectedVotesDown: before.expectedVotesDown + 1 };
    case "total-votes-changed":
      return change.to > change.from
        ? { totalVotesUp: before.totalVotesUp + 1 }
        : { totalVotesDown: before.totalVotesDown + 1 };
    case "node-joined":
    case "node-left": {
      const known = nodes[change.nodeId] ?? { joins: 0, leaves: 0 };
      const what = change.kind === "node-joined" ? "joins" : "leaves";
      const counts = { ...known, [what]: known[what] + 1 };
      return { nodes: { ...nodes, [change.nodeId]: counts } };
    }
    case "node-added": {
      const counts = { joins: Number(change.isMember), leaves: 0 };
      return { nodes: { ...nodes, [change.nodeId]: counts } };
    }
    case "host-booted": {
      const lastResetMs = change.since?.realtimeMs ?? realtimeMs;
      return change.wasStopped ? {} : { lastResetMs };
    }
    case "identity-changed":
      return zeroCounters;
    case "events-evicted":
    case "ring-renewed":
    case "votes-forced":
    case "votes-restored":
    case "split-brain-seen":
    case "qdevice-vote-gained":
    case "qdevice-vote-lost":
    case "link-up":
    case "link-down":
    case "corosync-lost":
    case "corosync-exited":
    case "corosync-back":
    case "corosync-paused":
    case "exporter-started":
    case "observation-started":
    case "totem-configured":
    case "config-changed":
    case "token-late":
    case "token-lost":
    case "token-back":
    case "ring-degraded":
      return {};
  }
}
