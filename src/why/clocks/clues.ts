// What an event says about its node's clock. Together with sightings.ts and the settings in timers.ts, this is all that
// this stage knows about kinds of events. What they mean for the cluster is left to timeline/, once the times are right.
import type { UsedEvent, UsedKind } from "../events.ts";
import type { NodeId } from "../records.ts";

interface WithEvent {
  readonly event: UsedEvent;
}

/** When a node records one of these events, other nodes record a failure at the same time. */
const failures: readonly UsedKind[] = [
  "token-lost",
  "node-left",
  "corosync-lost",
];

/** A node that records one of these while the others miss it is not paused. */
const signsOfLife: readonly UsedKind[] = [
  ...failures,
  "token-late",
  "link-down",
  "corosync-back",
  "corosync-paused",
  "exporter-started",
  "host-booted",
];

export function isFailure({ event }: WithEvent): boolean {
  return failures.includes(event.kind);
}

export function isSignOfLife({ event }: WithEvent): boolean {
  return signsOfLife.includes(event.kind);
}

/** Older versions record only the wall clock. */
export function isMonotonic({ event }: WithEvent): boolean {
  return event.monotonicSeconds !== undefined;
}

export function isBootEntry({ event }: WithEvent): boolean {
  return event.kind === "host-booted";
}

export function isBootAfterStop({ event }: WithEvent): boolean {
  return event.kind === "host-booted" && event.wasStopped;
}

/** An exporter that has lost its saved state does not know whether the host has booted. */
export function mayFollowBoot({ event }: WithEvent): boolean {
  return event.kind === "exporter-started" && event.since === undefined;
}

/** For a boot event, CLOCK_MONOTONIC of the previous boot at its last sign of life. */
export function previousUptimeSeconds({
  event,
}: WithEvent): number | undefined {
  return event.kind === "host-booted" ? event.sinceMonotonicSeconds : undefined;
}

/** A pause is read from corosync's statistics later, and recorded with the time at which it ended. */
export function isBackdated({ event }: WithEvent): boolean {
  return event.kind === "corosync-paused";
}

/** All members of a new ring record its ID at the same moment. */
export function ringIdOf({ event }: WithEvent): string | undefined {
  return "ringId" in event ? event.ringId : undefined;
}

export function isWithOthers({ event }: WithEvent): boolean {
  return (
    event.kind === "node-joined" ||
    (event.kind === "observation-started" && event.members.length > 1)
  );
}

export function isJoinOf({ event }: WithEvent, node: NodeId): boolean {
  return event.kind === "node-joined" && event.nodeId === node;
}

/** Whether corosync has exited by the end of these entries, as opposed to running or hanging. */
export function endsWithExit(entries: readonly WithEvent[]): boolean {
  const last = entries.findLast(
    ({ event }) =>
      event.kind === "corosync-lost" || event.kind === "corosync-back",
  )?.event;
  return last?.kind === "corosync-lost" && last.code !== "TIMEOUT";
}

export function endsWithoutToken(entries: readonly WithEvent[]): boolean {
  const last = entries.findLast(
    ({ event }) => event.kind === "token-lost" || event.kind === "token-back",
  );
  return last?.event.kind === "token-lost";
}
