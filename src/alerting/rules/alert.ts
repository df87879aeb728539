// An alert and its phases:
//
//   idle ──► (pending) ──► firing ◄──► recovering ──► resolved
//                             ▲            ▲
//                             └ unconfirmed┘
import type { Instant } from "../../instant.ts";
import { FLAP_WINDOW_MS, isFlapping } from "./flapping.ts";

/**
 * How long the condition must be gone before an alert resolves. If the condition returns within this time, the alert
 * stays open and the same incident continues. Alertmanager is certain to page again only if the condition was gone for
 * this time plus twice Alertmanager's `group_interval`.
 */
export const RESOLVE_AFTER_MS = 30_000;

export const alertNames = [
  "CorosyncQuorumLost",
  "CorosyncMembershipStuck",
  "CorosyncNodeReset",
  "CorosyncPeerVanished",
  "CorosyncNodeLost",
  "CorosyncQdeviceNotVoting",
] as const;

export type AlertName = (typeof alertNames)[number];
export type Labels = Readonly<Record<string, string>>;

interface Annotations {
  readonly summary: string;
  readonly description: string;
  readonly runbook_url?: string | undefined;
  /** The same runbook, served by the node. */
  readonly local_runbook_url?: string | undefined;
}

/** An alert as it is sent to a receiver. */
export interface Notification {
  readonly labels: Labels;
  readonly annotations: Annotations;
  readonly startsAtMs: number;
  /** When the alert resolved, or undefined while the alert is open. */
  readonly endsAtMs: number | undefined;
}

export interface PeerNode {
  readonly nodeId: number;
  readonly nodeName: string;
}

/** Identifies an alert: a node has at most one alert with the same name and peers. */
export interface AlertSubject {
  readonly name: AlertName;
  /** The nodes that the alert is about, sorted by ID. Empty if it is about this node. */
  readonly peers: readonly PeerNode[];
}

type AlertPhase =
  /**
   * The alert is not known to be open. It may still be firing at a receiver, because a previous exporter process may
   * have been killed after sending the alert and before saving it to the journal.
   */
  | { readonly kind: "idle" }
  /** The condition holds, but not yet for long enough. */
  | { readonly kind: "pending"; readonly since: Instant }
  | { readonly kind: "firing" }
  /**
   * It is not known whether the condition still holds, as after a restart of corosync or the exporter. The node may
   * have recovered, so the alert stays open at the receivers that already got it, but is not sent to any other
   * receiver.
   */
  | { readonly kind: "unconfirmed" }
  /** The condition is gone, but not yet for long enough. */
  | { readonly kind: "recovering"; readonly since: Instant }
  | { readonly kind: "resolved"; readonly endsAtMs: number };

export interface Alert extends AlertSubject {
  readonly phase: AlertPhase;
  /**
   * The condition as last observed. If the alert has resolved, but a receiver has not been told yet, the "resolved"
   * notification is sent only while the condition is `gone`.
   */
  readonly condition?: AlertCondition;
  /** How often the alert has opened in quick succession, including the latest incident. The count detects flapping. */
  readonly incidentsInARow?: number | undefined;
  /**
   * The labels and annotations. They are undefined if there is nothing to send, and also while the name of the cluster
   * is unknown.
   */
  readonly text?: Pick<Notification, "labels" | "annotations"> | undefined;
  /**
   * When the condition first began in this incident, on the wall clock. If the alert goes straight from "idle" to
   * "resolved", no end was observed, so this time also becomes `endsAtMs`.
   */
  readonly openedAtMs: number;
  /**
   * When the condition last began. Alertmanager gets this time as `startsAt`. If `startsAt` is more than `group_wait`
   * ago, Alertmanager notifies without waiting.
   */
  readonly beganAt: Instant;
  /** Identifies the corosync process that was running when the condition began. */
  readonly life?: string | undefined;
  /** The part of the description that is written when the incident begins, and is not updated afterwards. */
  readonly details?: string | undefined;
  /** Those of `peers` that have come back while others are still away, or were removed from the node list. */
  readonly returnedIds?: readonly number[] | undefined;
  /** Those of `peers` that have come back, and were then stopped cleanly. */
  readonly stoppedIds?: readonly number[] | undefined;
  /**
   * The labels with which an Alertmanager accepted the alert. Alertmanager identifies an alert by its labels, so
   * "resolved" is sent with the same ones, even if the cluster or the node has been renamed since.
   */
  readonly acceptedLabels?: Labels | undefined;
}

