// The current state. Metrics, status page and API all read it here, so they agree.
import { type ClusterConfig, totemTimeouts } from "../cmap/cluster-config.ts";
import { CMAP_INTERVAL_MS, type CmapStats } from "../cmap/cmap-stats.ts";
import type { Instant } from "../../instant.ts";
import { DEAD, MEMBER, type NodeInfo } from "./corosync-event.ts";
import { hasFlag, isQdeviceVoting, mayHaveEnoughVotes } from "./flags.ts";
import { nodeFailuresTolerated } from "./margin.ts";
import { membershipStuckSince, isMembershipChanging } from "./member-change.ts";
import { displayName, nodeName } from "./names.ts";
import { clusterHasQdevice } from "./qdevice.ts";
import type { State } from "./state.ts";
import { type CurrentToken, describeToken } from "../ring/token.ts";
import type { NodeInView, PartitionView } from "../verdict/view.ts";

export interface CurrentQuorum extends PartitionView {
  /**
   * Whether a membership change is running with too few votes so far, while corosync still reports the old quorum.
   * corosync declares the result only at the end of the sync, which a quorum device can delay.
   */
  readonly isQuorumPending: boolean;
  readonly expectedVotes: number;
  readonly highestExpectedVotes: number;
  readonly totalVotes: number;
  /** Votes needed for quorum, as corosync reports them. */
  readonly quorumVotes: number;
  /**
   * `quorumVotes`, or all expected votes if wait_for_all is set and the node lacks quorum. corosync waits for all nodes
   * again after each quorum loss.
   */
  readonly neededVotes: number;
  readonly nodeFailuresTolerated: number;
  /** Bits `VOTEQUORUM_INFO_*`, see flags.ts. */
  readonly flags: number;
  /** What corosync reports, which can be left over from a device that was removed. */
  readonly qdevice: {
    readonly isRegistered: boolean;
    readonly isAlive: boolean;
    readonly castsVote: boolean;
    readonly votes: number;
  };
  readonly ringNodeId: number | undefined;
  /** Since when membership has been stuck. undefined while a membership change takes no longer than normal. */
  readonly blockedSince: Instant | undefined;
  /** How long the exporter has been connected to this corosync process. */
  readonly observedSeconds: number;
  /** The state of the token, or undefined while it cannot be observed. */
  readonly token: CurrentToken | undefined;
  /** Names of the members to which all links are down. */
  readonly unreachable: readonly string[];
  /** Configured nodes and other members, including this node; sorted by node ID. */
  readonly nodes: readonly SeenNode[];
}

/** A node as this node sees it. */
export interface SeenNode extends NodeInView {
  readonly name: string;
  /** MEMBER, DEAD, LEAVING or an unknown number. */
  readonly state: number;
  /** The node's votes, or undefined if corosync has not seen the node since its start. */
  readonly votes: number | undefined;
  /**
   * For a node that is not a member: its votes in the node list. corosync goes on reporting the votes with which it has
   * left, even after a reload has changed them.
   */
  readonly configuredVotes: number | undefined;
  readonly expectedVotes: number | undefined;
  readonly hasQdeviceVote: boolean;
}

export interface LastExit {
  readonly at: Instant;
  /** undefined unless the PID file or the shared memory shows it. */
  readonly hasCrashed: boolean | undefined;
}

/** Returns undefined unless corosync answered a poll within `freshForMs`. */
export function currentQuorumState(state: State, now: Instant): CurrentQuorum | undefined {
  const { known, infos } = state;
  const [own, ...others] = infos;
  const quorate = state.isUndeclared ? undefined : known.quorate;
  if (!isCorosyncAnswering(state, now) || own === undefined || quorate === undefined) {
    return undefined;
  }
  const isQuorumPending = quorate && isMembershipChanging(state) && lacksVotes(own);
  const blockedSince = membershipStuckSince(state);
  const token = currentToken(state, now);
  return {
    quorate,
    isBlocked: isQuorumPending || blockedSince !== undefined || token?.state === "lost",
    isQuorumPending,
    expectedVotes: own.expectedVotes,
    highestExpectedVotes: own.highestExpected,
    totalVotes: own.totalVotes,
    quorumVotes: own.quorum,
    neededVotes: !quorate && hasFlag(own.flags, "wait_for_all") ? own.expectedVotes : own.quorum,
    nodeFailuresTolerated: nodeFailuresTolerated([own, ...others], quorate, state.config),
    flags: own.flags,
    hasQdevice: clusterHasQdevice(state),
    qdevice: {
      isRegistered: hasFlag(own.flags, "qdevice_registered"),
      isAlive: hasFlag(own.flags, "qdevice_alive"),
      castsVote: hasFlag(own.flags, "qdevice_cast_vote"),
      votes: own.qdeviceVotes,
    },
    ringNodeId: state.ringNodeId,
    isSyncing: isMembershipChanging(state) || state.areInfosProvisional || state.token.loss !== undefined,
    blockedSince,
    observedSeconds: Math.max(0, now.monotonicMs - state.connectedAt.monotonicMs) / 1e3,
    token,
    unreachable: unreachableMembers(state, now),
    nodes: listKnownNodes(state),
    unknownVotes: votesOfUnseenNodes(state, own),
  };
}

