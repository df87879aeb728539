// One rule per alert: when its condition begins, and whether it holds now.
import type { Change } from "../../state/quorum/change.ts";
import type { Instant } from "../../instant.ts";
import {
  type Current,
  isMember,
  type SeenNode,
} from "../../state/quorum/current.ts";
import { hasFlag } from "../../state/quorum/flags.ts";
import {
  type Alert,
  type AlertName,
  awaitedPeers,
  type Condition,
  hasJustEnded,
  hasLasted,
  isOpen,
  keyOf,
  type Peer,
  type Subject,
} from "./alert.ts";
import { hasFailed, type Outage } from "./outage.ts";
import { membersWithoutQdevice } from "./qdevice.ts";
import { haveReportersVanished } from "./reporters.ts";
import { describeReset, type Facts } from "./text.ts";

/** Longer than a reboot. The same as in the Prometheus rules of these alerts. */
const ABSENT_FOR_MS = 600_000;
const RESET_FIRES_FOR_MS = 3_600_000;
/** While corosync exits cleanly, it looks as if it had crashed. */
const EXIT_MS = 10_000;

const LOSS: Subject = { name: "CorosyncQuorumLost", peers: [] };
const STUCK: Subject = { name: "CorosyncMembershipStuck", peers: [] };

export interface Situation extends Facts {
  /** Since the previous evaluation. */
  readonly changes: readonly Change[];
  /** Nodes that have just left without a clean stop. */
  readonly vanished: readonly Peer[];
  readonly outage: Outage;
  /** As of the previous evaluation. */
  readonly alerts: readonly Alert[];
  readonly alertsByKey: ReadonlyMap<string, Alert>;
}

export interface Observation extends Subject {
  readonly condition: Condition;
  /** Set if the condition has just begun. Only this opens an alert. */
  readonly beganAt: Instant | undefined;
  /** How long the condition must hold before the alert fires. */
  readonly forMs?: number;
  /** False where Prometheus' rules already report the incident to Alertmanager. */
  readonly isForAlertmanagers: boolean;
  /** An event that only this node knows about: it reports each one to webhooks. */
  readonly isOwnEvent?: boolean;
  readonly details?: string | undefined;
  readonly returnedIds?: Alert["returnedIds"];
  readonly coveredBy?: Alert["coveredBy"];
}

type Rule = (situation: Situation) => Observation | readonly Observation[];

const rules: Readonly<Record<AlertName, Rule>> = {
  CorosyncQuorumLost: quorumLost,
  CorosyncMembershipStuck: membershipStuck,
  CorosyncNodeReset: nodeReset,
  CorosyncPeerVanished: peerVanished,
  CorosyncNodeLost: nodeLost,
  CorosyncQdeviceNotVoting: qdeviceNotVoting,
};

/** One observation per subject, the most urgent first. An alert that is no longer observed is forgotten. */
export function observe(situation: Situation): readonly Observation[] {
  return Object.values(rules).flatMap((rule) => rule(situation));
}

/** Also stands for any other outage that lasts and has no page: a boot without quorum, or a crash of corosync. */
function quorumLost(situation: Situation): Observation {
  const { changes, state, quorum, outage } = situation;
  const lostAt = changes.findLast(({ kind }) => kind === "quorum-lost")?.at;
  // A restarted corosync has no quorum at first, which is not a loss.
  const isSameLife = alertOf(LOSS, situation)?.life === state.life;
  const isLost = lostAt
    ? state.known.quorate === false
    : isSameLife && quorum?.quorate === false;
  const wasOpen = isAlertOpen(LOSS, situation);
  const isUntold =
    outage.isLasting && !wasOpen && !isAlertOpen(STUCK, situation);
  // An open alert takes the place of CorosyncMembershipStuck.
  const isStuck = wasOpen && quorum?.blockedSince !== undefined;
  const isLeftToRules =
    lostAt === undefined && (wasOpen || isUntold) && !isBlocked(situation);
  return {
    name: LOSS.name,
    peers: [],
    beganAt: lostAt ?? (isUntold ? outage.since : undefined),
    condition: isLost || isStuck || outage.isLasting ? "present" : "gone",
    isForAlertmanagers: !isLeftToRules,
    coveredBy: coverOfLoss(situation),
  };
}

