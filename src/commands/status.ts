// `status`: the first line and the exit code are for Nagios and Icinga, the rest is for people.
import { textOf } from "../config/command-line.ts";
import type { StatusDocument, StatusQuorum } from "../api/status-document.ts";
import { printable } from "../text.ts";
import { findExporter } from "../cluster/client.ts";
import { askNodes, clusterReport } from "./cluster.ts";
import type { Command } from "./command.ts";
import { paragraph, type Report, type Row, table } from "./layout.ts";

const exitCodes = { OK: 0, WARNING: 1, CRITICAL: 2, UNKNOWN: 3 } as const;

export const command: Command = {
  flags: { values: ["url"], switches: ["cluster", "json"] },
  isPlugin: true,
  async run(line, { env, print }) {
    const found = await findExporter(textOf(line, "url"), env);
    if (!found.status) {
      print("VOTEQUORUM UNKNOWN: no exporter answers");
      found.problems.flatMap((text) => paragraph("- ", text)).forEach(print);
      return exitCodes.UNKNOWN;
    }
    const { status } = found;
    const nodes = line.flags.has("cluster") ? await askNodes(found) : undefined;
    const report = nodes ? clusterReport(nodes, status) : nodeReport(status);
    if (line.flags.has("json")) {
      print(printable(JSON.stringify(nodes ?? status)));
    } else {
      print(`VOTEQUORUM ${report.state}: ${printable(report.headline)}`);
      report.details.forEach(print);
    }
    return exitCodes[report.state];
  },
};

/** The cluster as seen from one node. */
function nodeReport(status: StatusDocument): Report {
  const { quorum, problems } = status;
  return {
    state: judge(quorum),
    headline: status.summary,
    details: [
      ...[...(quorum?.causes ?? []), ...problems].flatMap((text) =>
        paragraph("- ", text),
      ),
      "",
      ...table(facts(status)),
      ...(quorum === null ? [] : ["", ...table(nodeRows(status, quorum))]),
    ],
  };
}

function judge(quorum: StatusQuorum | null): Report["state"] {
  if (quorum === null) return "UNKNOWN";
  if (!quorum.quorate || quorum.blockedSince) return "CRITICAL";
  return quorum.nodeFailuresTolerated === 0 ? "WARNING" : "OK";
}

function facts(status: StatusDocument): readonly Row[] {
  const { clusterName, nodeName, config, quorum, counters } = status;
  const rows: Row[] = [
    ["Cluster", clusterName ?? (config ? "without a name" : "unknown")],
    ["Seen from", nodeName ?? "unknown"],
  ];
  if (quorum !== null) {
    const { totalVotes, expectedVotes, quorumVotes, qdevice } = quorum;
    rows.push(
      ["Votes", `${totalVotes} of ${expectedVotes}, ${quorumVotes} needed`],
      ["Flags", quorum.flags.join(" ")],
    );
    if (qdevice !== null) {
      rows.push(["Quorum device", qdevice.voting ? "votes" : "does not vote"]);
    }
  }
  if (counters?.lastQuorumLoss) {
    const { quorumLost, lastQuorumLoss } = counters;
    rows.push(["Quorum lost", `${lastQuorumLoss}, ${quorumLost} in all`]);
  }
  return rows;
}

function nodeRows(
  { links }: StatusDocument,
  { nodes }: StatusQuorum,
): readonly Row[] {
  const linkText = (nodeId: number) =>
    links
      .filter((link) => link.nodeId === nodeId)
      .map(({ link, connected }) => `link ${link} ${connected ? "up" : "DOWN"}`)
      .join(", ");
  return [
    ["ID", "NODE", "STATE", "VOTES", "LINKS"],
    ...nodes.map(({ nodeId, name, state, votes }) => {
      const shown = state === "member" ? state : state.toUpperCase();
      return [nodeId, name, shown, votes ?? "", linkText(nodeId)];
    }),
  ];
}
