// Was there a split brain? There was if the cluster worked on two sides at once for some seconds. A corosync that has just
// started is no side yet. The all-clear applies this to what the exporters remember, and `why` to their journals.
import type { TotemTimeouts } from "../cmap/cluster-config.ts";

/** Times of different nodes do not agree exactly, so a shorter overlap may be one side following the other. */
const SHORTEST_OVERLAP_MS = 5_000;

/** @param overlapMs for how long the cluster worked on two sides that shared no member */
export function wasSplitBrain(overlapMs: number): boolean {
  return overlapMs >= SHORTEST_OVERLAP_MS;
}

/**
 * For how long after its start a corosync is no side. Even on a sound network it is alone until knet has brought up its
 * links, which takes up to three quarters of the token timeout. With two_node and no wait_for_all, it has quorum meanwhile.
 */
export function joinAfterStartMs({ tokenMs }: Pick<TotemTimeouts, "tokenMs">): number {
  return tokenMs;
}
