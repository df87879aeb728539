// Plain text for a terminal with 80 columns. Control characters are escaped.
import { paragraph } from "../help/layout.ts";

export { paragraph, type Row, table } from "../help/layout.ts";

export interface Report {
  readonly state: "OK" | "WARNING" | "CRITICAL" | "UNKNOWN";
  readonly headline: string;
  readonly details: readonly string[];
}

/** A line of `doctor` and `test-alert`. */
export interface Finding {
  readonly kind: "ok" | "FAIL" | "later";
  readonly text: string;
}

export const good = (text: string): Finding => ({ kind: "ok", text });
export const bad = (text: string): Finding => ({ kind: "FAIL", text });
export const advice = (text: string): Finding => ({ kind: "later", text });

/** Returns the exit code. Advice is no problem, because a cluster can be like that on purpose. */
export function printFindings(
  findings: readonly Finding[],
  print: (line: string) => void,
): number {
  for (const { kind, text } of findings) {
    paragraph(kind.padEnd(6), text).forEach(print);
  }
  return findings.some(({ kind }) => kind === "FAIL") ? 1 : 0;
}

/** For lists of `condition && "text"`. */
export function texts(...items: readonly (string | false)[]): string[] {
  return items.filter((item) => item !== false);
}
