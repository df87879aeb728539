// The runbook for the whole cluster, which is the same for every command that has asked all nodes.
import { type ManualLink, runbookFor, START_NODE_RUNBOOK } from "../../api/runbooks.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { NodeStatus } from "./compare.ts";
import { compareViews } from "./compare-views.ts";

/**
 * @param first the status of the exporter that was queried first
 * @param failedChecks the codes of the checks that have failed on this host
 */
export function clusterRunbook(
  nodes: readonly NodeStatus[],
  first: StatusDocument,
  failedChecks: readonly string[] = [],
): ManualLink | undefined {
  const statuses = [first, ...nodes.flatMap(({ status }) => status ?? [])];
  const concluded = compareViews(nodes, first).conclusions.map(({ code }) => code);
  const link = runbookFor(statuses, [...concluded, ...failedChecks]);
  const isAllDown = link === START_NODE_RUNBOOK && statuses.every(({ quorum }) => quorum === null);
  return isAllDown ? "CorosyncClusterDown.md#start-the-cluster" : link;
}
