// Rates the status of a node as OK, WARNING, CRITICAL or UNKNOWN, like a Nagios check.
import type { Finding, Severity } from "../state/health/finding.ts";
import {
  type FindingCode,
  hasCode,
  needsAttention,
  findingDefinitionOf,
  severityOf,
  sortFindingsWorstFirst,
} from "../state/health/table.ts";
import type { StatusDocument } from "./status.ts";

export type NagiosHealth = "OK" | "WARNING" | "CRITICAL" | "UNKNOWN";

export const healthOfSeverity: Readonly<Record<Severity, NagiosHealth>> = {
  critical: "CRITICAL",
  warning: "WARNING",
  info: "OK",
};

export function healthOf(status: StatusDocument): NagiosHealth {
  if (status.quorum === null) return "UNKNOWN";
  const worst = worstFinding(status);
  return worst === undefined ? "OK" : healthOfSeverity[severityOf(worst)];
}

/** One line that gives the reason for `healthOf()`. */
export function healthSummary(status: StatusDocument): string {
  const worst = worstFinding(status);
  if (worst === undefined) return status.summary;
  const { headline, isInSummary } = findingDefinitionOf(worst);
  if (isInSummary) return status.summary;
  const conjunction = hasFinding(status, "no-margin") ? "and" : "but";
  return `${status.summary}, ${conjunction} ${headline}`;
}

/** Whether the services that need corosync can work on this node. */
export function isClusterWorking(status: StatusDocument): boolean {
  const health = healthOf(status);
  return health === "OK" || health === "WARNING";
}

/** The most urgent finding, or undefined if no finding has an effect. */
export function worstFinding({ findings }: StatusDocument): Finding | undefined {
  return sortFindingsWorstFirst(findings).find(needsAttention);
}

export function hasFinding({ findings }: StatusDocument, code: FindingCode): boolean {
  return findings.some((finding) => hasCode(finding, code));
}

/**
 * Returns the `problems` that are not also `findings`. An invalid configuration is in both, because programs may read
 * either.
 */
export function problemsNotInFindings({ problems, findings }: StatusDocument): readonly string[] {
  return problems.filter((problem) => !findings.some(({ message }) => message === problem));
}
