// The headline of the status page: the worst thing that is true now, and where to read on.
import { hasFinding } from "../api/findings.ts";
import type { StatusDocument, StatusQuorum } from "../api/status.ts";
import type { Tone } from "./tone.ts";

export interface Verdict {
  readonly tone: Tone;
  readonly headline: string;
  readonly detail: string;
  /** Path of a runbook or a page of the manual. */
  readonly help?: string;
}

export function verdictOf(status: StatusDocument): Verdict {
  const { quorum, summary } = status;
  if (quorum === null) {
    return {
      tone: "unknown",
      headline: "Quorum unknown",
      detail: `${summary}.`,
      help: "docs/troubleshooting",
    };
  }
  return (
    noQuorum(quorum) ??
    blocked(quorum) ??
    undecided(status, quorum) ??
    inDoubt(status, quorum) ??
    atRisk(quorum) ??
    nodesMissing(quorum) ??
    linksDown(status, quorum) ??
    notDelivering(status, quorum) ??
    warnings(status, quorum) ?? {
      tone: "good",
      headline: "Quorate and healthy",
      detail: marginText(quorum),
    }
  );
}

function noQuorum(quorum: StatusQuorum): Verdict | undefined {
  if (quorum.quorate) return undefined;
  const others =
    quorum.missing.length > 0
      ? " Check whether the missing nodes have quorum."
      : "";
  return {
    tone: "bad",
    headline: "No quorum",
    detail: `This node sees ${votesText(quorum)}.${others}`,
    help: "runbooks/CorosyncQuorumLost",
  };
}

function blocked({ blockedSince, token }: StatusQuorum): Verdict | undefined {
  if (blockedSince === null && token?.state !== "lost") return undefined;
  const reason =
    blockedSince === null ? "The token is lost" : "Cluster membership is stuck";
  return {
    tone: "bad",
    headline: "Cluster blocked",
    detail: `${reason}. corosync still reports quorum, but delivers no messages, so cluster services hang.`,
    help: "runbooks/CorosyncMembershipStuck",
  };
}

function undecided(
  status: StatusDocument,
  quorum: StatusQuorum,
): Verdict | undefined {
  if (!hasFinding(status, "quorum-pending")) return undefined;
  return {
    tone: "bad",
    headline: "Cluster blocked",
    detail: `Membership is changing. So far this node sees ${votesText(quorum)}.`,
    help: "runbooks/CorosyncQuorumLost",
  };
}

function inDoubt(
  status: StatusDocument,
  { token }: StatusQuorum,
): Verdict | undefined {
  const isCutOff = hasFinding(status, "member-unreachable");
  if (!isCutOff && token?.state !== "overdue") return undefined;
  const reason = isCutOff
    ? "all links to a member are down"
    : "the token is overdue";
  return {
    tone: "warning",
    headline: "A node may be failing",
    detail: `corosync still reports quorum, but ${reason}.`,
  };
}

function atRisk(quorum: StatusQuorum): Verdict | undefined {
  if (quorum.nodeFailuresTolerated > 0) return undefined;
  return {
    tone: "warning",
    headline: "Quorum at risk",
    detail: `The next node failure can stop the cluster. It has ${votesText(quorum)}.`,
    help: riskHelp(quorum),
  };
}

function riskHelp({ missing, qdevice, flags }: StatusQuorum): string {
  const isDeviceMissing = qdevice?.voting === false;
  if (missing.length + Number(isDeviceMissing) > 1)
    return "runbooks/CorosyncQuorumAtRisk";
  if (isDeviceMissing) return "runbooks/CorosyncQdeviceNotVoting";
  // Nothing has failed: the cluster is too small to tolerate a failure.
  if (missing.length === 0) return "docs/status-page#headlines";
  return flags.includes("two_node")
    ? "runbooks/CorosyncPeerVanished"
    : "runbooks/CorosyncNodeLost";
}

function nodesMissing(quorum: StatusQuorum): Verdict | undefined {
  const { length } = quorum.missing;
  if (length === 0) return undefined;
  return {
    tone: "warning",
    headline: `${counted(length, "node")} missing`,
    detail: marginText(quorum),
    help: "runbooks/CorosyncNodeLost",
  };
}

function linksDown(
  { links }: StatusDocument,
  quorum: StatusQuorum,
): Verdict | undefined {
  const { length } = links.filter((link) => !link.connected);
  if (length === 0) return undefined;
  return {
    tone: "warning",
    headline: `${counted(length, "link")} down`,
    detail: marginText(quorum),
    help: "runbooks/CorosyncLinkDown",
  };
}

function notDelivering(
  { receivers = [] }: StatusDocument,
  quorum: StatusQuorum,
): Verdict | undefined {
  if (receivers.every(({ error }) => error === null)) return undefined;
  return {
    tone: "warning",
    headline: "Notifications are failing",
    detail: marginText(quorum),
    help: "#receivers",
  };
}

function warnings(
  { findings = [], problems }: StatusDocument,
  quorum: StatusQuorum,
): Verdict | undefined {
  const count =
    findings.filter(({ severity }) => severity !== "info").length +
    problems.length;
  if (count === 0) return undefined;
  return {
    tone: "warning",
    headline: `Quorate, with ${counted(count, "warning")}`,
    detail: marginText(quorum),
  };
}

function marginText(quorum: StatusQuorum): string {
  const failures = counted(quorum.nodeFailuresTolerated, "node failure");
  return `The cluster has ${votesText(quorum)}. It tolerates ${failures}.`;
}

function votesText({
  totalVotes,
  expectedVotes,
  quorumVotes,
}: StatusQuorum): string {
  return `${totalVotes} of ${counted(expectedVotes, "vote")} and needs ${quorumVotes}`;
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
