// Checks that the corosync.conf of a Proxmox VE node is the one that it will have after its next boot.
import { COROSYNC_CONF } from "../../corosync/installation.ts";
import { PROXMOX_CONF, PROXMOX_EDIT_ADVICE } from "../../state/health/conf-advice.ts";
import { type CheckResult, passed, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

/** A hanging pmxcfs (Proxmox VE's /etc/pve) needs its own warning, because corosync looks healthy meanwhile. */
const pmxcfsHangWarning = warning(
  "proxmox-files",
  '/etc/pve hangs: pmxcfs does not answer, and nodes with active HA can be reset. The cause can be on another node, so check "systemctl status pve-cluster" and "journalctl -eu pve-cluster" on all of them.',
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
  if (original.text === copy.text) {
    const text = `corosync.conf is a copy of ${PROXMOX_CONF}: make any change there, and increase its config_version`;
    return [passed("proxmox-conf", text)];
  }
  return [
    warning(
      "proxmox-conf",
      `${COROSYNC_CONF} differs from ${PROXMOX_CONF}, which can overwrite it at the next boot or save. ${PROXMOX_EDIT_ADVICE} If /etc/pve is read-only, see docs/runbooks/CorosyncConfigMismatch.md.`,
    ),
  ];
}
