// Which incidents answer a question.
import type { Incident } from "./incidents.ts";
import type { NodeId } from "../records.ts";

export interface IncidentQuery {
  readonly sinceMs: number;
  /** Empty for the whole cluster. */
  readonly nodes: readonly NodeId[];
}

/** Includes those that began earlier and lasted into that time. */
export function selectIncidents(
  incidents: readonly Incident[],
  { sinceMs, nodes }: IncidentQuery,
): readonly Incident[] {
  const involves = ({ faults, quorumLost }: Incident, node: NodeId) =>
    quorumLost.includes(node) ||
    faults.some((fault) => fault.nodes.includes(node));
  return incidents
    .filter(({ endMs }) => endMs >= sinceMs)
    .filter(
      (incident) =>
        nodes.length === 0 || nodes.some((node) => involves(incident, node)),
    );
}

/** The one to explain in full. What is not over comes first; then the latest of a node, or the latest that affected quorum. */
export function mainIncident(
  selected: readonly Incident[],
  { nodes }: IncidentQuery,
): Incident | undefined {
  const ongoing = selected.filter(({ endMs }) => endMs === Infinity);
  const candidates = ongoing.length > 0 ? ongoing : selected;
  const serious =
    nodes.length === 0 ? candidates.findLast(affectsQuorum) : undefined;
  return serious ?? candidates.at(-1);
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
