// Times on the pages are in UTC, like those in alerts and in the explanations of `why`.
import { dateText } from "../text.ts";
import { type Html, html } from "./html.ts";

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** "2026-01-31" */
export function dayText(ms: number): string {
  return dateText(ms).slice(0, 10);
}

/** "12:00:05" */
export function clockText(ms: number): string {
  return dateText(ms).slice(11);
}

export function renderTime(ms: number, text = `${dateText(ms)} UTC`): Html {
  return html`<time datetime="${new Date(ms).toISOString()}">${text}</time>`;
}

/** Rounded to one unit. */
export function roughDuration(ms: number): string {
  if (ms < 1000) return "<1 s";
  if (ms < 2 * MINUTE_MS) return `${Math.round(ms / 1000)} s`;
  if (ms < 2 * HOUR_MS) return `${Math.round(ms / MINUTE_MS)} min`;
  if (ms < 2 * DAY_MS) return `${Math.round(ms / HOUR_MS)} h`;
  return `${Math.round(ms / DAY_MS)} days`;
}

/** With its age, unless the clock has been set back since. */
export function renderPastTime(ms: number, nowMs: number): Html {
  return html`${ms <= nowMs && `${roughDuration(nowMs - ms)} ago, `}${renderTime(ms)}`;
}
