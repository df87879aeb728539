// Finds in Pacemaker's log who fenced a node, and why. Every surviving node logs the result, but only the designated
// controller (DC) logs the reason.
import { type LogEntry, type LogPattern, findMatchingEntries, type MatchedLogEntry, formatLogEntry } from "./entry.ts";
import { matchesNodeName } from "./node-name.ts";
import type { NodeFailureEvidence, LogNode } from "./types.ts";

// The pattern excludes failures, unfencing ('on'), duplicates ("(merged)") and manual confirmations ("by a human").
const FENCING_SUCCEEDED: LogPattern = {
  identifier: "pacemaker-fenced",
  pattern:
    /^notice: Operation '(?:reboot|off)' targeting (?<victim>\S+)(?: by (?<executor>\S+))? for (?<client>[^\s@]+?)(?:\.\d+)?@(?<origin>\S+): OK\b/,
};
const SELF_FENCING_ASSUMED: LogPattern = {
  identifier: "pacemaker-fenced",
  pattern: /^notice: Self-fencing \(\w+\) by (?<victim>\S+) for \S+ assumed complete/,
};
// This entry does not prove that fencing happened: a partition without quorum logs it too.
const FENCING_PLANNED: LogPattern = {
  identifier: "pacemaker-schedulerd",
  pattern: /^warning: Cluster node (?<victim>\S+) will be fenced: (?<reason>(?<resource>\S+) failed there|.+)/,
};
const STOP_FAILED: LogPattern = {
  identifier: "pacemaker-schedulerd",
  pattern: /^warning: Unexpected result \(.*\) was recorded for stop of (?<resource>\S+) on (?<victim>\S+) /,
};
const FENCED_BUT_RUNNING: LogPattern = {
  identifier: "pacemaker-controld",
  pattern: /^crit: We were allegedly just fenced by (?<executor>\S+) for /,
};
const CLUSTER_SHUTDOWN: LogPattern = {
  identifier: "pacemakerd",
  pattern: /^warning: Shutting cluster down because /,
};

/** pacemakerd reacts at once when the controller exits. */
const MAX_SHUTDOWN_DELAY_MS = 10_000;

interface FencingReason {
  /** The text that is appended to "node2 was fenced by node1". */
  readonly clause: string;
  readonly isCause: boolean;
  readonly entries: readonly LogEntry[];
}

export function findPacemakerFencing(
  entries: readonly LogEntry[],
  victim: LogNode,
  local: LogNode,
  wasLocalReset = false,
): readonly NodeFailureEvidence[] {
  const about = (kind: LogPattern) =>
    findMatchingEntries(entries, kind).filter(({ fields }) => matchesNodeName(victim, fields["victim"]));
  const results = about(FENCING_SUCCEEDED);
  if (results.length === 0 && victim === local) return findFencedButRunning(entries, local, wasLocalReset);
  const plans = about(FENCING_PLANNED);
  const failedStops = about(STOP_FAILED);
  const assumptions = about(SELF_FENCING_ASSUMED);

  return results.map((result, index) => {
    const previousMs = results[index - 1]?.timeMs ?? -Infinity;
    const ledToIt = ({ timeMs }: LogEntry) => timeMs > previousMs && timeMs <= result.timeMs;
    const { client = "", origin = "", executor } = result.fields;
    const reason =
      client === "pacemaker-controld"
        ? schedulerFencingReason(plans.filter(ledToIt), failedStops.filter(ledToIt))
        : clientFencingReason(client, origin);
    const assumed = assumptions.filter(ledToIt);
    const action =
      assumed.length > 0 ? "is assumed to have been reset by its watchdog" : `was fenced by ${executor ?? "Pacemaker"}`;
    const clause = reason === undefined ? "" : ` ${reason.clause}`;
    return {
      kind: "fenced",
      nodeId: victim.nodeId,
      timeMs: result.timeMs,
      isCause: reason?.isCause ?? false,
      message: `${victim.name} ${action}${clause}.`,
      quotes: [...(reason?.entries ?? []), ...assumed, result].map(formatLogEntry),
      // If the reason is not in the local log, point to the requesting node. For Pacemaker's own requests, that is the
      // DC.
      ...(reason === undefined && !matchesNodeName(local, origin) && { reasonOn: origin }),
    };
  });
}

