// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { says } from "../../helpers/says.ts";

/** Runs the program on a node. Resolves with its output, and rejects if the exit code differs. */
async function run(node: ClusterNode, command: string, exitCode: number): Promise<string> {
  const outcome = await runCommand(node, command.split(" "));
  assert.equal(outcome.exitCode, exitCode, outcome.stdout + outcome.stderr);
  return outcome.stdout;
}

test("status and doctor report a healthy cluster, a quorum loss and a frozen corosync", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  const [node, other] = [cluster.node(1), cluster.node(3)];
  await run(node, "status", 3);
  for (const each of cluster.nodes) {
    const exporter = await startExporter(each);
    await exporter.shows("quorum and names", (scrape) => {
      const link = scrape.all("corosync_knet_link_connected");
      return scrape.value("votequorum_quorate") === 1 && link.length > 0;
    });
  }
  assert.match(await run(node, "status", 0), /^VOTEQUORUM OK: quorate, 3 of 3/);
  assert.match(await run(node, "status --cluster", 0), /3 nodes agree/);
  await run(node, "doctor", 0);

  const becomes = (command: string, exitCode: number) =>
    until(`${command}: exit code ${exitCode}`, () => run(node, command, exitCode));
  await other.cut();
  // Two of three nodes tolerate no failure.
  await says(node, "status", /^VOTEQUORUM WARNING: quorate, 2 of 3 votes.* 1$/);
  await says(node, "status --cluster", /^VOTEQUORUM WARNING: quorate, 2 of 3 .*; node3 is missing .* 1$/);
  await other.heal();
  await becomes("status", 0);
  node.corosync.freeze();
  await becomes("status", 3);
  await run(node, "doctor", 1);
});
