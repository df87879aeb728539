// Asks the system log of this host about the incident that `why` explains.
import type { Cause } from "../api/incidents.ts";
import type { NodeStatusResult } from "../peers/peers.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { readEvidence } from "./system-log/evidence.ts";
import type { Incident } from "../why/incidents/incidents.ts";
import { earliestStartMs, maxOf, nodesOf } from "../why/periods.ts";
import type { ClusterRecords, NodeId } from "../why/records.ts";
import { type SystemLogFact, MAX_FENCING_DELAY_MS } from "../why/text/text.ts";

export interface LogFacts {
  readonly facts: readonly SystemLogFact[];
  /** What could not be read, and where to look for more. */
  readonly notes: readonly string[];
}

interface LogContext {
  readonly localNodeId: NodeId;
  readonly answers: readonly NodeStatusResult[];
  readonly cluster: ClusterRecords;
  readonly env: Environment;
}

/** Start searching the log this long before the incident, because fencing is decided some time before it takes effect. */
const SEARCH_BEFORE_INCIDENT_MS = 120_000;

/**
 * These causes need no log entry to explain them. The log is still searched, because a fence agent can shut a node down
 * cleanly.
 */
const selfExplanatoryCauses: readonly Cause[] = [
  "shut-down",
  "stopped",
  "removed",
  "reconfigured",
  "expected",
  "qdevice",
  "paused",
];

export async function readLogFacts(
  { faults }: Incident,
  { localNodeId, answers, cluster, env }: LogContext,
): Promise<LogFacts> {
  const offsetMs = cluster.records.get(localNodeId)?.clockOffsetMs ?? 0;
  const query = {
    fromMs: earliestStartMs(faults) - SEARCH_BEFORE_INCIDENT_MS + offsetMs,
    untilMs: maxOf(faults, ({ lastNoticedMs }) => lastNoticedMs) + MAX_FENCING_DELAY_MS + offsetMs,
    localNodeId,
    nodes: answers.map(({ nodeId, name, addresses, status }) => ({
      nodeId,
      name,
      addresses,
      hostname: status?.hostname,
    })),
    affectedNodeIds: nodesOf(faults),
    wasReset: faults
      .flatMap(({ downtimes }) => downtimes)
      .some(({ kind, node }) => kind === "reset" && node === localNodeId),
  };
  const { evidence, notes } = await readEvidence(query, env);
  const facts = evidence.map((each) => ({ ...each, timeMs: each.timeMs - offsetMs }));
  const isClear = faults.every(
    ({ cause, boots }) => selfExplanatoryCauses.includes(cause) && boots.every(({ kind }) => kind === "shut-down"),
  );
  return { facts, notes: isClear && facts.length === 0 ? [] : notes };
}
