// What the independent listeners saw.
import type { Truth, View } from "./recording.ts";

export interface Span {
  readonly fromMs: number;
  /** Infinity if it lasts. */
  readonly untilMs: number;
}

/** The times in which the latest views of all nodes satisfy a condition. */
export function spansWhere(
  { views }: Pick<Truth, "views">,
  holds: (latest: readonly View[]) => boolean,
): readonly Span[] {
  const latest = new Map<number, View>();
  const spans: Span[] = [];
  let fromMs: number | undefined;
  for (const view of views) {
    latest.set(view.nodeId, view);
    if (holds([...latest.values()])) fromMs ??= view.atMs;
    else if (fromMs !== undefined) {
      spans.push({ fromMs, untilMs: view.atMs });
      fromMs = undefined;
    }
  }
  return fromMs === undefined ? spans : [...spans, { fromMs, untilMs: Infinity }];
}

/** When another node ran without it. */
export function absences(truth: Truth, nodeId: number): readonly Span[] {
  return spansWhere(truth, (views) => views.some(({ members }) => members?.includes(nodeId) === false));
}

export function spansOf(truth: Pick<Truth, "views">, nodeId: number, holds: (view: View) => boolean): readonly Span[] {
  return spansWhere(truth, (views) => views.some((view) => view.nodeId === nodeId && holds(view)));
}

export function overlap(a: Span, b: Span, marginMs = 0): boolean {
  return a.fromMs <= b.untilMs + marginMs && b.fromMs <= a.untilMs + marginMs;
}

export function lengthMs({ fromMs, untilMs }: Span): number {
  return untilMs - fromMs;
}
