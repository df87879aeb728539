// Converts the alerts of this node into symptoms, each about one subject: a node, the membership or the quorum device.
// "node3 has lost quorum" on one side of a partition and "node3 has vanished" on the other both have the subject
// "node/3", which is how nodes recognize each other's messages.
import { type Alert, peersStillAway, isOpen, type Labels } from "../rules/alert.ts";
import type { ClusterAvailability, PeersAfterReset } from "../rules/availability.ts";
import { isCorosyncFlapping } from "../rules/corosync-failures.ts";
import type { NodeDepartures } from "../rules/departures.ts";
import { FLAP_WINDOW_MS } from "../rules/flapping.ts";
import { isHostReset } from "../rules/rules.ts";
import { nodeLabels } from "../rules/labels.ts";
import type { TrackedProblem, ProblemKind, Ring } from "../../api/messages.ts";
import type { Instant } from "../../instant.ts";
import { totemTimeoutsOrDefaults } from "../../state/cmap/cluster-config.ts";
import { downReasonOf, isDownSinceReset } from "../../state/health/down-reason.ts";
import { forcedVotesText } from "../../state/health/quorum-findings.ts";
import { sidesText } from "../../state/health/split-brain.ts";
import type { Change } from "../../state/quorum/change.ts";
import { areVotesOutdated, type CurrentQuorum } from "../../state/quorum/current.ts";
import { hasFlag } from "../../state/quorum/flags.ts";
import { currentForcedVotes } from "../../state/quorum/forced.ts";
import { displayName } from "../../state/quorum/names.ts";
import type { State } from "../../state/quorum/state.ts";
import { joinAfterStartMs } from "../../state/verdict/past-split-brain.ts";
import type { PartitionIds } from "../../state/verdict/sides.ts";
import { anyMemberLacksQdeviceVote, memberIds } from "../../state/verdict/voters.ts";

interface ClusterViewSources {
  readonly alerts: readonly Alert[];
  readonly availability: ClusterAvailability;
  readonly departures: NodeDepartures;
  /** The changes since the previous view. */
  readonly changes: readonly Change[];
  readonly state: State;
  readonly quorum: CurrentQuorum | undefined;
  readonly now: Instant;
  readonly externalLabels: Labels;
  /**
   * The node IDs on each side of a split brain. Set only if the split brain has lasted long enough to be reported, and
   * the latest answers from the exporters of the other side still show it.
   */
  readonly splitBrainSides: readonly PartitionIds[] | undefined;
  readonly peersAfterReset: PeersAfterReset;
}

