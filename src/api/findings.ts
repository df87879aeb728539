// The findings in a status, from an exporter of any version.
import type { FindingCode } from "../health/explain.ts";
import { RELOAD_REFUSED } from "../health/quorum-findings.ts";
import type { Finding } from "../health/finding.ts";
import type { StatusDocument } from "./status.ts";

export function findingsOf(status: StatusDocument): readonly Finding[] {
  // Version 0.1.0 reports only sentences and the state of its links.
  return (
    status.findings ?? [
      ...unreachableMembers(status),
      ...(status.quorum?.causes ?? []).map(fromSentence),
    ]
  );
}

/** Unlike a comparison with a string, this does not compile with a misspelt code. */
export function hasCode(
  finding: Finding,
  ...codes: readonly FindingCode[]
): boolean {
  return codes.some((code) => code === finding.code);
}

export function hasFinding(status: StatusDocument, code: FindingCode): boolean {
  return findingsOf(status).some((finding) => hasCode(finding, code));
}

function fromSentence(message: string): Finding<FindingCode | "other"> {
  return message === RELOAD_REFUSED
    ? { code: "reload-refused", severity: "warning", message, nextSteps: [] }
    : { code: "other", severity: "info", message, nextSteps: [] };
}

function unreachableMembers({
  quorum,
  links,
}: StatusDocument): readonly Finding<FindingCode>[] {
  return (quorum?.nodes ?? [])
    .filter(({ nodeId, state }) => {
      const toNode = links.filter((link) => link.nodeId === nodeId);
      return (
        state === "member" &&
        toNode.length > 0 &&
        !toNode.some(({ connected }) => connected)
      );
    })
    .map(({ name }) => ({
      code: "member-unreachable",
      severity: "warning",
      message: `All links to ${name} are down.`,
      nextSteps: [],
    }));
}
