// Takes the place of the rules on a node that is leaving its cluster, so that no new alert begins there.
import { type Alert, alertKey, isOpen, nextPhase, RESOLVE_AFTER_MS } from "./alert.ts";
import { type AlertEvaluation, areSameAlerts, emptyEvaluation, type EvaluationResult } from "./evaluation.ts";
import type { Leaving } from "./leaving.ts";
import { type AlertFacts, leavingAlertText } from "./text.ts";

export function evaluateLeavingAlerts(before: AlertEvaluation, leaving: Leaving, facts: AlertFacts): EvaluationResult {
  const { reason, isFinal } = leaving;
  const fresh = { ...emptyEvaluation, missed: before.missed };
  if (reason === "clone") {
    // The clone must neither send nor resolve the alerts of its original. Its own began under the present corosync
    // process, which `life` identifies. There are none if cmap has revealed the clone before votequorum was connected.
    const alerts = before.alerts.filter(({ life }) => life !== undefined && life === facts.state.life);
    return { evaluation: { ...fresh, alerts, routes: before.routes }, resolved: [] };
  }
  const asMember = { ...facts, state: { ...facts.state, config: leaving.config } };
  const updated = before.alerts.map((alert): Alert => {
    const next = isFinal ? endAlert(alert, facts) : holdAlert(alert, facts);
    // A "resolved" that is still to be delivered must describe the cluster as it was when the alert ended.
    return alert.phase.kind === "resolved" ? next : { ...next, text: leavingAlertText(next, reason, asMember) };
  });
  const alerts = areSameAlerts(updated, before.alerts) ? before.alerts : updated;
  if (!isFinal) {
    const availability = { ...before.availability, isWorking: false, condition: "unknown" } as const;
    return { evaluation: { ...before, alerts, availability }, resolved: [] };
  }
  const openKeys = before.alerts.filter(isOpen).map(alertKey);
  const resolved = alerts.filter((alert) => openKeys.includes(alertKey(alert)));
  // A webhook gets "resolved" only for what it was sent, and no belated report about the old cluster.
  const withoutWebhooks = new Map([...before.routes].map(([key, route]) => [key, { ...route, toWebhooks: false }]));
  const routes = resolved.length > 0 ? withoutWebhooks : before.routes;
  return { evaluation: { ...fresh, alerts, routes }, resolved };
}

/** An open alert stays open for the receivers that have it. */
function holdAlert(alert: Alert, { now }: AlertFacts): Alert {
  return { ...alert, phase: nextPhase(alert, "unclear", 0, now), condition: "unclear" };
}

function endAlert(alert: Alert, { now }: AlertFacts): Alert {
  // Alertmanager keeps an alert firing until its end has passed, so the end must allow for a clock that is a bit behind.
  const ended = { kind: "resolved", endsAtMs: now.realtimeMs - RESOLVE_AFTER_MS } as const;
  const phase = isOpen(alert) ? ended : nextPhase(alert, "gone", 0, now);
  return { ...alert, phase, condition: "gone", incidentsInARow: undefined };
}
