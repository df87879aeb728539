// Selects the incidents that match the time and nodes that the user asked about, and the one to explain in full.
import type { Fault } from "../causes/fault.ts";
import { latestEndMs, nodesOf, type Period, sortByStart } from "../periods.ts";
import type { NodeId, NodeNameLookup } from "../records.ts";
import { isUnobservedDeparture } from "./grouping.ts";
import type { Incident } from "./incidents.ts";

export interface IncidentQuery {
  readonly sinceMs: number;
  /** The nodes that were asked about; empty for the whole cluster. */
  readonly nodes: readonly NodeId[];
}

/**
 * Returns the incidents that match the query, including those that began before `sinceMs` and lasted beyond it.
 * `configured` lists the current nodes. A node that is no longer configured is matched by its label. For example, a
 * query for node3 also finds the incidents from before node3 was reinstalled with another ID.
 */
export function selectIncidents(
  incidents: readonly Incident[],
  { sinceMs, nodes }: IncidentQuery,
  configured: readonly NodeId[],
  labelOf: NodeNameLookup,
): readonly Incident[] {
  const labels = nodes.map(labelOf);
  const isAsked = (node: NodeId) => (configured.includes(node) ? nodes.includes(node) : labels.includes(labelOf(node)));
  return incidents
    .filter(({ endMs }) => endMs >= sinceMs)
    .filter((incident) => nodes.length === 0 || involvedNodes(incident).some(isAsked));
}

function involvedNodes(incident: Incident): readonly NodeId[] {
  const { faults, quorumLost, outages } = incident;
  const edited = faults
    .flatMap(({ configChanges }) => configChanges)
    .flatMap(({ edit }) => ("nodeId" in edit ? edit.nodeId : []));
  const inOutage = outages.flatMap(({ nodes, withoutData }) => [...nodes, ...withoutData]);
  return [...quorumLost, ...inOutage, ...faults.flatMap((fault) => affectedNodes(fault, incident)), ...edited];
}

/** A fault with the cause `alone` names the node that remained, although it may be the others that failed. */
function affectedNodes({ cause, nodes, separations }: Fault, { configured }: Incident): readonly NodeId[] {
  if (cause !== "alone") return nodes;
  return separations.length > 0 ? nodesOf(separations) : configured;
}

/**
 * Picks the incident to explain in full. If nodes were asked about, that is the one in which they were last out.
 * Otherwise the first choice is an outage that goes on or the latest incident whose impact does, the second is the
 * latest important one, and the third is the latest of all.
 *
 * The first choice requires an ongoing impact, and not just an ongoing fault. Otherwise the incident of a node that
 * stays off, such as a spare, would be picked over later incidents for days.
 */
export function mainIncident(selected: readonly Incident[], { sinceMs, nodes }: IncidentQuery): Incident | undefined {
  const important = selected.filter(
    (incident) =>
      nodes.length > 0 ||
      affectsQuorum(incident) ||
      (incident.impact.kind === "unknown" && incident.impact.down.length > 1) ||
      (incident.endMs === Infinity && incident.startMs >= sinceMs),
  );
  return (
    latestAbsence(selected, nodes) ??
    selected.find(hasOngoingOutage) ??
    selected.findLast(isImpactOngoing) ??
    // A node that is only found missing may have been off for days.
    important.findLast(({ faults }) => !faults.every(isUnobservedDeparture)) ??
    important.at(-1) ??
    selected.at(-1)
  );
}

/** The incident in which one of the nodes last left or went down. If it was without quorum by then, that came first. */
function latestAbsence(incidents: readonly Incident[], asked: readonly NodeId[]): Incident | undefined {
  const ofAsked = (periodsOf: (incident: Incident) => readonly Period[]) =>
    sortByStart(
      incidents.flatMap((incident) =>
        periodsOf(incident)
          .filter(({ nodes }) => nodes.some((node) => asked.includes(node)))
          .map(({ startMs, endMs }) => ({ startMs, endMs, incident })),
      ),
    );
  const loss = ofAsked(({ losses }) => losses).at(-1);
  const fault = ofAsked((incident) =>
    incident.faults
      .filter(keepsNodesOut)
      .flatMap((each) => [{ ...each, nodes: affectedNodes(each, incident) }, ...each.boots]),
  ).at(-1);
  const absence = loss && (!fault || fault.startMs < loss.endMs) ? loss : fault;
  // A node without data has no record of its part in an outage.
  const outage = ofAsked(({ outages }) => outages.map((each) => ({ ...each, nodes: each.withoutData }))).at(-1);
  return (outage && (!absence || absence.endMs <= outage.startMs) ? outage : absence)?.incident;
}

function keepsNodesOut({ cause, separations, downtimes }: Fault): boolean {
  return separations.length > 0 || downtimes.length > 0 || cause === "vanished" || cause === "alone";
}

function hasOngoingOutage({ outages }: Incident): boolean {
  return latestEndMs(outages) === Infinity;
}

export function isImpactOngoing(incident: Incident): boolean {
  const { impact, lostMs, blockedMs } = incident;
  if (hasOngoingOutage(incident)) return true;
  switch (impact.kind) {
    case "split-brain":
    case "all-down":
      return impact.lengthMs === Infinity;
    case "quorum-lost":
    case "quorum-kept":
      return Math.max(lostMs, blockedMs) === Infinity;
    case "unknown":
    case "quorum-moved":
      return false;
  }
}

export function affectsQuorum({ impact, blockedMs }: Incident): boolean {
  switch (impact.kind) {
    case "split-brain":
    case "all-down":
    case "quorum-moved":
    case "quorum-lost":
      return true;
    case "quorum-kept":
    case "unknown":
      return blockedMs === Infinity;
  }
}
