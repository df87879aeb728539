// Finds all faults by applying the rules: first to the nodes that were dropped, then to whatever that leaves unexplained.
import type { Cause } from "../api/incidents.ts";
import { groupBy } from "../groups.ts";
import { SAVE_INTERVAL_MS } from "../quorum/state.ts";
import { type Departure, findDeparture } from "./departure.ts";
import { type Fault, seriesFault, timeoutFault } from "./fault.ts";
import { networkFaults } from "./network-rules.ts";
import { causeOfDeparture } from "./node-rules.ts";
import type { Outage } from "./observations.ts";
import { groupByTime, indexPeriods, minOf, nodesOf } from "./periods.ts";
import {
  bootedAfterwards,
  degradedBefore,
  lostAllOthers,
  powerFailure,
  removedFromConfig,
} from "./refining-rules.ts";
import { remainingRules } from "./remaining-rules.ts";
import type { Separation, Timeline } from "./timeline.ts";
import {
  JITTER_MS,
  LAST_SIGN_MS,
  pauseExcessMs,
  type Timers,
  TOLERANCE_MS,
} from "./timers.ts";

export function findFaults(timeline: Timeline): readonly Fault[] {
  const dropped = groupByTime(timeline.separations.all, () => TOLERANCE_MS)
    .flatMap((separations) => explainSeparations(separations, timeline))
    .map((fault) => removedFromConfig(fault, timeline));
  let faults = bootedAfterwards({ faults: indexPeriods(dropped), timeline });
  for (const rule of remainingRules) {
    faults = [...faults, ...rule({ faults: indexPeriods(faults), timeline })];
  }
  return faults.map((fault) =>
    degradedBefore(powerFailure(fault, timeline), timeline),
  );
}

/** @param separations that began at about the same time */
function explainSeparations(
  separations: readonly Separation[],
  timeline: Timeline,
): readonly Fault[] {
  const departures = nodesOf(separations).flatMap(
    (node) => findDeparture(node, separations, timeline) ?? [],
  );
  const betweenRunning = separations.filter(
    ({ nodes }) => !departures.some(({ node }) => nodes.includes(node)),
  );
  const ofNodes = [...groupBy(departures, causeOfDeparture)].flatMap(
    ([cause, alike]) =>
      simultaneous(alike).map((group) =>
        departureFault(cause, group, timeline),
      ),
  );
  return [...networkFaults(betweenRunning, timeline), ...ofNodes];
}

/** With long timeouts, nodes that failed half a minute apart are dropped together. */
function simultaneous(
  departures: readonly Departure[],
): readonly (readonly Departure[])[] {
  const dated = departures.map((departure) => ({
    departure,
    startMs: departure.outage?.startMs ?? departure.droppedMs,
  }));
  return groupByTime(dated, () => LAST_SIGN_MS).map((group) =>
    group.map(({ departure }) => departure),
  );
}

function departureFault(
  cause: Cause,
  departures: readonly Departure[],
  timeline: Timeline,
): Fault {
  const drops = departures.flatMap((departure) => departure.drops);
  const fault = departures.some((departure) => hasTimedOut(cause, departure))
    ? timeoutFault(cause, drops, timeline)
    : seriesFault(cause, drops);
  const startMs = minOf(departures, ({ outage, timers }) =>
    outage ? dateOutage(outage, fault.startMs, timers) : fault.startMs,
  );
  const nodes = departures.map(({ node }) => node).sort((a, b) => a - b);
  const waitedMs = Math.min(fault.blockedMs, fault.noticedMs - startMs);
  // No timeout runs out faster, so a shorter time comes from differing clocks.
  const blockedMs =
    waitedMs < timeline.timersAt(startMs).tokenMs ? 0 : waitedMs;
  return lostAllOthers(
    { ...fault, nodes, startMs, blockedMs },
    drops,
    timeline,
  );
}

/** Whether the others are known to have waited for their timeouts. */
function hasTimedOut(
  cause: Cause,
  { outage, drops, token }: Departure,
): boolean {
  if (token === "lost") return true;
  if (outage) return cause !== "stopped" && cause !== "shut-down";
  return drops.some(({ links }) => links.kind === "down");
}

/** The time closest to the others' estimate that agrees with the node's own record. */
function dateOutage(
  { kind, startMs }: Outage,
  estimateMs: number,
  timers: Timers,
): number {
  const within = (fromMs: number, untilMs: number) =>
    Math.round(Math.min(Math.max(estimateMs, fromMs), untilMs));
  switch (kind) {
    case "ended":
      return startMs;
    case "shut-down":
      // The exporter is stopped after corosync.
      return Math.min(startMs, estimateMs);
    case "reset":
      return within(startMs, startMs + SAVE_INTERVAL_MS);
    case "hung":
      // The exporter has waited for an answer.
      return within(startMs - JITTER_MS, startMs);
    case "paused":
      return within(startMs, startMs + pauseExcessMs(timers));
  }
}
