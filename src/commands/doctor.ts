// `doctor`: problems that the running exporter reports, or why it does not run.
import { textOf } from "../config/command-line.ts";
import type { StatusDocument } from "../api/status-document.ts";
import { RELOAD_REFUSED } from "../quorum/explain.ts";
import { findExporter, targetName } from "../cluster/client.ts";
import type { Command } from "./command.ts";
import {
  examineCorosync,
  examineFiles,
  examineHost,
  examineNodeList,
  sbdTimeout,
} from "./host.ts";
import {
  advice,
  bad,
  type Finding,
  good,
  printFindings,
  texts,
} from "./layout.ts";

export const command: Command = {
  flags: { values: ["url"], switches: [] },
  async run(line, { env, addonDirectory, print }) {
    const url = textOf(line, "url");
    const isThisHost = url === undefined;
    const { target, status, problems } = await findExporter(url, env);
    const findings = status
      ? [
          good(`The exporter answers at ${targetName(target)}`),
          ...examineStatus(status),
        ]
      : problems.map((text) => bad(`No exporter answers at ${text}`));
    if (isThisHost) {
      if (!status) findings.push(...(await examineHost(env, addonDirectory)));
      const corosync = status?.up
        ? examineNodeList(status)
        : examineCorosync(env);
      findings.push(...(await corosync), ...(await examineFiles(env)));
    }
    if (status) {
      const sbdSeconds = isThisHost ? await sbdTimeout() : undefined;
      findings.push(...advise(status, sbdSeconds).map(advice));
    }
    return printFindings(findings, print);
  },
};

function examineStatus(status: StatusDocument): readonly Finding[] {
  const { up, summary, config, quorum, alertmanagers } = status;
  const isWorking = quorum?.quorate === true && !quorum.blockedSince;
  const problems = texts(
    !up && `The quorum state is unknown: ${summary}`,
    quorum !== null &&
      !isWorking &&
      `The cluster does not work on this node: ${summary}. To see what happened, run "votequorum-exporter why"`,
    ...status.problems,
    up &&
      config === null &&
      "The names of cluster and nodes cannot be read from cmap",
    config !== null &&
      status.clusterName === null &&
      "Prometheus raises no alerts about this node, because corosync runs without a cluster name: set totem.cluster_name in corosync.conf, then restart corosync",
    status.counters === null && "The journal has not been read yet",
  );
  return [
    ...(isWorking ? [good(`corosync answers: ${summary}`)] : []),
    ...problems.map(bad),
    ...(quorum?.causes ?? []).map((text) =>
      isWorking && text !== RELOAD_REFUSED ? advice(text) : bad(text),
    ),
    ...(alertmanagers.length === 0
      ? [good("No --alertmanager.url: this node sends no alerts itself")]
      : []),
    ...alertmanagers.map(({ url, error, clockSkewSeconds: skew }) => {
      const name = `Alertmanager ${url}`;
      const clock = skew && `its clock differs by ${Math.abs(skew)} s`;
      return error || clock ? bad(`${name}: ${error ?? clock}`) : good(name);
    }),
  ];
}

/** What works now, but can stop the cluster or mislead somebody later. */
function advise(
  { clusterName, config, quorum }: StatusDocument,
  sbdSeconds = Infinity,
): readonly string[] {
  if (config === null || quorum === null) return [];
  const { nodes, quorum: options } = config;
  const names = nodes.map(({ name }) => name);
  const twin = names.find((name, index) => names.indexOf(name) !== index);
  const votes = quorum.nodes.reduce((sum, node) => sum + (node.votes ?? 1), 0);
  const hasDevice = quorum.qdevice !== null;
  const syncSeconds =
    Number(options["quorum.device.sync_timeout"] ?? 30_000) / 1_000;
  const isDecided =
    hasDevice || /two_node|auto_tie_breaker/.test(quorum.flags.join());
  const isSingle = nodes.every(({ addresses }) => addresses.length === 1);
  return texts(
    twin !== undefined &&
      `Two nodes are called ${twin}: alerts and metrics mix them up`,
    /^(debian|hacluster)$/.test(clusterName ?? "") &&
      `"${clusterName}" is a default name: Prometheus takes two clusters of one name for one`,
    names.length > 1 &&
      isSingle &&
      "There is only one link between the nodes: if its network fails, they lose each other",
    votes % 2 === 0 &&
      quorum.quorumVotes > votes / 2 &&
      !isDecided &&
      `If the ${votes} votes split into halves, no side has quorum: add a quorum device, or set auto_tie_breaker`,
    hasDevice &&
      syncSeconds > sbdSeconds &&
      `SBD_WATCHDOG_TIMEOUT (${sbdSeconds} s) is shorter than the sync_timeout of the quorum device (${syncSeconds} s): SBD does not trust this quorum`,
  );
}
