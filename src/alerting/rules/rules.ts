// One rule per alert: when its condition begins, and whether it holds now.
import type { Change } from "../../state/quorum/change.ts";
import type { Instant } from "../../instant.ts";
import type { CurrentQuorum, SeenNode } from "../../state/quorum/current.ts";
import { hasFlag } from "../../state/quorum/flags.ts";
import {
  type Alert,
  type AlertName,
  peersStillAway,
  type AlertCondition,
  hasResolvedRecently,
  hasLasted,
  isOpen,
  alertKey,
  type PeerNode,
  type AlertSubject,
} from "./alert.ts";
import { type ClusterAvailability } from "./availability.ts";
import { anyPeerHasQdeviceVote } from "../../state/quorum/qdevice.ts";
import { anyMemberLacksQdeviceVote } from "../../state/verdict/voters.ts";
import { describeReset, type AlertFacts } from "./text.ts";

/**
 * A node or the quorum device is reported once it has been missing for this time. The delay is longer than a reboot
 * takes, and equals the delay in Prometheus' rules.
 */
export const ABSENCE_ALERT_DELAY_MS = 600_000;
const RESET_FIRES_FOR_MS = 3_600_000;
/**
 * The clone of a running VM looks like a host that was reset, except that its node ID differs from the one in the
 * journal. So CorosyncNodeReset waits up to this long for corosync to report the node ID before it fires.
 */
const NODE_IDENTITY_WAIT_MS = 60_000;
/**
 * When a host shuts down, corosync is stopped at most this long after corosync-qdevice. If corosync still answers a
 * poll after this time, the host is therefore not shutting down. Such a poll comes soon, because a node without quorum
 * polls at least once a second.
 */
const QDEVICE_SHUTDOWN_GRACE_MS = 900;

const QUORUM_LOST: AlertSubject = { name: "CorosyncQuorumLost", peers: [] };
const MEMBERSHIP_STUCK: AlertSubject = { name: "CorosyncMembershipStuck", peers: [] };

export interface RuleInput extends AlertFacts {
  /** The changes since the previous evaluation. */
  readonly changes: readonly Change[];
  /** Nodes that have just left without a clean stop. */
  readonly vanished: readonly PeerNode[];
  /** Nodes that are away after a clean stop. */
  readonly stoppedIds: readonly number[];
  readonly availability: ClusterAvailability;
  /** The alerts as of the previous evaluation. */
  readonly alerts: readonly Alert[];
  readonly alertsByKey: ReadonlyMap<string, Alert>;
}

export interface RuleObservation extends AlertSubject {
  readonly condition: AlertCondition;
  /** Set if the condition has just begun. An alert opens only when this is set. */
  readonly beganAt: Instant | undefined;
  /** How long the condition must hold before the alert fires. */
  readonly forMs?: number;
  /**
   * Whether each new occurrence of the condition starts a new incident even while the alert is open, as a second reset
   * does.
   */
  readonly isEvent?: boolean;
  readonly details?: string | undefined;
  readonly returnedIds?: Alert["returnedIds"];
  readonly stoppedIds?: Alert["stoppedIds"];
}

type AlertRule = (input: RuleInput) => RuleObservation | readonly RuleObservation[];

const rules: Readonly<Record<AlertName, AlertRule>> = {
  CorosyncQuorumLost: observeQuorumLost,
  CorosyncMembershipStuck: observeMembershipStuck,
  CorosyncNodeReset: observeNodeReset,
  CorosyncPeerVanished: observePeerVanished,
  CorosyncNodeLost: observeNodeLost,
  CorosyncQdeviceNotVoting: observeQdeviceNotVoting,
};

/**
 * Runs all rules, and returns one observation per alert, the most urgent first. An alert for which no rule returns an
 * observation is dropped from the evaluation.
 */
export function observeAllRules(input: RuleInput): readonly RuleObservation[] {
  return Object.values(rules).flatMap((rule) => rule(input));
}

/**
 * CorosyncQuorumLost also fires for any long outage that no other alert pages for, such as a boot without quorum or a
 * crash of corosync.
 */
