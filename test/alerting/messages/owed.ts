// The rows of the table in docs/alerting/alerts.md: wherever one occurs in a history, its message has to be there. The urgent
// ones are a matter of the rules that all receivers share.
import { isClearedElsewhere, isRepeatedSlowly, isWaitingForReceiver } from "../../robustness/histories/exceptions.ts";
import {
  canTell,
  during,
  factsOf,
  incidentStartMs,
  isHealthy,
  lastRemoval,
  lossesOf,
  modelOf,
  OVER_MS,
  nodeIdsOf,
  type Period,
  periods,
} from "../../robustness/histories/periods.ts";
import type { Moment, Told } from "../../robustness/histories/recording.ts";
import { areSplit } from "./failures.ts";
import { countIn, historyOf, isAllClear, nodesIn, QUIET, URGENT } from "./reading.ts";
import type { Played } from "./simulation.ts";

export const QDEVICE = "CorosyncQdeviceNotVoting";
export const SPLIT_BRAIN = "CorosyncSplitBrain";
export const lossOf = (nodeId: number) => `node${nodeId} CorosyncQuorumLost`;
export const absenceOf = (nodeId: number) => `node${nodeId} CorosyncNodeLost`;

/** Returns the times at which a message about this node is missing. */
type Row = (played: Played, phone: Told, nodeId: number) => readonly number[];

const MINUTE = 60_000;
/** For the last of nine nodes to wait for its turn, and to ask the others. */
const TURN_MS = 15_000;
/** Ten minutes, and the time until the next poll of the simulation. */
const ABSENT_MS = 13 * MINUTE;

const rows: Readonly<Record<string, Row>> = {
  "a node vanishes": (played, phone, nodeId) =>
    unreported(played, phone, vanishings(played, phone, nodeId), TURN_MS, [absenceOf(nodeId), lossOf(nodeId)]),
  "a node that vanished stays away": lastingVanishings,
  "a node is away for 10 minutes": (played, phone, nodeId) =>
    unreported(played, phone, absences(played, phone, nodeId), ABSENT_MS, [absenceOf(nodeId), lossOf(nodeId)]),
  "the quorum device is away for 10 minutes": deadQdevice,
  "two partitions have quorum": untoldSplitBrains,
  "the all-clear names and counts the losses": uncountedLosses,
  "the all-clear says that the node was reset": untoldResets,
  "a page says that the node was stopped": untoldStops,
  "a member's exporter is dead": deadExporter,
};

export function missingMessages(played: Played, phone: Told): readonly string[] {
  return Object.entries(rows).flatMap(([name, row]) =>
    nodeIdsOf(played.recording).flatMap((nodeId) =>
      row(played, phone, nodeId)
        .slice(0, 1)
        .map((ms) => `a message is owed: "${name}" for node${nodeId} at ${ms / 1_000} s`),
    ),
  );
}

interface Sighting extends Period {
  readonly witness: number;
}

/** When a node on which the cluster works sees this, and can tell the phone. */
function sightings(
  { recording }: Played,
  phone: Told,
  witness: number,
  sees: (moment: Moment) => boolean,
): readonly Sighting[] {
  return periods(recording, (moment) => {
    const node = factsOf(moment, witness);
    return node.corosync === "works" && canTell(moment, node, phone) && sees(moment);
  }).map((period) => ({ ...period, witness }));
}

function absences(played: Played, phone: Told, nodeId: number): readonly Sighting[] {
  return nodeIdsOf(played.recording).flatMap((witness) =>
    sightings(
      played,
      phone,
      witness,
      (moment) => !factsOf(moment, witness).members.includes(nodeId) && !factsOf(moment, nodeId).isRemoved,
    ),
  );
}

