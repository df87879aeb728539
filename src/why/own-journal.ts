// Runs the `why` analysis on the local journal alone, as if no other exporter answered. This runs inside the service, so
// it reads only the newest events.
import type { Cause } from "../api/incidents.ts";
import { downReasonOf } from "../state/health/down-reason.ts";
import { wereOldestEventsEvicted } from "../state/history/eviction.ts";
import { eventsOfCurrentIdentity } from "../state/history/identity.ts";
import { totemSettings } from "../state/cmap/cluster-config.ts";
import { qdeviceSyncTimeoutMs } from "../state/cmap/qdevice.ts";
import { displayName } from "../state/quorum/names.ts";
import { clusterHasQdevice } from "../state/quorum/qdevice.ts";
import type { State } from "../state/quorum/state.ts";
import type { Fault } from "./causes/fault.ts";
import { findFaults } from "./causes/faults.ts";
import { concernsRemovedLink, findIncidents } from "./incidents/incidents.ts";
import { isAnalyzedEvent } from "./events.ts";
import { createNodeNameLookup } from "./names.ts";
import { involvesNode, sortByStart } from "./periods.ts";
import {
  type ClusterRecords,
  type CurrentNodeView,
  hasLastManStanding,
  isTwoNode,
  type NodeJournal,
  type NodeNameLookup,
  type NodeId,
} from "./records.ts";
import { type ExplainedIncident, explainFault, explainIncident } from "./text/text.ts";
import { buildTimeline } from "./timeline/build.ts";
import type { Timeline } from "./timeline/timeline.ts";
import type { Instant } from "../instant.ts";
import { currentQuorumState } from "../state/quorum/current.ts";
import { lacksOwnQdeviceVote } from "../state/verdict/voters.ts";

const MAX_EVENTS_FOR_ALERTS = 300;
export const MAX_EVENTS_FOR_STATUS_PAGE = 500;

/** The causes that can explain a missing peer when only the local journal is available. */
const causesVisibleToPeers: readonly Cause[] = ["vanished", "seems-stopped", "seems-hung", "link"];

interface MissingNodeFault {
  readonly cause: Cause;
  /**
   * The nodes that failed. With the cause `alone`, the list holds only the local node, whose failure then explains why
   * all the other nodes are missing.
   */
  readonly nodeIds: readonly NodeId[];
  readonly message: string;
}

/** Why these nodes are missing, in words. */
export function explainMissingNodes(missing: readonly NodeId[], state: State, events: NodeJournal): readonly string[] {
  return faultsOfMissingNodes(missing, state, events).map(({ message }) => message);
}

/** Returns the ongoing faults in the local journal that explain why these nodes are missing. */
export function faultsOfMissingNodes(
  missing: readonly NodeId[],
  state: State,
  events: NodeJournal,
): readonly MissingNodeFault[] {
  if (missing.length === 0 || !wereLinksReadSinceNodeLeft(state, events)) return [];
  const { cluster, nameOf } = localAnalysisInput(state, events, MAX_EVENTS_FOR_ALERTS);
  const isRelevant = ({ cause, nodes }: Fault) =>
    cause === "alone" || (causesVisibleToPeers.includes(cause) && nodes.some((node) => missing.includes(node)));
  const timeline = buildTimeline(cluster);
  return faultsIn(timeline)
    .filter((fault) => fault.endMs === Infinity && fault.uncertainty === undefined && isRelevant(fault))
    .filter((fault) => !concernsRemovedLink(fault, timeline))
    .map((fault) => withoutReturnedNodes(fault, missing))
    .filter(({ nodes }) => nodes.length > 0)
    .map((fault) => ({ cause: fault.cause, nodeIds: fault.nodes, message: presentText(fault, nameOf) }));
}

/** Explains a fault without the shutdowns that followed it, which are over because this host is running. */
function presentText(fault: Fault, nameOf: NodeNameLookup): string {
  const resets = fault.boots.filter(({ kind }) => kind === "reset");
  return explainFault({ ...fault, boots: resets }, nameOf).message;
}

/**
 * Removes the nodes that have returned from a fault's `nodes`. Nodes that left together share one fault, which stays
 * ongoing until the last of them is back.
 */
