// What the kernel of this node logged about corosync and its network.
import {
  type LogEntry,
  type EntryKind,
  findAll,
  type Match,
  quote,
} from "./entry.ts";
import type { Evidence, LogNode } from "./types.ts";

// The pattern requires UID 0, because any user can name a process corosync.
const COROSYNC_OOM_KILLED: EntryKind = {
  identifier: "kernel",
  pattern:
    /^(?:Memory cgroup out|Out) of memory[^:]*: Killed process \d+ \(corosync\) total-vm:.* UID:0\b/,
};
const CARRIER_LOST: readonly EntryKind[] = [
  // The optional parts are for the igb driver, which repeats its name and the interface, and bnx2, which adds the medium.
  fromDriver(
    /(?:igb: \S+ )?(?:NIC (?:(?:Remote )?Copper |SerDes )?)?Link (?:is )?Down/,
  ),
  fromDriver(/carrier off/),
  fromDriver(/atlantic: link change old [1-9]\d* new 0/),
  {
    identifier: "kernel",
    pattern: /^\[qede_\w+:\d+\((?<device>[^\s)]+)\)\]Link is down$/,
  },
  {
    identifier: "kernel",
    pattern: /^(?<device>[^\s:]+): now running without any active interface!/,
  },
];
const CARD_HUNG = fromDriver(/Detected (?:Hardware|Tx) Unit Hang:? ?/);

/** Ignore carrier losses for this long after boot, because some drivers report a link as down while they bring it up. */
const BOOTING_MS = 120_000;
const BURST_GAP_MS = 30_000;
const MAX_BURSTS = 5;

export function oomKills(
  entries: readonly LogEntry[],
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

export function interfaceFailures(
  entries: readonly LogEntry[],
  local: LogNode,
  ringInterfaces: readonly string[],
): readonly Evidence[] {
  const losses = CARRIER_LOST.flatMap((kind) => findAll(entries, kind)).filter(
    ({ uptimeMs }) => uptimeMs > BOOTING_MS,
  );
  const hangs = findAll(entries, CARD_HUNG);
  return ringInterfaces.flatMap((device) => {
    const report = (matches: readonly Match[], message: string) =>
      firstOfEachBurst(
        matches.filter(({ fields }) => fields["device"] === device),
      ).map((entry): Evidence => ({
        kind: "carrier-lost",
        nodeId: local.nodeId,
        timeMs: entry.timeMs,
        isCause: true,
        message,
        quotes: [quote(entry)],
      }));
    return [
      ...report(
        losses,
        `${local.name} lost carrier on ${device}, which corosync uses.`,
      ),
      ...report(
        hangs,
        `The network card ${device} of ${local.name}, which corosync uses, hung.`,
      ),
    ];
  });
}

/**
 * Matches a driver's message, which begins with driver, bus address and interface. Drivers differ in their use of upper
 * case.
 */
function fromDriver(text: RegExp): EntryKind {
  const prefix = /^[\w-]+:? (?:\S+ )??(?<device>[^\s:]+):? /;
  return {
    identifier: "kernel",
    pattern: new RegExp(`${prefix.source}${text.source}$`, "i"),
  };
}

/** Keeps only the first entry of each burst, up to `MAX_BURSTS`, because a bad cable can cause thousands of entries. */
function firstOfEachBurst(entries: readonly LogEntry[]): readonly LogEntry[] {
  return entries
    .filter(
      ({ timeMs }, index) =>
        timeMs - (entries[index - 1]?.timeMs ?? -Infinity) > BURST_GAP_MS,
    )
    .slice(0, MAX_BURSTS);
}
