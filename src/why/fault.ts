// A fault: something that happened to some nodes for one reason.
import type { Cause } from "../api/incidents.ts";
import type { Degradation } from "./observations.ts";
import {
  commonNodes,
  firstStart,
  lastEnd,
  maxOf,
  minOf,
  type Period,
} from "./periods.ts";
import type { NodeId } from "./records.ts";
import type { Separation, Series, Timeline } from "./timeline.ts";
import { JITTER_MS } from "./timers.ts";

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
  /** Those of the nodes that were reset afterwards. */
  readonly reset: readonly NodeId[];
  /** Those of the nodes that were shut down afterwards. */
  readonly shutDown: readonly NodeId[];
  /** What the network was like in the minute before. */
  readonly degradations: readonly Degradation[];
}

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
    reset: [],
    shutDown: [],
    degradations: [],
  };
}

/** A fault that may have been flapping. */
export function seriesFault(cause: Cause, series: readonly Series[]): Fault {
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

/** A fault that the others noticed only by their timeouts, dated back to when it happened. */
export function timeoutFault(
  cause: Cause,
  separations: readonly Separation[],
  timeline: Timeline,
): Fault {
  const fault = seriesFault(cause, separations);
  const { noticedMs } = fault;
  const { areKnown, detectionMs } = timeline.timersAt(noticedMs);
  const lastTokenMs =
    lastTokenBefore(separations, timeline) ??
    noticedMs - (areKnown ? detectionMs : 0);
  const linksDownMs = minOf(separations, ({ links }) =>
    links.kind === "down" ? links.downMs : Infinity,
  );
  return {
    ...fault,
    startMs: Math.min(lastTokenMs, linksDownMs),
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
