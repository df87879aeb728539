// The Unix socket on which commands reach the service of this host. Only root and the service can open it.
import { join } from "node:path";
import type { Environment } from "./flags/command-line.ts";

/** The socket lies in the folder that systemd creates for `RuntimeDirectory=`. */
export function controlSocketPath({ RUNTIME_DIRECTORY }: Environment): string {
  return join(RUNTIME_DIRECTORY ?? "/run/votequorum-exporter", "control.sock");
}
