// An incident as `why --json` prints it.
import type { FaultDocument, IncidentDocument } from "../../api/incidents.ts";
import { nodesBootedAfterFault, type Fault } from "../causes/fault.ts";
import { incidentHeadline } from "./headline.ts";
import type { Incident } from "../incidents/incidents.ts";
import { originalNodeId } from "../former-nodes.ts";
import type { NodeNameLookup, NodeId } from "../records.ts";
import { explainFault, linkName } from "./text.ts";
import { undatedDowntimesOfFault } from "../causes/undated.ts";

/**
 * Converts an incident to its JSON form. `labelOf` returns a node's name as in metrics and alerts, which is used in
 * lists of nodes. `nameOf` returns the name to use in sentences.
 */
export function incidentDocument(incident: Incident, labelOf: NodeNameLookup, nameOf = labelOf): IncidentDocument {
  return {
    startMs: incident.startMs,
    faults: incident.faults.map((fault) => faultDocument(fault, labelOf, nameOf)),
    quorumLost: sortedNodeLabels(incident.quorumLost, labelOf),
    lostMs: finiteOrNull(incident.lostMs),
    ...(incident.maxLostMs > incident.lostMs && { maxLostMs: incident.maxLostMs }),
    outageMs: finiteOrNull(incident.outageMs ?? Infinity),
    isKept: incident.isKept,
    impact: incident.impact.kind,
    blockedMs: finiteOrNull(incident.blockedMs),
    isOngoing: incident.endMs === Infinity,
    headline: incidentHeadline(incident, nameOf),
  };
}

function faultDocument(fault: Fault, labelOf: NodeNameLookup, nameOf: NodeNameLookup): FaultDocument {
  const undated = undatedDowntimesOfFault(fault).flatMap(({ cause, node }) =>
    cause === undefined ? [] : { cause, node: labelOf(node) },
  );
  return {
    cause: fault.cause,
    nodes: sortedNodeLabels(fault.nodes, labelOf),
    links: fault.links.map(linkName),
    startMs: fault.startMs,
    endMs: finiteOrNull(fault.endMs),
    reset: sortedNodeLabels(nodesBootedAfterFault(fault, "reset"), labelOf),
    shutDown: sortedNodeLabels(nodesBootedAfterFault(fault, "shut-down"), labelOf),
    times: fault.times,
    nodeIds: fault.nodes.map(originalNodeId),
    message: explainFault(fault, nameOf).message,
    ...(undated.length > 0 && { undated }),
  };
}

function sortedNodeLabels(nodes: readonly NodeId[], labelOf: NodeNameLookup): readonly string[] {
  return nodes.map(labelOf).sort();
}

function finiteOrNull(ms: number): number | null {
  return ms === Infinity ? null : ms;
}
