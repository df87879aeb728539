// What the kernel of this node logged about corosync and its network.
import { type Entry, type EntryKind, findAll, quote } from "./entry.ts";
import type { Evidence, LogNode } from "./types.ts";

// Any user can name a process corosync, hence the UID.
const COROSYNC_OOM_KILLED: EntryKind = {
  identifier: "kernel",
  pattern:
    /^(?:Memory cgroup out|Out) of memory[^:]*: Killed process \d+ \(corosync\) total-vm:.* UID:0\b/,
};
// Driver, bus address and interface come first. igb repeats driver and interface.
const LINK_DOWN: EntryKind = {
  identifier: "kernel",
  pattern:
    /^[\w-]+:? (?:\S+ )??(?<device>[^\s:]+):? (?:igb: \S+ )?(?:NIC )?Link (?:is )?[Dd]own$/,
};
const BOND_DOWN: EntryKind = {
  identifier: "kernel",
  pattern: /^(?<device>[^\s:]+): now running without any active interface!/,
};

/** Some drivers report a link as down while they bring it up. */
const BOOTING_MS = 120_000;
const BURST_GAP_MS = 30_000;
const MAX_BURSTS = 5;

export function oomKills(
  entries: readonly Entry[],
  local: LogNode,
): readonly Evidence[] {
  return findAll(entries, COROSYNC_OOM_KILLED).map((entry) => ({
    kind: "oom-kill",
    nodeId: local.nodeId,
    timeMs: entry.timeMs,
    isCause: true,
    message: `corosync on ${local.name} was killed by the kernel's out-of-memory killer.`,
    quotes: [quote(entry)],
  }));
}

export function carrierLosses(
  entries: readonly Entry[],
  local: LogNode,
  ringInterfaces: readonly string[],
): readonly Evidence[] {
  const losses = [LINK_DOWN, BOND_DOWN]
    .flatMap((kind) => findAll(entries, kind))
    .filter(({ uptimeMs }) => uptimeMs > BOOTING_MS);
  return ringInterfaces.flatMap((device) =>
    firstOfEachBurst(
      losses.filter(({ fields }) => fields["device"] === device),
    ).map((entry) => ({
      kind: "carrier-lost",
      nodeId: local.nodeId,
      timeMs: entry.timeMs,
      isCause: true,
      message: `${local.name} lost carrier on ${device}, which corosync uses.`,
      quotes: [quote(entry)],
    })),
  );
}

/** A bad cable can cause thousands of entries. */
function firstOfEachBurst(entries: readonly Entry[]): readonly Entry[] {
  return entries
    .filter(
      ({ timeMs }, index) =>
        timeMs - (entries[index - 1]?.timeMs ?? -Infinity) > BURST_GAP_MS,
    )
    .slice(0, MAX_BURSTS);
}
