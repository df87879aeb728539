// Collects the findings of all nodes, and drops those that the status of another node supersedes.
import { cleanlyStoppedNodeIds } from "../../api/verdict.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { Finding } from "../../state/health/finding.ts";
import { MEMBERSHIP_STUCK_FACT } from "../../state/health/outages.ts";
import { type FindingCode, hasCode, sortFindingsWorstFirst } from "../../state/health/table.ts";
import { detectKnownCause, type SettingsProblemCode } from "./compare-settings.ts";
import { type Conclusion, groupByValue, joinNodeNames, type NodeStatus, type NodeView } from "./compare.ts";
import { detectSplitBrain } from "./split-brain.ts";

export interface NodeFinding extends Finding {
  /** The name of the node that reports the finding. */
  readonly name: string;
}

/** Nodes that keep trying to form one cluster show these, and each would send the reader to the network. */
const signsOfFailedJoin: readonly FindingCode[] = ["never-joined", "no-consensus"];

/** A node that reaches only some members stops their token with each attempt to join. */
const signsOfPartialJoin: readonly FindingCode[] = ["token-overdue", "token-late"];

/** On a node that is stuck or has no quorum, these follow from that. On one that works, they can be a fault of their own. */
const signsOfOutage: readonly FindingCode[] = [
  "token-lost",
  "no-margin",
  "token-overdue",
  "token-late",
  "link-slow",
  "link-loss",
  "retransmits",
];

/** Returns a node's findings without what the comparison of all nodes says better. */
export function withoutSupersededFindings(status: StatusDocument, nodes: readonly NodeStatus[]): readonly Finding[] {
  const findings = withoutGuesses(status, nodes);
  const cause = detectKnownCause(nodes);
  return yieldToSplitBrain(cause ? withoutEffectsOfCause(findings, cause) : findings, nodes);
}

/**
 * If differing settings keep the nodes apart, findings such as a late token are only effects of that, and would send the
 * reader to the network. So drop those, and keep the findings that report the outage itself, such as "no-quorum".
 */
function withoutEffectsOfCause(
  findings: readonly Finding[],
  cause: Conclusion<SettingsProblemCode>,
): readonly Finding[] {
  const isDown = findings.some((each) => hasCode(each, "membership-stuck", "no-quorum"));
  return findings
    .filter((each) => !hasCode(each, ...signsOfFailedJoin, ...(isDown ? signsOfOutage : [])))
    .filter((each) => cause.code !== "node-list-lacks-member" || !hasCode(each, ...signsOfPartialJoin))
    .map((each) => (hasCode(each, "membership-stuck") ? { ...each, message: MEMBERSHIP_STUCK_FACT } : each));
}

/** A split brain is reported once for all nodes. */
function yieldToSplitBrain<Item extends Finding>(
  findings: readonly Item[],
  nodes: readonly NodeStatus[],
): readonly Item[] {
  if (detectSplitBrain(nodes) === undefined) return findings;
  return findings.filter((each) => !hasCode(each, "split-brain"));
}

/**
 * Drops a node's guesses about why other nodes are missing, if better information exists. Once the exporter of a missing
 * node answers, comparing the two nodes is more reliable.
 */
function withoutGuesses({ findings, quorum }: StatusDocument, nodes: readonly NodeStatus[]): readonly Finding[] {
  const answering = new Set(nodes.filter(({ status }) => status !== null).map(({ nodeId }) => nodeId));
  const isKnownBetter = (quorum?.nodes ?? []).some(({ nodeId, state }) => state !== "member" && answering.has(nodeId));
  if (isKnownBetter) return findings.filter((each) => !hasCode(each, "node-missing", "never-joined"));
  // Drop "never-joined" if other nodes saw all those nodes stop cleanly. This node started too late to see that.
  const stopped = cleanlyStoppedNodeIds(nodes);
  const unseen = (quorum?.nodes ?? []).filter(({ votes }) => votes === null);
  return unseen.length > 0 && unseen.every(({ nodeId }) => stopped.includes(nodeId))
    ? findings.filter((each) => !hasCode(each, "never-joined"))
    : findings;
}

/** The findings of all nodes, the worst first. */
export function collectNodeFindings(views: readonly NodeView[], nodes: readonly NodeStatus[]): readonly NodeFinding[] {
  const cause = detectKnownCause(nodes);
  const findings = views.flatMap(({ name, status }) => {
    const own = withoutGuesses(status, nodes);
    return (cause ? withoutEffectsOfCause(own, cause) : own).map((finding) => ({ ...finding, name }));
  });
  return sortFindingsWorstFirst(yieldToSplitBrain(findings, nodes));
}

/**
 * Formats findings as notes. Many nodes see the same fault, so each message and each piece of advice appears once.
 * @param above notes that are printed earlier, whose advice is not repeated
 */
export function formatFindingNotes(findings: readonly NodeFinding[], above: readonly string[] = []): readonly string[] {
  const saidSteps = new Set<string>();
  return groupByValue(findings, ({ message }) => message).map(({ value: message, items }) => {
    const sentences = [message];
    for (const step of items.flatMap(({ nextSteps }) => nextSteps)) {
      const isSaid = saidSteps.has(step) || above.some((note) => note.includes(step));
      if (!isSaid) sentences.push(step);
      saidSteps.add(step);
    }
    return `On ${joinNodeNames(items)}: ${sentences.join(" ")}`;
  });
}
