// The limit on the time of a request.
import { RequestError } from "./request-error.ts";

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
    stop.signal.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(timer);
    caller?.removeEventListener("abort", cancel);
  }
}
