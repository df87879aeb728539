// `why` after an incident on a real cluster: the journals have what its rules need.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { startExporter, startExporters } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { type IncidentDocument, incidentsSchema } from "../../../src/api/incidents.ts";
import { statusSchema } from "../../../src/api/status.ts";

async function incidentsOf({ node }: Cluster): Promise<readonly IncidentDocument[]> {
  const { stdout } = await runCommand(node(1), ["why", "--json"]);
  return v.parse(incidentsSchema, JSON.parse(stdout));
}

/** "cause: nodes" of each fault that node1 finds. */
async function why(cluster: Cluster): Promise<readonly string[]> {
  const incidents = await incidentsOf(cluster);
  return incidents.flatMap(({ faults }) =>
    faults.map(({ cause, nodes, reset }) => [`${cause}:`, ...nodes, ...(reset.length > 0 ? ["reset"] : [])].join(" ")),
  );
}

test("for a node that was cut off and then reset, why names the network failure first", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  const exporters = await startExporters(cluster);
  const node3 = cluster.node(3);
  await node3.cut();
  await exporters[2]?.shows("no quorum", (scrape) => {
    return scrape.value("votequorum_quorate") === 0;
  });
  await node3.powerOff();
  // A host needs longer to boot.
  await exporters[0]?.shows("a link that is down", (scrape) => {
    const links = scrape.all("corosync_knet_link_connected");
    return links.some(({ value }) => value === 0);
  });
  await node3.boot();
  await startExporter(node3);
  await cluster.untilComplete();
  await until("why knows it", async () => {
    const found = await why(cluster);
    return found.join() === "isolated: node3 reset";
  });
});

test("with udpu, why reports a blocked cluster if a pulled cable is reconnected before any node is dropped", async () => {
  await using cluster = await startCluster({
    nodes: 2,
    quorum: { two_node: 1 },
    totem: { transport: "udpu", token: 3000, consensus: 60_000 },
  });
  // A stall is dated back by up to a token timeout, and nothing is known of the time before an exporter started.
  for (const exporter of await startExporters(cluster)) {
    await until("it has watched for a token timeout", async () => {
      const response = await exporter.get("/api/v1/status");
      const { quorum } = v.parse(statusSchema, await response.json());
      return (quorum?.observedSeconds ?? 0) > 3;
    });
  }
  const latest = async () => (await incidentsOf(cluster)).at(-1);
  await cluster.node(2).cut();
  await until("it is going on", async () => (await latest())?.isOngoing === true);
  await cluster.node(2).heal();
  await until("it is over", async () => (await latest())?.isOngoing === false);
  assert.match((await latest())?.headline ?? "", /^The cluster was blocked for \d+ s, but kept quorum$/);
  assert.match((await why(cluster)).join(), /^stalled: [^,]+$/);
});

test("with two_node, why reports a pulled cable as a split brain", async () => {
  await using cluster = await startCluster({ nodes: 2, quorum: { two_node: 1 }, resolveNames: true });
  await startExporters(cluster);
  await cluster.node(2).cut();
  await until("why knows it", async () => (await incidentsOf(cluster)).at(-1)?.impact === "split-brain");
});
