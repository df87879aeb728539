// An incident as `why --json` prints it.
import type { FaultDocument, IncidentDocument } from "../../api/incidents.ts";
import { bootedAfter, type Fault } from "../causes/fault.ts";
import { headline } from "./headline.ts";
import type { Incident } from "../incidents/incidents.ts";
import { corosyncId } from "../former-nodes.ts";
import type { NameOf, NodeId } from "../records.ts";
import { explainFault, linkName } from "./text.ts";
import { undatedParts } from "../causes/undated.ts";

/**
 * @param labelOf the name of a node in metrics and alerts
 * @param nameOf its name in sentences
 */
export function incidentDocument(
  incident: Incident,
  labelOf: NameOf,
  nameOf = labelOf,
): IncidentDocument {
  return {
    startMs: incident.startMs,
    faults: incident.faults.map((fault) =>
      faultDocument(fault, labelOf, nameOf),
    ),
    quorumLost: labels(incident.quorumLost, labelOf),
    lostMs: finiteOrNull(incident.lostMs),
    ...(incident.maxLostMs > incident.lostMs && {
      maxLostMs: incident.maxLostMs,
    }),
    isKept: incident.isKept,
    impact: incident.impact.kind,
    blockedMs: finiteOrNull(incident.blockedMs),
    isOngoing: incident.endMs === Infinity,
    headline: headline(incident, nameOf),
  };
}

function faultDocument(
  fault: Fault,
  labelOf: NameOf,
  nameOf: NameOf,
): FaultDocument {
  const undated = undatedParts(fault).flatMap(({ cause, node }) =>
    cause === undefined ? [] : { cause, node: labelOf(node) },
  );
  return {
    cause: fault.cause,
    nodes: labels(fault.nodes, labelOf),
    links: fault.links.map(linkName),
    startMs: fault.startMs,
    endMs: finiteOrNull(fault.endMs),
    reset: labels(bootedAfter(fault, "reset"), labelOf),
    shutDown: labels(bootedAfter(fault, "shut-down"), labelOf),
    times: fault.times,
    nodeIds: fault.nodes.map(corosyncId),
    message: explainFault(fault, nameOf).message,
    ...(undated.length > 0 && { undated }),
  };
}

function labels(nodes: readonly NodeId[], labelOf: NameOf): readonly string[] {
  return nodes.map(labelOf).sort();
}

function finiteOrNull(ms: number): number | null {
  return ms === Infinity ? null : ms;
}
