// Schedules the resending of a message whose request got no answer. Such a message may or may not have arrived.
// Resending risks a duplicate on somebody's phone, and not resending risks a lost page.

/** The first repetition comes after a second, in case a connection broke once. The manual states all of these delays. */
const RESEND_DELAYS_MS = [1_000, 30_000, 120_000, 900_000, 7_200_000];
/** Together with the default request timeout of 9 s, this delay starts an attempt every 10 minutes. */
const LONGEST_URGENT_DELAY_MS = 591_000;

/**
 * Only an urgent message has no limit on its number of attempts. The attempts still end when the problem is over,
 * because the message is then dropped.
 */
export interface MessageUrgency {
  readonly isUrgent: boolean;
}

export interface UnconfirmedAttempts {
  /** How many attempts were not confirmed. */
  readonly attempts: number;
  /** When the last request ended that the receiver did not confirm. */
  readonly atMs: number;
}

export function nextResendTimeMs(unconfirmed: UnconfirmedAttempts | undefined, { isUrgent }: MessageUrgency): number {
  if (unconfirmed === undefined) return -Infinity;
  const delayMs = RESEND_DELAYS_MS[unconfirmed.attempts - 1] ?? LONGEST_URGENT_DELAY_MS;
  return unconfirmed.atMs + (isUrgent ? Math.min(delayMs, LONGEST_URGENT_DELAY_MS) : delayMs);
}

/**
 * Counts one more attempt that got no answer. Returns undefined if the message is not urgent and has used up its
 * repetitions. The caller then treats the message as delivered.
 */
export function addUnconfirmedAttempt(
  unconfirmed: UnconfirmedAttempts | undefined,
  { isUrgent }: MessageUrgency,
  nowMs: number,
): UnconfirmedAttempts | undefined {
  const attempts = (unconfirmed?.attempts ?? 0) + 1;
  const isGivenUp = !isUrgent && attempts > RESEND_DELAYS_MS.length;
  return isGivenUp ? undefined : { attempts, atMs: nowMs };
}