function schedulerFencingReason(
  plans: readonly MatchedLogEntry[],
  failedStops: readonly MatchedLogEntry[],
): FencingReason | undefined {
  const reasons = plans.map((plan) => plannedFencingReason(plan, failedStops));
  // Prefer a root cause to the latest reason: fencing makes the node leave, which the scheduler may then log as the
  // reason.
  return reasons.findLast(({ isCause }) => isCause) ?? reasons.at(-1);
}

function plannedFencingReason(plan: MatchedLogEntry, failedStops: readonly MatchedLogEntry[]): FencingReason {
  const { reason = "", resource } = plan.fields;
  const entries = [plan];
  if (resource !== undefined) {
    // Say "failed to stop" only if a failed stop was logged. With on-fail=fence, any failed operation leads to fencing.
    const stop = failedStops.find(({ fields }) => fields["resource"] === resource);
    return stop === undefined
      ? { clause: `because resource ${resource} failed there`, isCause: true, entries }
      : { clause: `because resource ${resource} failed to stop`, isCause: true, entries: [stop, plan] };
  }
  switch (reason) {
    case "peer is no longer part of the cluster":
      return { clause: "because it had left the cluster", isCause: false, entries };
    case "termination was requested":
    case "fencing was requested":
      return { clause: "because a person or a script requested it", isCause: true, entries };
    default:
      return { clause: `(${reason})`, isCause: false, entries };
  }
}

function clientFencingReason(client: string, origin: string): FencingReason {
  // Only a request by stonith_admin counts as a root cause. Other clients, such as dlm, react to an earlier failure.
  const isManual = client === "stonith_admin";
  const clause = isManual
    ? `because a person or a script on ${origin} requested it`
    : `at the request of ${client} on ${origin}`;
  return { clause, isCause: isManual, entries: [] };
}

/** By default, Pacemaker stops itself and corosync when it learns that its own node was fenced. */
export function findPacemakerSelfStops(entries: readonly LogEntry[], local: LogNode): readonly NodeFailureEvidence[] {
  const shutdowns = findMatchingEntries(entries, CLUSTER_SHUTDOWN);
  return findMatchingEntries(entries, FENCED_BUT_RUNNING).flatMap((notice) => {
    const shutdown = shutdowns.find(({ timeMs }) => Math.abs(timeMs - notice.timeMs) < MAX_SHUTDOWN_DELAY_MS);
    if (shutdown === undefined) return [];
    return {
      kind: "self-stop",
      nodeId: local.nodeId,
      timeMs: notice.timeMs,
      isCause: true,
      message: "Pacemaker stopped itself and corosync, because it learned that its own node had been fenced.",
      quotes: [notice, shutdown].map(formatLogEntry),
    };
  });
}

/** A node that boots quickly is back before the others have confirmed its fencing, and logs the same. */
function findFencedButRunning(
  entries: readonly LogEntry[],
  local: LogNode,
  wasReset: boolean,
): readonly NodeFailureEvidence[] {
  return findMatchingEntries(entries, FENCED_BUT_RUNNING).map((entry) => {
    const { executor = "" } = entry.fields;
    return {
      kind: "fenced",
      nodeId: local.nodeId,
      timeMs: entry.timeMs,
      isCause: false,
      message: `${local.name} was fenced by ${executor}${wasReset ? "" : ", but was still running afterwards"}.`,
      quotes: [formatLogEntry(entry)],
      reasonOn: executor,
    };
  });
}
