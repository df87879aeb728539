// Decides which events go when there are too many. A flapping link must not push out a quorum loss, so they go in this
// order, each time the oldest first:
//
//   1. noise, such as links and late tokens, at times when nothing else happened
//   2. link events around other events, from which `why` tells a failed network from a failed node
//   3. everything else
//
// The last event that step 1 or 2 has removed is replaced by `events-evicted`, so that readers know what is missing.
import type { ChangeKind, EvictionScope } from "../quorum/change.ts";
import { isKnownEvent, type KnownEvent, type RecordedEvent } from "../quorum/recorded-event.ts";

interface EvictionLimits {
  /** How many events may remain. */
  readonly maxEvents: number;
  /** This many of the newest events are never evicted, because they may be the beginning of an incident. */
  readonly newestKept: number;
}

/** Events that are evicted together, such as a failure and its end, because either of them alone would mislead. */
interface FailureEpisode {
  /** The positions of its events. */
  readonly indexes: readonly number[];
  readonly isOfLink: boolean;
  readonly isNearIncident: boolean;
}

/** `noise` goes first, unless it is near an `incident`. A `marker` stays, but is no incident. */
type EvictionRank = "noise" | "incident" | "marker";

const rankByKind: Readonly<Record<ChangeKind, EvictionRank>> = {
  "ring-renewed": "noise",
  "link-up": "noise",
  "link-down": "noise",
  "corosync-paused": "noise",
  "token-late": "noise",
  "token-lost": "noise",
  "token-back": "noise",
  "ring-degraded": "noise",
  "quorum-lost": "incident",
  "quorum-gained": "incident",
  "expected-votes-changed": "incident",
  "total-votes-changed": "incident",
  "votes-forced": "incident",
  "votes-restored": "incident",
  "split-brain-seen": "incident",
  "node-joined": "incident",
  "node-left": "incident",
  "node-added": "incident",
  "config-changed": "incident",
  "qdevice-vote-gained": "incident",
  "qdevice-vote-lost": "incident",
  "corosync-lost": "incident",
  "corosync-exited": "incident",
  "corosync-back": "incident",
  "host-booted": "incident",
  "exporter-started": "incident",
  "observation-started": "incident",
  "totem-configured": "incident",
  "identity-changed": "incident",
  "events-evicted": "marker",
};

/**
 * Events within this time of an incident count as part of it. corosync drops a node within this time after its links have
 * failed, even with the long timeouts that cloud providers recommend.
 */
const NEAR_INCIDENT_MS = 120_000;
/**
 * Eviction shrinks the journal to this share of `maxEvents`, so that it does not have to run again for every new event.
 */
const FILL_RATIO_AFTER_EVICTION = 0.9;

/** @param events oldest first */
export function evictExcessEvents<Event extends RecordedEvent>(
  events: readonly Event[],
  { maxEvents, newestKept }: EvictionLimits,
): readonly (Event | KnownEvent)[] {
  if (events.length <= maxEvents) return events;
  const excess = events.length - maxEvents * FILL_RATIO_AFTER_EVICTION;
  const episodes = findEvictableEpisodes(events, events.length - newestKept);
  const noise = oldestEpisodeIndexes(
    episodes.filter(({ isNearIncident }) => !isNearIncident),
    excess,
  );
  const rest = withoutEvicted(events, noise, "noise");
  if (rest.length <= maxEvents) return rest;

  const ofLinks = findEvictableEpisodes(rest, rest.length - newestKept).filter(({ isOfLink }) => isOfLink);
  return withoutEvicted(rest, oldestEpisodeIndexes(ofLinks, excess - noise.size), "links").slice(-maxEvents);
}

/**
 * Whether eviction has removed the oldest events: the journal has an eviction marker, and no longer begins with the
 * exporter's first start.
 */
export function wereOldestEventsEvicted(events: readonly RecordedEvent[]): boolean {
  const [first] = events;
  const isFirstStart = first?.kind === "exporter-started" && first.since === undefined;
  return !isFirstStart && events.some(({ kind }) => kind === "events-evicted");
}

/**
 * Groups the link, token and pause events before index `end` into units that are evicted together, sorted by their last
 * event. Failures that have not ended are left out.
 */
