// `status`: the first line and the exit code are for Nagios and Icinga, the rest is for people.
import { type Health, healthOf, healthSummary } from "../api/health.ts";
import { compareViews } from "./cluster/compare-views.ts";
import { failureText } from "../peers/failure.ts";
import { findExporter, type FirstExporter } from "../peers/find-exporter.ts";
import { askNodes } from "../peers/peers.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { checkRingAddresses } from "./doctor/ring-addresses.ts";
import { checkConfigVersion, checkSharedMemory } from "./doctor/corosync.ts";
import { thisHost } from "./doctor/host.ts";
import { findStandalone } from "./doctor/standalone.ts";
import { bullets } from "./help/layout.ts";
import { printable } from "../text.ts";
import type { Command } from "../runtime/command.ts";
import { clusterDetails } from "./status-cluster.ts";
import { nodeDetails } from "./status-node.ts";

interface Report {
  readonly health: Health;
  readonly headline: string;
  readonly details: readonly string[];
  readonly json: unknown;
}

const exitCodes: Readonly<Record<Health, number>> = {
  OK: 0,
  WARNING: 1,
  CRITICAL: 2,
  UNKNOWN: 3,
};

export const command: Command<"status"> = {
  flags: flagTable.status,
  isPlugin: true,
  async run(line, { env, print }) {
    const { exporter, failures } = await findExporter(line, env);
    if (exporter === undefined) {
      print("VOTEQUORUM UNKNOWN: no exporter answers");
      bullets(failures.map(failureText)).forEach(print);
      return exitCodes.UNKNOWN;
    }
    const report = line.flags.cluster
      ? await clusterReport(exporter, env)
      : nodeReport(exporter);
    if (line.flags.json) {
      print(printable(JSON.stringify(report.json)));
    } else {
      const headline = (await findStandalone(exporter, env)) ?? report.headline;
      print(`VOTEQUORUM ${report.health}: ${printable(headline)}`);
      report.details.forEach(print);
    }
    return exitCodes[report.health];
  },
};

function nodeReport({ status, json }: FirstExporter): Report {
  return {
    health: healthOf(status),
    headline: healthSummary(status),
    details: nodeDetails(status),
    json,
  };
}

async function clusterReport(
  first: FirstExporter,
  env: Environment,
): Promise<Report> {
  const { status, isLocal } = first;
  const nodes = await askNodes(first);
  const state = compareViews(nodes, status);
  const host = thisHost(env);
  // If the cluster is unhealthy, also check the local host for causes that the exporters cannot see.
  const hostChecks =
    isLocal && state.health !== "OK"
      ? [
          ...(await checkRingAddresses(host, status, nodes)),
          ...(await checkSharedMemory(host)),
          ...(status.up ? [] : await checkConfigVersion(host, nodes)),
        ]
      : [];
  return {
    health: state.health,
    headline: state.headline,
    details: clusterDetails({ first: status, nodes, state, hostChecks }),
    json: nodes.map(({ nodeId, label, failure, exporter }) => ({
      nodeId,
      name: label,
      error: failure?.reason ?? null,
      status: exporter?.json ?? null,
    })),
  };
}