/** votequorum clears the flag only when it recalculates, which it does not while one membership follows another. */
function lacksVotes({ flags, totalVotes, expectedVotes, quorum }: NodeInfo): boolean {
  const votes = { totalVotes, expectedVotes, quorumVotes: quorum };
  return !hasFlag(flags, "quorate") || !mayHaveEnoughVotes(votes, hasFlag(flags, "auto_tie_breaker"));
}

export function isCorosyncAnswering(state: State, now: Instant): boolean {
  return state.connection.kind === "answering" && isNoOlderThan(state.polledAt, state.freshForMs, now);
}

/** The exit of corosync that the exporter has seen, for as long as nothing suggests that corosync runs again. */
export function lastExit({ connection, closedAt, exit }: State): LastExit | undefined {
  if (closedAt === undefined || connection.kind !== "disconnected") return undefined;
  const hasNewPidFile = exit?.hasCrashed === false && connection.hasPidFile === true;
  if (connection.code !== "CS_ERR_LIBRARY" || hasNewPidFile) return undefined;
  return { at: closedAt, hasCrashed: exit?.hasCrashed };
}

export function currentConfig(state: State, now: Instant): ClusterConfig | undefined {
  return isCmapCurrent(state, state.configAt, now) ? state.config : undefined;
}

export function currentStats(state: State, now: Instant): CmapStats | undefined {
  return isCmapCurrent(state, state.statsAt, now) ? state.stats : undefined;
}

/** The unobserved time, which includes the time since the last answer if corosync does not answer now. */
export function unobservedMs(state: State, now: Instant): number {
  const gapMs = now.monotonicMs - state.countedUntil.monotonicMs;
  const { unobservedMs } = state.counters;
  return isCorosyncAnswering(state, now) ? unobservedMs : unobservedMs + gapMs;
}

function currentToken(state: State, now: Instant): CurrentToken | undefined {
  const { token, config, isCmapSilent } = state;
  const timers = totemTimeouts(config);
  const isSampled = token.sample !== undefined && !isCmapSilent && currentStats(state, now) !== undefined;
  // A lost token is reported even without current samples, until a sample or a new membership shows that it is back.
  const isKnown = isSampled || token.loss !== undefined;
  return isKnown && timers !== undefined ? describeToken(token, timers, now) : undefined;
}

function unreachableMembers(state: State, now: Instant): readonly string[] {
  const { known, config, statsAt, calledBackAt } = state;
  // Ignore link states from before the last membership change: they would show a node that just joined as unreachable.
  if ((statsAt?.monotonicMs ?? 0) < calledBackAt.monotonicMs) return [];
  const links = currentStats(state, now)?.links ?? [];
  const unreachable = new Set(links.map(({ nodeId }) => nodeId));
  for (const { nodeId, connected } of links) if (connected) unreachable.delete(nodeId);
  return (known.members ?? []).filter((nodeId) => unreachable.has(nodeId)).map((nodeId) => displayName(config, nodeId));
}

function listKnownNodes(state: State): readonly SeenNode[] {
  const { infos, config, configAt, isUnlisted } = state;
  // Once this node is removed from corosync.conf, the other nodes do not count as missing here.
  const listed = isUnlisted ? infos.slice(0, 1) : (config?.nodes ?? []);
  const configured = listed.map((node) => node.nodeId);
  // Hide dead nodes that are not in the node list, because corosync keeps reporting a removed node until it restarts.
  const isListed = configured.length > 0 && configAt !== undefined;
  const seen = infos.filter((info) => info.state !== DEAD || !isListed).map((info) => info.nodeId);
  const nodeIds = [...new Set([...configured, ...seen])];
  return nodeIds
    .sort((a, b) => a - b)
    .map((nodeId) => {
      const info = infos.find((each) => each.nodeId === nodeId);
      const isMember = info?.state === MEMBER;
      const configuredVotes = isMember ? undefined : config?.nodes.find((each) => each.nodeId === nodeId)?.votes;
      return {
        nodeId,
        isMember,
        isVoter: (configuredVotes ?? info?.votes) !== 0,
        configuredVotes,
        name: nodeName(config, nodeId),
        state: info?.state ?? DEAD,
        votes: info?.votes,
        expectedVotes: info?.expectedVotes,
        hasQdeviceVote: isMember && isQdeviceVoting(info.flags),
      };
    });
}

function votesOfUnseenNodes({ config, infos }: State, own: NodeInfo): number {
  if (config === undefined || config.nodes.length > 0) return 0;
  const knownVotes = infos.reduce((sum, { votes }) => sum + votes, 0);
  return Math.max(0, own.expectedVotes - own.qdeviceVotes - knownVotes);
}

function isCmapCurrent(state: State, readAt: Instant | undefined, now: Instant): boolean {
  const freshForMs = CMAP_INTERVAL_MS + state.freshForMs;
  return isCorosyncAnswering(state, now) && isNoOlderThan(readAt, freshForMs, now);
}

function isNoOlderThan(at: Instant | undefined, ms: number, now: Instant): boolean {
  return at !== undefined && now.monotonicMs - at.monotonicMs <= ms;
}

/** A callback brings the new members or quorum, but no votes. Until the next poll, the votes are those from before it. */
export function areVotesOutdated({ sync, polledAt, calledBackAt }: State): boolean {
  return sync === "ended" || (polledAt?.monotonicMs ?? 0) < calledBackAt.monotonicMs;
}