function observeQuorumLost(input: RuleInput): RuleObservation {
  const { changes, state, quorum, availability } = input;
  const lostAt = changes.findLast(({ kind }) => kind === "quorum-lost")?.at;
  // A restarted corosync has no quorum at first, which is not a loss. So a lack of quorum continues an earlier loss
  // only if the same corosync process, which `life` identifies, is still running.
  const isSameProcess = findPreviousAlert(QUORUM_LOST, input)?.life === state.life;
  const isLost = lostAt ? state.known.quorate === false : isSameProcess && quorum?.quorate === false;
  const wasOpen = isAlertOpen(QUORUM_LOST, input);
  const isUntold = availability.isLasting && !wasOpen && !isAlertOpen(MEMBERSHIP_STUCK, input);
  // While CorosyncQuorumLost is open, CorosyncMembershipStuck does not fire, so CorosyncQuorumLost also covers stuck
  // membership.
  const isStuck = wasOpen && quorum?.blockedSince !== undefined;
  return {
    name: QUORUM_LOST.name,
    peers: [],
    beganAt: lostAt ?? (isUntold ? availability.downSince : undefined),
    condition: isLost || isStuck || availability.isLasting ? "present" : "gone",
    ...(!wasOpen && !isUntold && mayBeShutdown(input) && { forMs: Infinity }),
  };
}

/**
 * Whether a quorum loss may be only a step in the shutdown of this host. A shutdown stops corosync-qdevice before
 * corosync, so a node that needs the device's vote loses quorum just before it leaves. If other members still have that
 * vote, the alert stays pending until corosync answers a poll after `QDEVICE_SHUTDOWN_GRACE_MS`.
 */
function mayBeShutdown(input: RuleInput): boolean {
  const { changes, state } = input;
  if (!anyPeerHasQdeviceVote(state)) return false;
  const loss = changes.findLast((change) => change.kind === "quorum-lost");
  if (loss !== undefined) return loss.mayBeQdeviceStop === true;
  const phase = findPreviousAlert(QUORUM_LOST, input)?.phase;
  return phase?.kind === "pending" && !hasLasted(phase, QDEVICE_SHUTDOWN_GRACE_MS, state.polledAt ?? phase.since);
}

function observeMembershipStuck(input: RuleInput): RuleObservation {
  const { quorum, availability, now } = input;
  const isStuck = quorum?.blockedSince !== undefined;
  const isFiring = findPreviousAlert(MEMBERSHIP_STUCK, input)?.phase.kind === "firing";
  // An open CorosyncQuorumLost stays open for as long as membership is stuck, so a second page would add nothing.
  const hasPaged = isAlertOpen(QUORUM_LOST, input);
  return {
    name: MEMBERSHIP_STUCK.name,
    peers: [],
    beganAt: isStuck && !isFiring && !hasPaged ? now : undefined,
    condition: isStuck || (availability.isLasting && !hasPaged) ? "present" : "gone",
  };
}

function observeNodeReset(input: RuleInput): RuleObservation {
  const { changes, state, now } = input;
  const subject = { name: "CorosyncNodeReset", peers: [] } as const;
  const boot = changes.find(isHostReset);
  const alert = findPreviousAlert(subject, input);
  const resetAt = boot?.at ?? alert?.beganAt ?? now;
  const ageMs = now.monotonicMs - resetAt.monotonicMs;
  const isOver = ageMs >= RESET_FIRES_FOR_MS || (boot === undefined && alert?.phase.kind === "resolved");
  const loss = findPreviousAlert(QUORUM_LOST, input);
  // If quorum was lost before the reset, the description says when. An open CorosyncQuorumLost alone does not prove
  // such a loss: the reset is noticed only when the journal is read, and by then the node may have lost quorum in the
  // new boot. So require that CorosyncQuorumLost began under another corosync process (`life`) than the present one.
  const wasLost = loss && isOpen(loss) && loss.life !== state.life;
  const lostAtMs = wasLost ? loss.beganAt.realtimeMs : undefined;
  const mayBeClone = state.configAt === undefined && ageMs < NODE_IDENTITY_WAIT_MS;
  const condition = mayBeClone ? "unknown" : "present";
  return {
    ...subject,
    beganAt: boot?.at,
    condition: isOver ? "gone" : condition,
    isEvent: true,
    details: boot && describeReset(boot, lostAtMs, input),
  };
}

