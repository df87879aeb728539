// `ok-to-stop`: the first word and the exit code are for scripts, the rest is for people.
import { ownNodeId } from "../api/node-names.ts";
import { NO_EXPORTER_RUNBOOK } from "../api/runbooks.ts";
import { explainFailures, failureText } from "../peers/failure.ts";
import { findExporter, type FindExporterResult } from "../peers/find-exporter.ts";
import { explainUnreadableCorosync } from "./cluster/compare.ts";
import { defaultClusterNote } from "./cluster/default-cluster.ts";
import { okToStop, answerByVerdictCode, stopWarnings, type StopVerdict } from "./cluster/ok-to-stop.ts";
import { clusterRunbook } from "./cluster/runbook.ts";
import { fetchAllNodeStatuses, type NodeStatusResult } from "../peers/peers.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { createHostAccess } from "./doctor/host.ts";
import { findQnetdOnThisNode } from "./doctor/qnetd-route.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { wrapParagraph } from "./help/layout.ts";
import { runbookLines } from "./help/manual.ts";
import { printable } from "../text.ts";
import type { Command } from "../runtime/command.ts";

const exitCodes = { yes: 0, no: 1, unknown: 3 } as const;
const SCOPE_NOTE = "This answer covers only quorum, not guests, Pacemaker's resources or Ceph.";

interface StopResult extends StopVerdict {
  /** Warnings, and the exporters that could not be queried. */
  readonly notes: readonly string[];
}

export const command: Command<"ok-to-stop"> = {
  flags: flagTable["ok-to-stop"],
  isPlugin: true,
  async run(line, { env, print }) {
    const found = await findExporter(line, env);
    const { exporter } = found;
    const nodes = exporter === undefined ? [] : await fetchAllNodeStatuses(exporter);
    const { code, reason, advice, notes } = await queryStopVerdict(found, nodes, line.words, env);
    const answer = answerByVerdictCode[code];
    // Advice on how to keep quorum does not apply to the default cluster, which has to stop before its host can join.
    const lead = (exporter && defaultClusterNote(exporter.status, "ok-to-stop")) ?? advice;
    const details = lead === undefined ? notes : [lead, ...notes];
    if (line.flags.json) {
      const json = { answer, reason, advice: details.join(" "), code };
      print(printable(JSON.stringify(json)));
    } else {
      print(`${answer.toUpperCase()}: ${printable(reason)}`);
      details.flatMap((text) => wrapParagraph("", text)).forEach(print);
      if (answer === "yes") print(SCOPE_NOTE);
      else runbookLines(exporter ? clusterRunbook(nodes, exporter.status) : NO_EXPORTER_RUNBOOK).forEach(print);
    }
    return exitCodes[answer];
  },
};

async function queryStopVerdict(
  { exporter, failures }: FindExporterResult,
  nodes: readonly NodeStatusResult[],
  words: readonly string[],
  env: Environment,
): Promise<StopResult> {
  if (exporter === undefined) {
    return { code: "no-exporter", reason: "no exporter answers.", notes: failures.map(failureText) };
  }
  // Nodes are identified by ID, because two nodes can have the same name.
  const asked = words.length > 0 ? words : [String(ownNodeId(exporter.status) ?? "")];
  const qnetdHost = exporter.isLocal ? await findQnetdOnThisNode(createHostAccess(env), exporter.status) : undefined;
  const verdict = okToStop(nodes, asked, qnetdHost);
  const { up, summary, downReason } = exporter.status;
  // A node that was separated from its cluster still knows the other nodes, while they no longer list it.
  if (verdict.code === "no-such-node" && words.length === 0) {
    const reason = downReason === "no-cluster" ? summary : "the cluster does not list this node";
    return { code: verdict.code, reason: `${reason}.`, notes: [] };
  }
  if (verdict.code === "no-state" && !up) {
    const others = nodes.filter(({ status }) => status !== exporter.status);
    const notes = [...explainUnreadableCorosync(others), ...explainFailures(others)];
    return { code: verdict.code, reason: `${summary}.`, notes };
  }
  return { ...verdict, notes: [...notesOn(verdict, nodes), ...explainFailures(nodes)] };
}

function notesOn({ code }: StopVerdict, nodes: readonly NodeStatusResult[]): readonly string[] {
  if (answerByVerdictCode[code] === "yes") return stopWarnings(nodes);
  // The advice for unconfirmed votes already quotes the nodes on which corosync does not answer.
  return code === "unconfirmed-votes" ? [] : explainUnreadableCorosync(nodes);
}
