// What a node can say by itself: the same rules, as if no other exporter answered. This runs in the service, so it reads
// only the newest events.
import type { Cause } from "../api/incidents.ts";
import { totemSettings } from "../state/cmap/cluster-config.ts";
import { displayName } from "../state/quorum/names.ts";
import type { State } from "../state/quorum/state.ts";
import type { Fault } from "./causes/fault.ts";
import { findFaults } from "./causes/faults.ts";
import { findIncidents } from "./causes/incidents.ts";
import { sortByStart } from "./periods.ts";
import {
  type ClusterRecords,
  type CurrentView,
  isTwoNode,
  type Journal,
  type NameOf,
  type NodeId,
  nodeNames,
  syncTimeoutMs,
} from "./records.ts";
import {
  type ExplainedIncident,
  explainFault,
  explainIncident,
} from "./text/text.ts";
import { buildTimeline } from "./timeline/timeline.ts";

const MAX_EVENTS_FOR_ALERTS = 300;
const MAX_EVENTS_FOR_PAGE = 500;

/** One node cannot conclude more than this about another. */
const causesSeenFromOutside: readonly Cause[] = [
  "vanished",
  "seems-stopped",
  "seems-hung",
  "link",
];

/** Why these nodes are missing. */
export function explainMissing(
  missing: readonly NodeId[],
  state: State,
  changes: Journal,
): readonly string[] {
  if (missing.length === 0 || !areLinksRead(state, changes)) return [];
  const { cluster, nameOf } = ownRecords(state, changes, MAX_EVENTS_FOR_ALERTS);
  const isRelevant = ({ cause, nodes }: Fault) =>
    cause === "alone" ||
    (causesSeenFromOutside.includes(cause) &&
      nodes.some((node) => missing.includes(node)));
  return faultsIn(cluster)
    .filter(
      (fault) =>
        fault.endMs === Infinity &&
        fault.doubt === undefined &&
        isRelevant(fault),
    )
    .map((fault) => explainFault(fault, nameOf).message);
}

/** What happened before the latest reset of this host. */
export function explainReset(
  state: State,
  changes: Journal,
): readonly string[] {
  const { cluster, nameOf } = ownRecords(state, changes, MAX_EVENTS_FOR_ALERTS);
  // A journal has only the resets of its own host.
  const fault = faultsIn(cluster).findLast(({ outages }) =>
    outages.some(({ kind }) => kind === "reset"),
  );
  return fault ? [explainFault(fault, nameOf).message] : [];
}

/** The incidents in the newest of `changes`, oldest first. */
export function ownIncidents(
  state: State,
  changes: Journal,
): readonly ExplainedIncident[] {
  const { cluster, nameOf } = ownRecords(state, changes, MAX_EVENTS_FOR_PAGE);
  return findIncidents(cluster).map((incident) =>
    explainIncident(incident, nameOf),
  );
}

/** The links are read just after a node has left. An alert does not wait for that. */
function areLinksRead({ statsAt }: State, changes: Journal): boolean {
  const left = changes.findLast(({ kind }) => kind === "node-left");
  return (
    left !== undefined &&
    statsAt !== undefined &&
    // Either clock can be behind: one after a step, the other after a boot.
    (Date.parse(left.time) <= statsAt.realtimeMs ||
      (left.monotonicSeconds ?? Infinity) * 1000 < statsAt.monotonicMs - 1)
  );
}

function faultsIn(cluster: ClusterRecords): readonly Fault[] {
  return sortByStart(findFaults(buildTimeline(cluster)));
}

interface OwnRecords {
  readonly cluster: ClusterRecords;
  readonly nameOf: NameOf;
}

function ownRecords(state: State, changes: Journal, limit: number): OwnRecords {
  const { config, infos } = state;
  const nodes = config?.nodes ?? [];
  const ownId = infos[0]?.nodeId ?? config?.ownNodeId ?? 0;
  const { countedUntil, connectedAt } = state;
  const now =
    countedUntil.monotonicMs > connectedAt.monotonicMs
      ? countedUntil
      : connectedAt;
  const record = {
    journal: changes.slice(-limit),
    isTruncated: changes.length > limit,
    clockOffsetMs: 0,
    monotonicZeroMs: now.realtimeMs - now.monotonicMs,
    view: currentView(state),
  };
  const cluster = {
    nodeIds: nodes.map(({ nodeId }) => nodeId),
    records: new Map([[ownId, record]]),
    totem: totemSettings(config),
    nowMs: now.realtimeMs,
    syncTimeoutMs: syncTimeoutMs(config?.quorum ?? {}),
    isTwoNode: isTwoNode(config?.quorum ?? {}),
  };
  const self = { nodeId: ownId, name: "This node" };
  const named = nodes.map(({ nodeId }) => ({
    nodeId,
    name: displayName(config, nodeId),
  }));
  return { cluster, nameOf: nodeNames([self, ...named], cluster) };
}

function currentView({
  connection,
  known,
  config,
  stats,
}: State): CurrentView | undefined {
  if (connection.kind !== "answering") return undefined;
  return {
    isQuorate: known.quorate === true,
    lacksQdeviceVote:
      config?.hasQdevice === true && known.isQdeviceVoting !== true,
    members: known.members ?? [],
    links: stats?.links ?? [],
  };
}
