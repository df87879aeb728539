// Finds log entries which show that a node reset itself, through SBD or the watchdog of Proxmox VE.
import { type LogEntry, type EntryKind, findAll, quote } from "./entry.ts";
import { isNameOf } from "./node-name.ts";
import type { Evidence, EvidenceQuery, LogNode } from "./types.ts";

// The patterns skip sbd's prefixes: the name of the servant process (if any), the log level and the function name.
const SBD_COMMAND: EntryKind = {
  identifier: "sbd",
  pattern:
    /^(?:\S+: +)*Received command (?:reset|off|crashdump) from (?<sender>\S+) on disk /,
};
const SBD_RESET: EntryKind = {
  identifier: "sbd",
  pattern: /^(?:\S+: +)*Rebooting system: /,
};
const PROXMOX_WATCHDOG_EXPIRED: EntryKind = {
  identifier: "watchdog-mux",
  pattern:
    /^client (?:\(PID \d+\) )?watchdog expired - disable watchdog updates/,
};
const PROXMOX_WATCHDOG_ABANDONED: EntryKind = {
  identifier: "watchdog-mux",
  pattern:
    /^client (?:\(PID \d+\) )?did not stop watchdog - disable watchdog updates/,
};
const PROXMOX_FENCING_ACKNOWLEDGED: EntryKind = {
  identifier: "pve-ha-crm",
  pattern:
    /^fencing: acknowledged - got agent lock for node '(?<victim>[^']+)'/,
};

/**
 * A pattern for a watchdog's warning and for its all-clear. The group `subject` captures what is being watched, and the
 * group `recovered` matches only in the all-clear.
 */
interface WatchdogWarning extends EntryKind {
  readonly text: string;
}

const WARNINGS: readonly WatchdogWarning[] = [
  {
    identifier: "sbd",
    pattern:
      /^(?:\S+: +)*Servant (?<subject>\S+) is (?:outdated|(?<recovered>healthy)) /,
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
const SBD_OBEYS_WITHIN_MS = 10_000;

/** Finds the entries with which this node announced its own reset. No other node's log has them. */
export function ownFencing(
  entries: readonly LogEntry[],
  local: LogNode,
  { wasReset, fromMs }: EvidenceQuery,
): readonly Evidence[] {
  const certain = [
    ...sbdFencing(entries, local),
    ...proxmoxFencing(entries, local),
  ];
  if (certain.length > 0 || wasReset !== true) return certain;
  // Fall back to watchdog warnings from before the reset. The final entry seldom reaches the disk, but a warning some
  // seconds earlier may.
  const beforeReset = entries.filter(
    ({ timeMs, uptimeMs }) => timeMs - uptimeMs < fromMs,
  );
  return WARNINGS.flatMap((warning) =>
    standingWarning(beforeReset, warning, local),
  );
}

/**
 * Finds where Proxmox VE acknowledged a fencing. The HA master logs that once the node's lock has expired, without
 * knowing what happened to the node.
 */
export function proxmoxAcknowledgements(
  entries: readonly LogEntry[],
  victim: LogNode,
): readonly Evidence[] {
  return findAll(entries, PROXMOX_FENCING_ACKNOWLEDGED)
    .filter(({ fields }) => isNameOf(victim, fields["victim"]))
    .map((entry) => ({
      kind: "fenced",
      nodeId: victim.nodeId,
      timeMs: entry.timeMs,
      isCause: false,
      message: `The HA manager of Proxmox VE declared ${victim.name} fenced.`,
      quotes: [quote(entry)],
    }));
}

function standingWarning(
  entries: readonly LogEntry[],
  warning: WatchdogWarning,
  local: LogNode,
): readonly Evidence[] {
  const latest = new Map(
    findAll(entries, warning).map((match) => [match.fields["subject"], match]),
  );
  return [...latest.values()]
    .filter(({ fields }) => fields["recovered"] === undefined)
    .map((entry) => ({
      kind: "watchdog",
      nodeId: local.nodeId,
      timeMs: entry.timeMs,
      isCause: false,
      message: `${local.name} was reset, probably ${warning.text}.`,
      quotes: [quote(entry)],
    }));
}

function sbdFencing(
  entries: readonly LogEntry[],
  local: LogNode,
): readonly Evidence[] {
  const commands = findAll(entries, SBD_COMMAND)
    // Drop duplicates: with several SBD disks, the same command is logged once for each.
    .filter((command, index, all) => !follows(command, all[index - 1]));
  const fencings = commands.map((command): Evidence => {
    const { sender = "" } = command.fields;
    return {
      kind: "fenced",
      nodeId: local.nodeId,
      timeMs: command.timeMs,
      isCause: false,
      message: `${local.name} was fenced by ${sender} through SBD.`,
      quotes: [quote(command)],
      reasonOn: sender,
    };
  });
  const ownResets = findAll(entries, SBD_RESET)
    .filter((reset) => !commands.some((command) => follows(reset, command)))
    .map((reset) => selfFencing(reset, local, "SBD took the host down"));
  return [...fencings, ...ownResets];
}

function proxmoxFencing(
  entries: readonly LogEntry[],
  local: LogNode,
): readonly Evidence[] {
  return [
    ...findAll(entries, PROXMOX_WATCHDOG_EXPIRED).map((entry) =>
      selfFencing(entry, local, "the HA watchdog of Proxmox VE expired"),
    ),
    ...findAll(entries, PROXMOX_WATCHDOG_ABANDONED).map((entry) =>
      selfFencing(
        entry,
        local,
        "an HA service of Proxmox VE exited without stopping its watchdog",
      ),
    ),
  ];
}

function follows(entry: LogEntry, command: LogEntry | undefined): boolean {
  return (
    command !== undefined &&
    Math.abs(entry.timeMs - command.timeMs) <= SBD_OBEYS_WITHIN_MS
  );
}

function selfFencing(entry: LogEntry, local: LogNode, how: string): Evidence {
  return {
    kind: "watchdog",
    nodeId: local.nodeId,
    timeMs: entry.timeMs,
    isCause: false,
    message: `${local.name} fenced itself: ${how}.`,
    quotes: [quote(entry)],
  };
}
