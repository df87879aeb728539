// Schedules the resending of a message whose request got no answer. Such a message may or may not have arrived.
// Resending risks a duplicate on somebody's phone, and not resending risks a lost page.

/**
 * The delay after the first unanswered attempt, after the second, and so on. The first delay is short, in case only a
 * single connection broke. The manual states all of these delays.
 */
const RESEND_DELAYS_MS = [1_000, 30_000, 120_000, 900_000, 7_200_000];
/**
 * The longest wait before an urgent message is resent. If each request runs into the default timeout of 9 s, an attempt
 * starts every 10 minutes.
 */
const LONGEST_URGENT_DELAY_MS = 591_000;

/**
 * An urgent message is resent for as long as its problem lasts. Any other message is resent at most once for each entry
 * of `RESEND_DELAYS_MS`.
 */
export interface MessageUrgency {
  readonly isUrgent: boolean;
}

export interface UnconfirmedAttempts {
  /** How many attempts were not confirmed. */
  readonly attempts: number;
  /** When the latest unconfirmed attempt ended. */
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