export function isHostReset(change: Change): boolean {
  return change.kind === "host-booted" && !change.wasStopped;
}

/**
 * Observes one CorosyncPeerVanished for each group of nodes that vanished together. The alert begins only if this node
 * still has quorum. Otherwise the text of CorosyncQuorumLost names the missing nodes.
 */
function observePeerVanished(input: RuleInput): readonly RuleObservation[] {
  const { state, quorum, vanished, alerts, now } = input;
  const name = "CorosyncPeerVanished";
  const isTwoNode = quorum !== undefined && hasFlag(quorum.flags, "two_node");
  const observation = (peers: readonly PeerNode[], beganAt?: Instant): RuleObservation => ({
    name,
    peers,
    beganAt,
    condition: peerAbsenceCondition(peers, quorum),
  });
  // With two_node, this alert goes to Alertmanager, where a previous exporter process may have left it firing. Only an
  // alert with an observation can be resolved, so return an observation even while the other node is a member.
  const partners = isTwoNode ? quorum.nodes.filter(({ nodeId }) => nodeId !== state.infos[0]?.nodeId) : [];
  const known = alerts.filter(
    (alert) =>
      alert.name === name && (isOpen(alert) || hasResolvedRecently(alert, now) || alert.acceptedLabels !== undefined),
  );
  const hasBegun = vanished.length > 0 && quorum?.quorate === true;
  return lastPerAlertKey([
    ...partners.map((node) => observation([peerOf(node)])),
    ...known.map((alert) => ({ ...observation(alert.peers), ...observeReturnedPeers(alert, input) })),
    ...(hasBegun ? [observation(vanished, now)] : []),
  ]).map((each) => ({ ...each, stoppedIds: cleanlyStoppedPeerIds(each, input) }));
}

/**
 * A peer that vanished can come back, and then be stopped cleanly while the alert about it is still open. Returns the IDs
 * of such peers, so that their absence is no longer reported as a failure.
 */
function cleanlyStoppedPeerIds(subject: AlertSubject, input: RuleInput): Alert["stoppedIds"] {
  const { stoppedIds, vanished } = input;
  const known = [...(findPreviousAlert(subject, input)?.stoppedIds ?? []), ...stoppedIds];
  const ids = subject.peers
    .map(({ nodeId }) => nodeId)
    .filter((id) => known.includes(id) && !vanished.some(({ nodeId }) => nodeId === id));
  return ids.length > 0 ? ids : undefined;
}

/**
 * Records in `returnedIds` the nodes that an alert no longer waits for: those that are back while others are still away,
 * and those that were removed. If such a node is missing again, as when it is added again, that is a new incident.
 */
function observeReturnedPeers(
  { peers, returnedIds = [] }: Pick<Alert, "peers" | "returnedIds">,
  { changes, quorum }: RuleInput,
): Pick<RuleObservation, "condition" | "returnedIds"> {
  const awaited = peers.filter(({ nodeId }) => !returnedIds.includes(nodeId) && !isRemovedIn(changes, nodeId));
  const condition = peerAbsenceCondition(awaited, quorum);
  const away = awaited.filter((peer) => condition !== "present" || peerAbsenceCondition([peer], quorum) !== "gone");
  const ids = peers.filter((peer) => !away.includes(peer)).map(({ nodeId }) => nodeId);
  return { condition, returnedIds: ids.length > 0 ? ids : undefined };
}

/** A new entry with the ID also shows a removal that the exporter has not seen. */
function isRemovedIn(changes: readonly Change[], nodeId: number): boolean {
  return changes.some((change) =>
    change.kind === "config-changed"
      ? change.action === "removed" && change.nodeId === nodeId
      : change.kind === "node-added" && change.nodeId === nodeId,
  );
}

