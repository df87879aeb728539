// Checks the exporters of the other nodes, which `status --cluster`, `why`, `ok-to-stop` and molly-guard depend on.
import { conditionOfAnswer } from "../../api/verdict.ts";
import { isWorking } from "../../state/verdict/condition.ts";
import type { StatusDocument } from "../../api/status.ts";
import { compareSettings } from "../cluster/compare-settings.ts";
import { detectMembershipMismatch } from "../cluster/compare-views.ts";
import { conclusionText, explainUnreadableCorosync, availableNodeViews } from "../cluster/compare.ts";
import { explainFailures, type FailureCode } from "../../peers/failure.ts";
import { collectNodeFindings, formatFindingNotes, type NodeFinding } from "../cluster/findings.ts";
import { detectBrokenPaths } from "../cluster/paths.ts";
import { isAboutExporter, needsAttention } from "../../state/health/table.ts";
import { listNames } from "../../text.ts";
import type { NodeStatusResult } from "../../peers/peers.ts";
import { type CheckResult, failed, passed, warning } from "./check.ts";

/**
 * These failures are only warnings, because the node may be off, have no exporter yet, or be firewalled on purpose. Any
 * other failure means that a server did answer, so the setup is wrong.
 */
const NO_ANSWER_CODES: readonly FailureCode[] = [
  "refused",
  "timeout",
  "unreachable",
  "unknown-host",
  "no-address",
  "no-interface",
];

export function checkPeers(status: StatusDocument, nodes: readonly NodeStatusResult[]): readonly CheckResult[] {
  const peers = nodes.filter((node) => node.status !== status);
  const report = isWorking(conditionOfAnswer(status)) ? warning : failed;
  const views = availableNodeViews(nodes);
  const differences = [
    detectBrokenPaths(views) ?? [],
    detectMembershipMismatch(views) ?? [],
    compareSettings(nodes),
  ].flat();
  const aboutExporters = peers.flatMap(({ name, status }) =>
    (status?.findings ?? []).filter(isAboutExporter).map((finding) => ({ ...finding, name })),
  );
  return [
    ...checkConnections(peers),
    ...formatFindingNotes(findingsOnlyOnPeers(status, nodes)).map((text) => warning("peer-finding", text)),
    ...formatFindingNotes(aboutExporters).map((text) => warning("peer-exporter", text)),
    ...explainUnreadableCorosync(peers).map((text) => warning("peer-corosync", text)),
    ...differences.map((difference) => report(difference.code, conclusionText(difference))),
  ];
}

/** The runbook is chosen from the findings of all nodes, so the reader must also see those that this node lacks. */
function findingsOnlyOnPeers(status: StatusDocument, nodes: readonly NodeStatusResult[]): readonly NodeFinding[] {
  const ownCodes = status.findings.filter(needsAttention).map(({ code }) => code);
  return collectNodeFindings(availableNodeViews(nodes), nodes).filter(
    (finding) => needsAttention(finding) && !isAboutExporter(finding) && !ownCodes.includes(finding.code),
  );
}

function checkConnections(peers: readonly NodeStatusResult[]): readonly CheckResult[] {
  const reached = peers.filter(({ failure }) => failure === null);
  const absent = peers.filter(({ failure }) => failure && NO_ANSWER_CODES.includes(failure.code));
  const misconfigured = peers.filter(({ failure }) => failure && !NO_ANSWER_CODES.includes(failure.code));
  return [
    ...(reached.length === 0 ? [] : [passed("peers", `The commands can query ${listNames(reached)}`)]),
    ...explainFailures(misconfigured).map((text) => failed("peers", text)),
    ...explainFailures(absent).map((text) => warning("peers", text)),
  ];
}
