import { type Html, html } from "./html.ts";

/** Selects the colour and symbol of a status. Each value is also a class in page.css. */
export type StatusTone = "good" | "warning" | "bad" | "unknown";

/** These symbols are for readers who cannot tell the colours apart. */
export const symbols: Readonly<Record<StatusTone, string>> = { good: "✓", warning: "▲", bad: "✕", unknown: "?" };

export function withToneSymbol(tone: StatusTone, text: string): Html {
  return html`<span class="marked ${tone}"><span aria-hidden="true">${symbols[tone]}&nbsp;</span>${text}</span>`;
}
