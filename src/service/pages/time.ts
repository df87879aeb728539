// The exporter writes times in UTC. zone.js converts them to the browser's time zone.
import { dateText, durationText } from "../../text.ts";
import { type Html, html } from "./html.ts";

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** For example "2026-01-31". */
export function dayText(ms: number): string {
  return dateText(ms).slice(0, 10);
}

/** For example "12:00:05". */
export function timeOfDayText(ms: number): string {
  return dateText(ms).slice(11);
}

/** "2026-01-31 12:00:05 UTC", which zone.js recognizes in any text. */
export function utcDateTimeText(ms: number): string {
  return `${dateText(ms)} UTC`;
}

export function renderTime(ms: number, text = utcDateTimeText(ms)): Html {
  return html`<time datetime="${new Date(ms).toISOString()}" title="${utcDateTimeText(ms)}">${text}</time>`;
}

/** For example "2 min ago". Seconds matter for the length of an outage, but not for long in an age. */
export function ageText(ms: number): string {
  const isMinutes = ms >= 1.5 * MINUTE_MS && ms < HOUR_MS;
  return `${isMinutes ? `${Math.round(ms / MINUTE_MS)} min` : durationText(ms)} ago`;
}

/** Renders a time with its age, unless the clock has been set back since. */
export function renderTimeWithAge(ms: number, nowMs: number): Html {
  return html`${ms <= nowMs && `${ageText(nowMs - ms)}, `}${renderTime(ms)}`;
}
