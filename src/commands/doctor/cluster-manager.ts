// Which cluster manager this host has, so that `why` and `doctor` name only commands and files that exist here.
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterManager } from "../../why/text/wording.ts";

/** Looks for Proxmox VE and Pacemaker, and never rejects. */
export async function installedClusterManager(root = "/"): Promise<ClusterManager> {
  // List /etc instead of opening /etc/pve, because any access to that blocks while pmxcfs hangs.
  if (await hasFolderEntry(join(root, "etc"), "pve")) return "proxmox";
  if (await hasFolderEntry(join(root, "usr/sbin"), "stonith_admin")) return "pacemaker";
  return "unknown";
}

async function hasFolderEntry(folder: string, name: string): Promise<boolean> {
  const names = await readdir(folder).catch((): string[] => []);
  return names.includes(name);
}