export type AlertCondition =
  | "present"
  /** What raised the alert is gone, but the node is not healthy either. */
  | "unclear"
  | "gone"
  /** corosync does not answer. */
  | "unknown";

/** Identifies an alert, such as "CorosyncQuorumLost" or "CorosyncPeerVanished/4/5". */
export function alertKey({ name, peers }: AlertSubject): string {
  return peers.reduce<string>((key, { nodeId }) => `${key}/${nodeId}`, name);
}

/** The nodes of the alert that have not come back yet. */
export function peersStillAway({ peers, returnedIds = [] }: Alert): readonly PeerNode[] {
  return peers.filter(({ nodeId }) => !returnedIds.includes(nodeId));
}

export function idleAlert({ name, peers }: AlertSubject, now: Instant): Alert {
  // An earlier exporter process may have left this alert firing in Alertmanager, so an idle alert is resolved there too,
  // with `openedAtMs` as its end. Alertmanager resolves an alert only once that end has passed on its own clock, which
  // may be a bit behind. So the alert is dated 30 s back.
  const beganAt = { realtimeMs: now.realtimeMs - RESOLVE_AFTER_MS, monotonicMs: now.monotonicMs - RESOLVE_AFTER_MS };
  return { name, peers, phase: { kind: "idle" }, openedAtMs: beganAt.realtimeMs, beganAt };
}

/** Whether the alert has fired and not resolved. */
export function isOpen({ phase }: Pick<Alert, "phase">): boolean {
  switch (phase.kind) {
    case "firing":
    case "unconfirmed":
    case "recovering":
      return true;
    case "idle":
    case "pending":
    case "resolved":
      return false;
  }
}

/** Whether the alert resolved so recently that firing again would count towards flapping. */
export function hasResolvedRecently({ phase }: Alert, now: Instant): boolean {
  return phase.kind === "resolved" && now.realtimeMs - phase.endsAtMs < FLAP_WINDOW_MS;
}

/**
 * Returns the phase of the alert after `condition` was observed. A pending alert fires once its condition has held for
 * `forMs`, as with `for` in a Prometheus rule.
 */
export function nextPhase(
  { phase, openedAtMs, incidentsInARow = 1 }: Alert,
  condition: AlertCondition,
  forMs: number,
  now: Instant,
): AlertPhase {
  if (condition === "unknown") return phase;
  // A flapping alert resolves only after a whole flap window without a failure.
  const resolveAfterMs = isFlapping(incidentsInARow) ? FLAP_WINDOW_MS : RESOLVE_AFTER_MS;
  switch (phase.kind) {
    case "idle":
      return condition === "gone" ? resolvedPhase(openedAtMs, now) : phase;
    case "pending":
      if (condition !== "present") return { kind: "idle" };
      return hasLasted(phase, forMs, now) ? { kind: "firing" } : phase;
    case "firing":
    case "unconfirmed":
    case "recovering":
      return nextOpenPhase(phase, condition, resolveAfterMs, now);
    case "resolved":
      return phase.endsAtMs > now.realtimeMs ? resolvedPhase(phase.endsAtMs, now) : phase;
  }
}

function nextOpenPhase(
  phase: AlertPhase,
  condition: Exclude<AlertCondition, "unknown">,
  resolveAfterMs: number,
  now: Instant,
): AlertPhase {
  switch (condition) {
    case "present":
      return { kind: "firing" };
    case "unclear":
      return { kind: "unconfirmed" };
    case "gone":
      if (phase.kind !== "recovering") return { kind: "recovering", since: now };
      return hasLasted(phase, resolveAfterMs, now) ? resolvedPhase(toCurrentRealtimeMs(phase.since, now), now) : phase;
  }
}

function resolvedPhase(ms: number, now: Instant): AlertPhase {
  return { kind: "resolved", endsAtMs: pastEndTimeMs(ms, now) };
}

/**
 * Moves an end time that is in the future, as after the clock was set back, into the past. Otherwise Alertmanager would
 * keep the alert firing until then.
 */
export function pastEndTimeMs(ms: number, { realtimeMs }: Instant): number {
  return ms > realtimeMs ? realtimeMs - RESOLVE_AFTER_MS : ms;
}

function toCurrentRealtimeMs({ monotonicMs }: Instant, now: Instant): number {
  return Math.round(now.realtimeMs - (now.monotonicMs - monotonicMs));
}

export function hasLasted({ since }: { readonly since: Instant }, ms: number, now: Instant): boolean {
  return now.monotonicMs - since.monotonicMs >= ms;
}
