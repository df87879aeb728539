// Warns if qnetd is reached over the same interface as the only ring. One network failure would then split the nodes and
// also cut off the quorum device that should break the tie.
import * as v from "valibot";
import { ownNodeId } from "../../api/node-names.ts";
import type { StatusDocument } from "../../api/status.ts";
import { type CheckResult, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

/** The output of `ip -json route get`. */
const routesSchema = v.pipe(v.string(), v.parseJson(), v.array(v.object({ dev: v.string() })));

export async function checkQnetdRoute(host: HostAccess, status: StatusDocument): Promise<readonly CheckResult[]> {
  const qnetd = status.config?.quorum["quorum.device.net.host"];
  const peer = status.config?.nodes.find(({ nodeId }) => nodeId !== ownNodeId(status));
  const [ringAddress, secondLink] = peer?.addresses ?? [];
  if (qnetd === undefined || ringAddress === undefined || secondLink !== undefined) return [];
  const [toQnetd, toPeer] = await Promise.all([
    outgoingInterfaceTo(host, String(qnetd)),
    outgoingInterfaceTo(host, ringAddress),
  ]);
  if (toQnetd === undefined || toQnetd !== toPeer) return [];
  return [
    warning(
      "qnetd-on-ring",
      `corosync-qnetd on ${qnetd} is reached over ${toQnetd}, like the only ring. If that network fails, the nodes lose each other and the quorum device at once. Reach it over another network, or add a second link.`,
    ),
  ];
}

/**
 * Looks up the interface that routes to a host, without sending to that host. Returns undefined if there is no route, or
 * `ip` cannot print JSON.
 */
async function outgoingInterfaceTo(host: HostAccess, name: string): Promise<string | undefined> {
  const [address] = await host.resolve(name);
  if (address === undefined) return undefined;
  const result = await host.run("ip", ["-json", "route", "get", address]);
  if (result.state !== "succeeded") return undefined;
  const parsed = v.safeParse(routesSchema, result.output);
  return parsed.success ? parsed.output[0]?.dev : undefined;
}
