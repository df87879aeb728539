// Selects the incidents that match the time and nodes that the user asked about, and the one to explain in full.
import type { NodeId, NodeNameLookup } from "../records.ts";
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

function involvedNodes({ faults, quorumLost }: Incident): readonly NodeId[] {
  const edited = faults
    .flatMap(({ configChanges }) => configChanges)
    .flatMap(({ edit }) => ("nodeId" in edit ? edit.nodeId : []));
  return [...quorumLost, ...faults.flatMap(({ nodes }) => nodes), ...edited];
}

/**
 * Picks the incident to explain in full. The first choice is the latest incident whose impact is ongoing, the second is
 * the latest for which `matters` is true, and the third is the latest of all.
 *
 * The first choice requires an ongoing impact, and not just an ongoing fault. Otherwise the incident of a node that
 * stays off, such as a spare, would be picked over later incidents for days.
 */
export function mainIncident(selected: readonly Incident[], { sinceMs, nodes }: IncidentQuery): Incident | undefined {
  const matters = (incident: Incident) =>
    nodes.length > 0 || affectsQuorum(incident) || (incident.endMs === Infinity && incident.startMs >= sinceMs);
  return selected.findLast(isImpactOngoing) ?? selected.findLast(matters) ?? selected.at(-1);
}

export function isImpactOngoing({ impact, lostMs, blockedMs }: Incident): boolean {
  switch (impact.kind) {
    case "split-brain":
      return impact.lengthMs === Infinity;
    case "all-down":
      return impact.isOngoing;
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
