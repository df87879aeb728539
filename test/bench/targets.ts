// The programs that this exporter is compared with.
import type { ClusterNode } from "../../lab/cluster.ts";
import { type ExporterOptions, request } from "../../lab/exporter.ts";
import { createService, type Service } from "../../lab/service.ts";
import { SECURED_FLAG } from "../helpers/secure.ts";

export interface Target {
  readonly service: Service;
  readonly url: string;
}

/** With TLS in `access`, it uses the web config that `secure()` has written. */
export function startHaClusterExporter(node: ClusterNode, access: ExporterOptions = {}): Promise<Target> {
  return startTarget(
    node,
    9664,
    [
      "ha_cluster_exporter",
      "--web.listen-address=:9664",
      ...(access.tls ? [SECURED_FLAG] : []),
      // Only its corosync collector, also where Pacemaker is installed.
      "--crm-mon-path=/nonexistent",
    ],
    access,
  );
}

/** Resolves when it shows quorum. */
export async function startTarget(
  node: ClusterNode,
  port: number,
  command: readonly string[],
  access: ExporterOptions = {},
): Promise<Target> {
  const url = `${access.tls ? "https" : "http"}://${node.address}:${port}`;
  const service = createService(node, command, async () => {
    const text = await (await request(`${url}/metrics`, access)).text();
    return /^\w+_quorate\S* 1$/m.test(text);
  });
  await service.start();
  return { service, url };
}
