// On a new or reinstalled host, an answer about Debian's default cluster would be taken for one about the real cluster.
import type { StatusDocument } from "../../api/status.ts";
import { hasCode } from "../../state/health/table.ts";
import { isStockConfig } from "../../state/quorum/stock-cluster.ts";

/** Says which cluster the answer of this command is about, and where to ask instead. On any other cluster it is absent. */
export function defaultClusterNote(
  { clusterName, config, findings }: StatusDocument,
  command: "ok-to-stop" | "why",
): string | undefined {
  const finding = findings.find((each) => hasCode(each, "default-cluster"));
  // A host without its old journal has no finding, so only its configuration shows the default cluster.
  const isDefault = isStockConfig({ clusterName, nodes: config?.nodes ?? [] });
  if (finding === undefined && !isDefault) return undefined;
  const other = finding?.subject === undefined ? "another cluster" : `the cluster "${finding.subject}"`;
  return `This answer is only about Debian's default cluster of one node, on which no other host depends. To ask about ${other}, run "votequorum-exporter ${command}" on one of its members.`;
}
