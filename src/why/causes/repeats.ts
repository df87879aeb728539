// Joins faults that are told as one. Causes are decided before, so that nothing is counted as a repeat of something else.
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { keepsRingUnstable } from "./consequences.ts";
import type { Fault } from "./fault.ts";
import {
  firstStart,
  lastEnd,
  maxOf,
  minOf,
  nodesOf,
  sortByStart,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { isBoot, type Timeline } from "../timeline/timeline.ts";
import { FLAP_MS, JITTER_MS } from "../clocks/timers.ts";

type Faults = [Fault, ...Fault[]];

/** The same happened to several nodes at once. */
export function joinSimultaneous(
  faults: readonly Fault[],
  timeline: Timeline,
): readonly Fault[] {
  const groups: Faults[] = [];
  const latest = new Map<string, Faults>();
  for (const fault of sortByStart(faults)) {
    const key = `${fault.cause} ${fault.doubt ?? ""}`;
    const group = latest.get(key);
    if (
      group?.every((each) => areSimultaneous(each, fault, timeline)) === true
    ) {
      group.push(fault);
    } else {
      const begun: Faults = [fault];
      groups.push(begun);
      latest.set(key, begun);
    }
  }
  return groups.map((group) => ({
    ...join(group),
    nodes: nodesOf(group),
    startMs: commonStart(group),
  }));
}

function areSimultaneous(
  first: Fault,
  next: Fault,
  { separations }: Timeline,
): boolean {
  const isOneSide = first.cause === "isolated" || first.cause === "split";
  if (isOneSide || next.nodes.some((node) => first.nodes.includes(node)))
    return false;
  if (first.cause !== "reset") return next.startMs - first.startMs < JITTER_MS;
  const lastSigns = [...first.downtimes, ...next.downtimes];
  const fromMs = firstStart(lastSigns);
  const untilMs = maxOf(lastSigns, ({ startMs }) => startMs);
  const both = nodesOf([first, next]);
  const hasOutlived = separations
    .during(fromMs, untilMs)
    .some(
      ({ nodes, startMs, reports }) =>
        startMs > fromMs &&
        reports.length === 1 &&
        nodes.every((node) => both.includes(node)),
    );
  return !hasOutlived && untilMs - fromMs < SAVE_INTERVAL_MS + JITTER_MS;
}

/** Hosts that went down together did so after the last sign of life of each. */
function commonStart(group: Faults): number {
  const lastSigns =
    group[0].cause === "reset"
      ? group.flatMap(({ downtimes }) => downtimes)
      : [];
  return Math.max(
    firstStart(group),
    maxOf(lastSigns, ({ startMs }) => startMs),
  );
}

/** The same happened to the same nodes again, soon after it had ended, and with nothing else in between. */
export function joinRepeated(faults: readonly Fault[]): readonly Fault[] {
  const groups: Faults[] = [];
  const latest = new Map<NodeId, Faults>();
  for (const fault of sortByStart(faults)) {
    const [previous, another] = new Set(
      fault.nodes.map((node) => latest.get(node)),
    );
    const isRepeat =
      previous !== undefined &&
      another === undefined &&
      repeats(previous, fault);
    const group: Faults = isRepeat ? previous : [fault];
    if (isRepeat) group.push(fault);
    else groups.push(group);
    const nodes = keepsRingUnstable(fault)
      ? nodesOf(fault.separations)
      : fault.nodes;
    for (const node of nodes) latest.set(node, group);
  }
  return groups.map((group) => ({ ...join(group), times: countTimes(group) }));
}

/** A node that is out, and then also loses those that were out with it, has left once. */
function countTimes(group: Faults): number {
  const alike = group.filter((each) => areAlike(group[0], each));
  const isStillOut = (fault: Fault, index: number) =>
    fault.downtimes.length === 0 &&
    !keepsRingUnstable(fault) &&
    fault.noticedMs < (alike[index - 1]?.endMs ?? -Infinity);
  return alike.length - alike.filter(isStillOut).length;
}

function repeats(group: Faults, next: Fault): boolean {
  const last = group.at(-1) ?? group[0];
  const endMs = minOf([last, ...last.downtimes], (each) => each.endMs);
  if (next.noticedMs > endMs + FLAP_MS || last.downtimes.some(isBoot))
    return false;
  // The memberships of an unstable ring look like all kinds of faults.
  if (keepsRingUnstable(group[0]))
    return (
      next.downtimes.length === 0 &&
      next.separations.some(({ links }) => links.kind === "up")
    );
  return areAlike(last, next);
}

function areAlike(a: Fault, b: Fault): boolean {
  return (
    a.cause === b.cause &&
    a.doubt === b.doubt &&
    a.nodes.join() === b.nodes.join()
  );
}

function join(group: Faults): Fault {
  if (group.length === 1) return group[0];
  return {
    ...group[0],
    endMs: lastEnd(group),
    noticedMs: minOf(group, ({ noticedMs }) => noticedMs),
    lastNoticedMs: maxOf(group, ({ lastNoticedMs }) => lastNoticedMs),
    blockedMs: maxOf(group, ({ blockedMs }) => blockedMs),
    separations: group.flatMap(({ separations }) => separations),
    downtimes: group.flatMap(({ downtimes }) => downtimes),
    boots: group.flatMap(({ boots }) => boots),
  };
}
