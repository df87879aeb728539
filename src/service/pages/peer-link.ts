// Guesses where a browser finds the status page of another node, from how it has reached this one.
import { isIP, isIPv6 } from "node:net";
import { type NamedNode, withoutDomain } from "../../api/node-names.ts";
import type { StatusListener } from "../../api/status.ts";

interface LocalPageAddress {
  readonly node: NamedNode | undefined;
  readonly listeners: readonly StatusListener[];
  /** The host in the browser's address bar, without port and brackets. */
  readonly host: string;
}

const LOOPBACK = /^(?:127\.[\d.]+|::1)$/;
/** Matches a host name. A bare number is excluded, because it is the node ID that stands in for a missing name. */
const HOST_NAME = /^(?!\d+$)[\w.-]+$/;

/**
 * Returns the URL of a peer's status page. It is undefined if this exporter does not listen on the network, or the peer
 * has neither a usable name nor an address.
 */
export function peerStatusPageUrl(own: LocalPageAddress, peer: NamedNode): string | undefined {
  const listener = own.listeners.find(({ host }) => !LOOPBACK.test(host ?? ""));
  const host = [guessPeerHost(own, peer) ?? peer.name, ...peer.addresses].find(
    (each) => HOST_NAME.test(each) || isIPv6(each),
  );
  if (listener === undefined || host === undefined) return undefined;
  return `${listener.scheme}://${isIPv6(host) ? `[${host}]` : host}:${listener.port}/`;
}

/**
 * Addresses the peer as the browser addressed this node: by its address on the same ring, or by name in the same domain.
 */
function guessPeerHost({ node, host }: LocalPageAddress, peer: NamedNode): string | undefined {
  if (node === undefined) return undefined;
  const ring = node.addresses.indexOf(host);
  if (ring !== -1) return peer.addresses[ring];
  const shortName = withoutDomain(node.name).toLowerCase();
  const isPeerNamed = HOST_NAME.test(peer.name) && isIP(peer.name) === 0;
  if (!isPeerNamed || withoutDomain(host) !== shortName) return undefined;
  return withoutDomain(peer.name) + host.slice(shortName.length);
}