export interface ClusterView {
  readonly clusterName: string;
  readonly self: ClusterViewNode;
  /** All nodes, including this one, sorted by ID. */
  readonly nodes: readonly ClusterViewNode[];
  /** The current quorum, or undefined while corosync does not answer. */
  readonly quorum: CurrentQuorum | undefined;
  /** Whether corosync has answered no poll since its last callback, so that `quorum` has the earlier votes. */
  readonly areVotesOutdated?: boolean;
  /** Whether the cluster works on this node. */
  readonly isWorking: boolean;
  /**
   * Whether the cluster works here without a sign of another failure, and no node has joined within `FLAP_WINDOW_MS`. A
   * node that has just joined may be recovering from an outage that this node does not know about.
   */
  readonly isSteady: boolean;
  /**
   * Whether a hang or crash of corosync ended less than `NOT_ANSWERING_AFTER_MS` ago. After a hang, corosync shows
   * outdated members and quorum until it has formed a new membership.
   */
  readonly hasJustResumed?: boolean;
  /** When the present outage of this node began, on the monotonic clock. */
  readonly downSinceMs: number | undefined;
  /** Whether corosync has declared during the present outage that this node has no quorum. */
  readonly isLossDeclared: boolean;
  /**
   * The subjects that are absent, whether or not an alert fires. The list has "node/ID" for each node that is not a
   * member, and "qdevice" if a member lacks the vote of the quorum device.
   */
  readonly absent: readonly string[];
  /**
   * The nodes that are away after a clean stop, as "node/ID". The local node is listed only for one update: the one in
   * which the exporter learns that the local corosync or host was stopped cleanly.
   */
  readonly stopped: readonly string[];
  /** The nodes that have been added to the node list since the previous view, as "node/ID". */
  readonly added?: readonly string[];
  /** Whether corosync has had no quorum since it started, and none of the missing nodes has joined in that time. */
  readonly isWaitingSinceStart?: boolean;
  /** Whether corosync has started so recently that it may not have had time to find the missing nodes. */
  readonly isJoining?: boolean;
  /** The ring that corosync has announced last. */
  readonly ring?: Ring | undefined;
  /** How often corosync has crashed or hung in a row. */
  readonly corosyncFailures?: number;
  /** Whether corosync has not been started since a reset of this host. */
  readonly isDownSinceReset?: boolean;
  /** Whether corosync is down on this node after a clean stop. */
  readonly isStoppedCleanly?: boolean;
  /** The nodes that did not answer when this node asked, after its reset, whether the cluster works there. */
  readonly unanswered?: readonly ClusterViewNode[];
  /** A text that describes the forced votes. It is undefined unless this partition has quorum only because of them. */
  readonly forcedVotes?: string | undefined;
  /** The sides of a split brain as text, such as "node1, node2 / node3". Set once the split brain is to be reported. */
  readonly splitBrainSides?: string | undefined;
  readonly symptoms: readonly Symptom[];
}

export interface ClusterViewNode extends Pick<TrackedProblem, "subject" | "name"> {
  readonly nodeId: number;
  readonly isMember: boolean;
}

export interface Symptom extends Pick<TrackedProblem, "subject" | "name" | "kind" | "involved"> {
  /** When the symptom began, on the monotonic clock. Undefined if the symptom was over before it was noticed. */
  readonly firingSinceMs: number | undefined;
}

export type Absence = Pick<Symptom, "subject" | "name" | "kind">;

type ViewWithoutSymptoms = Omit<ClusterView, "symptoms">;

/**
 * corosync is reported as not answering only after it has been silent this long, because network trouble can delay its
 * answer to a poll.
 */
const NOT_ANSWERING_AFTER_MS = 30_000;

const VOTES_SUBJECT = { subject: "votes", name: "quorum" };
export const PARTITIONS_SUBJECT = { subject: "partitions", name: "the cluster" };
const MEMBERSHIP_SUBJECT = { subject: "membership", name: "cluster membership" };
const QDEVICE_SUBJECT = { subject: "qdevice", name: "the quorum device" };

