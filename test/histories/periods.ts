// Questions about the moments of a recording.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { Moment, NodeFacts, Recording, Told } from "./recording.ts";

export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

export function factsOf({ nodes }: Moment, nodeId: number): NodeFacts {
  return nodes[nodeId - 1] ?? assert.fail(`There is no node ${nodeId}`);
}

export function canTell(
  { failing }: Moment,
  node: NodeFacts,
  { name }: Told,
): boolean {
  return (
    node.exporter !== undefined &&
    node.hasReceivers &&
    !node.isUnplugged &&
    !failing.includes(name)
  );
}

/** The moments that held at any time in between. */
export function during(
  { moments }: Recording,
  fromMs: number,
  untilMs: number,
): readonly Moment[] {
  return moments.filter(
    ({ ms }, index) =>
      ms <= untilMs && (moments[index + 1]?.ms ?? Infinity) > fromMs,
  );
}

/** When something held, with interruptions of at most `gapMs`. */
export function periods(
  { moments, endMs }: Recording,
  holds: (moment: Moment) => boolean,
  gapMs = 0,
): readonly Period[] {
  const found: { fromMs: number; untilMs: number }[] = [];
  for (const [index, moment] of moments.entries()) {
    if (!holds(moment)) continue;
    const untilMs = moments[index + 1]?.ms ?? endMs;
    const last = found.at(-1);
    if (last !== undefined && moment.ms - last.untilMs <= gapMs)
      last.untilMs = untilMs;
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
