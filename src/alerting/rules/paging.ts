// All alerts of a node: applies what the rules observe to them.
import { isDeepStrictEqual } from "node:util";
import type { Change } from "../../state/quorum/change.ts";
import type { Instant } from "../../instant.ts";
import { current } from "../../state/quorum/current.ts";
import {
  type Alert,
  hasJustEnded,
  idleAlert,
  isOpen,
  isWorthTelling,
  keyOf,
  type Labels,
  nextPhase,
} from "./alert.ts";
import {
  type Departures,
  followDepartures,
  noDepartures,
} from "./departures.ts";
import { followOutage, type Outage, unknownOutage } from "./outage.ts";
import { isReporter } from "./reporters.ts";
import { alertOf, type Observation, observe, type Situation } from "./rules.ts";
import { type Facts, isPage, textOf } from "./text.ts";

export interface Paging {
  /** The most urgent first. The same array as long as nothing in it changes. */
  readonly alerts: readonly Alert[];
  /** Quorum losses that ended before any Alertmanager accepted an alert about them. */
  readonly missed: number;
  readonly departures: Departures;
  readonly outage: Outage;
}

export interface Update extends Omit<Facts, "quorum"> {
  readonly changes: readonly Change[];
  readonly hasAlertmanagers: boolean;
}

export interface Updated {
  readonly paging: Paging;
  /** The alerts that were open before this update, and are resolved now. */
  readonly resolved: readonly Alert[];
}

export const noAlerts: Paging = {
  alerts: [],
  missed: 0,
  departures: noDepartures,
  outage: unknownOutage,
};

export function updatePaging(before: Paging, update: Update): Updated {
  const { changes, state, now } = update;
  const { departures, vanished } = followDepartures(
    before.departures,
    changes,
    state,
  );
  const quorum = current(state, now);
  const outage = followOutage(before.outage, state, quorum, now);
  const situation = {
    quorum,
    outage,
    vanished,
    alerts: before.alerts,
    alertsByKey: new Map(before.alerts.map((alert) => [keyOf(alert), alert])),
    ...update,
  };
  const alerts = observe(situation).map((observation) =>
    updateAlert(observation, situation),
  );
  if (isDeepStrictEqual(alerts, before.alerts)) {
    return { paging: { ...before, departures, outage }, resolved: [] };
  }
  const openKeys = before.alerts.filter(isOpen).map(keyOf);
  const resolved = alerts.filter(
    (alert) => !isOpen(alert) && openKeys.includes(keyOf(alert)),
  );
  const missed = resolved.filter((alert) => isMissed(alert, update)).length;
  return {
    paging: { alerts, missed: before.missed + missed, departures, outage },
    resolved,
  };
}

function updateAlert(observation: Observation, situation: Situation): Alert {
  const { beganAt, forMs = 0 } = observation;
  const { outage, now } = situation;
  const condition =
    observation.condition === "gone" ? outage.condition : observation.condition;
  const known = alertOf(observation, situation) ?? idleAlert(observation, now);
  const alert = beganAt ? begin(known, beganAt, observation, situation) : known;
  const coveredBy = isOpen(alert)
    ? (observation.coveredBy ?? alert.coveredBy)
    : undefined;
  if (areVotesOld(situation) && beganAt === undefined)
    return { ...alert, condition, coveredBy };

  const phase = nextPhase(alert, condition, forMs, now);
  // Whoever was told that it fires has to be told that it is resolved.
  const isForAlertmanagers =
    alert.isForAlertmanagers || observation.isForAlertmanagers;
  const isFinal = alert.phase.kind === "resolved" && alert.text !== undefined;
  if (isFinal) return { ...alert, phase, condition, isForAlertmanagers };
  const isQuiet =
    phase === known.phase && !isOpen(known) && phase.kind !== "resolved";
  if (isQuiet) return known;
  const hasFired =
    isOpen({ phase }) && (beganAt !== undefined || !isOpen(alert));
  // A page ends when its sender works again, so those who stay behind have to take over.
  const needsReporter =
    hasFired || (isPage(alert.name) && isWorthTelling(phase, now));
  const isElected =
    needsReporter &&
    (observation.isOwnEvent === true || isReporter(situation.state));
  const next: Alert = {
    ...alert,
    peers: isOpen(known) ? known.peers : observation.peers,
    returnedIds: observation.returnedIds,
    phase,
    condition,
    coveredBy,
    isForAlertmanagers,
    isForWebhooks: alert.isForWebhooks || isElected,
  };
  return { ...next, text: textOf(next, situation) };
}

/** During a sync the members are new, but the votes are not. One that is stuck may never bring them. */
function areVotesOld({ state, quorum }: Situation): boolean {
  return (
    state.sync !== "none" &&
    quorum !== undefined &&
    quorum.blockedSince === undefined
  );
}

/** Opens a new incident, or continues the open one. */
function begin(
  known: Alert,
  beganAt: Instant,
  { forMs, details, isOwnEvent }: Observation,
  { state, now }: Situation,
): Alert {
  const isSameIncident = isOpen(known) && isOwnEvent !== true;
  const earlier = hasJustEnded(known, now) ? (known.incidentsInARow ?? 0) : 0;
  const opened = { ...idleAlert(known, now), incidentsInARow: earlier + 1 };
  return {
    ...(isOpen(known) ? known : opened),
    phase: {
      kind: forMs === undefined ? "unconfirmed" : "pending",
      since: now,
    },
    openedAtMs: isSameIncident ? known.openedAtMs : beganAt.realtimeMs,
    beganAt,
    life: state.life,
    details,
    coveredBy: undefined,
  };
}

function isMissed(alert: Alert, { hasAlertmanagers }: Update): boolean {
  const isReported =
    !alert.isForAlertmanagers ||
    alert.acceptedLabels !== undefined ||
    (hasAlertmanagers && alert.coveredBy === "reset");
  return alert.name === "CorosyncQuorumLost" && !isReported;
}

/** Records that an Alertmanager has accepted an alert. Returns `paging` if that is known already. */
export function markAccepted(
  paging: Paging,
  key: string,
  acceptedLabels: Labels,
): Paging {
  const accepted = paging.alerts.find((alert) => keyOf(alert) === key);
  if (accepted === undefined || accepted.acceptedLabels !== undefined)
    return paging;
  const alerts = paging.alerts.map((alert) =>
    alert === accepted ? { ...alert, acceptedLabels } : alert,
  );
  return { ...paging, alerts };
}
