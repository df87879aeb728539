// Checks that the ring addresses, as resolved on this host, belong to the right nodes.
import { isIP, isIPv6, SocketAddress } from "node:net";
import { hasFinding } from "../../api/health.ts";
import { ownNodeId, withoutDomain } from "../../api/node-names.ts";
import type { StatusDocument } from "../../api/status.ts";
import { COROSYNC_CONF } from "../../corosync/installation.ts";
import { isLoopbackAddress } from "../../state/quorum/stock-cluster.ts";
import { type NodeStatus, type NodeView, availableNodeViews } from "../cluster/compare.ts";
import { memberIdsOfAnswer } from "../../api/verdict.ts";
import { type CheckResult, failed, warning } from "./check.ts";
import { parseCorosyncConf } from "./corosync-conf.ts";
import type { HostAccess } from "./host.ts";

export async function checkRingAddresses(
  host: HostAccess,
  status: StatusDocument | undefined,
  nodes: readonly NodeStatus[],
): Promise<readonly CheckResult[]> {
  if (!status?.quorum || status.config === null) return checkAddressesInConfFile(host);
  const listed = status.config.nodes;
  if (listed.length < 2) return [];
  const addressesOf = (id: number | undefined) => listed.find(({ nodeId }) => nodeId === id)?.addresses ?? [];
  const ownId = ownNodeId(status);
  const peers = availableNodeViews(nodes).filter(({ nodeId }) => nodeId !== ownId);
  const found = await Promise.all([
    ...addressesOf(ownId).map((address) => checkOwnAddress(host, address)),
    ...peers.flatMap((peer) => addressesOf(peer.nodeId).map((address) => checkPeerAddress(host, peer, address))),
  ]);
  const isLoopbackReported = hasFinding(status, "bound-to-loopback");
  const checks = found.flat().filter(({ code }) => !(isLoopbackReported && code === "ring-address-loopback"));
  // Report only warnings if the node has joined the cluster. It then works over another link, or with the address that
  // the name had when corosync started.
  const hasJoined = memberIdsOfAnswer(status).length > 1;
  return hasJoined ? checks.map(({ code, text }) => warning(code, text)) : checks;
}

/** Finds ring addresses that were edited in corosync.conf. "corosync -t" accepts such a file, but a reload does not. */
export async function checkChangedAddresses(
  host: HostAccess,
  { clusterName, config }: StatusDocument,
): Promise<readonly CheckResult[]> {
  const conf = parseCorosyncConf((await host.read(COROSYNC_CONF)).text);
  if (!config?.totem || conf.clusterName !== clusterName) return [];
  const { links } = config.totem;
  const comparisons = config.nodes.flatMap(({ nodeId, name, addresses }) =>
    links.map(async (link, index) => {
      const running = addresses[index];
      const listed = conf.nodes.find((node) => node.nodeId === nodeId)?.addressOfLink(link);
      if (running === undefined || listed === undefined || running === listed) return [];
      // corosync accepts a host name in place of its address, and the reverse.
      const isSame = haveCommonAddress(await host.resolve(running), await host.resolve(listed));
      return isSame ? [] : [`${listed} instead of ${running} for link ${link} of ${name}`];
    }),
  );
  const changes = (await Promise.all(comparisons)).flat();
  if (changes.length === 0) return [];
  return [
    failed(
      "ring-address-changed",
      `corosync.conf has other addresses than the running corosync: ${changes.join("; ")}. A reload cannot change an address.`,
    ),
  ];
}

/** Finds this node in corosync.conf as corosync does: by its host name, or else by its addresses. */
async function checkAddressesInConfFile(host: HostAccess): Promise<readonly CheckResult[]> {
  const { nodes } = parseCorosyncConf((await host.read(COROSYNC_CONF)).text);
  if (nodes.length < 2) return [];
  const named = (matches: (name: string) => boolean) =>
    nodes.filter(({ name, addresses }) => matches(name ?? addresses[0] ?? ""));
  const [own] = [
    ...named((name) => name === host.name),
    ...named((name) => withoutDomain(name) === withoutDomain(host.name)),
  ];
  if (own !== undefined) {
    const checks = await Promise.all(own.addresses.map((address) => checkOwnAddress(host, address)));
    return checks.flat();
  }
  const listed = nodes.flatMap(({ addresses }) => addresses);
  const checks = await Promise.all(listed.map((address) => checkOwnAddress(host, address)));
  if (checks.some((problems) => problems.length === 0)) return [];
  return [
    failed(
      "ring-address-not-local",
      `No node in ${COROSYNC_CONF} has the name of this host (${host.name}) or one of its addresses. Compare the ring addresses with "ip address".`,
    ),
    ...checks.flat().filter(({ code }) => code === "ring-address-loopback"),
  ];
}

async function checkOwnAddress(host: HostAccess, address: string): Promise<readonly CheckResult[]> {
  const resolved = await host.resolve(address);
  if (resolved.length === 0) return [unresolvedAddressFailure(address)];
  const shown = isIP(address) ? address : `${address} (${resolved.join(", ")})`;
  if (resolved.map(canonicalAddress).some(isLoopbackAddress)) {
    const file = isIP(address) ? "corosync.conf" : "/etc/hosts";
    return [
      failed(
        "ring-address-loopback",
        `The ring address ${shown} is a loopback address, which other nodes cannot reach. It comes from ${file}.`,
      ),
    ];
  }
  const local = host.addresses();
  if (local === undefined || haveCommonAddress(resolved, local)) return [];
  return [
    failed(
      "ring-address-not-local",
      `Either the ring's interface is down, or the ring address ${shown} is not on this host. Check the cable, "ip address" and corosync.conf.`,
    ),
  ];
}

/**
 * Checks that a peer's ring name resolves here to an address that the peer has bound. Hosts can resolve it differently.
 */
async function checkPeerAddress(host: HostAccess, peer: NodeView, address: string): Promise<readonly CheckResult[]> {
  if (isIP(address)) return [];
  const resolved = await host.resolve(address);
  if (resolved.length === 0) return [unresolvedAddressFailure(address)];
  const bound = peer.status.config?.boundAddresses ?? [];
  // Skip the check if the peer has fewer bound addresses than links. corosync records them when the node joins, so a link
  // that was added later has none.
  const linkCount = peer.status.config?.totem?.links.length ?? 1;
  if (bound.length < linkCount || haveCommonAddress(resolved, bound)) return [];
  return [
    failed(
      "ring-address-differs",
      `The ring address ${address} resolves to ${resolved.join(", ")} on this host, but ${peer.name} uses ${bound.join(", ")}. Compare /etc/hosts and DNS on both nodes.`,
    ),
  ];
}

function unresolvedAddressFailure(name: string): CheckResult {
  return failed(
    "ring-address-unresolved",
    `The ring address ${name} does not resolve on this host. Add it to /etc/hosts.`,
  );
}

/** Whether two lists of hosts have an IP address in common. */
export function haveCommonAddress(some: readonly string[], others: readonly string[]): boolean {
  return some.some((a) => others.some((b) => canonicalAddress(a) === canonicalAddress(b)));
}

/** Normalizes an address for comparison, because an IPv6 address can be written in many ways. */
function canonicalAddress(text: string): string {
  const address = text.replace(/%.*/, "");
  return isIPv6(address) ? new SocketAddress({ address, family: "ipv6" }).address : address;
}
