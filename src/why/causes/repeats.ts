// Merges faults that are reported as one: the same cause on several nodes at once, or on the same nodes again and again.
import type { Cause } from "../../api/incidents.ts";
import type { Group } from "../../groups.ts";
import { minOf, nodesOf, type Period, sortByStart } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { isHostReboot } from "../timeline/timeline.ts";
import { FAULT_REPEAT_WINDOW_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { mergeFaultExtents } from "./extent.ts";
import { type Fault, keepsRingUnstable } from "./fault.ts";
import { hadLinkUp } from "./sides.ts";

/**
 * Simultaneous faults with these causes are not merged, because their nodes have already been grouped: by partition in
 * network-rules.ts, and by which hosts went down together in reset-rules.ts.
 */
const causesNotMergedAcrossNodes: readonly Cause[] = ["isolated", "split", "reset", "power-failure"];

/** Merges faults with the same cause that hit different nodes at the same time. */
export function mergeSimultaneousFaults(faults: readonly Fault[]): readonly Fault[] {
  return groupSimultaneous(
    faults,
    ({ cause, uncertainty }) => `${cause} ${uncertainty ?? ""}`,
    (first, next) => !causesNotMergedAcrossNodes.includes(first.cause) && beganTogether(first, next),
  ).map(mergeFaults);
}

/**
 * Groups items that have the same key, concern different nodes, and all happened at the same time. The groups are sorted
 * by start.
 */
export function groupSimultaneous<Item extends Period>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  areSimultaneous: (first: Item, next: Item) => boolean,
): readonly Group<Item>[] {
  const groups: [Item, ...Item[]][] = [];
  const latest = new Map<string, [Item, ...Item[]]>();
  for (const item of sortByStart(items)) {
    const key = keyOf(item);
    const group = latest.get(key);
    const fits = (each: Item) => !item.nodes.some((node) => each.nodes.includes(node)) && areSimultaneous(each, item);
    if (group?.every(fits) === true) {
      group.push(item);
    } else {
      const begun: [Item, ...Item[]] = [item];
      groups.push(begun);
      latest.set(key, begun);
    }
  }
  return groups;
}

export function beganTogether(first: Period, next: Period): boolean {
  return next.startMs - first.startMs < RECORDING_LAG_MS;
}

/**
 * Merges each fault with its repetitions. A repetition has the same cause and nodes, and begins soon after the previous
 * occurrence ended. The nodes must have had no other fault in between.
 */
export function mergeRepeatedFaults(faults: readonly Fault[]): readonly Fault[] {
  const groups: [Fault, ...Fault[]][] = [];
  const latest = new Map<NodeId, [Fault, ...Fault[]]>();
  for (const fault of sortByStart(faults)) {
    const [previous, another] = new Set(fault.nodes.map((node) => latest.get(node)));
    const isRepeat = previous !== undefined && another === undefined && isRepetition(previous, fault);
    const group: [Fault, ...Fault[]] = isRepeat ? previous : [fault];
    if (isRepeat) group.push(fault);
    else groups.push(group);
    const nodes = keepsRingUnstable(fault) ? nodesOf(fault.separations) : fault.nodes;
    for (const node of nodes) latest.set(node, group);
  }
  return groups.map((group) => ({ ...mergeFaults(group), nodes: group[0].nodes, times: countOccurrences(group) }));
}

function isRepetition(group: Group<Fault>, next: Fault): boolean {
  const last = group.at(-1) ?? group[0];
  const endMs = minOf([last, ...last.downtimes], (each) => each.endMs);
  if (next.noticedMs > endMs + FAULT_REPEAT_WINDOW_MS || last.downtimes.some(isHostReboot)) return false;
  // An unstable ring keeps forming new memberships, each of which can look like a fault with a different cause. So
  // `next` is a repetition whatever its cause, on two conditions: it includes no downtime, and at least one pair of
  // nodes that it separated still had a working link.
  if (keepsRingUnstable(group[0])) return next.downtimes.length === 0 && next.separations.some(hadLinkUp);
  return haveSameCauseAndNodes(last, next);
}

/**
 * Counts how often the first fault of `group` occurred. A repetition is not counted if its nodes were still cut off
 * from the previous occurrence, as when a partition that is already cut off splits further.
 */
function countOccurrences(group: Group<Fault>): number {
  const alike = group.filter((each) => haveSameCauseAndNodes(group[0], each));
  const isStillOut = (fault: Fault, index: number) =>
    fault.downtimes.length === 0 &&
    !keepsRingUnstable(fault) &&
    fault.noticedMs < (alike[index - 1]?.endMs ?? -Infinity);
  return alike.length - alike.filter(isStillOut).length;
}

function haveSameCauseAndNodes(a: Fault, b: Fault): boolean {
  return a.cause === b.cause && a.uncertainty === b.uncertainty && a.nodes.join() === b.nodes.join();
}

function mergeFaults(group: Group<Fault>): Fault {
  if (group.length === 1) return group[0];
  return { ...group[0], ...mergeFaultExtents(group), decisions: group.flatMap(({ decisions }) => decisions) };
}
