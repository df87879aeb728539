// Classifies journal events for clock correction. In clocks/, only this file, sightings.ts and timers.ts look at event
// kinds. What events mean for the cluster is decided in timeline/, after their times have been corrected.
import type { AnalyzedEvent, AnalyzedEventKind } from "../events.ts";
import type { NodeId } from "../records.ts";

interface EntryWithEvent {
  readonly event: AnalyzedEvent;
}

/** When a node records one of these events, other nodes record a failure at the same time. */
const failureEventKinds: readonly AnalyzedEventKind[] = ["token-lost", "node-left", "corosync-lost"];

/** If a node records one of these events while the others cannot see it, it was running rather than paused. */
const signOfLifeEventKinds: readonly AnalyzedEventKind[] = [
  ...failureEventKinds,
  "token-late",
  "link-down",
  "corosync-back",
  "corosync-paused",
  "exporter-started",
  "host-booted",
];

export function isFailureEvent({ event }: EntryWithEvent): boolean {
  return failureEventKinds.includes(event.kind);
}

export function isSignOfLife({ event }: EntryWithEvent): boolean {
  return signOfLifeEventKinds.includes(event.kind);
}

/** Whether the event has a CLOCK_MONOTONIC timestamp. The events of old journals have only the wall clock. */
export function hasMonotonicTime({ event }: EntryWithEvent): boolean {
  return event.monotonicSeconds !== undefined;
}

export function isBootEntry({ event }: EntryWithEvent): boolean {
  return event.kind === "host-booted";
}

export function isBootAfterStop({ event }: EntryWithEvent): boolean {
  return event.kind === "host-booted" && event.wasStopped;
}

/**
 * Whether the event is a start of the exporter without saved state. Such an exporter cannot tell whether the host has
 * rebooted.
 */
export function isStartWithoutSavedState({ event }: EntryWithEvent): boolean {
  return event.kind === "exporter-started" && event.since === undefined;
}

/** For a boot event, returns the uptime that the previous boot had reached at its last journal write. */
export function previousUptimeSeconds({ event }: EntryWithEvent): number | undefined {
  return event.kind === "host-booted" ? event.sinceMonotonicSeconds : undefined;
}

/**
 * Whether the event was written to the journal later than its timestamp says. The exporter learns of a pause only
 * afterwards, from corosync's statistics, and stamps the event with the time at which the pause ended.
 */
export function isBackdated({ event }: EntryWithEvent): boolean {
  return event.kind === "corosync-paused";
}

/**
 * Returns the event's ring ID, if any. All members record a new ring at the same moment, so their timestamps for one
 * ring ID show how far their clocks were apart.
 */
export function ringIdOf({ event }: EntryWithEvent): string | undefined {
  return "ringId" in event ? event.ringId : undefined;
}

export function showsOtherMembers({ event }: EntryWithEvent): boolean {
  return event.kind === "node-joined" || (event.kind === "observation-started" && event.members.length > 1);
}

export function isJoinOf({ event }: EntryWithEvent, node: NodeId): boolean {
  return event.kind === "node-joined" && event.nodeId === node;
}

/** Whether corosync has exited by the end of these entries, as opposed to running or hanging. */
export function endsWithCorosyncExit(entries: readonly EntryWithEvent[]): boolean {
  const last = entries.findLast(({ event }) => event.kind === "corosync-lost" || event.kind === "corosync-back")?.event;
  return last?.kind === "corosync-lost" && last.code !== "TIMEOUT";
}

export function endsWithoutToken(entries: readonly EntryWithEvent[]): boolean {
  const last = entries.findLast(({ event }) => event.kind === "token-lost" || event.kind === "token-back");
  return last?.event.kind === "token-lost";
}
