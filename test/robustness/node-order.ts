// Chooses the nodes for the roles of a row. corosync and the exporter treat the lowest node ID specially, so a row that
// always fails the same node can hide a fault.
import { createHash } from "node:crypto";

/** The node IDs from 1 to `count`, shuffled. Each row has its own order, whichever other rows are played with it. */
export function shuffledNodeIds(count: number, seed: number, row: string): readonly number[] {
  const rankOf = (nodeId: number) => createHash("sha256").update(`${seed} ${row} ${nodeId}`).digest().readUInt32BE();
  return Array.from({ length: count }, (_, index) => index + 1).sort((a, b) => rankOf(a) - rankOf(b));
}
