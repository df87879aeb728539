// One line on what an incident did to the cluster.
import { keepsRingUnstable } from "./consequences.ts";
import type { Incident } from "./incidents.ts";
import type { NameOf, NodeId } from "./records.ts";
import { durationText, listText } from "./wording.ts";

export function headline(incident: Incident, nameOf: NameOf): string {
  const text = impactText(incident, (nodes) => listText(nodes.map(nameOf)));
  return incident.endMs === Infinity
    ? `${text} (${ongoingText(incident)})`
    : text;
}

function impactText(
  incident: Incident,
  names: (nodes: readonly NodeId[]) => string,
): string {
  const { impact, quorumLost, isKept, blockedMs } = incident;
  switch (impact.kind) {
    case "split-brain": {
      const { nodes, reset, lengthMs } = impact;
      const length =
        reset.length > 0
          ? ` until the reset of ${names(reset)}`
          : forText(lengthMs);
      return `Split brain: ${names(nodes)} were separated, and both sides had quorum${length}`;
    }
    case "all-down":
      return "All nodes were down: corosync ran on none of them";
    case "quorum-moved":
      return `Quorum moved from ${names(impact.from)} to ${names(impact.to)} with the vote of the quorum device`;
    case "quorum-lost": {
      const who =
        impact.isEverywhere && quorumLost.length > 1
          ? "All nodes"
          : names(quorumLost);
      const isOnce =
        quorumLost.length === 1 &&
        incident.faults.every(({ times }) => times === 1);
      const lost = `${who} lost quorum${forText(incident.lostMs, isOnce ? "" : "up to ")}`;
      if (!isKept) return lost;
      const blocked =
        blockedMs > 0 ? `, but were blocked${blockedFor(incident)}` : "";
      return `${lost}; other nodes kept it${blocked}`;
    }
    case "quorum-kept":
      if (blockedMs === Infinity)
        return "The cluster is blocked although it reports quorum";
      return blockedMs > 0
        ? `The cluster was blocked${blockedFor(incident)}, but kept quorum`
        : "Quorum was kept";
    case "unknown":
      return impact.down.length > 0
        ? `corosync was down on ${names(impact.down)}; the state of the other nodes is unknown`
        : "No node recorded a loss of quorum";
  }
}

/** A fault can outlast its impact: a node is still off, or a link still down. */
function ongoingText({ impact, lostMs, blockedMs }: Incident): string {
  const lengthMs =
    impact.kind === "split-brain"
      ? impact.lengthMs
      : Math.max(lostMs, blockedMs);
  return lengthMs === Infinity
    ? "still going on"
    : "not everything is back yet";
}

/** Only the longest stall is known, and there can have been more. */
function blockedFor({ blockedMs, faults }: Incident): string {
  const isRepeated = faults.some(
    (fault) => fault.times > 1 || keepsRingUnstable(fault),
  );
  return forText(blockedMs, isRepeated ? "at least " : "");
}

function forText(ms: number, qualifier = ""): string {
  return ms === Infinity ? "" : ` for ${qualifier}${durationText(ms)}`;
}
