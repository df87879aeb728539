// Periods of time that concern some nodes, and how to find and group them in about linear time.
import type { Group } from "../groups.ts";
import type { NodeId } from "./records.ts";

export interface Period {
  readonly nodes: readonly NodeId[];
  readonly startMs: number;
  /** The end, or Infinity if none is recorded. */
  readonly endMs: number;
}

type WithStartTime = Pick<Period, "startMs">;

/** Finds periods by time and by node. Every list that it returns is sorted by `startMs`. */
export interface PeriodIndex<Item extends Period> {
  readonly all: readonly Item[];
  /** Returns the periods that overlap the range from `fromMs` to `untilMs`, including both ends. */
  readonly during: OverlapSearch<Item>;
  /** Like `during`, but returns only the periods that involve `node`. */
  readonly of: (node: NodeId, fromMs: number, untilMs: number) => readonly Item[];
}

type OverlapSearch<Item> = (fromMs: number, untilMs: number) => readonly Item[];

export function indexPeriods<Item extends Period>(periods: readonly Item[]): PeriodIndex<Item> {
  const all = sortByStart(periods);
  const byNode = new Map<NodeId, OverlapSearch<Item>>();
  let ofAll: OverlapSearch<Item> | undefined;
  let lists: ReadonlyMap<NodeId, readonly Item[]> | undefined;
  return {
    all,
    during: (fromMs, untilMs) => (ofAll ??= createOverlapSearch(all))(fromMs, untilMs),
    of(node, fromMs, untilMs) {
      const search = getOrAdd(byNode, node, () => createOverlapSearch((lists ??= listByNode(all)).get(node) ?? []));
      return search(fromMs, untilMs);
    },
  };
}

function listByNode<Item extends Period>(periods: readonly Item[]): ReadonlyMap<NodeId, readonly Item[]> {
  const lists = new Map<NodeId, Item[]>();
  for (const period of periods) {
    for (const node of period.nodes) getOrAdd(lists, node, () => []).push(period);
  }
  return lists;
}

interface LinkedPeriod<Item> {
  readonly period: Item;
  readonly previous: LinkedPeriod<Item> | undefined;
  /**
   * The nearest earlier period that ends later than `period`. If `period` ends before the searched range, all periods
   * between the two end before the range as well, and the search skips them.
   */
  readonly outlasting: LinkedPeriod<Item> | undefined;
}

function createOverlapSearch<Item extends Period>(sorted: readonly Item[]): OverlapSearch<Item> {
  const chain: LinkedPeriod<Item>[] = [];
  for (const period of sorted) {
    const previous = chain.at(-1);
    let outlasting = previous;
    while (outlasting && outlasting.period.endMs <= period.endMs) {
      outlasting = outlasting.outlasting;
    }
    chain.push({ period, previous, outlasting });
  }
  return (fromMs, untilMs) => {
    const found: Item[] = [];
    let next = chain[countStartedBy(sorted, untilMs) - 1];
    while (next) {
      const overlaps = next.period.endMs >= fromMs;
      if (overlaps) found.push(next.period);
      next = overlaps ? next.previous : next.outlasting;
    }
    return found.reverse();
  };
}

/** How many items have started by `atMs`. */
export function countStartedBy(sorted: readonly WithStartTime[], atMs: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((sorted[middle]?.startMs ?? Infinity) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function sortByStart<Item extends WithStartTime>(periods: readonly Item[]): readonly Item[] {
  return [...periods].sort((a, b) => a.startMs - b.startMs);
}

/**
 * Groups items by their start. An item joins a group if it starts less than `gapAt()` milliseconds after the previous
 * item. A group spans at most three times that interval, because a link that flaps for days would otherwise form a
 * single group.
 */
export function groupByTime<Item extends WithStartTime>(
  periods: readonly Item[],
  gapAt: (atMs: number) => number,
): readonly Group<Item>[] {
  const groups: [Item, ...Item[]][] = [];
  let previousMs = -Infinity;
  for (const period of sortByStart(periods)) {
    const { startMs } = period;
    const gapMs = gapAt(startMs);
    const group = groups.at(-1);
    const hasRoom = group !== undefined && startMs < group[0].startMs + 3 * gapMs;
    if (hasRoom && startMs < previousMs + gapMs) group.push(period);
    else groups.push([period]);
    previousMs = startMs;
  }
  return groups;
}

export function getOrAdd<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const value = create();
  map.set(key, value);
  return value;
}

export function involvesNode(node: NodeId): (period: Period) => boolean {
  return ({ nodes }) => nodes.includes(node);
}

export function involvesAllNodes(all: readonly NodeId[]): (period: Period) => boolean {
  return ({ nodes }) => all.every((node) => nodes.includes(node));
}

export function nodesOf(periods: readonly Period[]): readonly NodeId[] {
  const all = new Set<NodeId>();
  for (const { nodes } of periods) nodes.forEach((node) => all.add(node));
  return [...all].sort((a, b) => a - b);
}

/**
 * Returns the nodes that occur in every period. For failed links from node3 to node1 and to node2, that is node3. If no
 * node occurs in every period, returns the nodes of all periods.
 */
export function commonNodes(periods: readonly Period[]): readonly NodeId[] {
  const nodes = nodesOf(periods);
  const common = nodes.filter((node) => periods.every(involvesNode(node)));
  return common.length > 0 ? common : nodes;
}

export function periodLengthMs({ startMs, endMs }: Period): number {
  return endMs - startMs;
}

/**
 * Returns the smallest value, or Infinity if `items` is empty. Unlike `Math.min(...values)`, this also works for very
 * long lists.
 */
export function minOf<Item>(items: readonly Item[], valueOf: (item: Item) => number): number {
  return items.reduce((min, item) => Math.min(min, valueOf(item)), Infinity);
}

/** The largest value, or -Infinity without items. */
export function maxOf<Item>(items: readonly Item[], valueOf: (item: Item) => number): number {
  return items.reduce((max, item) => Math.max(max, valueOf(item)), -Infinity);
}

export function sumOf<Item>(items: readonly Item[], valueOf: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + valueOf(item), 0);
}

export function earliestStartMs(periods: readonly Period[]): number {
  return minOf(periods, ({ startMs }) => startMs);
}

export function latestEndMs(periods: readonly Period[]): number {
  return maxOf(periods, ({ endMs }) => endMs);
}

/** The parts of a period that none of the others covers. */
export function subtractPeriods({ nodes, startMs, endMs }: Period, others: readonly Period[]): readonly Period[] {
  const parts: Period[] = [];
  let fromMs = startMs;
  for (const other of sortByStart(others)) {
    parts.push({ nodes, startMs: fromMs, endMs: Math.min(endMs, other.startMs) });
    fromMs = Math.max(fromMs, other.endMs);
  }
  return [...parts, { nodes, startMs: fromMs, endMs }].filter((part) => part.startMs < part.endMs);
}
