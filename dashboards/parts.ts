// Lays out long queries as parts with a comment each, so that they can be read and changed in Grafana's editor.
import type { State } from "./fields.ts";

/** One row of a table of states. */
export interface Case {
  readonly state: State;
  /** The condition in words, for the comment. */
  readonly when: string;
  /** Has a series while the state applies. Its value does not matter. */
  readonly condition: string;
}

export function statesIn(cases: readonly Case[]): readonly State[] {
  return [...new Set(cases.map(({ state }) => state))];
}

/** A text with line breaks becomes a comment of several lines. */
function comment(text: string): string {
  return text.replace(/^/gm, "# ");
}

export function indented(expr: string): string {
  return expr.replace(/^/gm, "  ");
}

/** @param head a function or an aggregation, such as "max by (node_name)" */
export function enclosed(head: string, expr: string): string {
  return `${`${head} (`.trimStart()}\n${indented(expr)}\n)`;
}

/** Leaves out the matchers that are empty. */
export function selector(metric: string, ...matchers: readonly string[]): string {
  const given = matchers.filter((matcher) => matcher !== "");
  return given.length === 0 ? metric : `${metric}{${given.join(", ")}}`;
}

/** @param by the labels that the result keeps, or "" for none */
export function aggregated(operator: string, by: string, expr: string): string {
  const head = by === "" ? operator : `${operator} by (${by}) `;
  return expr.includes("\n") ? `${head}(\n${indented(expr)}\n)` : `${head}(${expr})`;
}

interface Part {
  readonly meaning: string;
  readonly expr: string;
}

/** Joins the parts with `or`, which keeps the first of the series that have the same labels. */
export function anyOf(...parts: readonly Part[]): string {
  return parts.map(({ meaning, expr }, index) => `${comment(meaning)}\n${index === 0 ? "" : "or "}${expr}`).join("\n");
}

/** The value of the first state that applies, for each combination of the labels `by`. */
export function firstState(by: string, cases: readonly Case[]): string {
  const blocks = cases.map(({ state, when, condition }) => ({
    meaning: `${state.text}: ${when}`,
    expr: `${state.value} * ${aggregated("group", by, condition)}`,
  }));
  return `# The first block that has a result decides, and the value mappings turn its number into a text.

${anyOf(...blocks)}`;
}