function findEvictableEpisodes(events: readonly RecordedEvent[], end: number): readonly FailureEpisode[] {
  const isNearIncident = createNearIncidentCheck(events);
  const episodes: FailureEpisode[] = [];
  /** The index of each `link-down` or `token-lost` event whose recovery has not been seen yet, by link or "token". */
  const open = new Map<string, number>();
  events.slice(0, end).forEach((event, index) => {
    if (!isKnownEvent(event) || rankOf(event) !== "noise") return;
    const isOfLink = event.kind === "link-down" || event.kind === "link-up";
    const add = (indexes: readonly number[], from: number) =>
      episodes.push({ indexes, isOfLink, isNearIncident: isNearIncident(from, index) });
    const subject = isOfLink ? `${event.nodeId}/${event.link}` : "token";
    const start = open.get(subject);
    if (event.kind === "link-down" || event.kind === "token-lost") {
      // Two failures in a row mean that the recovery was missed during a restart, so the first is evicted on its own.
      if (start !== undefined) add([start], start);
      open.set(subject, index);
    } else if (event.kind === "link-up" || event.kind === "token-back") {
      // A recovery without a recorded failure ends a failure that already existed when corosync or the exporter started.
      add(start === undefined ? [index] : [start, index], start ?? 0);
      open.delete(subject);
    } else {
      add([index], index);
    }
  });
  return episodes;
}

/** An event of a newer version may be important. */
function rankOf(event: RecordedEvent): EvictionRank {
  return isKnownEvent(event) ? rankByKind[event.kind] : "incident";
}

/** Returns a function that tells whether any important event lies between two positions, or shortly before or after them. */
function createNearIncidentCheck(events: readonly RecordedEvent[]): (from: number, to: number) => boolean {
  const significant: RecordedEvent[] = [];
  const countsBefore = events.map((event) => {
    const count = significant.length;
    if (rankOf(event) === "incident") significant.push(event);
    return count;
  });
  return (from, to) => {
    const count = countsBefore[from] ?? 0;
    return (
      count !== countsBefore[to] ||
      areEventsCloseInTime(significant[count - 1], events[from]) ||
      areEventsCloseInTime(events[to], significant[count])
    );
  };
}

/**
 * Two events are near if either clock says so, because the wall clock can be set and the monotonic one starts anew with
 * each boot.
 */
function areEventsCloseInTime(earlier: RecordedEvent | undefined, later: RecordedEvent | undefined): boolean {
  if (earlier === undefined || later === undefined) return false;
  const realtimeMs = Date.parse(later.since ?? later.time) - Date.parse(earlier.time);
  const monotonicMs = 1000 * ((later.monotonicSeconds ?? Infinity) - (earlier.monotonicSeconds ?? 0));
  return Math.abs(realtimeMs) < NEAR_INCIDENT_MS || Math.abs(monotonicMs) < NEAR_INCIDENT_MS;
}

/** Collects the event indexes of the oldest episodes until there are at least `count`. An episode is never split. */
function oldestEpisodeIndexes(episodes: readonly FailureEpisode[], count: number): ReadonlySet<number> {
  const chosen = new Set<number>();
  for (const { indexes } of episodes) {
    if (chosen.size >= count) break;
    for (const index of indexes) chosen.add(index);
  }
  return chosen;
}

/** Removes the events, and leaves one `events-evicted` marker for this scope, which replaces the earlier ones. */
function withoutEvicted<Event extends RecordedEvent>(
  events: readonly Event[],
  evicted: ReadonlySet<number>,
  scope: EvictionScope,
): readonly (Event | KnownEvent)[] {
  const isGone = (event: RecordedEvent, index: number) =>
    evicted.has(index) || (isKnownEvent(event) && event.kind === "events-evicted" && event.scope === scope);
  const last = events.findLast(isGone);
  return events
    .filter((event, index) => event === last || !isGone(event, index))
    .map((event) => (event === last ? evictionMarkerFor(event, scope) : event));
}

function evictionMarkerFor({ id, time, monotonicSeconds }: RecordedEvent, scope: EvictionScope): KnownEvent {
  return { id, time, ...(monotonicSeconds !== undefined && { monotonicSeconds }), kind: "events-evicted", scope };
}
