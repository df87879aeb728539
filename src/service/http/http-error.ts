import type { Log } from "../../runtime/log.ts";

/** A route that throws this error responds with its status and message. */
export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export type Warn = (fields: Readonly<Record<string, string>>, message: string) => void;

const MAX_LINES_PER_MINUTE = 50;

/** Limits the warnings that clients can cause: the same line is logged once a minute, so that they cannot flood the log. */
export function createRateLimitedWarn(log: Log): Warn {
  const logged = new Set<string>();
  return (fields, message) => {
    const line = JSON.stringify([fields, message]);
    if (logged.has(line) || logged.size >= MAX_LINES_PER_MINUTE) return;
    if (logged.size === 0) setTimeout(() => logged.clear(), 60_000).unref();
    logged.add(line);
    log.warn(fields, message);
  };
}
