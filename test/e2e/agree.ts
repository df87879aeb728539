// Compares /metrics with corosync-quorumtool on the same node.
import type { ClusterNode } from "../../lab/cluster.ts";
import type { QuorumStatus } from "../../lab/corosync.ts";
import type { Exporter } from "../../lab/exporter.ts";
import type { Labels, Scrape } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";

/** Resolves with a scrape that agrees with corosync-quorumtool, once its output matches. */
export async function agree(
  node: ClusterNode,
  exporter: Exporter,
  what: string,
  isShown: (status: QuorumStatus) => boolean,
): Promise<Scrape> {
  return until(`${node.name}: ${what}, in /metrics, too`, async () => {
    const status = await node.quorumtool();
    const scrape = await exporter.scrape();
    const wrong = differences(scrape, status);
    if (wrong.length > 0) throw new Error(wrong.join("; "));
    return isShown(status) && scrape;
  });
}

function differences(scrape: Scrape, status: QuorumStatus): readonly string[] {
  // As printed: "A,V,NMW" is alive, votes, not master wins; "NR" not registered.
  const own = scrape.samples[0]?.labels["node_name"];
  const qdevice = status.members.find(({ name }) => name === own)?.qdevice?.split(",") ?? [];
  const flag = (name: string, printed: string) =>
    ["votequorum_flag", status.flags.includes(printed), { flag: name }] as const;
  const expected: readonly (readonly [string, number | boolean, Labels?])[] = [
    ["votequorum_up", 1],
    ["votequorum_quorate", status.quorate],
    ["votequorum_expected_votes", status.expectedVotes],
    ["votequorum_highest_expected_votes", status.highestExpected],
    ["votequorum_total_votes", status.totalVotes],
    ["votequorum_quorum_votes", status.quorum],
    ["votequorum_ring_representative_node_id", status.ringNodeId],
    ["votequorum_qdevice_alive", qdevice.includes("A")],
    ["votequorum_qdevice_cast_vote", qdevice.includes("V")],
    flag("two_node", "2Node"),
    flag("wait_for_all", "WaitForAll"),
    flag("last_man_standing", "LastManStanding"),
    flag("auto_tie_breaker", "AutoTieBreaker"),
    ...status.members.flatMap(({ name, nodeId, votes }) => {
      const peer = { peer_name: name, peer_id: String(nodeId) };
      return [
        ["votequorum_node_state", 1, { ...peer, state: "member" }],
        ["votequorum_node_votes", votes, peer],
      ] as const;
    }),
  ];
  const members = scrape.all("votequorum_node_state", { state: "member" }).filter(({ value }) => value === 1);
  const wrong = expected
    .filter(([name, value, labels]) => {
      return scrape.value(name, labels) !== Number(value);
    })
    .map(([name, value, labels]) => {
      const shown = String(scrape.value(name, labels));
      return `${name}${JSON.stringify(labels ?? {})} is ${shown}, quorumtool says ${Number(value)}`;
    });
  if (members.length !== status.members.length) {
    wrong.push(`${members.length} members`);
  }
  return wrong;
}
