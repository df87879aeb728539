// Detects from corosync.conf that this host is in no cluster. Only a command on the host can see that file: to the
// service, such a host looks as if corosync were stopped.
import type { Environment } from "../../config/flags/command-line.ts";
import type { EntryPointExporter } from "../../peers/find-exporter.ts";
import { COROSYNC_CONF } from "./corosync-conf.ts";
import { type FileContent, createHostAccess } from "./host.ts";

/** Returns an explanation if the exporter runs on this host and this host is in no cluster, and otherwise undefined. */
export async function detectStandaloneHost(
  { isLocal, status }: EntryPointExporter,
  env: Environment,
): Promise<string | undefined> {
  if (!isLocal || status.up) return undefined;
  return standaloneReason(await createHostAccess(env).read(COROSYNC_CONF));
}

export function standaloneReason({ state, text }: FileContent): string | undefined {
  // Administrators of Proxmox VE remove the file to separate a node from its cluster.
  if (state === "missing") return `${COROSYNC_CONF} does not exist: this node is not part of a cluster`;
  if (state === "read" && !text.includes("{"))
    return `${COROSYNC_CONF} is empty: this node was removed from its cluster`;
  return undefined;
}
