// Checks corosync's configuration file and shared memory on this host.
import type { StatusDocument } from "../../api/status.ts";
import { COROSYNC_CONF } from "../../corosync/installation.ts";
import type { DownCode } from "../../state/health/down-reason.ts";
import { listNames } from "../../text.ts";
import { type NodeStatus, type NodeView, availableNodeViews, groupByValue } from "../cluster/compare.ts";
import { type CheckResult, failed, passed, warning } from "./check.ts";
import { type CorosyncConf, parseCorosyncConf } from "./corosync-conf.ts";
import type { HostAccess, ProgramResult } from "./host.ts";
import { readOnlyProxmoxConfFailure } from "./proxmox.ts";

const COROSYNC_PID_FILE = "/run/corosync.pid";
const MIB = 1024 * 1024;
/** libqb creates three ring buffers of just over 1 MiB for each connection. */
const SHM_BYTES_PER_CONNECTION = 3.1 * MIB;

/** With these reasons, there is nothing to find in corosync's configuration or log. */
const reasonsOutsideCorosync: readonly DownCode[] = ["refused", "not-visible", "no-cluster"];

/** Looks for what may keep corosync from starting. */
export async function checkCorosyncStart(
  host: HostAccess,
  reason: DownCode | undefined,
  nodes: readonly NodeStatus[] = [],
): Promise<readonly CheckResult[]> {
  if (reason !== undefined && reasonsOutsideCorosync.includes(reason)) return [];
  const file = await host.read(COROSYNC_CONF);
  if (file.state === "missing") return [];
  const { logFile } = parseCorosyncConf(file.text);
  const showLog = logFile ? `tail ${logFile}` : "journalctl -eu corosync";
  return [
    ...(await testConfiguration(host)),
    ...(await checkConfIsCurrent(host, nodes)),
    passed("corosync-log", `To see corosync's log, run "${showLog}"`),
  ];
}

/** Compares corosync.conf with what the other nodes run, because this node may have been off during a change. */
export async function checkConfIsCurrent(
  host: HostAccess,
  nodes: readonly NodeStatus[],
): Promise<readonly CheckResult[]> {
  const conf = parseCorosyncConf((await host.read(COROSYNC_CONF)).text);
  const peers = availableNodeViews(nodes).filter(({ status }) => status.clusterName === conf.clusterName);
  const outdated = checkConfigVersion(conf, peers);
  return outdated.length > 0 ? outdated : checkListedNodes(conf, peers);
}

/** pcs writes no config_version, so corosync would start with the old list, and could block the nodes that work. */
function checkListedNodes(conf: CorosyncConf, peers: readonly NodeView[]): readonly CheckResult[] {
  const listed = listedNodeIds(conf).join(", ");
  const quorate = peers.filter(({ quorum }) => quorum.quorate);
  const running = groupByValue(quorate, ({ status }) => status.config?.nodes.map(({ nodeId }) => nodeId).join(", "));
  const other = running.find(({ value }) => value !== "" && value !== listed);
  if (listed === "" || other === undefined) return [];
  return [
    failed(
      "node-list",
      `The node lists differ: ${COROSYNC_CONF} has the IDs ${listed}, but corosync runs with ${other.value} on ${listNames(other.items)}. A start with another list than theirs can block the whole cluster.`,
    ),
  ];
}

function listedNodeIds({ nodes }: CorosyncConf): readonly number[] {
  return nodes.flatMap(({ nodeId }) => nodeId ?? []).sort((a, b) => a - b);
}

/** With a lower config_version, corosync exits at its first contact with the others, which looks like a clean stop. */
function checkConfigVersion(conf: CorosyncConf, peers: readonly NodeView[]): readonly CheckResult[] {
  const versionOf = ({ status }: NodeView) => status.config?.version ?? 0;
  const newest = Math.max(...peers.map(versionOf));
  // corosync does not compare a version of 0.
  if (conf.configVersion === 0 || conf.configVersion >= newest) return [];
  const names = listNames(peers.filter((peer) => versionOf(peer) === newest));
  return [
    failed(
      "config-version",
      `${COROSYNC_CONF} has config_version ${conf.configVersion}, but corosync runs with ${newest} on ${names}, so it exits here at each start. If the file there no longer lists this node, it was removed from the cluster.`,
    ),
  ];
}

