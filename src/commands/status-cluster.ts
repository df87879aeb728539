// What `status --cluster` prints below its first line.
import { problemsNotInFindings } from "../api/health.ts";
import type { StatusDocument } from "../api/status.ts";
import type { ClusterState } from "./cluster/compare-views.ts";
import { conclusionText, explainUnreadableCorosync } from "./cluster/compare.ts";
import { explainFailures } from "../peers/failure.ts";
import { formatFindingNotes, type NodeFinding } from "./cluster/findings.ts";
import { cleanlyStoppedNodeIds, conditionOfAnswer, memberIdsOfAnswer } from "../api/verdict.ts";
import type { NodeStatusResult } from "../peers/peers.ts";
import { downHeadlines } from "../state/health/down-text.ts";
import type { CheckResult } from "./doctor/check.ts";
import { formatBullets, type Row, formatTable } from "./help/layout.ts";
import { reportingNodeName } from "./status-node.ts";

interface ClusterDetailsInput {
  /** The status of the exporter that was asked first. */
  readonly first: StatusDocument;
  readonly nodes: readonly NodeStatusResult[];
  readonly state: ClusterState;
  readonly hostChecks: readonly CheckResult[];
}

export function clusterDetailLines({ first, nodes, state, hostChecks }: ClusterDetailsInput): readonly string[] {
  const notes = [
    ...conclusionNotes(state),
    ...hostChecks.map(({ text }) => `On ${reportingNodeName(first)}: ${text}`),
    ...explainUnreadableCorosync(nodes),
    ...exporterProblemNotes(nodes),
  ];
  if (nodes.length === 0 && first.up) notes.push(`On ${reportingNodeName(first)}: ${first.summary}.`);
  const findings = [...state.findings, ...findingsWithoutCorosync(nodes)];
  return [
    ...formatBullets([...notes, ...formatFindingNotes(findings, notes), ...explainFailures(nodes)]),
    ...(nodes.length === 0 ? [] : ["", ...formatTable(nodeRows(nodes))]),
  ];
}

/** What is wrong with the exporters and has no finding, such as a journal that cannot be written. */
function exporterProblemNotes(nodes: readonly NodeStatusResult[]): readonly string[] {
  return nodes.flatMap(({ name, status }) =>
    (status ? problemsNotInFindings(status) : []).map((problem) => `On ${name}: ${problem}`),
  );
}

/** A node whose corosync does not answer takes no part in the comparison, but still knows whether it could page. */
function findingsWithoutCorosync(nodes: readonly NodeStatusResult[]): readonly NodeFinding[] {
  return nodes.flatMap(({ name, status }) =>
    status?.quorum === null ? status.findings.map((finding) => ({ ...finding, name })) : [],
  );
}

function conclusionNotes({ headline, conclusions }: ClusterState): readonly string[] {
  return conclusions.flatMap((conclusion) => {
    if (conclusion.text === headline) return conclusion.advice ?? [];
    // Print no note for "nodes-missing", because the findings already say which nodes are missing, and why.
    return conclusion.code === "nodes-missing" ? [] : conclusionText(conclusion);
  });
}

/** The last column lists the members that a node sees, such as "1 2 - 4", or why that is unknown. */
function nodeRows(nodes: readonly NodeStatusResult[]): readonly Row[] {
  const seenByAny = new Set(nodes.flatMap(({ status }) => memberIdsOfAnswer(status)));
  const stopped = cleanlyStoppedNodeIds(nodes);
  const noteOn = (nodeId: number) => {
    if (seenByAny.has(nodeId)) return " (others see it)";
    return stopped.includes(nodeId) ? " (left cleanly)" : "";
  };
  return [
    ["ID", "NODE", "QUORUM", "VOTES", "CONFIG", "SEES"],
    ...nodes.map(({ nodeId, name, status, failure }) => {
      if (!status?.quorum) {
        const reason = failure?.reason ?? downHeadlines[status?.downReason ?? "error"];
        return [nodeId, name, "?", "", "", reason + noteOn(nodeId)];
      }
      const { quorum, config } = status;
      const members = memberIdsOfAnswer(status);
      const sees = nodes.map(({ nodeId: id }) => (members.includes(id) ? String(id) : "-".padStart(String(id).length)));
      return [
        nodeId,
        name,
        quorum.quorate ? "yes" : "NO",
        `${quorum.totalVotes} of ${quorum.expectedVotes}`,
        config?.version ?? "-",
        sees.join(" ") + (quorum.quorate && conditionOfAnswer(status) !== "works" ? " (blocked)" : ""),
      ];
    }),
  ];
}
