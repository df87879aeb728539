// The words for a split brain, which ../verdict/sides.ts finds.
import type { PartitionIds } from "../verdict/sides.ts";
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
