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
import { abbreviatedListText } from "../text.ts";
import type { StatusDocument } from "./status.ts";

export type NagiosHealth = "OK" | "WARNING" | "CRITICAL" | "UNKNOWN";

export const healthOfSeverity: Readonly<Record<Severity, NagiosHealth>> = {
  critical: "CRITICAL",
  warning: "WARNING",
  info: "OK",
};

const MAX_SUBJECTS = 3;

export function healthOf(status: StatusDocument): NagiosHealth {
  if (status.quorum === null) return "UNKNOWN";
  const worst = worstFinding(status);
  return worst === undefined ? "OK" : healthOfSeverity[severityOf(worst)];
}

/** One line that gives the reason for `healthOf()`, with the nodes or links that are affected. */
export function healthSummary(status: StatusDocument): string {
  const { summary, findings } = status;
  const worst = worstFinding(status);
  if (worst === undefined) return summary;
  const { headline, isInSummary } = findingDefinitionOf(worst);
  const missing = hasCode(worst, "node-missing") ? "" : subjectsOf(findings, "node-missing");
  const suffix = missing === "" ? "" : `; missing: ${missing}`;
  if (isInSummary) return summary + suffix + nothingFailedSuffix(findings);
  const conjunction = hasFinding(status, "no-margin") ? "and" : "but";
  const subjects = subjectsOf(findings, worst.code);
  return `${summary}, ${conjunction} ${headline}${subjects && `: ${subjects}`}${suffix}`;
}

/** For a cluster that is a warning only because it is too small to lose a node. A missing voter has its own finding. */
export function nothingFailedSuffix(findings: readonly Finding[]): string {
  const isOnlyTooSmall = findings.filter(needsAttention).every((finding) => hasCode(finding, "no-margin"));
  return isOnlyTooSmall ? "; nothing has failed" : "";
}

/** What the findings with this code are about, such as "link 1 to node2". Empty if they do not say. */
export function subjectsOf(findings: readonly Finding[], code: string): string {
  const subjects = findings.flatMap((each) => (each.code === code ? (each.subject ?? []) : []));
  return abbreviatedListText([...new Set(subjects)], MAX_SUBJECTS);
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
