// Evaluates the rules: applies what they observe to the alerts of this node.
import { isDeepStrictEqual } from "node:util";
import type { Change } from "../../state/quorum/change.ts";
import type { Instant } from "../../instant.ts";
import { current, isMember } from "../../state/quorum/current.ts";
import {
  type Alert,
  hasJustEnded,
  idleAlert,
  isOpen,
  keyOf,
  type Labels,
  nextPhase,
} from "./alert.ts";
import {
  type Departures,
  followDepartures,
  noDepartures,
} from "./departures.ts";
import {
  followAvailability,
  type Availability,
  unknownAvailability,
} from "./availability.ts";
import { anyMemberLacksQdevice } from "./qdevice.ts";
import { followRoutes, routeOf, type AlertRoutes } from "./routes.ts";
import {
  alertOf,
  type Observation,
  observe,
  revealsClone,
  type RuleInput,
} from "./rules.ts";
import { type AlertFacts, textOf } from "./text.ts";

export interface Evaluation {
  /** The alerts, the most urgent first. This stays the same array as long as nothing in it changes. */
  readonly alerts: readonly Alert[];
  /** Which kinds of receivers get each alert. This stays the same map as long as nothing in it changes. */
  readonly routes: AlertRoutes;
  /** Quorum losses that ended before any Alertmanager accepted an alert about them. */
  readonly missed: number;
  readonly departures: Departures;
  readonly availability: Availability;
}

interface EvaluationInput
  extends
    Omit<AlertFacts, "quorum" | "corosyncFailures">,
    Pick<RuleInput, "isStandIn"> {
  readonly changes: readonly Change[];
  readonly hasAlertmanagers: boolean;
}

interface EvaluationResult {
  readonly evaluation: Evaluation;
  /** The alerts that were open before this update, and are resolved now. */
  readonly resolved: readonly Alert[];
}

export const noAlerts: Evaluation = {
  alerts: [],
  routes: new Map(),
  missed: 0,
  departures: noDepartures,
  availability: unknownAvailability,
};

export function evaluate(
  before: Evaluation,
  update: EvaluationInput,
): EvaluationResult {
  const { changes, state, now } = update;
  const { departures, vanished } = followDepartures(
    before.departures,
    changes,
    state,
  );
  const quorum = current(state, now);
  const availability = followAvailability(
    before.availability,
    state,
    quorum,
    now,
  );
  // On a cloned host, drop the original's alerts and keep only those about this corosync process. cmap can reveal the
  // clone before votequorum is connected.
  const known = changes.some(revealsClone)
    ? before.alerts.filter(
        ({ life }) => life !== undefined && life === state.life,
      )
    : before.alerts;
  const input = {
    quorum,
    availability,
    corosyncFailures: availability.failures.inARow,
    vanished,
    stoppedIds: departures.stoppedIds,
    alerts: known,
    alertsByKey: new Map(known.map((alert) => [keyOf(alert), alert])),
    ...update,
  };
  if (isAtRest(input)) {
    const evaluation = { ...before, departures, availability };
    return { evaluation, resolved: [] };
  }
  const observed = observe(input).map((observation) =>
    updateAlert(observation, input),
  );
  const alerts = isDeepStrictEqual(observed, before.alerts)
    ? before.alerts
    : observed;
  const routes = followRoutes(before.routes, alerts, input);
  const resolved = alerts.filter((alert) => {
    const previous = alertOf(alert, input);
    return previous !== undefined && isOpen(previous) && !isOpen(alert);
  });
  const missed =
    before.missed +
    resolved.filter((alert) => isMissed(alert, routes, update)).length;
  return {
    evaluation: { alerts, routes, missed, departures, availability },
    resolved,
  };
}

/**
 * Whether the cluster is healthy and all alerts have long been resolved, as at nearly every poll. Skipping the rules then
 * saves most of an idle exporter's work.
 */
function isAtRest(input: RuleInput): boolean {
  const { changes, vanished, availability, state, quorum, alerts, now } = input;
  const isLongResolved = (alert: Alert) =>
    alert.phase.kind === "resolved" &&
    alert.condition === "gone" &&
    alert.text !== undefined &&
    !hasJustEnded(alert, now);
  return (
    changes.length === 0 &&
    vanished.length === 0 &&
    availability.condition === "gone" &&
    quorum?.nodes.every(isMember) === true &&
    !anyMemberLacksQdevice(state) &&
    alerts.length > 0 &&
    alerts.every(isLongResolved)
  );
}

function updateAlert(observation: Observation, input: RuleInput): Alert {
  const { beganAt, forMs = 0 } = observation;
  const { availability, now } = input;
  const condition =
    observation.condition === "gone"
      ? availability.condition
      : observation.condition;
  const known = alertOf(observation, input) ?? idleAlert(observation, now);
  const alert = beganAt
    ? beginIncident(known, beganAt, observation, input)
    : known;
  if (areVotesOld(input) && beganAt === undefined)
    return { ...alert, condition };

  const phase = nextPhase(alert, condition, forMs, now);
  // Do not update the text of a resolved alert: it may not have been delivered yet, and has to describe the time at which
  // the alert ended.
  const isFinal = alert.phase.kind === "resolved" && alert.text !== undefined;
  if (isFinal) return { ...alert, phase, condition };
  const isQuiet =
    phase === known.phase && !isOpen(known) && phase.kind !== "resolved";
  if (isQuiet) return known;
  const next: Alert = {
    ...alert,
    peers: isOpen(known) ? known.peers : observation.peers,
    returnedIds: observation.returnedIds,
    stoppedIds: observation.stoppedIds,
    phase,
    condition,
  };
  return { ...next, text: textOf(next, input) };
}

/**
 * During a sync, corosync reports the new members with the old votes. Alerts therefore keep their phase until the sync
 * ends or is stuck.
 */
function areVotesOld({ state, quorum }: RuleInput): boolean {
  return (
    state.sync !== "none" &&
    quorum !== undefined &&
    quorum.blockedSince === undefined
  );
}

/** Opens a new incident, or continues the open one. */
function beginIncident(
  known: Alert,
  beganAt: Instant,
  { forMs, details, isEvent }: Observation,
  { state, now, availability }: RuleInput,
): Alert {
  const isSameIncident = isOpen(known) && isEvent !== true;
  const earlier = hasJustEnded(known, now) ? (known.incidentsInARow ?? 0) : 0;
  const incidentsInARow = Math.max(earlier + 1, availability.failures.inARow);
  const opened = { ...idleAlert(known, now), incidentsInARow };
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
  };
}

function isMissed(
  alert: Alert,
  routes: AlertRoutes,
  { hasAlertmanagers }: EvaluationInput,
): boolean {
  const { toAlertmanagers, coveredBy } = routeOf(alert, routes);
  const isReported =
    !toAlertmanagers ||
    alert.acceptedLabels !== undefined ||
    (hasAlertmanagers && coveredBy === "reset");
  return alert.name === "CorosyncQuorumLost" && !isReported;
}

/** Records that an Alertmanager has accepted an alert. Returns `evaluation` if that is known already. */
export function markAccepted(
  evaluation: Evaluation,
  key: string,
  acceptedLabels: Labels,
): Evaluation {
  const accepted = evaluation.alerts.find((alert) => keyOf(alert) === key);
  if (accepted === undefined || accepted.acceptedLabels !== undefined)
    return evaluation;
  const alerts = evaluation.alerts.map((alert) =>
    alert === accepted ? { ...alert, acceptedLabels } : alert,
  );
  return { ...evaluation, alerts };
}
