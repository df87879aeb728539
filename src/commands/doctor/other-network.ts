// Checks that the exporters can reach each other outside the ring network, because they need to most when it is down.
import type { NamedNode } from "../../api/node-names.ts";
import type { EntryPointExporter } from "../../peers/find-exporter.ts";
import { type NodeStatusResult, fetchPeerStatus } from "../../peers/peers.ts";
import { listNames } from "../../text.ts";
import { type CheckResult, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";
import { haveCommonAddress } from "./ring-addresses.ts";

export async function checkPeersOutsideRing(
  host: HostAccess,
  first: EntryPointExporter,
  nodes: readonly NodeStatusResult[],
): Promise<readonly CheckResult[]> {
  const ringAddresses = first.status.config?.boundAddresses ?? [];
  if (!(await isRingDedicated(host, ringAddresses))) return [];
  // Other checks report the nodes that cannot be queried at all.
  const peers = nodes.filter(({ status }) => status && status !== first.status);
  const isReached = await Promise.all(peers.map((peer) => isReachableOutsideRing(host, first, peer)));
  const ringOnly = peers.filter((_peer, index) => !isReached[index]);
  if (ringOnly.length === 0) return [];
  return [
    warning(
      "peers-ring-only",
      `This node reaches ${listNames(ringOnly)} only over the cluster network. While that is down, "why" lacks their events, and notifications arrive twice. List their addresses on another network under "peers" in ${first.access.file.path}, and allow the exporter's port there.`,
    ),
  ];
}

/**
 * Whether the host has another network besides the ring's. If the ring's interface has the default route, assume that
 * there is none, because the other interfaces may only be bridges for guests.
 */
async function isRingDedicated(host: HostAccess, ringAddresses: readonly string[]): Promise<boolean> {
  const ip = async (words: string) => {
    const result = await host.run("ip", words.split(" "));
    return result.state === "succeeded" ? result.output : "";
  };
  const listed = await ip("-oneline address show scope global");
  const interfaces = [...listed.matchAll(/^\d+: (\S+) +inet6? ([^\s/]+)/gm)];
  const rings = interfaces
    .filter(([, , address = ""]) => haveCommonAddress([address], ringAddresses))
    .map(([, name]) => name);
  const routes = `${await ip("-4 route show default")} ${await ip("-6 route show default")}`;
  const gateways = [...routes.matchAll(/\bdev (\S+)/g)].map(([, name]) => name);
  return (
    rings.length > 0 &&
    interfaces.some(([, name]) => !rings.includes(name)) &&
    !gateways.some((name) => rings.includes(name))
  );
}

/**
 * Whether a peer's exporter answers at an address outside the ring: the one under `peers` in the client file, or else the
 * one that its name resolves to.
 */
async function isReachableOutsideRing(host: HostAccess, first: EntryPointExporter, peer: NamedNode): Promise<boolean> {
  const { value } = await fetchPeerStatus(first, { ...peer, addresses: [] });
  if (value?.target.kind !== "port") return false;
  const used = await host.resolve(value.target.address.host);
  const ring = (await Promise.all(peer.addresses.map(host.resolve))).flat();
  return used.some((address) => !haveCommonAddress([address], ring));
}
