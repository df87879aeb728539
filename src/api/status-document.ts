// The response of GET /api/v1/status, also shown by the status page and the command `status`. Times are RFC 3339 in
// UTC.
import { explainFailure } from "../corosync/errors.ts";
import { changeKinds, type RecordedChange } from "../quorum/change.ts";
import {
  type Current,
  current,
  currentStats,
  isMember,
  type SeenNode,
} from "../quorum/current.ts";
import type { ClusterConfig } from "../quorum/cluster-config.ts";
import { DEAD, type Instant, LEAVING } from "../quorum/corosync-event.ts";
import { causes, findings, missing, summary } from "../quorum/explain.ts";
import { type Flag, flagBits, hasFlag } from "../quorum/flags.ts";
import { identity, nodeName } from "../quorum/names.ts";
import type { State } from "../quorum/state.ts";
import { explainMissing } from "../why/alone.ts";
import type {
  AlertmanagerStatus,
  ReceiverStatus,
  StatusConfig,
  StatusDocument,
  StatusListener,
  StatusNode,
  StatusQuorum,
} from "./status.ts";

export type {
  StatusConfig,
  StatusDocument,
  StatusLink,
  StatusNode,
  StatusQuorum,
} from "./status.ts";

export interface StatusSources {
  readonly version: string;
  readonly state: State;
  readonly isRestored: boolean;
  /** The changes in the journal, oldest first. */
  readonly history: readonly RecordedChange[];
  readonly alertmanagers: readonly AlertmanagerStatus[];
  readonly problems: readonly string[];
  readonly hostname?: string;
  readonly listeners?: readonly StatusListener[];
  readonly receivers?: readonly ReceiverStatus[];
}

export function statusDocument(
  sources: StatusSources,
  now: Instant,
): StatusDocument {
  const { version, state, isRestored, alertmanagers, problems } = sources;
  const quorum = current(state, now);
  const { clusterName, nodeName: ownName } = identity(state);
  return {
    version,
    time: new Date(now.realtimeMs).toISOString(),
    clusterName: clusterName || null,
    nodeName: ownName || null,
    up: quorum !== undefined,
    summary: quorum === undefined ? whyUnknown(state) : summary(quorum),
    quorum: quorum === undefined ? null : statusQuorum(sources, quorum, now),
    config: state.config === undefined ? null : statusConfig(state.config),
    links: (currentStats(state, now)?.links ?? []).map((link) => ({
      nodeId: link.nodeId,
      nodeName: nodeName(state.config, link.nodeId),
      link: link.link,
      connected: link.connected,
      latencySeconds: link.latencySeconds ?? null,
    })),
    counters: isRestored
      ? {
          quorumLost: state.counters.quorumLost,
          lastQuorumLoss: moment(state.counters.lastQuorumLossMs),
        }
      : null,
    alertmanagers,
    problems,
    nodeId: state.infos[0]?.nodeId ?? state.config?.ownNodeId ?? null,
    hostname: sources.hostname ?? "",
    listeners: sources.listeners ?? [],
    eventKinds: changeKinds,
    findings: quorum === undefined ? [] : findings(state, quorum, now),
    receivers: sources.receivers ?? [],
  };
}

/** Why there is no current state. */
export function whyUnknown({ connection }: State): string {
  switch (connection.kind) {
    case "connecting":
    case "connected":
      return "corosync has not answered yet";
    case "answering":
    case "timeout":
      return explainFailure({ call: "votequorum_getinfo", code: "TIMEOUT" });
    case "disconnected":
      return explainFailure(connection);
  }
}

function statusQuorum(
  { state, history }: StatusSources,
  quorum: Current,
  now: Instant,
): StatusQuorum {
  const absent = missing(quorum);
  const { qdevice, ringNodeId, flags } = quorum;
  return {
    quorate: quorum.quorate,
    expectedVotes: quorum.expectedVotes,
    totalVotes: quorum.totalVotes,
    quorumVotes: quorum.neededVotes,
    nodeFailuresTolerated: quorum.nodeFailuresTolerated,
    missing: absent,
    causes: [
      ...explainMissing(absent, state, history),
      ...causes(state, quorum, now),
    ],
    flags: (Object.keys(flagBits) as Flag[]).filter((flag) =>
      hasFlag(flags, flag),
    ),
    qdevice:
      qdevice.isRegistered || state.config?.hasQdevice === true
        ? { votes: qdevice.votes, voting: qdevice.castsVote }
        : null,
    ringRepresentative:
      ringNodeId === undefined ? null : nodeName(state.config, ringNodeId),
    syncInProgress: quorum.isSyncing,
    blockedSince: moment(quorum.blockedSince?.realtimeMs ?? 0),
    nodes: quorum.nodes.map((node) => ({
      nodeId: node.nodeId,
      name: node.name,
      state: nodeState(node),
      votes: node.votes ?? null,
      expectedVotes: node.expectedVotes ?? null,
    })),
  };
}

function nodeState(node: SeenNode): StatusNode["state"] {
  if (isMember(node)) return "member";
  if (node.state === DEAD) return "dead";
  return node.state === LEAVING ? "leaving" : "unknown";
}

function statusConfig({
  configVersion,
  nodes,
  quorum,
}: ClusterConfig): StatusConfig {
  return {
    version: configVersion ?? null,
    nodes: nodes.map(({ nodeId, name, addresses }) => {
      return { nodeId, name, addresses };
    }),
    quorum,
  };
}

function moment(realtimeMs: number): string | null {
  return realtimeMs === 0 ? null : new Date(realtimeMs).toISOString();
}
