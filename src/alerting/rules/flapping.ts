// Decides when repeated failures count as one flapping incident, for both alerts and messages.

/**
 * Failures with less than this in between are in a row. It covers pauses of 90 s, and the token timeout that corosync
 * needs to notice the next failure.
 */
export const FLAP_WINDOW_MS = 120_000;

export function isFlapping(failuresInARow: number): boolean {
  return failuresInARow >= 3;
}
