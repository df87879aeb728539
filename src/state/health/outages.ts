// Detects why services that need corosync do not work on this node. The checks are cheap enough to run on every event.
import type { CurrentQuorum } from "../quorum/current.ts";
import type { Finding } from "./finding.ts";
import { type DetectedFinding, type FindingCode, toFindings } from "./table.ts";

export const noQuorumFinding: DetectedFinding = {
  code: "no-quorum",
  message: "Without quorum, services are blocked and the node may be fenced.",
  nextSteps: [],
};

/** The message of `membership-stuck` without its guesses, for when the cause is known. */
export const MEMBERSHIP_STUCK_FACT = "Services are blocked, because membership is stuck.";

export const membershipStuckFinding: DetectedFinding = {
  code: "membership-stuck",
  message: `${MEMBERSHIP_STUCK_FACT} Usually corosync hangs on a node, a node has an old corosync.conf, or two nodes cannot reach each other while others reach both.`,
  nextSteps: [],
};

const quorumPendingFinding: DetectedFinding = {
  code: "quorum-pending",
  message:
    "Membership is changing, and this node has too few votes so far. corosync reports the old quorum until the change is complete.",
  nextSteps: [],
};

/** The outages, the worst first. Empty if the cluster works. */
export function outageFindings(quorum: CurrentQuorum): readonly Finding<FindingCode>[] {
  const { quorate, blockedSince, isQuorumPending } = quorum;
  return toFindings([
    quorate ? undefined : noQuorumFinding,
    quorate && blockedSince !== undefined ? membershipStuckFinding : undefined,
    detectTokenLost(quorum),
    isQuorumPending ? quorumPendingFinding : undefined,
  ]);
}

function detectTokenLost({ token }: CurrentQuorum): DetectedFinding | undefined {
  if (token?.state !== "lost") return undefined;
  return {
    code: "token-lost",
    message: `The token was last seen ${token.ageSeconds.toFixed(0)} s ago. Until corosync has formed a new membership, it delivers no messages and reports the old votes.`,
    nextSteps: [],
  };
}

/** Whether there is an early sign of failure: a membership change, an overdue token or an unreachable member. */
export function hasEarlyFailureSigns({ isSyncing, token, unreachable }: CurrentQuorum): boolean {
  return isSyncing || token?.state === "overdue" || unreachable.length > 0;
}