/** The absences that the witness has seen begin with the loss of the token. */
function vanishings(played: Played, phone: Told, nodeId: number): readonly Sighting[] {
  const { recording } = played;
  return absences(played, phone, nodeId).filter(({ witness, fromMs }) => {
    const before = during(recording, fromMs - TURN_MS, fromMs - 1).map((moment) => factsOf(moment, witness));
    return (
      before.at(-1)?.corosync === "token lost" &&
      before.every(
        ({ members, exporter, corosync }) => members.includes(nodeId) && exporter !== undefined && corosync !== "stuck",
      )
    );
  });
}

function lastingVanishings(played: Played, phone: Told, nodeId: number): readonly number[] {
  const withinMs = 3 * MINUTE;
  const isExcused = ({ witness, fromMs }: Sighting) =>
    played.route !== "management network" &&
    isClearedElsewhere(played.recording, phone, { witness, nodeId }, fromMs + withinMs);
  const seen = vanishings(played, phone, nodeId).filter((sighting) => !isExcused(sighting));
  return unreported(played, phone, seen, withinMs, [absenceOf(nodeId)]);
}

/** @param ids any of these words has to be open once a sighting has lasted `withinMs` */
function unreported(
  { recording }: Played,
  phone: Told,
  seen: readonly Sighting[],
  withinMs: number,
  ids: readonly string[],
): readonly number[] {
  const isTold = (id: string, ms: number) =>
    phone.words.findLast((word) => word.id === id && word.ms <= ms)?.isOpen === true ||
    isRepeatedSlowly(phone, (word) => word.id === id && word.isOpen && word.ms >= incidentStartMs(recording, ms), ms);
  return seen
    .filter(({ fromMs, untilMs }) => fromMs + withinMs < untilMs)
    .filter(({ fromMs, witness }) => !isWaitingForReceiver(recording, phone, witness, fromMs + withinMs - TURN_MS))
    .map(({ fromMs }) => fromMs + withinMs)
    .filter((ms) => !ids.some((id) => isTold(id, ms)));
}

function deadQdevice(played: Played, phone: Told, witness: number): readonly number[] {
  const hasDevice = played.recording.moments.some((moment) => modelOf(moment, witness).hasQdeviceVote);
  const seen = sightings(played, phone, witness, ({ isQnetdDown }) => hasDevice && isQnetdDown);
  return unreported(played, phone, seen, ABSENT_MS, [QDEVICE]);
}

function untoldSplitBrains(played: Played, phone: Told, witness: number): readonly number[] {
  if (played.route !== "management network") return [];
  const seen = nodeIdsOf(played.recording).flatMap((other) =>
    sightings(played, phone, witness, (moment) => {
      const { exporter, isUnplugged } = factsOf(moment, other);
      return areSplit(moment, witness, other) && exporter !== undefined && !isUnplugged;
    }),
  );
  return unreported(played, phone, seen, 2 * MINUTE, [SPLIT_BRAIN]);
}

/** From a first fault until all has been well for long enough. */
function incidents({ recording }: Played): readonly Period[] {
  return periods(recording, (moment) => !isHealthy(moment), OVER_MS)
    .map(({ fromMs, untilMs }) => ({ fromMs, untilMs: untilMs + OVER_MS }))
    .filter(({ untilMs }) => untilMs <= recording.endMs);
}

/** The part of an incident after the node was added again. No all-clear has to tell what came before. */
function sinceRemoval({ recording }: Played, nodeId: number, { fromMs, untilMs }: Period): Period {
  return { fromMs: Math.max(fromMs, lastRemoval(recording, nodeId, untilMs)?.untilMs ?? 0), untilMs };
}

/** What the all-clears in this time say about a node, including those that the phone has left unanswered. */
function storyOf({ messages, lost }: Played, nodeId: number, { fromMs, untilMs }: Period): readonly string[] {
  return [...messages, ...lost]
    .filter((each) => isAllClear(each) && each.ms >= fromMs && each.ms <= untilMs)
    .flatMap(historyOf)
    .filter((sentence) => nodesIn(sentence).includes(nodeId));
}

