// What an event says about its node's clock. Together with sightings.ts and the settings in timers.ts, this is all that
// this stage knows about kinds of events. What they mean for the cluster is left to timeline/, once the times are right.
import type { UsedChange, UsedKind } from "../events.ts";
import type { NodeId } from "../records.ts";

interface WithChange {
  readonly change: UsedChange;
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

export function isFailure({ change }: WithChange): boolean {
  return failures.includes(change.kind);
}

export function isSignOfLife({ change }: WithChange): boolean {
  return signsOfLife.includes(change.kind);
}

/** Older versions record only the wall clock. */
export function isMonotonic({ change }: WithChange): boolean {
  return change.monotonicSeconds !== undefined;
}

export function isBootEntry({ change }: WithChange): boolean {
  return change.kind === "host-booted";
}

export function isBootAfterStop({ change }: WithChange): boolean {
  return change.kind === "host-booted" && change.wasStopped;
}

/** An exporter that has lost its saved state does not know whether the host has booted. */
export function mayFollowBoot({ change }: WithChange): boolean {
  return change.kind === "exporter-started" && change.since === undefined;
}

/** For a boot event, CLOCK_MONOTONIC of the previous boot at its last sign of life. */
export function previousUptimeSeconds({
  change,
}: WithChange): number | undefined {
  return change.kind === "host-booted"
    ? change.sinceMonotonicSeconds
    : undefined;
}

/** A pause is read from corosync's statistics later, and recorded with the time at which it ended. */
export function isBackdated({ change }: WithChange): boolean {
  return change.kind === "corosync-paused";
}

/** All members of a new ring record its ID at the same moment. */
export function ringIdOf({ change }: WithChange): string | undefined {
  return "ringId" in change ? change.ringId : undefined;
}

export function isWithOthers({ change }: WithChange): boolean {
  return (
    change.kind === "node-joined" ||
    (change.kind === "observation-started" && change.members.length > 1)
  );
}

export function isJoinOf({ change }: WithChange, node: NodeId): boolean {
  return change.kind === "node-joined" && change.nodeId === node;
}

/** Whether corosync has exited by the end of these entries, as opposed to running or hanging. */
export function endsWithExit(entries: readonly WithChange[]): boolean {
  const last = entries.findLast(
    ({ change }) =>
      change.kind === "corosync-lost" || change.kind === "corosync-back",
  )?.change;
  return last?.kind === "corosync-lost" && last.code !== "TIMEOUT";
}

export function endsWithoutToken(entries: readonly WithChange[]): boolean {
  const last = entries.findLast(
    ({ change }) =>
      change.kind === "token-lost" || change.kind === "token-back",
  );
  return last?.change.kind === "token-lost";
}