function withoutReturnedNodes(fault: Fault, missing: readonly NodeId[]): Fault {
  const { cause, nodes, separations } = fault;
  // With these two causes, `nodes` does not list the nodes that left. It lists the node that remained alone, or the
  // nodes that lost a link.
  if (cause === "alone" || cause === "link") return fault;
  // `missing` alone is not enough: a node may have returned from this fault, and be missing now because of a later one.
  // So also check whether its separations in this fault have ended.
  const hasReturned = (node: NodeId) => {
    const own = separations.filter(involvesNode(node));
    return own.length > 0 && own.every(({ endMs }) => endMs < Infinity);
  };
  return { ...fault, nodes: nodes.filter((node) => missing.includes(node) && !hasReturned(node)) };
}

/** Describes the fault that includes the latest reset of this host. The result is empty if there is no such fault. */
export function explainReset(state: State, events: NodeJournal): readonly string[] {
  const { cluster, nameOf } = localAnalysisInput(state, events, MAX_EVENTS_FOR_ALERTS);
  // There is no need to check which node was reset, because the local journal records only resets of this host.
  const fault = faultsIn(buildTimeline(cluster)).findLast(({ downtimes }) =>
    downtimes.some(({ kind }) => kind === "reset"),
  );
  return fault ? [presentText(fault, nameOf)] : [];
}

/** Returns the incidents in the newest events of the local journal, oldest first. */
export function incidentsInLocalJournal(state: State, events: NodeJournal): readonly ExplainedIncident[] {
  const { cluster, nameOf } = localAnalysisInput(state, events, MAX_EVENTS_FOR_STATUS_PAGE);
  return findIncidents(cluster).map((incident) => explainIncident(incident, nameOf));
}

/**
 * Whether the exporter has read the link states since the latest `node-left` event. They are needed to tell why the
 * node left, but are read only a moment after the event. An alert that fires before that reading does not wait for it,
 * and is sent without a cause.
 */
function wereLinksReadSinceNodeLeft({ statsAt }: State, events: NodeJournal): boolean {
  const left = events.findLast(({ kind }) => kind === "node-left");
  return (
    left !== undefined &&
    statsAt !== undefined &&
    // It is enough that one of the two clocks puts the reading after the event. Either clock can have gone backwards in
    // between: the wall clock if it was set, and the monotonic clock if the host rebooted.
    (Date.parse(left.time) <= statsAt.realtimeMs ||
      (left.monotonicSeconds ?? Infinity) * 1000 < statsAt.monotonicMs - 1)
  );
}

function faultsIn(timeline: Timeline): readonly Fault[] {
  return sortByStart(findFaults(timeline));
}

interface LocalAnalysisInput {
  readonly cluster: ClusterRecords;
  readonly nameOf: NodeNameLookup;
}

function localAnalysisInput(state: State, events: NodeJournal, limit: number): LocalAnalysisInput {
  const { config, infos } = state;
  const nodes = config?.discoveredNodes ?? config?.nodes ?? [];
  const ownId = infos[0]?.nodeId ?? config?.ownNodeId ?? 0;
  const { countedUntil, connectedAt } = state;
  const now = countedUntil.monotonicMs > connectedAt.monotonicMs ? countedUntil : connectedAt;
  const used = eventsOfCurrentIdentity(events, ownId).filter(isAnalyzedEvent);
  const record = {
    journal: used.slice(-limit),
    isTruncated: used.length >= limit || wereOldestEventsEvicted(used),
    clockOffsetMs: 0,
    monotonicZeroMs: now.realtimeMs - now.monotonicMs,
    isNotStarted: downReasonOf(state).code === "not-started",
    view: currentView(state, now),
  };
  const cluster = {
    nodeIds: nodes.map(({ nodeId }) => nodeId),
    records: new Map([[ownId, record]]),
    totem: totemSettings(config),
    nowMs: now.realtimeMs,
    hasQdevice: config && clusterHasQdevice(state),
    syncTimeoutMs: qdeviceSyncTimeoutMs(config?.quorum),
    hasLastManStanding: hasLastManStanding(config?.quorum ?? {}),
    isTwoNode: isTwoNode(config?.quorum ?? {}),
  };
  const self = { nodeId: ownId, name: "This node" };
  const named = nodes.map(({ nodeId }) => ({ nodeId, name: displayName(config, nodeId) }));
  return { cluster, nameOf: createNodeNameLookup([self, ...named], cluster) };
}

function currentView(state: State, now: Instant): CurrentNodeView | undefined {
  const { connection, known, stats } = state;
  if (connection.kind !== "answering") return undefined;
  const quorum = currentQuorumState(state, now);
  return {
    isQuorate: known.quorate === true,
    lacksQdeviceVote: quorum !== undefined && lacksOwnQdeviceVote(quorum),
    members: known.members ?? [],
    links: stats?.links ?? [],
  };
}
