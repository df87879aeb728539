// Reads names, counts and durations from the text of a message.
import assert from "node:assert/strict";
import type { Received } from "./simulation.ts";

/** The priorities of ntfy. */
export const URGENT = 5;
export const HIGH = 4;
export const NORMAL = 3;
export const QUIET = 2;

/** A node ID, or what else can fail. */
export type Subject = number | "membership" | "quorum device";

/** What a rounded duration can stand for. */
export interface Span {
  readonly minMs: number;
  readonly maxMs: number;
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, min: 60_000, h: 3_600_000, days: 86_400_000 };

export const SPLIT_BRAIN_TITLE = "the cluster has a split brain";

export function isAllClear({ title }: Received): boolean {
  return / back$| again$| removed$/.test(title) && !title.includes("not come back");
}

/** Without their full stops. */
export function sentencesOf({ body }: Received): readonly string[] {
  return body.split(/\.(?:\s|$)/).filter(Boolean);
}

export function nodesIn(text: string): readonly number[] {
  return text.match(/(?<=node)\d+/g)?.map(Number) ?? [];
}

export function subjectsIn(text: string): readonly Subject[] {
  const others = ["membership", "quorum device"] as const;
  return [...nodesIn(text), ...others.filter((name) => text.includes(name))];
}

/** The sentences that say what has failed and is over. */
export function historyOf(message: Received): readonly string[] {
  return sentencesOf(message).filter((sentence) =>
    / (?:(?:was|were) (?:away|reset|stuck)|had no|had a split brain|did not vote)/.test(sentence),
  );
}

/** "3 times" */
export function countIn(text: string): number {
  return Number(/(\d+) times/.exec(text)?.[1] ?? 1);
}

/** "95 s to 4 min" has two. */
export function durationsIn(text: string): readonly Span[] {
  return [...text.matchAll(/\b(\d+) (ms|s|min|h|days)\b/g)].map(([, amount, unit = ""]) => {
    const unitMs = UNIT_MS[unit] ?? assert.fail(unit);
    const ms = Number(amount) * unitMs;
    return { minMs: ms - unitMs / 2, maxMs: ms + unitMs / 2 };
  });
}
