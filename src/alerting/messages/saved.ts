// Saves each receiver's log of sent messages to the journal, and restores it.
import * as v from "valibot";
import {
  type ExportedMessageLog,
  type MessageLog,
  messageLogSchema,
  type PeriodApart,
  periodsApartSchema,
} from "../../api/messages.ts";
import type { Instant } from "../../instant.ts";
import { shiftPeriods } from "./apart.ts";
import { exportMessageLog, resumeMessageLog } from "./log.ts";

export interface SavedMessageLog extends ExportedMessageLog {
  /** When the log was saved, by CLOCK_REALTIME. The other times are relative to that. */
  readonly savedAtMs: number;
  readonly periodsApart?: readonly PeriodApart[];
}

export const savedMessageLogSchema = v.object({
  ...messageLogSchema.entries,
  periodsApart: periodsApartSchema,
  savedAtMs: v.pipe(v.number(), v.minValue(0)),
});

export function saveMessageLog(log: MessageLog, now: Instant, periods: readonly PeriodApart[] = []): SavedMessageLog {
  return {
    ...exportMessageLog(log, now.monotonicMs),
    ...(periods.length > 0 && { periodsApart: shiftPeriods(periods, -now.monotonicMs) }),
    savedAtMs: now.realtimeMs,
  };
}

export function restoreMessageLog(log: SavedMessageLog, now: Instant): MessageLog {
  return resumeMessageLog(log, now.realtimeMs - log.savedAtMs, now.monotonicMs);
}

/** Restores the saved periods apart. Returns none if the wall clock was set back, because their age is then unknown. */
export function restorePeriodsApart(
  { periodsApart = [], savedAtMs }: SavedMessageLog,
  now: Instant,
): readonly PeriodApart[] {
  const gapMs = now.realtimeMs - savedAtMs;
  return gapMs < 0 ? [] : shiftPeriods(periodsApart, now.monotonicMs - gapMs);
}