/** Observes the nodes that are not members, except those that an open CorosyncPeerVanished already reports. */
function observeNodeLost(input: RuleInput): readonly RuleObservation[] {
  const { quorum, alerts } = input;
  const name = "CorosyncNodeLost";
  const reportedIds = alerts
    .filter((alert) => alert.name === "CorosyncPeerVanished" && isOpen(alert))
    .flatMap((alert) =>
      peersStillAway(alert)
        .map(({ nodeId }) => nodeId)
        .filter((id) => !alert.stoppedIds?.includes(id)),
    );
  const isUnreported = ({ nodeId }: { readonly nodeId: number }) => !reportedIds.includes(nodeId);
  const known = alerts.filter(
    (alert) =>
      alert.name === name && (isOpen(alert) || (alert.phase.kind === "pending" && alert.peers.every(isUnreported))),
  );
  const absent = (quorum?.quorate ? quorum.nodes : [])
    .filter((node) => !node.isMember && isUnreported(node))
    .map((node): AlertSubject => ({ name, peers: [peerOf(node)] }));
  return lastPerAlertKey([...known, ...absent]).map(({ peers }) => {
    const alert = known.find((each) => alertKey(each) === alertKey({ name, peers }));
    const { condition, returnedIds } = observeReturnedPeers(alert ?? { peers }, input);
    return { ...observeLastingCondition({ name, peers }, condition, input), returnedIds };
  });
}

/**
 * Returns the condition of an alert about missing `peers`: "present" if at least one of them is missing, and "gone" if
 * each is a member or was removed from the configuration. If this node has no quorum, "present" becomes "unclear",
 * because this node may be the one that is cut off.
 */
function peerAbsenceCondition(peers: readonly PeerNode[], quorum: CurrentQuorum | undefined): AlertCondition {
  if (quorum === undefined) return "unknown";
  const isAbsent = peers.some(({ nodeId }) => {
    const node = quorum.nodes.find((each) => each.nodeId === nodeId);
    // corosync may not list the peer at all. Either the peer was removed, or the configuration has no node list and
    // corosync was restarted while the peer was away. In the second case, corosync still expects the peer's vote, which
    // shows in `unknownVotes`.
    return node === undefined ? quorum.unknownVotes > 0 : !node.isMember;
  });
  if (!isAbsent) return "gone";
  return quorum.quorate ? "present" : "unclear";
}

function observeQdeviceNotVoting(input: RuleInput): RuleObservation {
  const subject = { name: "CorosyncQdeviceNotVoting", peers: [] } as const;
  return observeLastingCondition(subject, qdeviceAbsenceCondition(input), input);
}

function qdeviceAbsenceCondition({ state, quorum }: RuleInput): AlertCondition {
  if (quorum === undefined || state.config === undefined) return "unknown";
  if (!quorum.hasQdevice) return "gone";
  // In a split, a healthy device refuses its vote to the losing partition. So on a node without quorum, a missing vote
  // does not show that the device has failed.
  if (!quorum.quorate) return "unclear";
  return anyMemberLacksQdeviceVote(quorum) ? "present" : "gone";
}

/** Observes a condition that fires only after ten minutes. A restart of corosync restarts that wait. */
function observeLastingCondition(subject: AlertSubject, condition: AlertCondition, input: RuleInput): RuleObservation {
  const { state, now } = input;
  const alert = findPreviousAlert(subject, input);
  const isPending = alert?.phase.kind === "pending" && alert.life === state.life;
  const isKnown = isPending || isAlertOpen(subject, input);
  return {
    ...subject,
    beganAt: condition === "present" && !isKnown ? now : undefined,
    condition,
    forMs: ABSENCE_ALERT_DELAY_MS,
  };
}

export function findPreviousAlert(subject: AlertSubject, { alertsByKey }: RuleInput): Alert | undefined {
  return alertsByKey.get(alertKey(subject));
}

function isAlertOpen(subject: AlertSubject, input: RuleInput): boolean {
  const alert = findPreviousAlert(subject, input);
  return alert !== undefined && isOpen(alert);
}

function peerOf({ nodeId, name }: SeenNode): PeerNode {
  return { nodeId, nodeName: name };
}

function lastPerAlertKey<Item extends AlertSubject>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [alertKey(item), item])).values()];
}
