// What the kernel of this node logged about corosync and its network.
import { type LogEntry, type LogPattern, findMatchingEntries, type MatchedLogEntry, formatLogEntry } from "./entry.ts";
import type { NodeFailureEvidence, LogNode } from "./types.ts";

// The pattern requires UID 0, because any user can name a process corosync.
const COROSYNC_OOM_KILLED: LogPattern = {
  identifier: "kernel",
  pattern: /^(?:Memory cgroup out|Out) of memory[^:]*: Killed process \d+ \(corosync\) total-vm:.* UID:0\b/,
};
const CARRIER_LOST: readonly LogPattern[] = [
  // The optional parts are for the igb driver, which repeats its name and the interface, and bnx2, which adds the medium.
  driverLogPattern(/(?:igb: \S+ )?(?:NIC (?:(?:Remote )?Copper |SerDes )?)?Link (?:is )?Down/),
  driverLogPattern(/carrier off/),
  driverLogPattern(/atlantic: link change old [1-9]\d* new 0/),
  { identifier: "kernel", pattern: /^\[qede_\w+:\d+\((?<device>[^\s)]+)\)\]Link is down$/ },
  { identifier: "kernel", pattern: /^(?<device>[^\s:]+): now running without any active interface!/ },
];
const NETWORK_CARD_HUNG = driverLogPattern(/Detected (?:Hardware|Tx) Unit Hang:? ?/);

/** Ignore carrier losses for this long after boot, because some drivers report a link as down while they bring it up. */
const BOOT_GRACE_MS = 120_000;
const BURST_GAP_MS = 30_000;
const MAX_BURSTS = 5;

export function findOomKills(entries: readonly LogEntry[], local: LogNode): readonly NodeFailureEvidence[] {
  return findMatchingEntries(entries, COROSYNC_OOM_KILLED).map((entry) => ({
    kind: "oom-kill",
    nodeId: local.nodeId,
    timeMs: entry.timeMs,
    isCause: true,
    message: `corosync on ${local.name} was killed by the kernel's out-of-memory killer.`,
    quotes: [formatLogEntry(entry)],
  }));
}

export function findInterfaceFailures(
  entries: readonly LogEntry[],
  local: LogNode,
  ringInterfaces: readonly string[],
): readonly NodeFailureEvidence[] {
  const losses = CARRIER_LOST.flatMap((kind) => findMatchingEntries(entries, kind)).filter(
    ({ uptimeMs }) => uptimeMs > BOOT_GRACE_MS,
  );
  const hangs = findMatchingEntries(entries, NETWORK_CARD_HUNG);
  return ringInterfaces.flatMap((device) => {
    const report = (matches: readonly MatchedLogEntry[], message: string) =>
      firstOfEachBurst(matches.filter(({ fields }) => fields["device"] === device)).map(
        (entry): NodeFailureEvidence => ({
          kind: "carrier-lost",
          nodeId: local.nodeId,
          timeMs: entry.timeMs,
          isCause: true,
          message,
          quotes: [formatLogEntry(entry)],
        }),
      );
    return [
      ...report(losses, `${local.name} lost carrier on ${device}, which corosync uses.`),
      ...report(hangs, `The network card ${device} of ${local.name}, which corosync uses, hung.`),
    ];
  });
}

/**
 * Matches a driver's message, which begins with driver, bus address and interface. Drivers differ in their use of upper
 * case.
 */
function driverLogPattern(text: RegExp): LogPattern {
  const prefix = /^[\w-]+:? (?:\S+ )??(?<device>[^\s:]+):? /;
  return { identifier: "kernel", pattern: new RegExp(`${prefix.source}${text.source}$`, "i") };
}

/** Keeps only the first entry of each burst, up to `MAX_BURSTS`, because a bad cable can cause thousands of entries. */
function firstOfEachBurst(entries: readonly LogEntry[]): readonly LogEntry[] {
  return entries
    .filter(({ timeMs }, index) => timeMs - (entries[index - 1]?.timeMs ?? -Infinity) > BURST_GAP_MS)
    .slice(0, MAX_BURSTS);
}
