// `why`: explains from the journals of all nodes why quorum was lost, or why a node left.
import { findNodesByName, type NamedNode, namedNodes, ownNodeId } from "../api/node-names.ts";
import type { StatusDocument } from "../api/status.ts";
import { explainFailures, failureText } from "../peers/failure.ts";
import { findExporter } from "../peers/find-exporter.ts";
import { fetchClusterJournals } from "../peers/journals.ts";
import { fetchAllNodeStatuses } from "../peers/peers.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { UsageError } from "../config/usage-error.ts";
import { printable } from "../text.ts";
import { incidentDocument } from "../why/text/document.ts";
import { findIncidents } from "../why/incidents/incidents.ts";
import { createNodeLabelLookup, createNodeNameLookup } from "../why/names.ts";
import type { NodeId } from "../why/records.ts";
import { mainIncident, selectIncidents } from "../why/incidents/selection.ts";
import type { Command } from "../runtime/command.ts";
import type { NodeStatus } from "./cluster/compare.ts";
import { detectKnownCause } from "./cluster/compare-settings.ts";
import { defaultClusterNote } from "./cluster/default-cluster.ts";
import { clusterRunbook } from "./cluster/runbook.ts";
import { detectSplitBrain } from "./cluster/split-brain.ts";
import { installedClusterManager } from "./doctor/cluster-manager.ts";
import { wrapParagraph } from "./help/layout.ts";
import { runbookLines } from "./help/manual.ts";
import { readLogFacts } from "./why-log.ts";
import { presentStateNotes } from "./why-now.ts";
import { debugLines, reportLines } from "./why-report.ts";

export const command: Command<"why"> = {
  flags: flagTable.why,
  isPlugin: true,
  async run(line, { env, print }) {
    const lookBackMs = line.flags.since;
    const word = line.words.join(" ");
    const { exporter, failures } = await findExporter(line, env);
    if (!exporter) {
      throw new UsageError(`no exporter answers: ${failures.map(failureText).join(" ")}`);
    }
    const known = namedNodes(exporter.status);
    if (known.length === 0) {
      const { up, summary } = exporter.status;
      throw new UsageError(
        up ? 'the exporter does not know the nodes of the cluster yet: run "votequorum-exporter doctor"' : summary,
      );
    }
    refuseUnknownNodeEarly(known, word);
    const answers = await fetchAllNodeStatuses(exporter);
    if (isSeparated(exporter.status, answers)) throw new UsageError(exporter.status.summary);
    const nodes = requestedNodes(answers, word);
    const journals = await fetchClusterJournals(answers, lookBackMs);
    const { cluster, sinceMs, unread } = journals;
    if (cluster.records.size === 0) {
      throw new UsageError(`no journal could be read. ${explainFailures(unread).join(" ")}`);
    }
    const question = { sinceMs, nodes };
    const labels = answers.map(({ nodeId, label }) => ({ nodeId, name: label }));
    const labelOf = createNodeLabelLookup(labels, cluster);
    const configured = answers.map(({ nodeId }) => nodeId);
    const incidents = selectIncidents(findIncidents(cluster), question, configured, labelOf);
    const nameOf = createNodeNameLookup(answers, cluster);

    if (line.flags.json) {
      print(printable(JSON.stringify(incidents.map((each) => incidentDocument(each, labelOf, nameOf)))));
      return 0;
    }
    const main = mainIncident(incidents, question);
    const localNodeId = exporter.isLocal ? ownNodeId(exporter.status) : undefined;
    const log =
      main && localNodeId !== undefined
        ? await readLogFacts(main, { localNodeId, answers, cluster, env })
        : { facts: [], notes: [] };
    const manager = exporter.isLocal ? await installedClusterManager() : "unknown";
    const present = presentStateNotes(answers, nodes, incidents);
    const splitBrain = detectSplitBrain(answers);
    const knownCause = detectKnownCause(answers);
    const report = { question, incidents, main, journals, log, present, splitBrain, knownCause, manager, nameOf };
    const scope = defaultClusterNote(exporter.status, "why");
    if (scope !== undefined) [...wrapParagraph("", scope), ""].forEach(print);
    reportLines(report).forEach(print);
    if (line.flags.debug) debugLines(report).forEach(print);
    runbookLines(clusterRunbook(answers, exporter.status)).forEach(print);
    return 0;
  },
};

/** Whether this host has no corosync.conf, and no node of its former cluster is known to wait for it. */
function isSeparated(own: StatusDocument, nodes: readonly NodeStatus[]): boolean {
  const listedByPeers = nodes.flatMap(({ status }) => (status === null || status === own ? [] : namedNodes(status)));
  return own.downReason === "no-cluster" && !listedByPeers.some(({ nodeId }) => nodeId === ownNodeId(own));
}

/**
 * Refuses a mistyped node name before waiting for peers that may be down. The check is skipped if a node has no name in
 * corosync.conf, because the word could be that node's host name.
 */
function refuseUnknownNodeEarly(nodes: readonly NamedNode[], word: string): void {
  if (nodes.every(({ nodeId, label }) => label !== String(nodeId))) requestedNodes(nodes, word);
}

function requestedNodes(nodes: readonly NamedNode[], word: string): readonly NodeId[] {
  if (word === "") return [];
  const found = findNodesByName(nodes, word);
  if (found.length > 0) return found.map(({ nodeId }) => nodeId);
  const names = nodes.map(({ name }) => name).join(", ");
  throw new UsageError(`unknown node "${word}", expected one of ${names}`);
}
