// Timeouts and cancellation for requests.
import { RequestError, toRequestError } from "./request-error.ts";

/** Aborts `work` when the time is up or the caller gives up. */
export async function withDeadline<Result>(
  timeoutMs: number,
  caller: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const stop = new AbortController();
  const cancel = () => stop.abort(new RequestError("aborted", "cancelled"));
  const timer = setTimeout(() => {
    const message = `no answer within ${timeoutMs / 1_000} s`;
    stop.abort(new RequestError("timeout", message));
  }, timeoutMs);
  if (caller?.aborted) cancel();
  caller?.addEventListener("abort", cancel);
  try {
    return await work(stop.signal);
  } catch (error) {
    // Keep the error of the work itself if it says what it was waiting for, such as a name server.
    const isExplained = error instanceof RequestError && error.code !== "aborted";
    if (!isExplained) stop.signal.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(timer);
    caller?.removeEventListener("abort", cancel);
  }
}

/** Waits for work that cannot be cancelled, but rejects with the reason of the signal as soon as that is aborted. */
export async function unlessAborted<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  let giveUp = (): void => undefined;
  const aborted = new Promise<never>((_, reject) => {
    giveUp = () => reject(toRequestError(signal.reason));
  });
  if (signal.aborted) giveUp();
  signal.addEventListener("abort", giveUp);
  try {
    return await Promise.race([aborted, work]);
  } finally {
    signal.removeEventListener("abort", giveUp);
  }
}
