// The log of each receiver in the journal.
import * as v from "valibot";
import { type MessageLog, messageLogSchema } from "../../api/messages.ts";
import type { Instant } from "../../instant.ts";
import { emptyLog, exportLog, resumeLog } from "./log.ts";

export interface SavedLog extends MessageLog {
  /** CLOCK_REALTIME. The other times are relative to it. */
  readonly savedAtMs: number;
}

export interface SavedMessages {
  /** By `id` of the receiver. */
  readonly messages?: Readonly<Record<string, SavedLog>>;
}

const savedLogSchema = v.object({
  ...messageLogSchema.entries,
  savedAtMs: v.pipe(v.number(), v.minValue(0)),
});

export function saveLog(log: MessageLog, now: Instant): SavedLog {
  return { ...exportLog(log, now.monotonicMs), savedAtMs: now.realtimeMs };
}

/** Damaged content can repeat a message or lose an all-clear, but not invent one. */
export function restoreLog(
  saved: unknown,
  receiverId: string,
  now: Instant,
): MessageLog {
  const messages = v.object({ [receiverId]: savedLogSchema });
  const parsed = v.safeParse(v.object({ messages }), saved);
  const log = parsed.success ? parsed.output.messages[receiverId] : undefined;
  if (log === undefined) return emptyLog;
  return resumeLog(log, now.realtimeMs - log.savedAtMs, now.monotonicMs);
}
