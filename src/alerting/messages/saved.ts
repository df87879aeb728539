// Saves each receiver's log of sent messages to the journal, and restores it.
import * as v from "valibot";
import { type ExportedMessageLog, type MessageLog, messageLogSchema } from "../../api/messages.ts";
import type { Instant } from "../../instant.ts";
import { exportMessageLog, resumeMessageLog } from "./log.ts";

export interface SavedMessageLog extends ExportedMessageLog {
  /** When the log was saved, by CLOCK_REALTIME. The other times are relative to that. */
  readonly savedAtMs: number;
}

export const savedMessageLogSchema = v.object({
  ...messageLogSchema.entries,
  savedAtMs: v.pipe(v.number(), v.minValue(0)),
});

export function saveMessageLog(log: MessageLog, now: Instant): SavedMessageLog {
  return { ...exportMessageLog(log, now.monotonicMs), savedAtMs: now.realtimeMs };
}

export function restoreMessageLog(log: SavedMessageLog, now: Instant): MessageLog {
  return resumeMessageLog(log, now.realtimeMs - log.savedAtMs, now.monotonicMs);
}
