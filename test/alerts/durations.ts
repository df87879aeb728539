// Changes the durations of a rule, one at a time.
import { type Rule, secondsOf } from "./shipped.ts";

export interface ChangedRule {
  /** What was changed, for people. */
  readonly change: string;
  readonly changed: Rule;
}

/** A range, an offset, or a number of seconds with which something is compared. */
const DURATION = /(?<=\[)\w+(?=\])|(?<=offset )\w+|(?<=> )\d\d+/g;
const FACTORS = [0.5, 2];

/** Every way to halve or double one duration. */
export function durationChangesOf(rule: Rule): readonly ChangedRule[] {
  return FACTORS.flatMap((factor) => [...changesInExpression(rule, factor), ...changesOfWaits(rule, factor)]);
}

function changesInExpression(rule: Rule, factor: number): readonly ChangedRule[] {
  return [...rule.expr.matchAll(DURATION)].map(({ 0: duration, index }) => {
    const [before, after] = [rule.expr.slice(0, index), rule.expr.slice(index + duration.length)];
    const other = scale(duration, factor);
    return {
      change: `with ${other} for ${duration} after "${before.replace(/\s+/g, " ").slice(-50)}"`,
      changed: { ...rule, expr: `${before}${other}${after}` },
    };
  });
}

function changesOfWaits(rule: Rule, factor: number): readonly ChangedRule[] {
  return (["for", "keep_firing_for"] as const).flatMap((key) => {
    const duration = rule[key];
    if (duration === undefined) return [];
    const other = scale(duration, factor);
    return { change: `with ${key}: ${other}`, changed: { ...rule, [key]: other } };
  });
}

function scale(duration: string, factor: number): string {
  return /^\d+$/.test(duration) ? String(Number(duration) * factor) : `${secondsOf(duration) * factor}s`;
}
