// What a client costs corosync, by corosync's own count.
import { setTimeout as sleep } from "node:timers/promises";
import type { ClusterNode } from "./cluster.ts";
import type { Service } from "./service.ts";

/** Over the next `durationMs`, on the connections that are open at its end. */
export async function requestsPerSecond(node: ClusterNode, client: Service, durationMs: number): Promise<number> {
  const startMs = performance.now();
  const before = await requestsByConnection(node, client);
  await sleep(durationMs);
  let requests = 0;
  for (const [key, count] of await requestsByConnection(node, client)) {
    const earlier = before.get(key) ?? 0;
    // The key is an address in corosync's memory, which a new connection can reuse.
    requests += count >= earlier ? count - earlier : count;
  }
  return (1000 * requests) / (performance.now() - startMs);
}

async function requestsByConnection(node: ClusterNode, { pid }: Service): Promise<ReadonlyMap<string, number>> {
  const text = await node.run("corosync-cmapctl -m stats stats.ipcs.");
  // stats.ipcs.service0.820.0x55d1c8.requests (u64) = 17
  const line = new RegExp(`^(\\S+\\.${String(pid)}\\.\\w+)\\.requests .* (\\d+)$`, "gm");
  return new Map([...text.matchAll(line)].map(([, key = "", count]) => [key, Number(count)]));
}