/** Returns undefined until it is known which node of which cluster this is. */
export function buildClusterView(sources: ClusterViewSources): ClusterView | undefined {
  const { alerts, availability, departures, state, quorum, now, splitBrainSides } = sources;
  const clusterName = nodeLabels(state, sources.externalLabels)?.["cluster_name"];
  const ownId = state.infos[0]?.nodeId ?? state.config?.ownNodeId;
  if (ownId === undefined || clusterName === undefined) return undefined;
  // Until cmap shows the file of a restarted corosync, the cluster has its old name, so this node keeps its old name too.
  const ownName = displayName(state.config, state.config?.ownNodeId ?? ownId);
  const confirmedIds = confirmedMemberIds(sources);
  const nodeOf = (nodeId: number): ClusterViewNode => ({
    nodeId,
    subject: subjectOfNode(nodeId),
    name: nodeId === ownId ? ownName : displayName(state.config, nodeId),
    isMember: nodeId === ownId || confirmedIds.includes(nodeId),
  });
  const listed = quorum?.nodes ?? state.config?.nodes ?? [];
  const nodes = listed.map(({ nodeId }) => nodeOf(nodeId));
  const missing = nodes.filter(({ isMember }) => !isMember);
  const forced = currentForcedVotes(state);
  const view = {
    clusterName,
    self: nodeOf(ownId),
    nodes,
    quorum,
    areVotesOutdated: areVotesOutdated(state),
    isWorking: availability.isWorking,
    isSteady: availability.condition === "gone" && now.monotonicMs - departures.joinedAtMs >= FLAP_WINDOW_MS,
    hasJustResumed: now.monotonicMs - availability.failures.endedAtMs < NOT_ANSWERING_AFTER_MS,
    corosyncFailures: availability.failures.inARow,
    downSinceMs: availability.downSince?.monotonicMs,
    isLossDeclared: availability.isLossDeclared,
    absent: [...missing, ...(quorum && anyMemberLacksQdeviceVote(quorum) ? [QDEVICE_SUBJECT] : [])].map(
      ({ subject }) => subject,
    ),
    stopped: stoppedIdsWithOwn(ownId, sources).map((id) => nodeOf(id).subject),
    added: sources.changes.flatMap((change) => (change.kind === "node-added" ? subjectOfNode(change.nodeId) : [])),
    isWaitingSinceStart: isWaitingSinceStart(sources),
    isJoining: isJoining(sources),
    ring: currentRing(state),
    isDownSinceReset: isDownSinceReset(state),
    isStoppedCleanly: downReasonOf(state).code === "stopped",
    unanswered: sources.peersAfterReset.unansweredIds.map(nodeOf),
    forcedVotes: forced && isQuorumForced(sources) ? forcedVotesText(forced, state.config) : undefined,
    splitBrainSides: splitBrainSides && sidesText(splitBrainSides, (nodeId) => nodeOf(nodeId).name),
  };
  const symptoms = alerts.filter(isOpen).flatMap((alert) => symptomsOf(alert, view, sources));
  return { ...view, symptoms: [...symptoms, ...unsafeQuorumSymptoms(view, sources)] };
}

/**
 * Whether this node can see that the subject of a problem is healthy. A node that was removed from the configuration
 * counts as healthy.
 */
export function isHealthy(problem: TrackedProblem, view: ClusterView): boolean {
  return view.isWorking && !isAbsent(problem.subject, view) && !isInvolvedNodeAbsent(problem, view);
}

/**
 * For a split-brain problem, whether any node that took part is still missing from the membership. A split brain is
 * over only when all those nodes are members again, because the other side may still be running even if its exporters
 * have stopped answering.
 */
export function isInvolvedNodeAbsent({ involved = [] }: TrackedProblem, view: ClusterView): boolean {
  return involved.some((subject) => isAbsent(subject, view));
}

/** The nodes that are not members, and the quorum device if a member lacks its vote, whether or not an alert fires. */
export function absences({ nodes, absent }: ClusterView): readonly Absence[] {
  const all: readonly Absence[] = [
    ...nodes.map(({ subject, name }): Absence => ({ subject, name, kind: "absent" })),
    { ...QDEVICE_SUBJECT, kind: "qdevice" },
  ];
  return all.filter(({ subject }) => absent.includes(subject));
}

/** Whether the subject is a new entry of the node list, so that all that is known about its ID is from before a removal. */
export function isJustAdded(subject: string, { added = [] }: ClusterView): boolean {
  return added.includes(subject);
}

export function isTwoNode({ quorum }: ClusterView): boolean {
  return quorum !== undefined && hasFlag(quorum.flags, "two_node");
}

export function isAbsent(subject: string, view: ClusterView): boolean {
  const { absent, nodes, quorum } = view;
  // If the configuration has no node list, and corosync was restarted while a node was away, that node is in neither
  // `nodes` nor `absent`. corosync still expects its vote, which shows in `unknownVotes`.
  const isForgotten =
    subject.startsWith("node/") && (quorum?.unknownVotes ?? 0) > 0 && !nodes.some((node) => node.subject === subject);
  return isForgotten || absent.includes(subject);
}

