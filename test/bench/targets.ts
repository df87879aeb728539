// The programs that this exporter is compared with.
import type { ClusterNode } from "../../lab/cluster.ts";
import { createService, type Service } from "../../lab/service.ts";

export interface Target {
  readonly service: Service;
  readonly url: string;
}

export function startHaClusterExporter(node: ClusterNode): Promise<Target> {
  return startTarget(node, 9664, [
    "ha_cluster_exporter",
    "--web.listen-address=:9664",
    // Only its corosync collector, also where Pacemaker is installed.
    "--crm-mon-path=/nonexistent",
  ]);
}

/** Resolves when it shows quorum. */
export async function startTarget(
  node: ClusterNode,
  port: number,
  command: readonly string[],
): Promise<Target> {
  const url = `http://${node.address}:${port}`;
  const service = createService(node, command, async () => {
    const text = await (await fetch(`${url}/metrics`)).text();
    return /^\w+_quorate\S* 1$/m.test(text);
  });
  await service.start();
  return { service, url };
}