/** Whether more is wrong than a lack of quorum, which Prometheus' rule reports after a boot. */
function isBlocked({ state, quorum, now }: Situation): boolean {
  if (quorum !== undefined) return quorum.blockedSince !== undefined;
  return (
    hasFailed(state) && hasLasted({ since: state.countedUntil }, EXIT_MS, now)
  );
}

function coverOfLoss({
  changes,
  state,
  quorum,
  vanished,
}: Situation): Alert["coveredBy"] {
  if (changes.some(isReset)) return "reset";
  // They saw this node vanish, lost quorum as well, or were reset. Otherwise every node would report a dead switch.
  const isCutOff =
    quorum?.quorate === false && haveReportersVanished(state, vanished);
  return isCutOff ? "peers" : undefined;
}

function membershipStuck(situation: Situation): Observation {
  const { quorum, outage, now } = situation;
  const isStuck = quorum?.blockedSince !== undefined;
  const isFiring = alertOf(STUCK, situation)?.phase.kind === "firing";
  // That page stays open for as long as membership is stuck, so a second one from this node would add nothing.
  const hasPaged = isAlertOpen(LOSS, situation);
  return {
    name: STUCK.name,
    peers: [],
    beganAt: isStuck && !isFiring && !hasPaged ? now : undefined,
    condition: isStuck || (outage.isLasting && !hasPaged) ? "present" : "gone",
    isForAlertmanagers: true,
  };
}

function nodeReset(situation: Situation): Observation {
  const { changes, now } = situation;
  const subject = { name: "CorosyncNodeReset", peers: [] } as const;
  const boot = changes.find(isReset);
  const alert = alertOf(subject, situation);
  const resetAt = boot?.at ?? alert?.beganAt ?? now;
  // Negative if the clock was set back before a restart.
  const ageMs = now.monotonicMs - resetAt.monotonicMs;
  const isOver =
    Math.abs(ageMs) >= RESET_FIRES_FOR_MS ||
    (boot === undefined && alert?.phase.kind === "resolved");
  const loss = alertOf(LOSS, situation);
  const lostAtMs = loss && isOpen(loss) ? loss.beganAt.realtimeMs : undefined;
  return {
    ...subject,
    beganAt: boot?.at,
    condition: isOver ? "gone" : "present",
    isForAlertmanagers: true,
    isOwnEvent: true,
    details: boot && describeReset(boot, lostAtMs, situation),
  };
}

function isReset(change: Change): boolean {
  return change.kind === "host-booted" && !change.wasStopped;
}

/** Nodes that vanish together are one alert. A node without quorum names them in CorosyncQuorumLost instead. */
function peerVanished(situation: Situation): readonly Observation[] {
  const { state, quorum, vanished, alerts, now } = situation;
  const name = "CorosyncPeerVanished";
  // With two_node both sides of a split keep quorum, so nothing else would reach Alertmanager for a minute.
  const isTwoNode = quorum !== undefined && hasFlag(quorum.flags, "two_node");
  const observation = (
    peers: readonly Peer[],
    beganAt?: Instant,
  ): Observation => ({
    name,
    peers,
    beganAt,
    condition: absenceOf(peers, quorum),
    isForAlertmanagers: isTwoNode,
  });
  // Observed even while it is a member, to resolve what a previous process may have left open.
  const partners = isTwoNode
    ? quorum.nodes.filter(({ nodeId }) => nodeId !== state.infos[0]?.nodeId)
    : [];
  const known = alerts.filter(
    (alert) =>
      alert.name === name &&
      (isOpen(alert) || hasJustEnded(alert, now) || alert.isForAlertmanagers),
  );
  const hasBegun = vanished.length > 0 && quorum?.quorate === true;
  return lastPerSubject([
    ...known.map((alert) => ({
      ...observation(alert.peers),
      ...followReturns(alert, quorum),
    })),
    ...partners.map((node) => observation([peerOf(node)])),
    ...(hasBegun ? [observation(vanished, now)] : []),
  ]);
}

