// The words for a split brain, which ../verdict/sides.ts finds.
import type { PartitionIds } from "../verdict/sides.ts";
import type { Finding } from "./finding.ts";
import { type FindingCode, toFindings } from "./table.ts";

/** A repair of the network would merge diverged data. */
export const DO_NOT_RECONNECT_ADVICE = "Do not reconnect the partitions yet.";

const SPLIT_BRAIN_STEPS: readonly string[] = [
  DO_NOT_RECONNECT_ADVICE,
  "Any fault of the network that is named below has to wait.",
  "Do not stop any node before you have checked the fencing, which the exporter cannot see.",
];

export const SPLIT_BRAIN_ADVICE = SPLIT_BRAIN_STEPS.join(" ");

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
