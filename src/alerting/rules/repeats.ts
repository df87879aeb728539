// How often a message is repeated that a receiver may have stored, but has not confirmed. Each repetition can be a
// duplicate on somebody's phone, and each one that is left out can be a lost page.

/** A connection that broke once costs a second. Then they slow down, and docs/webhooks.md states how. */
const DELAYS_MS = [1_000, 30_000, 120_000, 900_000, 7_200_000];

export interface DeliveryDoubt {
  /** How many attempts were not confirmed. */
  readonly attempts: number;
  /** When the last of them ended. */
  readonly atMs: number;
}

export function nextRepeatMs(doubt: DeliveryDoubt | undefined): number {
  if (doubt === undefined) return -Infinity;
  return doubt.atMs + (DELAYS_MS[doubt.attempts - 1] ?? 0);
}

/** Adds an unconfirmed attempt. Returns undefined after the last one: then the message counts as delivered. */
export function addDoubt(
  doubt: DeliveryDoubt | undefined,
  nowMs: number,
): DeliveryDoubt | undefined {
  const attempts = (doubt?.attempts ?? 0) + 1;
  return attempts > DELAYS_MS.length ? undefined : { attempts, atMs: nowMs };
}