/** Whether its exporter runs whenever its host does, and keeps what it has seen. */
function isReliable({ recording }: Played, nodeId: number, { fromMs, untilMs }: Period): boolean {
  return during(recording, fromMs, untilMs).every((moment) => {
    const { exporter, hasReceivers, isDiskFull, isClockWrong } = factsOf(moment, nodeId);
    const isRunning = exporter !== undefined || modelOf(moment, nodeId).host !== "on";
    return isRunning && hasReceivers && !isDiskFull && !isClockWrong;
  });
}

/** This also covers a phone that was unreachable throughout. */
function uncountedLosses(played: Played, _: Told, nodeId: number): readonly number[] {
  return incidents(played)
    .filter((incident) => {
      const { fromMs } = sinceRemoval(played, nodeId, incident);
      const losses = lossesOf(played.recording, nodeId).filter(
        ({ lostMs }) => lostMs >= fromMs && lostMs < incident.untilMs,
      );
      const told = storyOf(played, nodeId, incident)
        .map(countIn)
        .reduce((a, b) => a + b, 0);
      return told < losses.length && isReliable(played, nodeId, incident);
    })
    .map(({ untilMs }) => untilMs);
}

function untoldResets(played: Played, _: Told, nodeId: number): readonly number[] {
  return incidents(played)
    .filter((incident) => {
      const { fromMs, untilMs } = sinceRemoval(played, nodeId, incident);
      const hosts = during(played.recording, fromMs - 1, untilMs)
        .filter((moment) => !factsOf(moment, nodeId).isRemoved)
        .map((moment) => modelOf(moment, nodeId).host);
      const wasReset = hosts.some((host, index) => host === "reset" && hosts[index - 1] === "on");
      return (
        wasReset &&
        isReliable(played, nodeId, incident) &&
        !storyOf(played, nodeId, incident).some((each) => each.includes(" reset"))
      );
    })
    .map(({ untilMs }) => untilMs);
}

/** If nothing but clean stops has happened, which the sender has watched, no node is called unreachable. */
function untoldStops({ recording, messages }: Played, _: Told, nodeId: number): readonly number[] {
  return messages
    .filter(
      ({ priority, body }) =>
        priority === URGENT && nodesIn(/cannot reach .*?, has/.exec(body)?.[0] ?? "").includes(nodeId),
    )
    .filter(({ ms, sender }) =>
      during(recording, incidentStartMs(recording, ms) - 1, ms).every((moment) => {
        const { exporter, corosync, hasReceivers } = factsOf(moment, sender);
        const isPlanned = !moment.hasFailure && !factsOf(moment, nodeId).isRemoved;
        return isPlanned && exporter !== undefined && hasReceivers && corosync !== "stopped";
      }),
    )
    .map(({ ms }) => ms);
}

/** Only an exporter that the others have reached before is missed. */
function deadExporter({ recording, route, messages, lost }: Played, _: Told, nodeId: number): readonly number[] {
  const isOnlyFault = (moment: Moment) =>
    factsOf(moment, nodeId).exporter === undefined &&
    !factsOf(moment, nodeId).isRemoved &&
    isHealthy({ ...moment, nodes: moment.nodes.with(nodeId - 1, { ...factsOf(moment, nodeId), exporter: 0 }) });
  const isToldBy = (dueMs: number) =>
    [...messages, ...lost].some(
      ({ ms, priority, body }) =>
        priority === QUIET &&
        ms <= dueMs &&
        ms > dueMs - 25 * 60 * MINUTE &&
        body.includes(`node${nodeId} is a member, but its exporter`),
    );
  return periods(recording, isOnlyFault)
    .filter(
      ({ fromMs, untilMs }) =>
        route !== "nowhere" &&
        untilMs - fromMs > 30 * MINUTE &&
        fromMs > OVER_MS &&
        during(recording, fromMs - OVER_MS, fromMs - 1).every(isHealthy),
    )
    .map(({ fromMs }) => fromMs + 30 * MINUTE)
    .filter((dueMs) => !isToldBy(dueMs));
}
