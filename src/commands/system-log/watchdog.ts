// Finds log entries which show that a node reset itself, through SBD or the watchdog of Proxmox VE.
import { type LogEntry, type LogPattern, findMatchingEntries, formatLogEntry } from "./entry.ts";
import { matchesNodeName } from "./node-name.ts";
import type { NodeFailureEvidence, EvidenceQuery, LogNode } from "./types.ts";

// The patterns skip sbd's prefixes: the name of the servant process (if any), the log level and the function name.
const SBD_COMMAND: LogPattern = {
  identifier: "sbd",
  pattern: /^(?:\S+: +)*Received command (?:reset|off|crashdump) from (?<sender>\S+) on disk /,
};
const SBD_RESET: LogPattern = { identifier: "sbd", pattern: /^(?:\S+: +)*Rebooting system: / };
const PROXMOX_WATCHDOG_EXPIRED: LogPattern = {
  identifier: "watchdog-mux",
  pattern: /^client (?:\(PID \d+\) )?watchdog expired - disable watchdog updates/,
};
const PROXMOX_WATCHDOG_ABANDONED: LogPattern = {
  identifier: "watchdog-mux",
  pattern: /^client (?:\(PID \d+\) )?did not stop watchdog - disable watchdog updates/,
};
const PROXMOX_FENCING_ACKNOWLEDGED: LogPattern = {
  identifier: "pve-ha-crm",
  pattern: /^fencing: acknowledged - got agent lock for node '(?<victim>[^']+)'/,
};

/**
 * A pattern for a watchdog's warning and for its all-clear. The group `subject` captures what is being watched, and the
 * group `recovered` matches only in the all-clear.
 */
interface WatchdogWarning extends LogPattern {
  readonly text: string;
}

const WATCHDOG_WARNINGS: readonly WatchdogWarning[] = [
  {
    identifier: "sbd",
    pattern: /^(?:\S+: +)*Servant (?<subject>\S+) is (?:outdated|(?<recovered>healthy)) /,
    text: "by SBD: one of its health checks was failing",
  },
  {
    identifier: "watchdog-mux",
    pattern:
      /^client (?<subject>\(PID \d+\) )?watchdog (?:is about to expire|(?<recovered>was updated before expiring))/,
    text: "by the HA watchdog of Proxmox VE: it was about to expire",
  },
];

/** sbd executes a fencing command at once, so a reset more than this long after a command was not caused by it. */
const MAX_SBD_RESET_DELAY_MS = 10_000;

/** Finds the entries with which this node announced its own reset. No other node's log has them. */
export function findLocalNodeFencing(
  entries: readonly LogEntry[],
  local: LogNode,
  { wasReset, fromMs }: EvidenceQuery,
): readonly NodeFailureEvidence[] {
  const certain = [...findSbdFencing(entries, local), ...findProxmoxFencing(entries, local)];
  if (certain.length > 0 || wasReset !== true) return certain;
  // Fall back to watchdog warnings from before the reset. The final entry seldom reaches the disk, but a warning some
  // seconds earlier may.
  const beforeReset = entries.filter(({ timeMs, uptimeMs }) => timeMs - uptimeMs < fromMs);
  return WATCHDOG_WARNINGS.flatMap((warning) => findUnresolvedWarnings(beforeReset, warning, local));
}

/**
 * Finds where Proxmox VE acknowledged a fencing. The HA master logs that once the node's lock has expired, without
 * knowing what happened to the node.
 */
export function findProxmoxFencingAcks(entries: readonly LogEntry[], victim: LogNode): readonly NodeFailureEvidence[] {
  return findMatchingEntries(entries, PROXMOX_FENCING_ACKNOWLEDGED)
    .filter(({ fields }) => matchesNodeName(victim, fields["victim"]))
    .map((entry) => ({
      kind: "fenced",
      nodeId: victim.nodeId,
      timeMs: entry.timeMs,
      isCause: false,
      message: `The HA manager of Proxmox VE declared ${victim.name} fenced.`,
      quotes: [formatLogEntry(entry)],
    }));
}

function findUnresolvedWarnings(
  entries: readonly LogEntry[],
  warning: WatchdogWarning,
  local: LogNode,
): readonly NodeFailureEvidence[] {
  const latest = new Map(findMatchingEntries(entries, warning).map((match) => [match.fields["subject"], match]));
  return [...latest.values()]
    .filter(({ fields }) => fields["recovered"] === undefined)
    .map((entry) => ({
      kind: "watchdog",
      nodeId: local.nodeId,
      timeMs: entry.timeMs,
      isCause: false,
      message: `${local.name} was reset, probably ${warning.text}.`,
      quotes: [formatLogEntry(entry)],
    }));
}

function findSbdFencing(entries: readonly LogEntry[], local: LogNode): readonly NodeFailureEvidence[] {
  const commands = findMatchingEntries(entries, SBD_COMMAND)
    // Drop duplicates: with several SBD disks, the same command is logged once for each.
    .filter((command, index, all) => !isNearSbdCommand(command, all[index - 1]));
  const fencings = commands.map((command): NodeFailureEvidence => {
    const { sender = "" } = command.fields;
    return {
      kind: "fenced",
      nodeId: local.nodeId,
      timeMs: command.timeMs,
      isCause: false,
      message: `${local.name} was fenced by ${sender} through SBD.`,
      quotes: [formatLogEntry(command)],
      reasonOn: sender,
    };
  });
  const ownResets = findMatchingEntries(entries, SBD_RESET)
    .filter((reset) => !commands.some((command) => isNearSbdCommand(reset, command)))
    .map((reset) => selfFencingEvidence(reset, local, "SBD took the host down"));
  return [...fencings, ...ownResets];
}

function findProxmoxFencing(entries: readonly LogEntry[], local: LogNode): readonly NodeFailureEvidence[] {
  return [
    ...findMatchingEntries(entries, PROXMOX_WATCHDOG_EXPIRED).map((entry) =>
      selfFencingEvidence(entry, local, "the HA watchdog of Proxmox VE expired"),
    ),
    ...findMatchingEntries(entries, PROXMOX_WATCHDOG_ABANDONED).map((entry) =>
      selfFencingEvidence(entry, local, "an HA service of Proxmox VE exited without stopping its watchdog"),
    ),
  ];
}

function isNearSbdCommand(entry: LogEntry, command: LogEntry | undefined): boolean {
  return command !== undefined && Math.abs(entry.timeMs - command.timeMs) <= MAX_SBD_RESET_DELAY_MS;
}

function selfFencingEvidence(entry: LogEntry, local: LogNode, how: string): NodeFailureEvidence {
  return {
    kind: "watchdog",
    nodeId: local.nodeId,
    timeMs: entry.timeMs,
    isCause: false,
    message: `${local.name} fenced itself: ${how}.`,
    quotes: [formatLogEntry(entry)],
  };
}
