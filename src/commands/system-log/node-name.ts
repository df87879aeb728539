import { isIP } from "node:net";
import type { LogNode } from "./types.ts";

/**
 * Whether a name in the log refers to this node. If corosync.conf gives a node no name, Pacemaker uses its ring address
 * or its host name, with or without the domain.
 */
export function matchesNodeName(node: LogNode, logged = ""): boolean {
  const wanted = logged.toLowerCase();
  return [node.name, node.hostname, ...node.addresses]
    .filter((name) => name !== undefined)
    .map((name) => name.toLowerCase())
    .some((name) => name === wanted || withoutDomain(name) === wanted || name === withoutDomain(wanted));
}

function withoutDomain(name: string): string {
  return isIP(name) === 0 ? name.replace(/\..*/, "") : name;
}
