// Findings about missing nodes, links that are down, and whether the cluster can survive another failure.
import { groupBy } from "../../groups.ts";
import { listNames } from "../../text.ts";
import type { Finding } from "./finding.ts";
import { type DetectedFinding, type FindingCode, toFindings } from "./table.ts";
import type { PartitionView } from "../verdict/view.ts";
import { anyMemberLacksQdeviceVote, countVotersMissingForAll, memberIds, missingNodeIds } from "../verdict/voters.ts";

export interface RedundancyFacts {
  readonly view: PartitionView;
  readonly nodeFailuresTolerated: number;
  readonly nameOf: (nodeId: number) => string;
  readonly links: readonly { readonly nodeId: number; readonly link: number; readonly connected: boolean }[];
  /** What the journal says about the missing nodes, if anything. */
  readonly absences: readonly MissingNodesReason[];
}

/** Why some nodes are missing. */
export interface MissingNodesReason {
  readonly nodeIds: readonly number[];
  readonly message: string;
  /** Whether the nodes left as after a clean stop, so that the network is not suspected. */
  readonly isStopped: boolean;
}

export function wasNodeStoppedCleanly(absences: readonly MissingNodesReason[], nodeId: number): boolean {
  return absences.some((each) => each.isStopped && each.nodeIds.includes(nodeId));
}

/** The same threshold as in the alert CorosyncQuorumAtRisk. One missing voter is ordinary maintenance. */
const MISSING_VOTERS_AT_RISK = 2;

export function redundancyFindings(facts: RedundancyFacts): readonly Finding<FindingCode>[] {
  return toFindings([...detectMissingNodes(facts), detectNoFailureTolerated(facts), ...detectLinksDown(facts)]);
}

function detectMissingNodes(facts: RedundancyFacts): readonly DetectedFinding[] {
  const { view, nameOf, absences } = facts;
  const { unknownVotes } = view;
  const missing = missingNodeIds(view).map((nodeId) => ({ nodeId, name: nameOf(nodeId) }));
  const explainedIds = absences.flatMap(({ nodeIds }) => nodeIds);
  const unexplained = missing.filter(({ nodeId }) => !explainedIds.includes(nodeId));
  const messages = absences.map(({ message }) => message);
  if (unexplained.length > 0) {
    const verb = unexplained.length === 1 ? "is" : "are";
    messages.push(`${listNames(unexplained)} ${verb} missing.`);
  }
  if (unknownVotes > 0) {
    const votes =
      unknownVotes === 1
        ? "1 expected vote belongs to a node that has"
        : `${unknownVotes} expected votes belong to nodes that have`;
    messages.push(`${votes} not joined since corosync started on this node.`);
  }
  const subject = listNames(missing);
  return messages.map((message) => ({
    code: "node-missing",
    ...(subject !== "" && { subject }),
    message,
    nextSteps: [],
  }));
}

function detectNoFailureTolerated(facts: RedundancyFacts): DetectedFinding | undefined {
  const { view, nodeFailuresTolerated } = facts;
  if (!view.quorate || nodeFailuresTolerated > 0) return undefined;
  const missingVoters = countVotersMissingForAll(view);
  if (missingVoters >= MISSING_VOTERS_AT_RISK) {
    return {
      code: "quorum-at-risk",
      message: `${missingVoters} voters are missing, and the next node failure can stop the cluster.`,
      nextSteps: [],
    };
  }
  return {
    code: "no-margin",
    message:
      missingVoters === 0 && !anyMemberLacksQdeviceVote(view)
        ? "Nothing has failed, but the votes are such that one node failure can stop the cluster."
        : "The next node failure can stop the cluster.",
    nextSteps: [],
  };
}

/** Reports failed links to members that still have a working link. `member-unreachable` covers members without any. */
function detectLinksDown({ view, nameOf, links }: RedundancyFacts): readonly DetectedFinding[] {
  const linksTo = groupBy(links, ({ nodeId }) => nodeId);
  const down = memberIds(view).flatMap((nodeId) => {
    const toNode = linksTo.get(nodeId) ?? [];
    if (!toNode.some(({ connected }) => connected)) return [];
    return toNode.filter(({ connected }) => !connected).map(({ link }) => ({ link, name: nameOf(nodeId) }));
  });
  return [...groupBy(down, ({ link }) => link)].map(([link, peers]) => ({
    code: "link-down",
    subject: `link ${link} to ${listNames(peers)}`,
    message: `Link ${link} to ${listNames(peers)} is down, while another link still works.`,
    nextSteps: ["Check its cables, switch ports and firewall."],
  }));
}
