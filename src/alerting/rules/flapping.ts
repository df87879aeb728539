// Decides when repeated failures count as one flapping incident, for both alerts and messages.

/**
 * Failures less than this far apart count as consecutive. The window covers 90 s of normal operation, plus the token
 * timeout that corosync needs to notice the next failure.
 */
export const FLAP_WINDOW_MS = 120_000;

export function isFlapping(failuresInARow: number): boolean {
  return failuresInARow >= 3;
}