function stoppedIdsWithOwn(ownId: number, { departures, changes }: ClusterViewSources): readonly number[] {
  const hasStopped = changes.some(
    (change) =>
      (change.kind === "host-booted" && change.wasStopped) ||
      (change.kind === "corosync-exited" && change.hasCrashed === false),
  );
  return hasStopped ? [...departures.stoppedIds, ownId] : departures.stoppedIds;
}

/**
 * Returns the nodes that both corosync's callback and the last poll list as members. The two lists can differ for a
 * moment, because a membership change shows in one before the other.
 */
function confirmedMemberIds({ state, quorum }: ClusterViewSources): readonly number[] {
  return quorum ? memberIds(quorum).filter((nodeId) => state.known.members?.includes(nodeId)) : [];
}

function currentRing({ ringSequence: sequence, known: { members = [] } }: State): Ring | undefined {
  return sequence === undefined || members.length === 0 ? undefined : { sequence, members };
}

function isWaitingSinceStart({ state, quorum }: ClusterViewSources): boolean {
  return state.known.hadQuorum !== true && haveMissingNodesNeverJoined(quorum);
}

function isJoining({ state, quorum }: ClusterViewSources): boolean {
  const observedMs = (quorum?.observedSeconds ?? 0) * 1e3;
  return observedMs < joinAfterStartMs(totemTimeoutsOrDefaults(state.config)) && haveMissingNodesNeverJoined(quorum);
}

/**
 * Whether nodes are missing, and none of them has been a member since corosync started. corosync learns the votes of a
 * node only when the node joins, so unknown votes mean that it never has. The votes of a node that was just added to
 * the configuration are unknown too.
 */
function haveMissingNodesNeverJoined(quorum: CurrentQuorum | undefined): boolean {
  const missing = quorum?.nodes.filter(({ isMember }) => !isMember) ?? [];
  return missing.length > 0 && missing.every(({ votes }) => votes === undefined);
}

/**
 * Whether this partition has quorum only because of forced votes. The result is false if votes were forced, but the
 * partition would have a majority without them. No other partition can have quorum then, so the ticket from Prometheus'
 * rules is enough, and no message is needed.
 */
function isQuorumForced({ state, quorum }: ClusterViewSources): boolean {
  return quorum?.quorate === true && !quorum.isQuorumPending && currentForcedVotes(state)?.isMinority === true;
}

/**
 * Forced quorum and a split brain are symptoms without an alert, so a node sends them only to phone, chat and mail.
 * Alertmanager hears of them from Prometheus' rules.
 */
function unsafeQuorumSymptoms(view: ViewWithoutSymptoms, sources: ClusterViewSources): readonly Symptom[] {
  const { state, splitBrainSides, now } = sources;
  const symptoms: Symptom[] = [];
  const firingSinceMs = now.monotonicMs;
  // Only a node on which the expected votes were set by hand reports forced quorum. A node that joins a partition
  // adopts the partition's expected votes (`isOnlyAdopted`), and these can be too low although nobody has forced them.
  // An example is a rolling restart after nodes were added to the node list.
  if (view.forcedVotes !== undefined && currentForcedVotes(state)?.isOnlyAdopted === false)
    symptoms.push({ ...VOTES_SUBJECT, kind: "forced", firingSinceMs });
  if (splitBrainSides !== undefined) {
    const involved = splitBrainSides.flat().map(subjectOfNode);
    symptoms.push({ ...PARTITIONS_SUBJECT, kind: "split-brain", involved, firingSinceMs });
  }
  return symptoms;
}

export function subjectOfNode(nodeId: number): string {
  return `node/${nodeId}`;
}

