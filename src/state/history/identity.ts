// Filters out the events that a host recorded under another cluster name or node ID, for example with the distribution's
// default corosync.conf, or before it was cloned. They stay in the journal, but must not be used to explain incidents.
import { isDeepStrictEqual } from "node:util";
import type { KnownEvent } from "../quorum/recorded-event.ts";

/** The positions from `start` to just before `end`. */
interface EventIndexRange {
  readonly start: number;
  readonly end: number;
}

/**
 * Replaces each period in which the host had another cluster name or node ID by a gap, as if the exporter had not run
 * then.
 */
export function eventsOfCurrentIdentity(
  events: readonly KnownEvent[],
  nodeId: number | undefined,
): readonly KnownEvent[] {
  const own = replaceRangesWithGaps(events, rangesWithOtherIdentity(events));
  return nodeId === undefined ? own : replaceRangesWithGaps(own, rangesWithOtherNodeId(own, nodeId));
}

function rangesWithOtherIdentity(events: readonly KnownEvent[]): readonly EventIndexRange[] {
  const changes = events.filter((event) => event.kind === "identity-changed");
  const ranges: EventIndexRange[] = [];
  let start = 0;
  for (const change of changes) {
    // Cut at the time of connecting, not at the `identity-changed` event: the first poll results are recorded before the
    // configuration is read, but already belong to the new identity.
    const { since = change.time } = change;
    const position = events.indexOf(change);
    const end = 1 + events.findLastIndex(({ time }, index) => index < position && time < since);
    if (!isDeepStrictEqual(change.previous, changes.at(-1)?.current)) ranges.push({ start, end });
    start = end;
  }
  return ranges;
}

/**
 * Finds the events from under another node ID in old journals, which lack `identity-changed`. A node is
 * always in its own membership, so a member list without `nodeId` was recorded under another ID.
 */
function rangesWithOtherNodeId(events: readonly KnownEvent[], nodeId: number): readonly EventIndexRange[] {
  const starts = events.filter((event) => event.kind === "observation-started");
  const lastForeign = starts.findLastIndex(({ members }) => members.length > 0 && !members.includes(nodeId));
  const firstOwn = starts[lastForeign + 1];
  return lastForeign < 0 || firstOwn === undefined ? [] : [{ start: 0, end: events.indexOf(firstOwn) }];
}

function replaceRangesWithGaps(
  events: readonly KnownEvent[],
  ranges: readonly EventIndexRange[],
): readonly KnownEvent[] {
  if (ranges.length === 0) return events;
  const isForeign = (index: number) => ranges.some(({ start, end }) => index >= start && index < end);
  const kept: KnownEvent[] = [];
  for (const [index, event] of events.entries()) {
    if (isForeign(index)) continue;
    if (isForeign(index - 1)) kept.push(gapEventBetween(kept.at(-1), event));
    kept.push(event);
  }
  return kept;
}

function gapEventBetween(last: KnownEvent | undefined, { id, time, monotonicSeconds }: KnownEvent): KnownEvent {
  return {
    id: id - 1,
    time,
    ...(last && { since: last.time }),
    ...(monotonicSeconds !== undefined && { monotonicSeconds }),
    kind: "exporter-started",
  };
}