async function testConfiguration(host: HostAccess): Promise<readonly CheckResult[]> {
  const result = await runCorosyncTest(host);
  switch (result.state) {
    case "succeeded":
      return [];
    case "not-run":
      return [warning("corosync-conf", `Cannot test corosync.conf: ${result.error}.`)];
    case "failed": {
      const refusal = failed("corosync-conf", `corosync refuses its configuration: ${firstErrorIn(result.error)}`);
      return (await host.clusterManager()) === "proxmox" ? [refusal, readOnlyProxmoxConfFailure] : [refusal];
    }
  }
}

/**
 * Checks that a running corosync could start again with its file. `corosync -t` exits before it takes the lock file or
 * opens the ring, in corosync 2 too, so the running one does not notice it.
 */
export async function checkCorosyncRestart(
  host: HostAccess,
  { clusterName }: StatusDocument,
): Promise<readonly CheckResult[]> {
  const file = await host.read(COROSYNC_CONF);
  const nameInFile = parseCorosyncConf(file.text).clusterName ?? clusterName;
  // In a container, a file with another cluster name may not belong to the monitored corosync.
  if (file.state !== "read" || nameInFile !== clusterName) return [];
  // The test adds a line to corosync's log, so it is left out for the file with which corosync has started.
  const changed = await host.run("find", ["-L", COROSYNC_CONF, "-cnewer", COROSYNC_PID_FILE]);
  if (changed.state === "succeeded" && changed.output === "") return [];
  const result = await runCorosyncTest(host);
  // Only root can open the key and the log file, so that error says nothing about the configuration.
  if (result.state !== "failed" || result.error.includes("Permission denied")) return [];
  return [
    failed(
      "corosync-conf-edited",
      `corosync runs, but could not start again, because it refuses ${COROSYNC_CONF}: ${firstErrorIn(result.error)}`,
    ),
  ];
}

/**
 * `corosync -t` can wait long for a name server. If it were killed then, its blackbox of 8 MB would stay in /dev/shm,
 * which the running corosync needs for its clients.
 */
function runCorosyncTest(host: HostAccess): Promise<ProgramResult> {
  return host.run("corosync", ["-t"], { mustFinish: true });
}

/** Extracts the first error from corosync's output, and skips the warnings before it. */
function firstErrorIn(output: string): string {
  return /error +\[MAIN *\] (.*)/.exec(output)?.[1] ?? output.replace(/\s+/g, " ");
}

/**
 * Checks that the running corosync uses the node list of corosync.conf. They can differ on a node that was removed from
 * the cluster, because the other nodes do not make it reload.
 */
export async function checkNodeList(
  host: HostAccess,
  { clusterName, config }: StatusDocument,
): Promise<readonly CheckResult[]> {
  const file = await host.read(COROSYNC_CONF);
  if (file.state === "unreadable" || file.state === "timeout")
    return [warning("node-list", `The node list was not checked, because ${COROSYNC_CONF} cannot be read.`)];
  const conf = parseCorosyncConf(file.text);
  // Skip a file with another cluster name: in a container, it may not belong to the monitored corosync.
  if (config === null || conf.clusterName !== clusterName) return [];
  const listed = listedNodeIds(conf);
  const running = config.nodes.map(({ nodeId }) => nodeId);
  if (listed.length === 0 || listed.join() === running.join()) return [];
  return [
    failed(
      "node-list",
      `corosync is not running with the node IDs in ${COROSYNC_CONF}: it has ${running.join(", ")}, and the file has ${listed.join(", ")}.`,
    ),
  ];
}

/**
 * Checks the free space in /dev/shm. Connected clients keep working when it is full, so the exporter would notice only
 * when it reconnects.
 */
export async function checkSharedMemory(host: HostAccess): Promise<readonly CheckResult[]> {
  const freeBytes = await host.freeBytes("/dev/shm");
  if (freeBytes === undefined || freeBytes >= SHM_BYTES_PER_CONNECTION) return [];
  return [
    failed(
      "shared-memory",
      `/dev/shm is full (${(freeBytes / MIB).toFixed(1)} MiB free), so corosync cannot accept new clients. Run "du -sh /dev/shm/*" to see what fills it.`,
    ),
  ];
}