function symptomsOf(alert: Alert, view: ViewWithoutSymptoms, sources: ClusterViewSources): readonly Symptom[] {
  const { changes } = sources;
  const hasQuorum = view.quorum?.quorate === true;
  const away = view.nodes.filter(
    (node) => !node.isMember && peersStillAway(alert).some(({ nodeId }) => nodeId === node.nodeId),
  );
  switch (alert.name) {
    case "CorosyncQuorumLost":
      return hasQuorum && changes.some(({ kind }) => kind === "quorum-lost")
        ? [pastSymptom("no-quorum", view)]
        : outageSymptoms(alert, view, sources);
    case "CorosyncMembershipStuck":
      return outageSymptoms(alert, view, sources);
    case "CorosyncNodeReset":
      return changes.some(isHostReset) ? [pastSymptom("reset", view)] : [];
    case "CorosyncPeerVanished": {
      const stoppedIds = [...(alert.stoppedIds ?? []), ...sources.departures.stoppedIds];
      const vanished = away.filter(({ nodeId }) => !stoppedIds.includes(nodeId));
      return hasQuorum ? firingSymptoms(alert, "vanished", vanished) : [];
    }
    case "CorosyncNodeLost":
      return hasQuorum ? firingSymptoms(alert, "absent", away) : [];
    case "CorosyncQdeviceNotVoting":
      return hasQuorum ? firingSymptoms(alert, "qdevice", [QDEVICE_SUBJECT]) : [];
  }
}

/**
 * Returns the symptoms of the outage as it is now. They are derived from the present state rather than from the name of
 * the alert, because the same alert stays open when the outage changes, for example from no quorum to a crash.
 */
function outageSymptoms(
  alert: Alert,
  { self, nodes, quorum, hasJustResumed = false }: ViewWithoutSymptoms,
  { state, availability, peersAfterReset, now }: ClusterViewSources,
): readonly Symptom[] {
  const since = (beganAt = alert.beganAt): Alert => ({ ...alert, beganAt });
  if (quorum === undefined) {
    const answeredAt = state.polledAt ?? availability.downSince ?? now;
    const isSilent =
      now.monotonicMs - answeredAt.monotonicMs >= NOT_ANSWERING_AFTER_MS || isCorosyncFlapping(availability.failures);
    // After several hosts were reset, they boot at different speeds, and each would send a message of its own. To avoid
    // that, this node also reports the peers whose exporters say that corosync has not been started there.
    const down = [self, ...nodes.filter(({ nodeId }) => peersAfterReset.notStartedIds.includes(nodeId))];
    return isSilent ? firingSymptoms(since(answeredAt), "not-answering", down) : [];
  }
  // If the node has enough votes, and only an unfinished sync keeps it from quorum, report it as stuck.
  const isOnlyStuck = quorum.blockedSince !== undefined && hasFlag(quorum.flags, "quorate");
  if (!quorum.quorate && !isOnlyStuck) {
    // Normally all members of the partition are reported as having no quorum. During a sync, report only this node,
    // because the member list includes joining nodes, which may have had quorum all along.
    const partition = state.sync === "running" ? [self] : nodes.filter((node) => node.isMember);
    return firingSymptoms(alert, "no-quorum", partition);
  }
  const isStuck = quorum.blockedSince !== undefined || (availability.isLasting && !hasJustResumed);
  return isStuck ? firingSymptoms(since(quorum.blockedSince), "stuck", [MEMBERSHIP_SUBJECT]) : [];
}

function firingSymptoms(
  { phase, beganAt }: Alert,
  kind: ProblemKind,
  subjects: readonly Pick<TrackedProblem, "subject" | "name">[],
): readonly Symptom[] {
  if (phase.kind !== "firing") return [];
  return subjects.map(({ subject, name }) => ({ subject, name, kind, firingSinceMs: beganAt.monotonicMs }));
}

function pastSymptom(kind: ProblemKind, { self }: ViewWithoutSymptoms): Symptom {
  const { subject, name } = self;
  return { subject, name, kind, firingSinceMs: undefined };
}
