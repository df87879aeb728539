// What holds with every corosync. COROSYNC_PREFIX names another one than this host's: see docs/contribute/testing.md.
// @needs lab prometheus
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { isCorosync2 } from "../../../lab/corosync.ts";
import { startExporters } from "../../../lab/exporter.ts";
import { printsWith } from "../../helpers/prints.ts";

const prints = printsWith({});
const nodeLists = isCorosync2() ? (["ids", "addresses", "none"] as const) : (["ids"] as const);

for (const nodeList of nodeLists) {
  test(`with node list "${nodeList}", metrics and commands report that a node is cut off and then rejoins`, async () => {
    await using cluster = await startCluster({ nodes: 3, nodeList });
    const [asked, victim] = [cluster.node(1), cluster.node(3)];
    const exporters = await startExporters(cluster);
    const show = (name: string, values: readonly number[], labels = {}) =>
      Promise.all(
        exporters.map(({ shows }, index) =>
          shows(`${name} ${String(values[index])}`, (scrape) => scrape.value(name, labels) === values[index]),
        ),
      );

    await show("votequorum_total_votes", [3, 3, 3]);
    await prints(asked, "status --cluster", 0, /^VOTEQUORUM OK: 3 nodes/);
    await prints(asked, "ok-to-stop", 0, /^YES:/);
    await prints(asked, "doctor", 0, /^ok /);

    await victim.cut();
    await show("votequorum_total_votes", [2, 2, 1]);
    await show("votequorum_quorate", [1, 1, 0]);
    await prints(victim, "status", 2, /^VOTEQUORUM CRITICAL/);
    await prints(asked, "ok-to-stop", 1, /^NO:/);

    await victim.heal();
    await show("votequorum_total_votes", [3, 3, 3]);
    await show("votequorum_quorum_changes_total", [0, 0, 1], { to: "inquorate" });
    await prints(asked, "why", 0, /node3 lost quorum/);
  });
}
