// Questions about the moments of a recording.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { ModelFacts, Moment, NodeFacts, Recording, Told, Word } from "./recording.ts";

export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** After so long without any fault, an incident has had its all-clear. */
export const OVER_MS = 6 * 60_000;

/** A node has left its cluster after 3 minutes without corosync.conf. The rest is for the polls of the simulation. */
const LEFT_WITHIN_MS = 250_000;

export function factsOf({ nodes }: Moment, nodeId: number): NodeFacts {
  return nodes[nodeId - 1] ?? assert.fail(`There is no node ${nodeId}`);
}

export function modelOf(moment: Moment, nodeId: number): ModelFacts {
  return factsOf(moment, nodeId).model ?? assert.fail("not a simulated node");
}

export function momentAt({ moments }: Recording, ms: number): Moment {
  return moments.findLast((each) => each.ms <= ms) ?? assert.fail(`${ms} ms`);
}

export function canTell({ failing }: Moment, node: NodeFacts, { name }: Told): boolean {
  const hasPath = !node.isUnplugged && !node.hasHangingRequests;
  return node.exporter !== undefined && node.hasReceivers && hasPath && !failing.includes(name);
}

/** The moments that held at any time in between. */
export function during({ moments }: Recording, fromMs: number, untilMs: number): readonly Moment[] {
  return moments.filter(({ ms }, index) => ms <= untilMs && (moments[index + 1]?.ms ?? Infinity) > fromMs);
}

/** When something held, with interruptions of at most `gapMs`. */
export function periods(
  { moments, endMs }: Recording,
  holds: (moment: Moment) => boolean,
  gapMs = 0,
): readonly Period[] {
  const found: { fromMs: number; untilMs: number }[] = [];
  const held = moments.map(holds);
  for (const [index, moment] of moments.entries()) {
    if (held[index] !== true) continue;
    // Two moments can have the same time, and the exporters see both.
    const mayContinue = gapMs > 0 || held[index - 1] === true;
    const untilMs = moments[index + 1]?.ms ?? endMs;
    const last = found.at(-1);
    if (last !== undefined && mayContinue && moment.ms - last.untilMs <= gapMs) last.untilMs = untilMs;
    else found.push({ fromMs: moment.ms, untilMs });
  }
  return found;
}

/** When something last changed on a node or the quorum device. */
export function unchangedSinceMs({ moments }: Recording, ms: number): number {
  const change = moments.findLast(
    (moment, index) =>
      moment.ms <= ms &&
      (moment.isQnetdDown !== moments[index - 1]?.isQnetdDown ||
        !isDeepStrictEqual(moment.nodes, moments[index - 1]?.nodes)),
  );
  return change?.ms ?? 0;
}

export function nodeIdsOf({ moments }: Recording): readonly number[] {
  return moments[0]?.nodes.map((_, index) => index + 1) ?? [];
}

/** The IDs in the node list. */
export function listedIds({ nodes }: Moment): readonly number[] {
  return nodes.flatMap(({ isRemoved }, index) => (isRemoved ? [] : index + 1));
}

export function listedNodes({ nodes }: Moment): readonly NodeFacts[] {
  return nodes.filter(({ isRemoved }) => !isRemoved);
}

/** The latest time out of the node list that had begun by `ms`. */
export function lastRemoval(recording: Recording, nodeId: number, ms: number): Period | undefined {
  return periods(recording, (moment) => factsOf(moment, nodeId).isRemoved).findLast(({ fromMs }) => fromMs <= ms);
}

/** Since when the machine with this ID has known that it is no longer the member that it was, or undefined. */
export function knewOfRemovalMs(recording: Recording, nodeId: number, ms: number): number | undefined {
  const removal = lastRemoval(recording, nodeId, ms);
  if (removal === undefined) return undefined;
  if (factsOf(momentAt(recording, ms), nodeId).isReplaced) return removal.untilMs;
  const watches = (fromMs: number) => {
    const moments = during(recording, fromMs, fromMs + LEFT_WITHIN_MS).map((moment) => factsOf(moment, nodeId));
    return moments.every(
      ({ isRemoved, exporter }) => isRemoved && exporter !== undefined && exporter === moments[0]?.exporter,
    );
  };
  const first = during(recording, removal.fromMs, ms - LEFT_WITHIN_MS).find((moment) => watches(moment.ms));
  return first && first.ms + LEFT_WITHIN_MS;
}

export function isHealthy(moment: Moment): boolean {
  return (
    !moment.hasFailure &&
    moment.failing.length === 0 &&
    listedNodes(moment).every(
      ({ corosync, exporter, hasReceivers, hasHangingRequests, isClockWrong }) =>
        corosync === "works" && hasReceivers && !hasHangingRequests && exporter !== undefined && !isClockWrong,
    )
  );
}

export interface Loss {
  /** Until when the node worked. */
  readonly workedMs: number;
  /** When corosync decided. */
  readonly lostMs: number;
}

/** Those that one exporter has watched from the beginning. */
export function lossesOf(recording: Recording, nodeId: number): readonly Loss[] {
  const works = (moment: Moment) => factsOf(moment, nodeId).corosync === "works";
  return periods(recording, works).flatMap(({ untilMs: workedMs }) => {
    const [before, ...after] = during(recording, workedMs - 1, Infinity);
    const exporter = before && factsOf(before, nodeId).exporter;
    const outcome = after.find((moment) => {
      const node = factsOf(moment, nodeId);
      const isUndecided = ["token lost", "stuck"].includes(node.corosync);
      return !isUndecided || node.exporter !== exporter;
    });
    if (outcome === undefined) return [];
    const node = factsOf(outcome, nodeId);
    return node.corosync === "no quorum" && node.exporter === exporter ? { workedMs, lostMs: outcome.ms } : [];
  });
}

/** When the latest incident began: with the first fault after all had been well for long enough. */
export function incidentStartMs(recording: Recording, ms: number): number {
  const incidents = periods(recording, (moment) => !isHealthy(moment), OVER_MS);
  return incidents.findLast(({ fromMs }) => fromMs <= ms)?.fromMs ?? 0;
}

/** When the latest outage of a node began. Failures with less than 2 minutes between them are one outage. */
export function outageStartMs(recording: Recording, nodeId: number, ms: number): number {
  const isDown = (moment: Moment) => factsOf(moment, nodeId).corosync !== "works";
  const outages = periods(recording, isDown, 120_000);
  return outages.findLast(({ fromMs }) => fromMs <= ms)?.fromMs ?? Infinity;
}

/** Whether a word is about this node, or comes from a member that speaks for its partition. */
export function covers(
  recording: Recording,
  { sender, peers }: Word,
  nodeId: number,
  { fromMs, untilMs }: Period,
): boolean {
  if (peers.length > 0) return peers.includes(nodeId);
  return during(recording, fromMs, untilMs).some((moment) => factsOf(moment, nodeId).members.includes(sender));
}
