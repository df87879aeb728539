// `status`: the first line and the exit code are for Nagios and Icinga, the rest is for people.
import { type NagiosHealth, healthOf, healthSummary } from "../api/health.ts";
import { journalCodes, type ManualLink, NO_EXPORTER_RUNBOOK, runbookFor } from "../api/runbooks.ts";
import { compareViews } from "./cluster/compare-views.ts";
import { clusterRunbook } from "./cluster/runbook.ts";
import { failureText } from "../peers/failure.ts";
import { findExporter, type EntryPointExporter } from "../peers/find-exporter.ts";
import { fetchAllNodeStatuses } from "../peers/peers.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { failedCodes } from "./doctor/check.ts";
import { checkRingAddresses } from "./doctor/ring-addresses.ts";
import { checkConfIsCurrent, checkSharedMemory } from "./doctor/corosync.ts";
import { createHostAccess } from "./doctor/host.ts";
import { formatBullets } from "./help/layout.ts";
import { runbookLines } from "./help/manual.ts";
import { printable, withoutPipes } from "../text.ts";
import type { Command } from "../runtime/command.ts";
import { clusterDetailLines } from "./status-cluster.ts";
import { nodeDetailLines } from "./status-node.ts";
import { performanceData } from "./status-performance.ts";

interface StatusOutput {
  readonly health: NagiosHealth;
  readonly headline: string;
  readonly details: readonly string[];
  readonly runbook: ManualLink | undefined;
  readonly json: unknown;
}

const exitCodes: Readonly<Record<NagiosHealth, number>> = { OK: 0, WARNING: 1, CRITICAL: 2, UNKNOWN: 3 };

export const command: Command<"status"> = {
  flags: flagTable.status,
  isPlugin: true,
  async run(line, { env, print }) {
    const { exporter, failures } = await findExporter(line, env);
    if (exporter === undefined) {
      print("VOTEQUORUM UNKNOWN: no exporter answers");
      formatBullets(failures.map(failureText)).map(withoutPipes).forEach(print);
      runbookLines(NO_EXPORTER_RUNBOOK).forEach(print);
      return exitCodes.UNKNOWN;
    }
    const report = line.flags.cluster ? await clusterReport(exporter, env) : nodeReport(exporter);
    if (line.flags.json) {
      print(printable(JSON.stringify(report.json)));
    } else {
      print(
        `VOTEQUORUM ${report.health}: ${withoutPipes(printable(report.headline))}${performanceData(exporter.status)}`,
      );
      report.details.map(withoutPipes).forEach(print);
      runbookLines(report.runbook).forEach(print);
    }
    return exitCodes[report.health];
  },
};

function nodeReport({ status, json }: EntryPointExporter): StatusOutput {
  return {
    health: healthOf(status),
    headline: healthSummary(status),
    details: nodeDetailLines(status),
    runbook: runbookFor([status], journalCodes([status])),
    json,
  };
}

async function clusterReport(first: EntryPointExporter, env: Environment): Promise<StatusOutput> {
  const { status, isLocal } = first;
  const nodes = await fetchAllNodeStatuses(first);
  const state = compareViews(nodes, status);
  const host = createHostAccess(env);
  // If the cluster is unhealthy, also check the local host for causes that the exporters cannot see.
  const hostChecks =
    isLocal && state.health !== "OK"
      ? [
          ...(await checkRingAddresses(host, status, nodes)),
          ...(await checkSharedMemory(host)),
          ...(status.up ? [] : await checkConfIsCurrent(host, nodes)),
        ]
      : [];
  const statuses = nodes.flatMap((node) => node.status ?? []);
  return {
    health: state.health,
    headline: state.headline,
    details: clusterDetailLines({ first: status, nodes, state, hostChecks }),
    runbook: clusterRunbook(nodes, status, [...failedCodes(hostChecks), ...journalCodes(statuses)]),
    json: nodes.map(({ nodeId, label, failure, exporter }) => ({
      nodeId,
      name: label,
      error: failure?.reason ?? null,
      status: exporter?.json ?? null,
    })),
  };
}
