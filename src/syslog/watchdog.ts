// A node that reset itself, through SBD or the watchdog of Proxmox VE. Only that node logs it.
import { type Entry, type EntryKind, findAll, quote } from "./entry.ts";
import type { Evidence, LogNode } from "./types.ts";

// sbd starts its entries with the servant if there is one, the level and the function.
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

/** sbd obeys a command at once. A reset that comes later than this has another reason. */
const SBD_OBEYS_WITHIN_MS = 10_000;

export function sbdFencing(
  entries: readonly Entry[],
  local: LogNode,
): readonly Evidence[] {
  const commands = findAll(entries, SBD_COMMAND)
    // With several disks, the command arrives once on each.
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

export function proxmoxFencing(
  entries: readonly Entry[],
  local: LogNode,
): readonly Evidence[] {
  return findAll(entries, PROXMOX_WATCHDOG_EXPIRED).map((entry) =>
    selfFencing(entry, local, "the HA watchdog of Proxmox VE expired"),
  );
}

function follows(entry: Entry, command: Entry | undefined): boolean {
  return (
    command !== undefined &&
    Math.abs(entry.timeMs - command.timeMs) <= SBD_OBEYS_WITHIN_MS
  );
}

function selfFencing(entry: Entry, local: LogNode, how: string): Evidence {
  return {
    kind: "watchdog",
    nodeId: local.nodeId,
    timeMs: entry.timeMs,
    isCause: false,
    message: `${local.name} fenced itself: ${how}.`,
    quotes: [quote(entry)],
  };
}
