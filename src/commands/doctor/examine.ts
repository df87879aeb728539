// All checks of `doctor`.
import type { ConfigReport } from "../../api/config.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { NodeStatus } from "../cluster/compare.ts";
import { failureText } from "../../peers/failure.ts";
import type { FindExporterResult } from "../../peers/find-exporter.ts";
import { fetchAllNodeStatuses } from "../../peers/peers.ts";
import { nodeUnit } from "../../config/flags/environment-file.ts";
import { fetchConfigReport } from "../service-config.ts";
import { checkBonds } from "./bonds.ts";
import { type CheckResult, failed, passed } from "./check.ts";
import { checkCorosyncStart, checkNodeList, checkSharedMemory } from "./corosync.ts";
import { checkClusterDesign } from "./design.ts";
import { checkCertificates, checkExporter, checkQuorum, checkReceivers } from "./exporter.ts";
import type { HostAccess } from "./host.ts";
import { checkPeersOutsideRing } from "./other-network.ts";
import { checkPeers } from "./peers.ts";
import { checkProxmoxConf } from "./proxmox.ts";
import { checkQnetd, isOnlyQnetdHost } from "./qnetd.ts";
import { checkQnetdRoute } from "./qnetd-route.ts";
import { checkChangedAddresses, checkRingAddresses } from "./ring-addresses.ts";
import { checkServiceFiles, checkServiceStart } from "./service.ts";
import { checkWatchdogs } from "./watchdogs.ts";

/**
 * Runs the checks that apply to this host and exporter.
 * @param host undefined to skip the checks of the local host, because the exporter may run elsewhere
 */
export async function runAllChecks(
  { exporter, failures }: FindExporterResult,
  host: HostAccess | undefined,
  addonDirectory: string,
): Promise<readonly CheckResult[]> {
  if (host && !exporter?.status.up && (await isOnlyQnetdHost(host))) return checkQnetd(host);
  if (exporter === undefined) {
    const unanswered = failures.map((failure) => failed("exporter", `No exporter answers at ${failureText(failure)}`));
    if (host === undefined) return unanswered;
    return [
      ...unanswered,
      ...(await checkServiceStart(host, addonDirectory)),
      ...(await checkHost(host, undefined, [])),
    ];
  }
  const { status, target } = exporter;
  const nodes = await fetchAllNodeStatuses(exporter);
  const configReport = host && (await fetchConfigReport(host.env));
  return [
    passed("exporter", `The exporter answers at ${target.name}`),
    ...checkQuorum(status, nodes),
    ...checkExporter(status, configReport),
    ...(host ? await checkHost(host, status, nodes, configReport) : []),
    ...checkPeers(status, nodes),
    ...(host ? await checkPeersOutsideRing(host, exporter, nodes) : []),
    ...checkReceivers(status),
    ...checkCertificates(status),
    ...checkClusterDesign(status),
  ];
}

async function checkHost(
  host: HostAccess,
  status: StatusDocument | undefined,
  nodes: readonly NodeStatus[],
  configReport?: ConfigReport,
): Promise<readonly CheckResult[]> {
  const checks = await Promise.all([
    checkRingAddresses(host, status, nodes),
    checkSharedMemory(host),
    ...(status?.up
      ? [
          checkNodeList(host, status),
          checkChangedAddresses(host, status),
          checkWatchdogs(host, status),
          checkBonds(host, status),
          checkQnetdRoute(host, status),
        ]
      : [checkCorosyncStart(host, status?.downReason, nodes)]),
    checkProxmoxConf(host),
    checkServiceFiles(host, nodeUnit, configReport),
  ]);
  return checks.flat();
}
