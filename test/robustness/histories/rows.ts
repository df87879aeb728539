// Histories written as short rows.
import type { FaultKind, History } from "./history.ts";

/** Nodes are counted from 1, and times are in seconds. */
export type Row = readonly [kind: FaultKind, targets: readonly number[], from: number, until: number];

export const RECEIVERS = [1, 2];

export function historyOf(nodes: number, ...rows: readonly Row[]): History {
  const faults = rows.map(([kind, targets, from, until], index) => ({
    kind,
    targets: targets.map((each) => each - 1),
    afterSeconds: from - (rows[index - 1]?.[2] ?? 0),
    forSeconds: until - from,
    pausesSeconds: [],
  }));
  return { nodes, mode: "majority", faults };
}
