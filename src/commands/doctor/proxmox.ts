// Checks that the corosync.conf of a Proxmox VE node is the one that it will have after its next boot.
import { COROSYNC_CONF, PROXMOX_CONF } from "../../corosync/installation.ts";
import { type CheckResult, failed, passed, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

/** A hanging pmxcfs (Proxmox VE's /etc/pve) needs its own warning, because corosync looks healthy meanwhile. */
const pmxcfsHangWarning = warning(
  "proxmox-files",
  '/etc/pve hangs: pmxcfs does not answer, and nodes with active HA can be reset. The cause can be on another node, so check "systemctl status pve-cluster" and "journalctl -eu pve-cluster" on all of them.',
);

/** For a node on which corosync cannot start with its file. */
export const readOnlyProxmoxConfFailure = failed(
  "proxmox-conf-refused",
  `${PROXMOX_CONF} cannot be corrected on this node now, because /etc/pve is read-only without quorum.`,
);

export async function checkProxmoxConf(host: HostAccess): Promise<readonly CheckResult[]> {
  if ((await host.clusterManager()) !== "proxmox") return [];
  const [original, copy] = await Promise.all([host.readProxmoxConf(), host.read(COROSYNC_CONF)]);
  if (original.state === "timeout") return [pmxcfsHangWarning];
  // A node that is in no cluster has neither file.
  if (copy.state !== "read") return [];
  if (original.state !== "read") {
    const text = `${COROSYNC_CONF} was not compared with ${PROXMOX_CONF}, which cannot be read. Run this as root, and check "systemctl status pve-cluster".`;
    return [warning("proxmox-conf", text)];
  }
  if (original.text === copy.text) return [passed("proxmox-conf", `corosync.conf is a copy of ${PROXMOX_CONF}`)];
  return [
    warning(
      "proxmox-conf-differs",
      `${COROSYNC_CONF} differs from ${PROXMOX_CONF}, which can overwrite it at the next boot or save.`,
    ),
  ];
}
