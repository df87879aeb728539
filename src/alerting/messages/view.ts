// Restates the alerts of this node by what they are about. "node3 has lost quorum" on one side of a partition and "node3
// has vanished" on the other have the same subject, which is how nodes recognize each other's messages.
import {
  type Alert,
  awaitedPeers,
  isOpen,
  type Labels,
} from "../rules/alert.ts";
import type { Outage } from "../rules/outage.ts";
import { nodeLabels } from "../rules/text.ts";
import type { Problem, ProblemKind } from "../../api/messages.ts";
import { outages } from "../../state/health/outages.ts";
import type { Instant } from "../../instant.ts";
import type { Change } from "../../state/quorum/change.ts";
import { type Current, isMember } from "../../state/quorum/current.ts";
import { displayName } from "../../state/quorum/names.ts";
import type { State } from "../../state/quorum/state.ts";

export interface Sources {
  readonly alerts: readonly Alert[];
  readonly outage: Outage;
  /** Since the previous view. */
  readonly changes: readonly Change[];
  readonly state: State;
  readonly quorum: Current | undefined;
  readonly now: Instant;
  readonly externalLabels: Labels;
}

export interface View {
  readonly clusterName: string;
  readonly self: ViewedNode;
  /** Including this one, sorted by ID. */
  readonly nodes: readonly ViewedNode[];
  /** undefined while corosync does not answer. */
  readonly quorum: Current | undefined;
  /** Whether the cluster works on this node. */
  readonly isWorking: boolean;
  /** Whether there is not even a first sign of the next failure. */
  readonly isSteady: boolean;
  readonly sightings: readonly Sighting[];
}

export interface ViewedNode extends Pick<Problem, "subject" | "name"> {
  readonly nodeId: number;
  readonly isMember: boolean;
}

export interface Sighting extends Pick<Problem, "subject" | "name" | "kind"> {
  /** On the monotonic clock. undefined for something that was over by the time it was noticed. */
  readonly firingSinceMs: number | undefined;
}

type Surroundings = Omit<View, "sightings">;

/** A corosync that struggles with its network can be late for a poll. */
const SILENT_MS = 30_000;

const MEMBERSHIP = { subject: "membership", name: "cluster membership" };
const QDEVICE = { subject: "qdevice", name: "the quorum device" };

/** Returns undefined until it is known which node of which cluster this is. */
export function viewOf(sources: Sources): View | undefined {
  const { alerts, state, quorum, externalLabels } = sources;
  const clusterName = nodeLabels(state, externalLabels)?.["cluster_name"];
  const ownId = state.infos[0]?.nodeId ?? state.config?.ownNodeId;
  if (ownId === undefined || clusterName === undefined) return undefined;
  const memberIds = memberIdsOf(sources);
  const nodeOf = (nodeId: number): ViewedNode => ({
    nodeId,
    subject: `node/${nodeId}`,
    name: displayName(state.config, nodeId),
    isMember: nodeId === ownId || memberIds.includes(nodeId),
  });
  const listed = quorum?.nodes ?? state.config?.nodes ?? [];
  const view = {
    clusterName,
    self: nodeOf(ownId),
    nodes: listed.map(({ nodeId }) => nodeOf(nodeId)),
    quorum,
    isWorking: quorum !== undefined && outages(quorum).length === 0,
    isSteady: sources.outage.condition === "gone",
  };
  const sightings = alerts
    .filter(isOpen)
    .flatMap((alert) => sightingsOf(alert, view, sources));
  return { ...view, sightings };
}

/** Whether this node can see that a subject is in order. A node that was removed from the configuration is. */
export function isWell(subject: string, view: View): boolean {
  return (
    view.isWorking &&
    !isMissing(subject, view) &&
    !view.sightings.some(
      (each) => each.subject === subject && each.firingSinceMs !== undefined,
    )
  );
}

export function isMissing(subject: string, { nodes }: View): boolean {
  return nodes.some((node) => node.subject === subject && !node.isMember);
}

/** Callback and poll report a new membership one after the other. Only nodes that both list are certain. */
function memberIdsOf({ state, quorum }: Sources): readonly number[] {
  return (quorum?.nodes ?? [])
    .filter(isMember)
    .map(({ nodeId }) => nodeId)
    .filter((nodeId) => state.known.members?.includes(nodeId));
}

function sightingsOf(
  alert: Alert,
  view: Surroundings,
  sources: Sources,
): readonly Sighting[] {
  const { changes } = sources;
  const hasQuorum = view.quorum?.quorate === true;
  const away = view.nodes.filter(
    (node) =>
      !node.isMember &&
      awaitedPeers(alert).some(({ nodeId }) => nodeId === node.nodeId),
  );
  switch (alert.name) {
    case "CorosyncQuorumLost":
      return hasQuorum && changes.some(({ kind }) => kind === "quorum-lost")
        ? [past("no-quorum", view)]
        : outageOf(alert, view, sources);
    case "CorosyncMembershipStuck":
      return outageOf(alert, view, sources);
    case "CorosyncNodeReset":
      return changes.some(isReset) ? [past("reset", view)] : [];
    case "CorosyncPeerVanished":
      return hasQuorum ? firing(alert, "vanished", away) : [];
    case "CorosyncNodeLost":
      return hasQuorum ? firing(alert, "absent", away) : [];
    case "CorosyncQdeviceNotVoting":
      return hasQuorum ? firing(alert, "qdevice", [QDEVICE]) : [];
  }
}

/** One alert stays open while an outage changes its form, and a message has to name the present one. */
function outageOf(
  alert: Alert,
  { self, nodes, quorum }: Surroundings,
  { state, outage, now }: Sources,
): readonly Sighting[] {
  const since = (beganAt = alert.beganAt): Alert => ({ ...alert, beganAt });
  if (quorum === undefined) {
    const answeredAt = state.polledAt ?? outage.since ?? now;
    const isSilent = now.monotonicMs - answeredAt.monotonicMs >= SILENT_MS;
    return isSilent ? firing(since(answeredAt), "not-answering", [self]) : [];
  }
  if (!quorum.quorate) {
    // During a sync the members are new, and may never have been without quorum.
    const partition =
      state.sync === "running" ? [self] : nodes.filter((node) => node.isMember);
    return firing(alert, "no-quorum", partition);
  }
  const isStuck = quorum.blockedSince !== undefined || outage.isLasting;
  return isStuck
    ? firing(since(quorum.blockedSince), "stuck", [MEMBERSHIP])
    : [];
}

function firing(
  { phase, beganAt }: Alert,
  kind: ProblemKind,
  subjects: readonly Pick<Problem, "subject" | "name">[],
): readonly Sighting[] {
  if (phase.kind !== "firing") return [];
  return subjects.map(({ subject, name }) => ({
    subject,
    name,
    kind,
    firingSinceMs: beganAt.monotonicMs,
  }));
}

function past(kind: ProblemKind, { self }: Surroundings): Sighting {
  const { subject, name } = self;
  return { subject, name, kind, firingSinceMs: undefined };
}

function isReset(change: Change): boolean {
  return change.kind === "host-booted" && !change.wasStopped;
}
