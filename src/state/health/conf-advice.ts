// Where an edit of corosync.conf lasts. Advice that asks for such an edit takes its words from here.

/** Proxmox VE writes this file over /etc/corosync/corosync.conf at each boot and after each save. */
export const PROXMOX_CONF = "/etc/pve/corosync.conf";

/** The sentence names its condition, because advice is also read on other hosts than the one that it is about. */
export const PROXMOX_EDIT_ADVICE = `On Proxmox VE, make the change in ${PROXMOX_CONF}, and increase its config_version.`;