/** If a node comes back before the others, its next absence is an incident of its own. */
function followReturns(
  alert: Alert,
  quorum: Current | undefined,
): Pick<Observation, "condition" | "returnedIds"> {
  const awaited = awaitedPeers(alert);
  const condition = absenceOf(awaited, quorum);
  const back = awaited
    .filter((peer) => absenceOf([peer], quorum) === "gone")
    .map(({ nodeId }) => nodeId);
  if (condition !== "present" || back.length === 0)
    return { condition, returnedIds: alert.returnedIds };
  return { condition, returnedIds: [...(alert.returnedIds ?? []), ...back] };
}

/** A node that stays away, unless it has been reported as vanished. */
function nodeLost(situation: Situation): readonly Observation[] {
  const { quorum, alerts } = situation;
  const name = "CorosyncNodeLost";
  const reportedIds = alerts
    .filter((alert) => alert.name === "CorosyncPeerVanished" && isOpen(alert))
    .flatMap((alert) => awaitedPeers(alert).map(({ nodeId }) => nodeId));
  const isUnreported = ({ nodeId }: { readonly nodeId: number }) =>
    !reportedIds.includes(nodeId);
  const known = alerts.filter(
    (alert) =>
      alert.name === name &&
      (isOpen(alert) ||
        (alert.phase.kind === "pending" && alert.peers.every(isUnreported))),
  );
  const absent = (quorum?.quorate ? quorum.nodes : [])
    .filter((node) => !isMember(node) && isUnreported(node))
    .map((node): Subject => ({ name, peers: [peerOf(node)] }));
  return lastPerSubject([...known, ...absent]).map(({ peers }) =>
    whenLasting({ name, peers }, absenceOf(peers, quorum), situation),
  );
}

/** A node that was removed from the configuration is not absent. Without quorum, this node may be the one that is away. */
function absenceOf(
  peers: readonly Peer[],
  quorum: Current | undefined,
): Condition {
  if (quorum === undefined) return "unknown";
  const isAbsent = quorum.nodes.some(
    (node) =>
      !isMember(node) && peers.some(({ nodeId }) => nodeId === node.nodeId),
  );
  if (!isAbsent) return "gone";
  return quorum.quorate ? "present" : "unclear";
}

function qdeviceNotVoting(situation: Situation): Observation {
  const subject = { name: "CorosyncQdeviceNotVoting", peers: [] } as const;
  return whenLasting(subject, absenceOfQdevice(situation), situation);
}

function absenceOfQdevice({ state, quorum }: Situation): Condition {
  if (quorum === undefined || state.config === undefined) return "unknown";
  if (!state.config.hasQdevice) return "gone";
  // The device is supposed to refuse its vote to the losing partition.
  if (!quorum.quorate) return "unclear";
  return membersWithoutQdevice(state).length > 0 ? "present" : "gone";
}

/** For webhooks only: a condition that matters after ten minutes. A restart of corosync starts them again. */
function whenLasting(
  subject: Subject,
  condition: Condition,
  situation: Situation,
): Observation {
  const { state, now } = situation;
  const alert = alertOf(subject, situation);
  const isPending =
    alert?.phase.kind === "pending" && alert.life === state.life;
  const isKnown = isPending || isAlertOpen(subject, situation);
  return {
    ...subject,
    beganAt: condition === "present" && !isKnown ? now : undefined,
    condition,
    forMs: ABSENT_FOR_MS,
    isForAlertmanagers: false,
  };
}

export function alertOf(
  subject: Subject,
  { alertsByKey }: Situation,
): Alert | undefined {
  return alertsByKey.get(keyOf(subject));
}

function isAlertOpen(subject: Subject, situation: Situation): boolean {
  const alert = alertOf(subject, situation);
  return alert !== undefined && isOpen(alert);
}

function peerOf({ nodeId, name }: SeenNode): Peer {
  return { nodeId, nodeName: name };
}

function lastPerSubject<Item extends Subject>(
  items: readonly Item[],
): readonly Item[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
