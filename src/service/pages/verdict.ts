// The headline of the status page: the most severe current problem, with a link to its runbook.
import { worstFinding } from "../../api/health.ts";
import { type ManualLink, runbookFor } from "../../api/runbooks.ts";
import type { StatusDocument, StatusQuorum } from "../../api/status.ts";
import { neededVotesOf } from "../../api/verdict.ts";
import { downHeadlines } from "../../state/health/down-text.ts";
import { type FindingEffect, findingDefinitionOf } from "../../state/health/table.ts";
import { capitalized, findingText } from "../../state/health/finding.ts";
import type { StatusTone } from "./tone.ts";

export interface PageVerdict {
  readonly tone: StatusTone;
  readonly headline: string;
  readonly detail: string;
  /** Path of a runbook or a page of the manual. */
  readonly help?: string;
}

const toneByEffect: Readonly<Record<FindingEffect, StatusTone>> = {
  conflict: "bad",
  outage: "bad",
  fault: "warning",
  risk: "warning",
  degraded: "warning",
  unmonitored: "warning",
  none: "good",
};

export function statusPageVerdict(status: StatusDocument): PageVerdict {
  const { quorum, summary, downReason = "error" } = status;
  const runbook = runbookFor([status]);
  const help = runbook === undefined ? "docs/troubleshooting#headlines" : runbookPath(runbook);
  if (quorum === null) {
    const headline = capitalized(downHeadlines[downReason]);
    return {
      tone: "unknown",
      headline,
      detail: `${capitalized(summary)}.`,
      help,
    };
  }
  const worst = worstFinding(status);
  if (worst === undefined) return { ...exporterHealthVerdict(status), detail: toleratedFailuresText(quorum) };
  const { effect, headline, isInSummary } = findingDefinitionOf(worst);
  // If the summary covers this finding, show the summary: it omits the tolerated failures while a member may be failing.
  const state = isInSummary ? `${capitalized(summary)}.` : toleratedFailuresText(quorum);
  const detail = effect === "conflict" ? findingText(worst) : state;
  return {
    tone: toneByEffect[effect],
    headline: capitalized(headline),
    detail: effect === "outage" ? outageText(quorum) : detail,
    help,
  };
}

/** The path under which the exporter serves a runbook, relative to the status page. */
export function runbookPath(link: ManualLink): string {
  return `runbooks/${link.replace(".md", "")}`;
}

/** If the cluster is healthy, the headline reports problems of the exporter itself. */
function exporterHealthVerdict({ problems }: StatusDocument): Omit<PageVerdict, "detail"> {
  if (problems.length > 0) return { tone: "warning", headline: "The exporter has a problem", help: "#findings" };
  return { tone: "good", headline: "Quorate and healthy" };
}

function outageText(quorum: StatusQuorum): string {
  if (quorum.quorate) return "corosync still reports quorum, but delivers no messages, so cluster services hang.";
  const others = quorum.missing.length > 0 ? " Check whether the missing nodes have quorum." : "";
  return `This node sees ${votesText(quorum)}.${others}`;
}

function toleratedFailuresText(quorum: StatusQuorum): string {
  const { nodeFailuresTolerated: failures } = quorum;
  const margin = failures === 0 ? "no node failure" : pluralizeCount(failures, "node failure");
  return `The cluster has ${votesText(quorum)}. It tolerates ${margin}.`;
}

function votesText(quorum: StatusQuorum): string {
  return `${quorum.totalVotes} of ${pluralizeCount(quorum.expectedVotes, "vote")} and needs ${neededVotesOf(quorum)}`;
}

function pluralizeCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
