// Checks the way from this host to qnetd. The quorum device is to break a tie, so it must not fail together with the only
// ring, or with a node.
import * as v from "valibot";
import { ownNodeId } from "../../api/node-names.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { QnetdHost } from "../cluster/ok-to-stop.ts";
import { reportingNodeName } from "../status-node.ts";
import { type CheckResult, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

/** The entries that `ip -json route get`, `ip -json neigh` and `bridge -json fdb` print. */
const routeSchema = v.object({
  dst: v.optional(v.string()),
  dev: v.string(),
  type: v.optional(v.string()),
  gateway: v.optional(v.string()),
});
const neighbourSchema = v.object({ lladdr: v.optional(v.string()) });
const forwardingSchema = v.object({ mac: v.string(), ifname: v.optional(v.string(), "") });

type Route = v.InferOutput<typeof routeSchema>;

/**
 * The names that Proxmox VE, libvirt, Xen, LXC and Docker give to the ports of their guests. The kind of an interface
 * does not tell, because VPNs and virtual switches also use tap and veth.
 */
const GUEST_PORT = /^(tap\d+i\d+|fwpr\d+p\d+|vnet\d+|vif\d+\.\d+|veth(\d+i\d+|[\dA-Za-z]{6,}))$/;

export async function checkQnetdRoute(host: HostAccess, status: StatusDocument): Promise<readonly CheckResult[]> {
  const onThisNode = await findQnetdOnThisNode(host, status);
  if (onThisNode === undefined) return checkQnetdOnRing(host, status);
  return [warning("qnetd-on-node", `${onThisNode.text} Run it on a host outside the cluster.`)];
}

/** Finds out whether qnetd runs on this host or in one of its guests, or is reached through such a guest. */
export async function findQnetdOnThisNode(host: HostAccess, status: StatusDocument): Promise<QnetdHost | undefined> {
  const qnetd = qnetdHostOf(status);
  const nodeId = ownNodeId(status);
  const route = qnetd === undefined ? undefined : await routeTo(host, qnetd);
  if (route === undefined || nodeId === undefined) return undefined;
  const name = reportingNodeName(status);
  const dependency = (where: string) => ({
    nodeId,
    text: `corosync-qnetd on ${qnetd} ${where}, so the quorum device goes down with ${name}.`,
  });
  if (route.type === "local") return dependency("runs on this host");
  const port = await guestPortOf(host, route);
  if (port === undefined) return undefined;
  return dependency(`${route.gateway ? "is reached through" : "runs in"} a guest of this host (port ${port})`);
}

async function checkQnetdOnRing(host: HostAccess, status: StatusDocument): Promise<readonly CheckResult[]> {
  const qnetd = qnetdHostOf(status);
  const peer = status.config?.nodes.find(({ nodeId }) => nodeId !== ownNodeId(status));
  const [ringAddress, secondLink] = peer?.addresses ?? [];
  if (qnetd === undefined || ringAddress === undefined || secondLink !== undefined) return [];
  const [toQnetd, toPeer] = await Promise.all([routeTo(host, qnetd), routeTo(host, ringAddress)]);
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
async function routeTo(host: HostAccess, name: string): Promise<Route | undefined> {
  const [address] = await host.resolve(name);
  if (address === undefined) return undefined;
  const [route] = await listEntries(host, "ip", ["route", "get", address], routeSchema);
  return route;
}

/** The port of a guest behind which the next hop is. The kernel knows it, because corosync-qdevice sends heartbeats. */
async function guestPortOf(host: HostAccess, { dst, dev, gateway }: Route): Promise<string | undefined> {
  if (GUEST_PORT.test(dev)) return dev;
  const nextHop = gateway ?? dst;
  if (nextHop === undefined) return undefined;
  const [neighbour] = await listEntries(host, "ip", ["neigh", "show", nextHop, "dev", dev], neighbourSchema);
  if (neighbour?.lladdr === undefined) return undefined;
  const entries = await listEntries(host, "bridge", ["fdb", "show"], forwardingSchema);
  return entries.find(({ mac, ifname }) => mac === neighbour.lladdr && GUEST_PORT.test(ifname))?.ifname;
}

/** Empty if the program fails, or is too old to print JSON. */
async function listEntries<Entry>(
  host: HostAccess,
  program: string,
  args: readonly string[],
  schema: v.GenericSchema<unknown, Entry>,
): Promise<readonly Entry[]> {
  const result = await host.run(program, ["-json", ...args]);
  if (result.state !== "succeeded") return [];
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.array(schema)), result.output);
  return parsed.success ? parsed.output : [];
}
