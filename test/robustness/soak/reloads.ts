// Reloads that add and remove nodes and links, while the other faults go on.
import { setTimeout as sleep } from "node:timers/promises";
import fc from "fast-check";
import type { Cluster } from "../../../lab/cluster.ts";
import { type Layout, writeLayout } from "../../../lab/reload.ts";
import type { Scrape } from "../../../lab/samples.ts";
import { until } from "../../../lab/until.ts";
import { draw, type RandomFault, randomFault } from "../chains/random-fault.ts";

const kinds = ["add nodes", "remove link", "add nodes, remove link"] as const;
type Reload = RandomFault<(typeof kinds)[number]>;

const USUAL: Layout = { extraNodes: 0, links: 2 };
const LAYOUTS: Readonly<Record<Reload["kind"], Layout>> = {
  "add nodes": { extraNodes: 9, links: 2 },
  "remove link": { extraNodes: 0, links: 1 },
  "add nodes, remove link": { extraNodes: 3, links: 1 },
};
const RELOAD = "timeout 5 corosync-cfgtool -R";

export function randomReloads(seed: number, nodes: number, count: number): readonly Reload[] {
  const delayMs = fc.integer({ min: 0, max: 3000 });
  const durationMs = fc.integer({ min: 0, max: 6000 });
  return draw(randomFault({ kinds, nodes, delayMs, durationMs }), seed, count);
}

/** Changes the configuration, and changes it back. Nodes that are away miss a reload. */
export async function reloadAndRevert({ kind, nodeId, delayMs, durationMs }: Reload, cluster: Cluster): Promise<void> {
  async function reload(layout: Layout): Promise<void> {
    await writeLayout(cluster, layout);
    // Twice, because it takes two to crash corosync under an iterator. Another fault may have hit the node.
    await cluster.node(nodeId).run(`${RELOAD} && ${RELOAD} || true`);
  }
  await sleep(delayMs);
  await reload(LAYOUTS[kind]);
  await sleep(durationMs);
  await reload(USUAL);
}

/** For the nodes that have missed a reload. */
export async function reloadAll({ nodes }: Cluster): Promise<void> {
  for (const node of nodes) await until(`${node.name} reloads`, () => node.run(RELOAD));
}

export function showsUsualLayout(scrape: Scrape, nodes: number): boolean {
  const links = scrape.all("corosync_knet_link_connected").length;
  return listedNodes(scrape) === nodes && links === USUAL.links * (nodes - 1);
}

/** Returns what is wrong. */
export function judgeNodeList(scrape: Scrape, nodes: number): readonly string[] {
  if (scrape.value("corosync_config_hash") === undefined) return [];
  const listed = listedNodes(scrape);
  const wasConfigured = [USUAL, ...Object.values(LAYOUTS)].some(({ extraNodes }) => listed === nodes + extraNodes);
  return wasConfigured ? [] : [`a node list of ${listed} nodes`];
}

function listedNodes(scrape: Scrape): number {
  return scrape.all("votequorum_node_state", { state: "member" }).length;
}
