// Decides to which kinds of receivers this node sends each alert. Whoever was told that an alert fires has to be told
// that it is resolved, so receivers are added during an incident, but never removed.
import { hasFlag } from "../../state/quorum/flags.ts";
import { type Alert, isOpen, alertKey } from "./alert.ts";
import { haveReportersVanished, isWebhookReporter } from "./reporters.ts";
import { findPreviousAlert, isHostReset, type RuleInput } from "./rules.ts";
import { isCriticalAlert } from "./labels.ts";

export interface AlertRoute {
  /**
   * Whether this node sends the alert to Alertmanager. It does not if Prometheus' rules already report the incident.
   */
  readonly toAlertmanagers: boolean;
  /** Whether this node is one of those that report the incident to webhooks. */
  readonly toWebhooks: boolean;
  /**
   * Set on CorosyncQuorumLost if webhooks also learn of the incident in another way: from this node's CorosyncNodeReset
   * ("reset"), or from other nodes ("peers"). If CorosyncQuorumLost then resolves before it could be sent, this node
   * sends no belated "resolved" for it.
   */
  readonly coveredBy?: "reset" | "peers" | undefined;
}

/** The route of each alert, by its key from `alertKey`. */
export type AlertRoutes = ReadonlyMap<string, AlertRoute>;

const noRoute: AlertRoute = { toAlertmanagers: false, toWebhooks: false };

export function routeOfAlert(alert: Alert, routes: AlertRoutes): AlertRoute {
  return routes.get(alertKey(alert)) ?? noRoute;
}

/** Returns `before` if nothing changes. `input` must be the one from which `alerts` were evaluated. */
export function updateAlertRoutes(before: AlertRoutes, alerts: readonly Alert[], input: RuleInput): AlertRoutes {
  const routes = alerts.map(
    (alert) => [alertKey(alert), addReceiversToRoute(routeOfAlert(alert, before), alert, input)] as const,
  );
  const isSame = routes.length === before.size && routes.every(([key, route]) => route === before.get(key));
  return isSame ? before : new Map(routes);
}

function addReceiversToRoute(before: AlertRoute, alert: Alert, input: RuleInput): AlertRoute {
  const previous = findPreviousAlert(alert, input);
  const wasOpen = previous !== undefined && isOpen(previous);
  const hasBegun = isOpen(alert) && (!wasOpen || alert.beganAt.monotonicMs !== previous.beganAt.monotonicMs);
  const kept = hasBegun && !wasOpen ? noRoute : before;
  const isInIncident = wasOpen || isOpen(alert);
  const toAlertmanagers = kept.toAlertmanagers || isForAlertmanagers(alert, isInIncident, hasBegun, input);
  const toWebhooks = kept.toWebhooks || reportsToWebhooks(alert, hasBegun, input);
  const earlierCover = hasBegun ? undefined : kept.coveredBy;
  const coveredBy = isInIncident ? (alsoReportedBy(alert, input) ?? earlierCover) : undefined;
  const isSame =
    toAlertmanagers === before.toAlertmanagers && toWebhooks === before.toWebhooks && coveredBy === before.coveredBy;
  return isSame ? before : { toAlertmanagers, toWebhooks, coveredBy };
}

function isForAlertmanagers(alert: Alert, isInIncident: boolean, hasBegun: boolean, input: RuleInput): boolean {
  const { changes, quorum } = input;
  switch (alert.name) {
    case "CorosyncQuorumLost":
      // An open alert goes to Alertmanager if quorum was really lost, membership is stuck, or corosync has failed. A
      // node that has merely had no quorum since its start leaves the report to Prometheus' rule.
      //
      // An alert that is not open is always routed to Alertmanager, so that "resolved" can be sent in case an earlier
      // exporter process left the alert firing there.
      return (
        !isInIncident ||
        changes.some(({ kind }) => kind === "quorum-lost") ||
        findPreviousAlert(alert, input)?.phase.kind === "pending" ||
        isStuckOrFailed(input)
      );
    case "CorosyncMembershipStuck":
    case "CorosyncNodeReset":
      return true;
    case "CorosyncPeerVanished":
      // With two_node, both sides of a split keep quorum, so neither sends CorosyncQuorumLost. Without this alert,
      // Alertmanager would hear nothing until Prometheus' rule fires a minute later. An alert that was already open
      // is about no such split: pcs sets two_node when it removes the dead node of three.
      return (hasBegun || !isInIncident) && quorum !== undefined && hasFlag(quorum.flags, "two_node");
    case "CorosyncNodeLost":
    case "CorosyncQdeviceNotVoting":
      return false;
  }
}

/** Whether membership is stuck, or corosync has crashed or hangs. */
function isStuckOrFailed({ quorum, availability }: RuleInput): boolean {
  if (quorum !== undefined) return quorum.blockedSince !== undefined;
  return availability.failures.present?.isCounted === true;
}

function reportsToWebhooks({ name, phase }: Alert, hasBegun: boolean, { state }: RuleInput): boolean {
  // Each node reports its own reset, because no other node knows of it.
  if (name === "CorosyncNodeReset") return hasBegun;
  // While a critical alert fires, check at every update whether this node has become a reporter. For example, if node3
  // and node4 rejoin the cluster while node5 stays cut off, they send "resolved" for their own alerts. node5 then has
  // to send its alert, or the outage would seem to be over.
  if (isCriticalAlert(name) && phase.kind === "firing") return isWebhookReporter(state);
  return hasBegun && isWebhookReporter(state);
}

function alsoReportedBy({ name }: Alert, { changes, state, quorum, vanished }: RuleInput): AlertRoute["coveredBy"] {
  if (name !== "CorosyncQuorumLost") return undefined;
  if (changes.some(isHostReset)) return "reset";
  // If both reporters of the previous membership are on the other side of the split, they report the incident to
  // webhooks. This matters when a switch fails: every node is then alone and becomes a reporter, and each would send
  // its own belated message once the network is back.
  const isCutOff = quorum?.quorate === false && haveReportersVanished(state, vanished);
  return isCutOff ? "peers" : undefined;
}
