// Splits PromQL at `and`, `or` and `unless`. It knows only parentheses and strings, which is enough for the shipped rules.

/** The offsets of a part of an expression. */
interface Span {
  readonly start: number;
  readonly end: number;
}

/** Clauses that are joined by set operators at one level of parentheses. */
export interface Chain {
  readonly operators: readonly string[];
  /** There is one more clause than there are operators. */
  readonly clauses: readonly Span[];
}

interface Removal {
  readonly clause: string;
  /** The expression without the clause and its operator. */
  readonly rest: string;
}

/** Strings and label matchers are tokens only so that what they contain is skipped. */
const TOKEN = /"[^"]*"|\{[^}]*\}|[(),]|\b(and|or|unless)\b(?:\s+(?:on|ignoring) \([^)]*\))?|$/g;

export function chainsOf(expr: string): readonly Chain[] {
  const chains: Chain[] = [];
  const tokens = expr.matchAll(TOKEN);

  /** Reads up to the parenthesis that ends this level. */
  function readLevel(start: number): void {
    let operators: string[] = [];
    let clauses: Span[] = [];
    for (const { 0: text, 1: operator, index } of tokens) {
      if (text === "(") readLevel(index + 1);
      if (/^["{(]/.test(text)) continue;
      clauses.push({ start, end: index });
      start = index + text.length;
      if (operator !== undefined) {
        operators.push(operator);
        continue;
      }
      if (operators.length > 0) chains.push({ operators, clauses });
      if (text !== ",") return;
      operators = [];
      clauses = [];
    }
  }

  readLevel(0);
  return chains;
}

/** Every way to remove one clause. The left side of `unless` stays, because the right side cannot stand in for it. */
export function removalsOf(expr: string): readonly Removal[] {
  return chainsOf(expr).flatMap(({ operators, clauses }) =>
    clauses.flatMap(({ start, end }, index) => {
      if (index === 0 && operators[0] === "unless") return [];
      const from = clauses[index - 1]?.end ?? start;
      const to = index === 0 ? clauses[1]?.start : end;
      return {
        clause: expr.slice(start, end).trim().replace(/\s+/g, " "),
        rest: `${expr.slice(0, from)} ${expr.slice(to)}`,
      };
    }),
  );
}
