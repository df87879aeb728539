// A fault: something that happened to some nodes for one reason.
import type { Cause } from "../../api/incidents.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import type { Loss } from "../timeline/losses.ts";
import type {
  Degradation,
  Downtime,
  VotesChange,
} from "../timeline/observations.ts";
import {
  commonNodes,
  firstStart,
  lastEnd,
  maxOf,
  minOf,
  nodesOf,
  type Period,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { Separation, Timeline } from "../timeline/timeline.ts";
import {
  JITTER_MS,
  linkFailedAt,
  pauseExcessMs,
  pingTimeoutMs,
  type TotemTimers,
} from "../clocks/timers.ts";

/** It starts when it happened, which can be a minute before anybody noticed. */
export interface Fault extends Period {
  readonly cause: Cause;
  /** When it was first recorded: usually, when the other nodes dropped these. */
  readonly noticedMs: number;
  /** When it was last recorded to begin. */
  readonly lastNoticedMs: number;
  /** How often at least, if it began again soon after its end. */
  readonly times: number;
  /** For how long it must have blocked the cluster, by its timers. 0 if that is not known. */
  readonly blockedMs: number;
  /** If links failed: their numbers. */
  readonly links: readonly number[];
  /** What it explains. Each downtime belongs to exactly one fault. */
  readonly separations: readonly Separation[];
  readonly downtimes: readonly Downtime[];
  /** Those of the downtimes that are boots after the fault, while the node was still out. */
  readonly boots: readonly Downtime[];
  readonly doubt: Doubt | undefined;
  /** What the network was like in the minute before. */
  readonly degradations: readonly Degradation[];
  /** The decreases of expected votes that restored quorum while it lasted. */
  readonly forcedQuorum: readonly VotesChange[];
}

/** Why less can be said than the cause suggests. */
export type Doubt =
  /** Others dropped a node whose own journal shows nothing. */
  | "not-noticed"
  /** A node recorded a downtime, and others went on with it as a member. */
  | "not-missed"
  /** A node was paused for an unknown part of its absence. */
  | "stood-still"
  /** While the token was lost, a node failed for another reason, or one whose journal is missing may have left. */
  | "may-have-left"
  /** The clock of the node was wrong by an unknown amount. */
  | "undated"
  /** Nobody saw it begin. */
  | "found-late";

/** Whether a failure of the ring network can be behind a cause. */
export const canBeNetwork: Readonly<Record<Cause, boolean>> = {
  "shut-down": false,
  stopped: false,
  crashed: false,
  ended: false,
  hung: false,
  paused: false,
  reset: false,
  "power-failure": false,
  "seems-stopped": false,
  "seems-hung": true,
  vanished: true,
  removed: false,
  alone: true,
  isolated: true,
  split: true,
  apart: true,
  path: true,
  "packet-loss": true,
  interrupted: true,
  stalled: true,
  link: true,
  qdevice: false,
  expected: false,
  quorum: false,
};

export function createFault(cause: Cause, periods: readonly Period[]): Fault {
  const startMs = firstStart(periods);
  return {
    cause,
    nodes: commonNodes(periods),
    startMs,
    endMs: lastEnd(periods),
    noticedMs: startMs,
    lastNoticedMs: maxOf(periods, (period) => period.startMs),
    times: 1,
    blockedMs: 0,
    links: [],
    separations: [],
    downtimes: [],
    boots: [],
    doubt: undefined,
    degradations: [],
    forcedQuorum: [],
  };
}

/** A fault that may have been flapping. */
export function seriesFault(cause: Cause, series: readonly Loss[]): Fault {
  return {
    ...createFault(cause, series),
    lastNoticedMs: maxOf(series, ({ reports }) =>
      maxOf(reports, ({ atMs }) => atMs),
    ),
    times: maxOf(
      series,
      ({ reports }) => reports.filter(({ by }) => by === reports[0]?.by).length,
    ),
  };
}

export function separationFault(
  cause: Cause,
  separations: readonly Separation[],
): Fault {
  return { ...seriesFault(cause, separations), separations };
}

/** A fault that the others noticed only by their timeouts, dated back to when it happened. */
export function timeoutFault(
  cause: Cause,
  separations: readonly Separation[],
  timeline: Timeline,
): Fault {
  const fault = separationFault(cause, separations);
  const { noticedMs } = fault;
  const timers = timeline.timersAt(noticedMs);
  const { areKnown, detectionMs } = timers;
  const lastTokenMs =
    lastTokenBefore(separations, timeline) ??
    noticedMs - (areKnown ? detectionMs : 0);
  const linksDownMs = minOf(separations, ({ links }) =>
    links.kind === "down" ? links.downMs : Infinity,
  );
  const linksUpMs = minOf(separations, ({ links }) =>
    links.kind === "down" && areKnown ? links.lastUpMs : -Infinity,
  );
  // The token may have stopped for an earlier fault, while these links still worked.
  const failedMs =
    linksUpMs - pingTimeoutMs(timers) > lastTokenMs
      ? linkFailedAt(linksUpMs, timers)
      : lastTokenMs;
  return {
    ...fault,
    startMs: Math.min(failedMs, linksDownMs),
    blockedMs: noticedMs - lastTokenMs,
  };
}

/** When the token was last seen, if the nodes that dropped others had recorded its loss. */
export function lastTokenBefore(
  separations: readonly Separation[],
  { stalls }: Timeline,
): number | undefined {
  const atMs = firstStart(separations);
  const lost = stalls
    .during(atMs - JITTER_MS, atMs)
    .filter(
      ({ isTokenLost, nodes }) =>
        isTokenLost &&
        separations.some(({ reports }) =>
          reports.some(({ by }) => nodes.includes(by)),
        ),
    );
  return lost.length === 0 ? undefined : maxOf(lost, ({ startMs }) => startMs);
}

/** The time that agrees with the node's own record and is closest to the others' estimate, if they have one. */
export function dateDowntime(
  { kind, startMs }: Downtime,
  estimateMs: number | undefined,
  timers: TotemTimers,
): number {
  const within = (fromMs: number, untilMs: number) =>
    Math.round(Math.min(Math.max(estimateMs ?? startMs, fromMs), untilMs));
  switch (kind) {
    case "ended":
    case "shut-down":
      return startMs;
    case "rebooted":
      return estimateMs ?? startMs;
    case "reset":
      return within(startMs, startMs + SAVE_INTERVAL_MS);
    case "hung":
      // The exporter has waited for an answer.
      return within(startMs - JITTER_MS, startMs);
    case "paused":
      return within(startMs, startMs + pauseExcessMs(timers));
  }
}

/** The nodes that booted in this way after a fault. */
export function bootedAfter(
  { boots }: Pick<Fault, "boots">,
  kind: Downtime["kind"],
): readonly NodeId[] {
  return nodesOf(boots.filter((boot) => boot.kind === kind));
}
