// Completes the history of each node: every downtime that it recorded is told exactly once, whether or not the others
// dropped the node for it.
import type { Cause } from "../../api/incidents.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { downtimesAround, shutdownAfter } from "./departure.ts";
import { createFault, dateDowntime, type Fault } from "./fault.ts";
import { tokenBefore } from "../timeline/losses.ts";
import { causeOfExit } from "./node-rules.ts";
import type { Downtime, Stall } from "../timeline/observations.ts";
import {
  concerns,
  indexPeriods,
  lengthOf,
  type PeriodIndex,
  sortByStart,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import {
  isBoot,
  isDated,
  type Timeline,
  wasWatching,
} from "../timeline/timeline.ts";
import {
  JITTER_MS,
  LAST_SIGN_MS,
  pauseExcessMs,
  rejoinMs,
  tokenHoldMs,
  TOLERANCE_MS,
} from "../clocks/timers.ts";

/** Adds the downtimes for which nobody dropped the node: it was out already, or back in time. */
export function withDowntimes(
  dropped: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const index = indexPeriods(dropped);
  const ofCorosync = untold(dropped, timeline)
    .filter(isDated)
    .filter(
      (downtime) =>
        !isBoot(downtime) && !isNegligible(downtime, index, timeline),
    )
    .map((downtime) => asShutdown(downtimeFault(downtime, timeline), timeline));
  const ofHosts = untold([...dropped, ...ofCorosync], timeline)
    .filter(isDated)
    .filter(isBoot)
    .map((boot) => downtimeFault(boot, timeline));
  return attachBoots([...dropped, ...ofCorosync, ...ofHosts]);
}

/** A corosync that starts, or cannot send, is often late by a second. That changes nothing for a node that is out. */
function isNegligible(
  downtime: Downtime,
  dropped: PeriodIndex<Fault>,
  { timersAt }: Timeline,
): boolean {
  const { kind, node, startMs, endMs } = downtime;
  const isShort =
    lengthOf(downtime) <= Math.max(JITTER_MS, timersAt(startMs).tokenMs);
  return (
    kind === "paused" && isShort && dropped.of(node, startMs, endMs).length > 0
  );
}

export function asShutdown(fault: Fault, timeline: Timeline): Fault {
  const [exit] = fault.downtimes;
  if (
    exit === undefined ||
    (fault.cause !== "stopped" && fault.cause !== "ended")
  )
    return fault;
  const shutdown = shutdownAfter(exit, timeline);
  return shutdown
    ? { ...fault, cause: "shut-down", downtimes: [exit, shutdown] }
    : fault;
}

/** The first boot of a node that is out belongs to the fault before it, like fencing. Any other is a fault of its own. */
function attachBoots(faults: readonly Fault[]): readonly Fault[] {
  const bootOf = ({ separations, downtimes }: Fault) =>
    separations.length === 0 ? downtimes.find(isBoot) : undefined;
  const index = indexPeriods(faults.filter((fault) => !bootOf(fault)));
  const told = new Map(faults.map((fault) => [fault, fault]));
  for (const own of sortByStart(faults)) {
    const boot = bootOf(own);
    const latest = boot && index.of(boot.node, boot.startMs, boot.endMs).at(-1);
    const fault = latest && told.get(latest);
    if (!boot || !latest || !fault || !wasOut(boot, fault)) continue;
    if (fault.downtimes.some((each) => each.node === boot.node && isBoot(each)))
      continue;
    // "Then" would put the boot before a fault that came in between.
    if (index.of(boot.node, latest.startMs, boot.endMs).at(-1) !== latest)
      continue;
    told.delete(own);
    told.set(latest, {
      ...fault,
      downtimes: [...fault.downtimes, ...own.downtimes],
      boots: [...fault.boots, boot],
    });
  }
  return [...told.values()];
}

export function untold(
  faults: readonly Fault[],
  { downtimes }: Timeline,
): readonly Downtime[] {
  const told = new Set(faults.flatMap((fault) => fault.downtimes));
  return downtimes.all.filter((downtime) => !told.has(downtime));
}

function wasOut({ node, endMs }: Downtime, { separations }: Fault): boolean {
  const own = separations.filter(concerns(node));
  return (
    own.length > 0 && own.every((each) => each.endMs > endMs - TOLERANCE_MS)
  );
}

export function downtimeFault(downtime: Downtime, timeline: Timeline): Fault {
  const { kind, startMs } = downtime;
  const timers = timeline.timersAt(startMs);
  // The others know better when the token stopped.
  const stall = stallWith(downtime, timeline);
  const fault = {
    ...createFault(causeOfDowntime(downtime, stall, timeline), [downtime]),
    startMs: dateDowntime(downtime, stall?.startMs, timers),
    downtimes: [downtime],
  };
  if (isDenied(downtime, timeline))
    return { ...fault, cause: "vanished", doubt: "not-missed" };
  if (
    kind !== "paused" ||
    !timers.areKnown ||
    companions(downtime, timeline).length === 0
  )
    return fault;
  const certainMs = Math.max(0, lengthOf(downtime) - pauseExcessMs(timers));
  return { ...fault, blockedMs: Math.min(certainMs, timers.detectionMs) };
}

function causeOfDowntime(
  downtime: Downtime,
  stall: Stall | undefined,
  timeline: Timeline,
): Cause {
  switch (downtime.kind) {
    case "ended":
      return downtime.hasCrashed === undefined &&
        wouldStopBeNoticed(downtime, timeline)
        ? "crashed"
        : causeOfExit(downtime);
    case "rebooted":
      return stall === undefined && !wereOthersReset(downtime, timeline)
        ? "shut-down"
        : "vanished";
    case "shut-down":
    case "reset":
    case "hung":
    case "paused":
      return downtime.kind;
  }
}

function wereOthersReset(
  { startMs, endMs }: Downtime,
  { downtimes }: Timeline,
): boolean {
  return downtimes
    .during(startMs, endMs)
    .some(
      (each) =>
        each.kind === "reset" && each.startMs > startMs - SAVE_INTERVAL_MS,
    );
}

/** The first stall of another node that began with the downtime. */
function stallWith(
  { node, startMs, endMs }: Downtime,
  { stalls, timersAt }: Timeline,
): Stall | undefined {
  const fromMs = startMs - tokenHoldMs(timersAt(startMs)) - JITTER_MS;
  return stalls
    .during(startMs, endMs)
    .find((stall) => stall.startMs > fromMs && !stall.nodes.includes(node));
}

/** The nodes that were in one partition with the node when its downtime began. */
function companions(
  { node, startMs }: Downtime,
  { nodeIds, contactLosses }: Timeline,
): readonly NodeId[] {
  const apart = contactLosses.of(node, startMs - JITTER_MS, startMs);
  return nodeIds.filter(
    (other) => other !== node && !apart.some(concerns(other)),
  );
}

/** The announcement of a clean stop needs a working ring, and a node that records it. */
function wouldStopBeNoticed(exit: Downtime, timeline: Timeline): boolean {
  const { node, startMs } = exit;
  const { answering, gaps, stalls, separations, timersAt } = timeline;
  const timers = timersAt(startMs);
  const wasRingBroken =
    stalls
      .during(startMs, startMs)
      .some(
        (stall) => stall.startMs < startMs - tokenHoldMs(timers) - JITTER_MS,
      ) ||
    separations
      .during(startMs, startMs + timers.detectionMs + TOLERANCE_MS)
      .some(
        (each) =>
          each.startMs > startMs - JITTER_MS &&
          each.nodes.includes(node) &&
          tokenBefore([each]) !== "kept",
      );
  return (
    !wasRingBroken &&
    companions(exit, timeline).some(
      (other) =>
        answering.includes(other) &&
        gaps.of(other, startMs, startMs).length === 0 &&
        downtimesAround(other, startMs, timeline).length === 0,
    )
  );
}

/** Whether another node went on with this one as a member, for much longer than it takes to miss one. */
function isDenied(
  { node, startMs, endMs }: Downtime,
  timeline: Timeline,
): boolean {
  const timers = timeline.timersAt(startMs);
  const untilMs = Math.min(endMs, timeline.nowMs);
  if (!timers.areKnown || untilMs - startMs < rejoinMs(timers) + LAST_SIGN_MS)
    return false;
  const apart = timeline.contactLosses.of(node, startMs, untilMs - JITTER_MS);
  return timeline.answering.some(
    (other) =>
      wasWatching(other, startMs, untilMs, timeline) &&
      !apart.some(concerns(other)) &&
      timeline.stalls.of(other, startMs, untilMs).length === 0,
  );
}
