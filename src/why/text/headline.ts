// One line on what an incident did to the cluster.
import { listText } from "../../text.ts";
import { keepsRingUnstable } from "../causes/fault.ts";
import type { Incident } from "../incidents/incidents.ts";
import { isImpactOngoing } from "../incidents/selection.ts";
import type { NodeNameLookup, NodeId } from "../records.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { durationSuffix, ONGOING_SUFFIX } from "./note.ts";
import { type HeadlineOutage, headlineOutage, headlineOutageText } from "./outage-text.ts";
import { headlineLossText, shorterLossesClause } from "./quorum-text.ts";

/** This many characters fit into two lines of the command's output. */
const TWO_LINES = 148;

export function incidentHeadline(incident: Incident, nameOf: NodeNameLookup): string {
  const { impact, blockedMs, endMs } = incident;
  if (impact.kind === "all-down" && impact.lengthMs === Infinity)
    return `All nodes are down: corosync runs on none of them${ONGOING_SUFFIX}`;
  const outage = headlineOutage(incident);
  const text = [outage ? headlineOutageText(outage, nameOf) : "", impactText(incident, outage, nameOf)]
    .filter((part) => part !== "")
    .join(". ");
  // The impact on the cluster can be over while a node is still off or a link still down, and the headline has to say
  // so.
  const faultLeft = endMs === Infinity && !isImpactOngoing(incident) ? " (not everything is back yet)" : "";
  const whole = text + otherNodesClause(incident) + faultLeft;
  // A block that was shorter than the outage matters least.
  return whole.length > TWO_LINES && outage && blockedMs < outage.totalMs ? text + faultLeft : whole;
}

function otherNodesClause(incident: Incident): string {
  const { impact, isKept, blockedMs } = incident;
  if (impact.kind !== "quorum-lost") return "";
  if (blockedMs === 0) return isKept ? "; other nodes kept it" : "";
  return `; ${isKept ? "other nodes kept it, but were" : "the cluster was also"} blocked${blockedDurationSuffix(incident)}`;
}

function impactText(incident: Incident, outage: HeadlineOutage | undefined, nameOf: NodeNameLookup): string {
  const { impact, blockedMs } = incident;
  const names = (nodes: readonly NodeId[]) => listText(nodes.map(nameOf));
  const isOnce = incident.faults.every(({ times }) => times === 1);
  switch (impact.kind) {
    case "split-brain": {
      const { sides, reset, lengthMs } = impact;
      const length =
        reset.length > 0 ? ` until the reset of ${names(reset)}` : durationSuffix(lengthMs, isOnce ? "" : "up to ");
      return `Split brain: ${separationText(sides, names)}, and ${sides.length > 2 ? "all" : "both"} sides had quorum${length}`;
    }
    case "all-down":
      return outage && outage.totalMs > impact.lengthMs + CROSS_NODE_SKEW_MS
        ? "All nodes were down for a part of that time"
        : "All nodes were down: corosync ran on none of them";
    case "quorum-moved":
      return `Quorum moved from ${names(impact.from)} to ${names(impact.to)} with the vote of the quorum device`;
    case "quorum-lost":
      return headlineLossText(incident, nameOf) + shorterLossesClause(incident, nameOf);
    case "quorum-kept":
      if (blockedMs === Infinity) return `The cluster is blocked although it reports quorum${ONGOING_SUFFIX}`;
      return blockedMs > 0
        ? `The cluster was blocked${blockedDurationSuffix(incident)}, but kept quorum`
        : "Quorum was kept";
    case "unknown":
      return impact.down.length > 0
        ? `corosync was down on ${names(impact.down)}; the state of the other nodes is unknown`
        : "No node recorded a loss of quorum";
  }
}

function separationText(sides: readonly (readonly NodeId[])[], names: (nodes: readonly NodeId[]) => string): string {
  if (sides.every((side) => side.length === 1)) return `${names(sides.flat())} were separated`;
  const [first = [], ...others] = sides;
  return `${names(first)} ${first.length > 1 ? "were" : "was"} separated from ${others.map(names).join(", and from ")}`;
}

/**
 * Formats how long the cluster was blocked. For a repeated fault it says "at least", as only the longest stall is known.
 */
function blockedDurationSuffix({ blockedMs, mayBeBlockedLonger, faults }: Incident): string {
  const isRepeated = faults.some((fault) => fault.times > 1 || keepsRingUnstable(fault));
  return durationSuffix(blockedMs, isRepeated || mayBeBlockedLonger ? "at least " : "");
}
