// Saves each receiver's log of sent messages to the journal, and restores it.
import * as v from "valibot";
import { type MessageLog, messageLogSchema } from "../../api/messages.ts";
import type { Instant } from "../../instant.ts";
import { emptyLog, exportLog, resumeLog } from "./log.ts";

export interface SavedLog extends MessageLog {
  /** When the log was saved, by CLOCK_REALTIME. The other times are relative to that. */
  readonly savedAtMs: number;
}

export const savedLogSchema = v.object({
  ...messageLogSchema.entries,
  savedAtMs: v.pipe(v.number(), v.minValue(0)),
});

export function saveLog(log: MessageLog, now: Instant): SavedLog {
  return { ...exportLog(log, now.monotonicMs), savedAtMs: now.realtimeMs };
}

export function restoreLog(
  log: SavedLog | undefined,
  now: Instant,
): MessageLog {
  if (log === undefined) return emptyLog;
  return resumeLog(log, now.realtimeMs - log.savedAtMs, now.monotonicMs);
}
