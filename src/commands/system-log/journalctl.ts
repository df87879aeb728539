// Reads the system log entries of the kernel and the cluster daemons. Any user can log under any identifier, so entries
// are also filtered by _UID or _TRANSPORT, which only journald can set.
import { type LogEntry, parseEntries } from "./entry.ts";
import type { RunTool, ToolFailure } from "../subprocess.ts";
import type { TimeRange } from "./types.ts";

const DAEMONS = [
  "pacemakerd",
  "pacemaker-fenced",
  "pacemaker-controld",
  "pacemaker-schedulerd",
  "sbd",
  "watchdog-mux",
  "pve-ha-crm",
];
/** Some of Pacemaker's daemons run as this user. */
const PACEMAKER_USER = "hacluster";

export interface SystemLog {
  /** Each program's entries are in the order in which they were written. */
  readonly entries: readonly LogEntry[];
  /** Whether the log has no entries at all, as on a host without journald. */
  readonly isEmpty: boolean;
  /** Whether the log has an entry from before the requested time range, and so covers its start. */
  readonly reachesBack: boolean;
  /** Why entries may be missing. */
  readonly failure: ToolFailure | undefined;
  readonly stderr: string;
}

export async function readSystemLog({ fromMs, untilMs }: TimeRange, run: RunTool): Promise<SystemLog> {
  const journalctl = (args: readonly string[]) =>
    run("journalctl", ["--system", "--quiet", "--output=json", "--output-fields=SYSLOG_IDENTIFIER,MESSAGE", ...args]);
  const from = `@${Math.floor(fromMs / 1000)}`;
  const range = [`--since=${from}`, `--until=@${Math.ceil(untilMs / 1000)}`];
  const userIds = await trustedUserIds(run);

  // Run journalctl separately for the kernel, so that a flood of its messages cannot crowd out those of the daemons.
  const [daemons, kernel, earlier, latest] = await Promise.all([
    journalctl([...range, ...DAEMONS.map((name) => `SYSLOG_IDENTIFIER=${name}`), ...userIds.map((id) => `_UID=${id}`)]),
    journalctl([...range, "_TRANSPORT=kernel"]),
    journalctl([`--until=${from}`, "--reverse", "--lines=1"]),
    journalctl(["--lines=1"]),
  ]);
  const failed = [daemons, kernel, earlier, latest].find(({ failure }) => failure !== undefined);
  return {
    entries: [...parseEntries(daemons.stdout), ...parseEntries(kernel.stdout)],
    isEmpty: latest.stdout === "",
    reachesBack: earlier.stdout !== "",
    failure: failed?.failure,
    stderr: failed?.stderr ?? "",
  };
}

async function trustedUserIds(run: RunTool): Promise<readonly string[]> {
  const { stdout, failure } = await run("id", ["-u", PACEMAKER_USER]);
  return failure === undefined ? ["0", stdout.trim()] : ["0"];
}
