// Searches this host's system log for evidence about an incident. A missing entry proves nothing, because a host that is
// reset loses its last entries.
import { printable } from "../../text.ts";
import { ringInterfaces } from "./interfaces.ts";
import { readSystemLog, type SystemLog } from "./journalctl.ts";
import { findInterfaceFailures, findOomKills } from "./kernel.ts";
import { findPacemakerFencing, findPacemakerSelfStops } from "./pacemaker.ts";
import { type RunTool, createToolRunner } from "../subprocess.ts";
import type { NodeFailureEvidence, EvidenceQuery, LogNode, LogReport } from "./types.ts";
import { findLocalNodeFencing, findProxmoxFencingAcks } from "./watchdog.ts";

const TIMEOUT_MS = 5000;
const MAX_SUGGESTED_NODES = 3;

/** Collects evidence about the affected nodes. Never rejects: a failure to read the log is reported in `notes`. */
export async function readEvidence(
  query: EvidenceQuery,
  env: NodeJS.ProcessEnv = process.env,
  run: RunTool = createToolRunner(env, TIMEOUT_MS),
): Promise<LogReport> {
  const nodes = query.nodes.map((node): LogNode => ({ ...node, name: printable(node.name) }));
  const local = nodes.find(({ nodeId }) => nodeId === query.localNodeId);
  const affected = nodes.filter(({ nodeId }) => query.affectedNodeIds.includes(nodeId));
  if (local === undefined || affected.length === 0) return { evidence: [], notes: [] };

  const [log, interfaces] = await Promise.all([readSystemLog(query, run), ringInterfaces(local.addresses, run)]);
  const { entries } = log;
  const evidence = [
    ...affected.flatMap((node) => findPacemakerFencing(entries, node, local, query.wasReset)),
    ...findPacemakerSelfStops(entries, local),
    ...affected.flatMap((node) => findProxmoxFencingAcks(entries, node)),
    ...findLocalNodeFencing(entries, local, query),
    ...findOomKills(entries, local),
    ...findInterfaceFailures(entries, local, interfaces),
  ]
    .filter(({ nodeId }) => query.affectedNodeIds.includes(nodeId))
    .sort((a, b) => a.timeMs - b.timeMs);

  const gap = describeLogGap(log, evidence);
  // Suggest the logs of other nodes only if the local log is usable. Otherwise theirs are unlikely to be usable either.
  const isUsable = log.failure === undefined && !log.isEmpty;
  const notes = [
    ...(gap === undefined ? [] : [`The system log of ${local.name} ${gap}.`]),
    ...(isUsable ? suggestOtherNodeLogs(evidence, affected, local) : []),
  ];
  return { evidence, notes };
}

/** Says what the log lacks, as the rest of a sentence that begins "The system log of node1". */
function describeLogGap(log: SystemLog, evidence: readonly NodeFailureEvidence[]): string | undefined {
  switch (log.failure) {
    case "not-installed":
      return "was not read: journalctl is not installed";
    case "too-slow":
      return `was not read completely: journalctl took more than ${TIMEOUT_MS / 1000} s`;
    case "too-large":
      return "was not read completely: it has too many entries for that time";
    case "failed":
    case "aborted": {
      const lastLine = log.stderr.trim().split("\n").at(-1) ?? "";
      const error = printable(lastLine.slice(0, 200).replace(/\.$/, "")) || "journalctl failed";
      const advice = process.getuid?.() === 0 ? "" : '. Run "why" as root';
      return `was not read: ${error}${advice}`;
    }
    case undefined:
      if (log.isEmpty) return "is empty";
      if (log.reachesBack || evidence.length > 0) return undefined;
      return "does not go back that far: it may be volatile or rotated";
  }
}

function suggestOtherNodeLogs(
  evidence: readonly NodeFailureEvidence[],
  affected: readonly LogNode[],
  local: LogNode,
): readonly string[] {
  const withReason = evidence.flatMap(({ reasonOn }) => reasonOn ?? []);
  if (withReason.length > 0) {
    return [`To see the reason for the fencing, run "why" on ${abbreviatedNameList(withReason)}.`];
  }
  const unexplained = affected.filter(
    (node) => !evidence.some(({ nodeId, isCause }) => isCause && nodeId === node.nodeId),
  );
  if (unexplained.length === 0) return [];
  const others = unexplained.filter((node) => node !== local).map(({ name }) => name);
  const where = others.length > 0 ? abbreviatedNameList(others) : "a node that stayed up";
  return [`Other system logs may say more: run "why" on ${where}.`];
}

function abbreviatedNameList(names: readonly string[]): string {
  const unique = [...new Set(names)];
  const shown = unique.slice(0, MAX_SUGGESTED_NODES).join(", ");
  const more = unique.length - MAX_SUGGESTED_NODES;
  return more > 0 ? `${shown} and ${more} more` : shown;
}
