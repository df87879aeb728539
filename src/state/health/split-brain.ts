// What a split brain is, and what to do about it. The commands and the service both judge by this.
import type { Finding } from "./finding.ts";
import { type FindingCode, toFindings } from "./table.ts";

/** A repair of the network would merge diverged data. */
export const DO_NOT_RECONNECT_ADVICE = "Do not reconnect the partitions yet.";

/**
 * The first words of docs/runbooks/CorosyncSplitBrain.md. Only a command that has just looked may give these steps: by
 * the time that a message is read, fencing may have left only the side that its reader would power off.
 */
const SPLIT_BRAIN_STEPS: readonly string[] = [
  DO_NOT_RECONNECT_ADVICE,
  'First see whether fencing settles it: wait a minute, then run "votequorum-exporter status --cluster".',
  "If both partitions still have quorum, decide which has the better data, stop the services in the other one, and power its nodes off.",
  "Only then repair the network.",
];

export const SPLIT_BRAIN_ADVICE = SPLIT_BRAIN_STEPS.join(" ");

/** The IDs of the members of one partition. */
export type PartitionIds = readonly number[];

/**
 * Returns the sides of a split brain, the one with the lowest ID first, or none. Member lists that overlap were read
 * before and after a membership change, and are one side.
 * @param working the members that each node sees on which the cluster works. A blocked side runs no services.
 */
export function findSplitBrainSides(working: readonly PartitionIds[]): readonly PartitionIds[] {
  const areApart = (a: PartitionIds, b: PartitionIds) => a !== b && !a.some((nodeId) => b.includes(nodeId));
  const first = working.find((a) => working.some((b) => areApart(a, b)));
  if (first === undefined) return [];
  const sides = [first];
  for (const members of working) if (sides.every((side) => areApart(side, members))) sides.push(members);
  return sides.sort((a, b) => Math.min(...a) - Math.min(...b));
}

/** For example "node1, node2 / node3". */
export function sidesText(sides: readonly PartitionIds[], nameOf: (nodeId: number) => string): string {
  return sides.map((side) => side.map(nameOf).join(", ")).join(" / ");
}

/** @param sides from `sidesText()` */
export function splitBrainSentence(sides: string): string {
  return `Several partitions have quorum, and can write to the same data: ${sides}.`;
}

export function splitBrainFindings(sides: string): readonly Finding<FindingCode>[] {
  return toFindings([
    { code: "split-brain", subject: sides, message: splitBrainSentence(sides), nextSteps: SPLIT_BRAIN_STEPS },
  ]);
}

/** In a split brain, other findings only inform. Their advice is to bring the nodes together, which has to wait. */
export function withoutNextSteps<Item extends Finding>(findings: readonly Item[]): readonly Item[] {
  return findings.map((finding) => ({ ...finding, nextSteps: [] }));
}
