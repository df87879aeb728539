// Checks the way from this host to qnetd. The quorum device is to break a tie, so it must not fail together with the only
// ring, or with a node.
import * as v from "valibot";
import { ownNodeId } from "../../api/node-names.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { QnetdHost } from "../cluster/ok-to-stop.ts";
import { reportingNodeName } from "../status-node.ts";
import { type CheckResult, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";
import { listEntries, type Listing } from "./iproute.ts";

/** The entries that `ip -json route get`, `ip -json neigh`, `bridge -json fdb` and `ip -json link` print. */
const routeSchema = v.object({
  dst: v.optional(v.string()),
  dev: v.string(),
  type: v.optional(v.string()),
  gateway: v.optional(v.string()),
});
const neighbourSchema = v.object({ lladdr: v.optional(v.string()) });
const forwardingSchema = v.object({ mac: v.string(), ifname: v.optional(v.string(), "") });
const linkSchema = v.object({
  /** The device under a VLAN, or the other end of a veth pair. */
  link: v.nullish(v.string()),
  link_netnsid: v.optional(v.number()),
  linkinfo: v.optional(v.object({ info_kind: v.optional(v.string()) })),
});

type Route = v.InferOutput<typeof routeSchema>;
type Link = v.InferOutput<typeof linkSchema>;

/** Where qnetd is, as seen from this host. */
type QnetdPlace =
  | { readonly kind: "elsewhere" }
  | { readonly kind: "here"; readonly where: string }
  | { readonly kind: "unknown"; readonly reason: string };

/**
 * The names that Proxmox VE, libvirt, Xen, LXC, Incus, OpenStack and Docker give to the ports of their guests. The kind
 * of an interface does not tell, because VPNs and virtual switches also use tap and veth.
 */
const GUEST_PORT =
  /^(tap(\d+i\d+|[\da-f]{8}(-[\da-f]{2})?)|fwpr\d+p\d+|vnet\d+|vif\d+\.\d+|veth(\d+i\d+|[\dA-Za-z]{6,}))$/;

export async function checkQnetdRoute(host: HostAccess, status: StatusDocument): Promise<readonly CheckResult[]> {
  const onThisNode = await findQnetdOnThisNode(host, status);
  if (onThisNode === undefined) return checkQnetdOnRing(host, status);
  const { isConfirmed, text } = onThisNode;
  if (isConfirmed) return [warning("qnetd-on-node", `${text} Run it on a host outside the cluster.`)];
  return [warning("qnetd-on-node", text), ...(await checkQnetdOnRing(host, status))];
}

/**
 * Finds out whether qnetd runs on this host or in one of its guests, or is reached through such a guest. Resolves with
 * undefined if it does not.
 */
export async function findQnetdOnThisNode(host: HostAccess, status: StatusDocument): Promise<QnetdHost | undefined> {
  const qnetd = qnetdHostOf(status);
  const nodeId = ownNodeId(status);
  if (qnetd === undefined || nodeId === undefined) return undefined;
  const name = reportingNodeName(status);
  const place = await locateQnetd(host, qnetd);
  switch (place.kind) {
    case "elsewhere":
      return undefined;
    case "here": {
      const text = `corosync-qnetd on ${qnetd} ${place.where}, so the quorum device goes down with ${name}.`;
      return { nodeId, isConfirmed: true, text };
    }
    case "unknown": {
      const text = `It was not checked whether corosync-qnetd on ${qnetd} runs on ${name} or in one of its guests, because ${place.reason}.`;
      return { nodeId, isConfirmed: false, text };
    }
  }
}

async function checkQnetdOnRing(host: HostAccess, status: StatusDocument): Promise<readonly CheckResult[]> {
  const qnetd = qnetdHostOf(status);
  const peer = status.config?.nodes.find(({ nodeId }) => nodeId !== ownNodeId(status));
  const [ringAddress, secondLink] = peer?.addresses ?? [];
  if (qnetd === undefined || ringAddress === undefined || secondLink !== undefined) return [];
  const routes = await Promise.all([routesTo(host, qnetd), routesTo(host, ringAddress)]);
  const [toQnetd, toPeer] = routes.map(({ entries }) => entries?.[0]);
  if (toQnetd === undefined || toQnetd.dev !== toPeer?.dev) return [];
  return [
    warning(
      "qnetd-on-ring",
      `corosync-qnetd on ${qnetd} is reached over ${toQnetd.dev}, like the only ring. If that network fails, the nodes lose each other and the quorum device at once. Reach it over another network, or add a second link.`,
    ),
  ];
}

function qnetdHostOf({ config }: StatusDocument): string | undefined {
  return config?.quorum["quorum.device.net.host"]?.toString();
}

/** Looks up the route to a host, without sending to that host. */
async function routesTo(host: HostAccess, name: string): Promise<Listing<Route>> {
  const [address] = await host.resolve(name);
  if (address === undefined) return { error: `${name} does not resolve` };
  return listEntries(host, "ip", ["route", "get", address], routeSchema);
}

async function locateQnetd(host: HostAccess, qnetd: string): Promise<QnetdPlace> {
  const { entries: [route] = [], error = "there is no route to it" } = await routesTo(host, qnetd);
  if (route === undefined) return { kind: "unknown", reason: error };
  if (route.type === "local") return { kind: "here", where: "runs on this host" };
  if (GUEST_PORT.test(route.dev)) return inGuest(route, route.dev);
  const ports = await bridgePortsTo(host, route);
  if (ports.error !== undefined) return { kind: "unknown", reason: ports.error };
  if (ports.entries.length === 0) return placeWithoutPort(host, route.dev);
  for (const port of ports.entries) {
    const place = await placeBehindPort(host, route, port);
    if (place.kind !== "elsewhere") return place;
  }
  return { kind: "elsewhere" };
}

/** The ports behind which the next hop is. The kernel learns them from the heartbeats of corosync-qdevice. */
async function bridgePortsTo(host: HostAccess, { dst, dev, gateway }: Route): Promise<Listing<string>> {
  const nextHop = gateway ?? dst;
  if (nextHop === undefined) return { entries: [] };
  const neighbours = await listEntries(host, "ip", ["neigh", "show", nextHop, "dev", dev], neighbourSchema);
  if (neighbours.error !== undefined) return neighbours;
  const address = neighbours.entries[0]?.lladdr;
  if (address === undefined) return { entries: [] };
  // Leave out the permanent entries, of which a VLAN-aware bridge has one for each VLAN and port.
  const table = await listEntries(host, "bridge", ["fdb", "show", "dynamic"], forwardingSchema);
  if (table.error !== undefined) return table;
  return { entries: table.entries.filter(({ mac }) => mac === address).map(({ ifname }) => ifname) };
}

/**
 * A missing port is an answer only if the route has no bridge. The kernel can forget a bridge's neighbours between two
 * heartbeats, for example when a new port changes the bridge's address.
 */
async function placeWithoutPort(host: HostAccess, device: string): Promise<QnetdPlace> {
  const { entries, error } = await describeLink(host, device);
  if (error !== undefined) return { kind: "unknown", reason: error };
  const { link: parent, linkinfo } = entries[0] ?? {};
  if (linkinfo?.info_kind === "vlan" && parent) return placeWithoutPort(host, parent);
  if (linkinfo?.info_kind !== "bridge") return { kind: "elsewhere" };
  return { kind: "unknown", reason: `the bridge ${device} does not know the port to it at the moment` };
}

async function placeBehindPort(host: HostAccess, route: Route, port: string): Promise<QnetdPlace> {
  if (GUEST_PORT.test(port)) return inGuest(route, port);
  if (port.startsWith("tap")) return { kind: "unknown", reason: `its port ${port} can belong to a guest or to a VPN` };
  if (!port.startsWith("veth")) return { kind: "elsewhere" };
  // The other end is in a container if it is in another network namespace. Otherwise the pair joins two bridges.
  const { entries, error } = await describeLink(host, port);
  if (error !== undefined) return { kind: "unknown", reason: error };
  return entries[0]?.link_netnsid === undefined ? { kind: "elsewhere" } : inGuest(route, port);
}

function describeLink(host: HostAccess, device: string): Promise<Listing<Link>> {
  return listEntries(host, "ip", ["-details", "link", "show", "dev", device], linkSchema);
}

function inGuest({ gateway }: Route, port: string): QnetdPlace {
  return { kind: "here", where: `${gateway ? "is reached through" : "runs in"} a guest of this host (port ${port})` };
}
