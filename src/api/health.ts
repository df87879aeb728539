// How well the cluster works for one node, in the terms of Nagios.
import type { FindingCode } from "../health/explain.ts";
import { findingsOf, hasFinding } from "./findings.ts";
import type { StatusDocument } from "./status.ts";

export type Health = "OK" | "WARNING" | "CRITICAL" | "UNKNOWN";

export interface RingRisk {
  readonly code: FindingCode;
  /** A few words for a headline. */
  readonly text: string;
  /** Whether the exporter's own summary mentions it. */
  readonly isInSummary?: true;
}

/** The findings that put a quorate cluster at risk, the most urgent first. Others only explain, or may be intended. */
export const ringRisks: readonly RingRisk[] = [
  {
    code: "member-unreachable",
    text: "all links to a member are down",
    isInSummary: true,
  },
  { code: "token-overdue", text: "the token is overdue", isInSummary: true },
  { code: "token-late", text: "the token was late" },
  { code: "link-loss", text: "a link has been losing packets" },
  { code: "link-slow", text: "a link is slow" },
  { code: "retransmits", text: "messages are being retransmitted" },
];

export function healthOf(status: StatusDocument): Health {
  const { quorum } = status;
  if (quorum === null) return "UNKNOWN";
  if (!isWorking(status)) return "CRITICAL";
  const isAtRisk =
    quorum.nodeFailuresTolerated === 0 ||
    ringRisks.some((risk) => hasRisk(status, risk));
  return isAtRisk ? "WARNING" : "OK";
}

/** One line that gives the reason for `healthOf()`. */
export function healthSummary(status: StatusDocument): string {
  const risk = ringRisks.find((each) => hasRisk(status, each));
  if (risk === undefined || !isWorking(status)) return status.summary;
  // The summary of version 0.1.0 is about votes only.
  const isMentioned = risk.isInSummary && status.findings !== undefined;
  return isMentioned ? status.summary : `${status.summary}, but ${risk.text}`;
}

/** Whether the services that need corosync can work on this node. */
export function isWorking(status: StatusDocument): boolean {
  const { quorum } = status;
  return (
    quorum?.quorate === true &&
    quorum.blockedSince === null &&
    !hasFinding(status, "token-lost") &&
    !hasFinding(status, "quorum-pending")
  );
}

export function hasRisk(status: StatusDocument, risk: RingRisk): boolean {
  return findingsOf(status).some(
    ({ code, severity }) => code === risk.code && severity !== "info",
  );
}
