// All checks of `doctor`.
import type { ConfigReport } from "../../api/config.ts";
import { journalCodes, type ManualLink, NO_EXPORTER_RUNBOOK, runbookFor } from "../../api/runbooks.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { NodeStatus } from "../cluster/compare.ts";
import { clusterRunbook } from "../cluster/runbook.ts";
import { failureText } from "../../peers/failure.ts";
import type { FindExporterResult } from "../../peers/find-exporter.ts";
import { fetchAllNodeStatuses } from "../../peers/peers.ts";
import { nodeUnit } from "../../config/flags/environment-file.ts";
import { fetchConfigReport } from "../service-config.ts";
import { fetchSilenceWarnings } from "../silences.ts";
import { checkBonds } from "./bonds.ts";
import { type CheckResult, failed, failedCodes, passed, warning } from "./check.ts";
import { checkContainer } from "./container.ts";
import { checkCorosyncRestart, checkCorosyncStart, checkNodeList, checkSharedMemory } from "./corosync.ts";
import { checkClusterDesign } from "./design.ts";
import { checkCertificates, checkExporter, checkQuorum, checkReceivers } from "./exporter.ts";
import type { HostAccess } from "./host.ts";
import { checkPeersOutsideRing } from "./other-network.ts";
import { checkPeers } from "./peers.ts";
import { checkProxmoxConf } from "./proxmox.ts";
import { checkQnetd, isOnlyQnetdHost } from "./qnetd.ts";
import { checkQnetdRoute } from "./qnetd-route.ts";
import { checkChangedAddresses, checkRingAddresses } from "./ring-addresses.ts";
import { checkScrapes } from "./scrapes.ts";
import { checkServiceFiles, checkServiceStart } from "./service.ts";
import { checkWatchdogs } from "./watchdogs.ts";

interface Examination {
  readonly checks: readonly CheckResult[];
  readonly runbook: ManualLink | undefined;
}

/**
 * Warnings about a setup that can get nodes reset or undo an edit, the worst first. Those about a choice that may be
 * intended, such as a single link, are not here: a healthy cluster gets no runbook.
 */
const linksByWarning: Readonly<Record<string, ManualLink>> = {
  "proxmox-watchdog": "cluster-setup.md#timeouts-on-proxmox-ve",
  "sbd-watchdog": "cluster-setup.md#sbd-and-the-quorum-device",
  "ping-timeout": "cluster-setup.md#an-outdated-ping-timeout",
  "proxmox-conf-differs": "CorosyncConfigMismatch.md#change-corosyncconf",
  "duplicate-name": "cluster-setup.md#two-nodes-with-the-same-name",
};

/**
 * Runs the checks that apply to this host and exporter.
 * @param host undefined to skip the checks of the local host, because the exporter may run elsewhere
 */
export async function runAllChecks(
  { exporter, failures }: FindExporterResult,
  host: HostAccess | undefined,
  addonDirectory: string,
): Promise<Examination> {
  if (host && !exporter?.status.up && (await isOnlyQnetdHost(host))) {
    const checks = await checkQnetd(host);
    return { checks, runbook: failedCodes(checks).length > 0 ? "CorosyncQnetdDown.md" : undefined };
  }
  if (exporter === undefined) {
    const checks = [
      ...failures.map((failure) => failed("exporter", `No exporter answers at ${failureText(failure)}`)),
      ...(host ? await checkServiceStart(host, addonDirectory) : []),
      ...(host ? await checkHost(host, undefined, []) : []),
    ];
    return { checks, runbook: runbookFor([], failedCodes(checks)) ?? NO_EXPORTER_RUNBOOK };
  }
  const { status, target } = exporter;
  const nodes = await fetchAllNodeStatuses(exporter);
  const configReport = host && (await fetchConfigReport(host.env));
  const silences = host ? await fetchSilenceWarnings(host.env, undefined, configReport) : [];
  const checks = [
    passed("exporter", `The exporter answers at ${target.name}`),
    ...checkQuorum(status, nodes),
    ...checkExporter(status, configReport),
    ...(host ? await checkHost(host, status, nodes, configReport) : []),
    ...checkPeers(status, nodes),
    ...(host ? await checkPeersOutsideRing(host, exporter, nodes) : []),
    ...checkReceivers(status),
    ...silences.map((text) => warning("silence", text)),
    ...checkScrapes(status),
    ...checkCertificates(status),
    ...checkClusterDesign(status, await host?.clusterManager()),
  ];
  const codes = [...failedCodes(checks), ...journalCodes([status])];
  return { checks, runbook: clusterRunbook(nodes, status, codes) ?? runbookForWarnings(checks) };
}

function runbookForWarnings(checks: readonly CheckResult[]): ManualLink | undefined {
  const warned = checks.filter(({ outcome }) => outcome === "warning").map(({ code }) => code);
  return Object.entries(linksByWarning).find(([code]) => warned.includes(code))?.[1];
}

async function checkHost(
  host: HostAccess,
  status: StatusDocument | undefined,
  nodes: readonly NodeStatus[],
  configReport?: ConfigReport,
): Promise<readonly CheckResult[]> {
  const checks = await Promise.all([
    checkContainer(host, configReport),
    checkRingAddresses(host, status, nodes),
    checkSharedMemory(host),
    ...(status?.up
      ? [
          checkCorosyncRestart(host, status),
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
