// No size of the journal, or of anything in it, ends a service that runs with the launcher's heap limit.
// @needs lab
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporter, untilConfigured } from "../../lab/exporter.ts";
import { launchCommand } from "../../lab/launcher.ts";
import { parseSamples } from "../../lab/samples.ts";
import { createService } from "../../lab/service.ts";
import { MAX_PARSED_BYTES, MAX_LINE_LENGTH, MAX_STATE_BYTES } from "../../src/journal/size.ts";
import { oversizedJournals, times } from "./oversized.ts";

const JOURNAL = "/var/lib/corosync/journal.jsonl";
const HEADER = '{"journal":"votequorum-exporter"}';
const PATHS = ["/", "/events", "/api/v1/status", "/api/v1/events?kind=all&limit=1000"];
/** What is just accepted takes the most memory, and that size depends on the content. The last is never accepted. */
const SIZES = [MAX_STATE_BYTES / 8, MAX_PARSED_BYTES / 4, MAX_PARSED_BYTES * 0.45, MAX_LINE_LENGTH * 2];

let cluster: Cluster;
let exporter: Exporter;
let intactBody: string;
before(async () => {
  cluster = await startCluster({ nodes: 1, timers: "default" });
  exporter = await startExporter(cluster.node(1));
  await untilRestored();
  await untilConfigured(exporter);
  await exporter.service.stop();
  intactBody = readFileSync(cluster.node(1).path(JOURNAL), "utf8").slice(HEADER.length);
});
after(() => cluster.end());

async function untilRestored(): Promise<void> {
  await exporter.shows(
    "quorum and counters",
    (scrape) =>
      scrape.value("votequorum_quorate") === 1 && scrape.value("votequorum_last_reset_timestamp_seconds") === 0,
  );
}

for (const [name, grow] of Object.entries(oversizedJournals)) {
  test(`the exporter answers and stops cleanly, whatever the size of ${name}`, async () => {
    for (const bytes of SIZES) {
      await cluster.node(1).writeFile(JOURNAL, HEADER + grow(intactBody, bytes));
      await exporter.service.start();
      await untilRestored();
      for (const path of PATHS) {
        const response = await exporter.get(path);
        await response.arrayBuffer();
        assert.equal(response.status, 200, `${path} with ${bytes} bytes`);
      }
      assert.equal(await exporter.service.stop(), 0, exporter.service.stderr);
    }
  });
}

test("the qnetd exporter restores 1,000 clusters of 32 nodes, and skips what its metrics cannot hold", async () => {
  const node = cluster.node(1);
  await node.run("mkdir -p /run/corosync-qnetd /run/votequorum-exporter-qnetd");
  await createService(
    node,
    ["corosync-qnetd", "-f", "-s", "off"],
    async () => (await node.run("corosync-qnetd-tool -s")) !== "",
  ).start();
  const url = `http://${node.address}:10065/metrics`;
  const scrape = async () => parseSamples(await (await fetch(url)).text());
  const service = createService(
    node,
    [...launchCommand(), "qnetd", `--journal.path=${JOURNAL}`],
    async () => (await scrape()).value("corosync_qnetd_up") === 1,
  );
  const savedCluster = (name: string, size: number) => ({ name, nodes: times(size, (nodeId) => ({ nodeId })) });
  const usual = times(1000, (index) => savedCluster(`cluster${index}`, 32));
  for (const saved of [
    [savedCluster("x".repeat(1e6), 1000), ...usual],
    [savedCluster("huge", 70_000), ...usual.slice(-1)],
    [...usual.slice(-1), ...times(900, (index) => savedCluster(`€${index}`, 90))],
  ]) {
    await node.writeFile(JOURNAL, `${HEADER}\n${JSON.stringify({ saved })}`);
    await service.start();
    assert.equal((await scrape()).value("corosync_qnetd_cluster_configured_nodes", { cluster_name: "cluster999" }), 32);
    assert.equal(await service.stop(), 0, service.stderr);
    assert.match(service.stderr, /Skipped damaged clusters/);
  }
});
