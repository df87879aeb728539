// The nodes of a cluster can be upgraded in turn, and downgraded again, without a second page or a lost ending.
// @needs lab prometheus
// @group builds
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporter, untilConfigured, untilJournalIsRead } from "../../lab/exporter.ts";
import type { LaunchOptions } from "../../lab/launcher.ts";
import { startAlertmanager, startWebhook } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";
import type { ReceiverReport } from "../../src/api/messages.ts";
import { startRecorder } from "../helpers/recorder.ts";
import { buildRelease, needsRelease } from "./release.ts";

/** The all-clear on a phone waits for two calm minutes. */
const ALL_CLEAR_TIMEOUT_MS = 300_000;

// Both at once, because they mostly wait.
describe(
  "during an open page, with one page, one message on the phone and one ending of each",
  { concurrency: true },
  () => {
    test("all nodes are upgraded from the last release", needsRelease, async () => {
      await assertPagesOnce({ launcher: await buildRelease() }, {});
    });
    test("all nodes are downgraded to the last release", needsRelease, async () => {
      await assertPagesOnce({}, { launcher: await buildRelease() });
    });
  },
);

async function assertPagesOnce(from: LaunchOptions, to: LaunchOptions): Promise<void> {
  // With the default timers, a busy host loses no token.
  await using cluster = await startCluster({ nodes: 3, timers: "default", resolveNames: true });
  const victim = cluster.node(2);
  const pager = await startWebhook(cluster.hostAddress);
  const alertmanager = await startAlertmanager(cluster, routeEverythingTo(pager.url));
  using phone = await startRecorder(cluster.hostAddress);
  const flags = [`--alertmanager.url=${alertmanager.url}`, `--notify.url=ntfy+${phone.url}/topic`];
  const pages = () =>
    pager.notifications.flatMap(({ alerts }) =>
      alerts.map(({ status, labels }) => `${status} ${labels["alertname"]} ${labels["node_name"]}`),
    );
  const titles = () => phone.requests.map(({ headers }) => headers["title"]);
  const exporters = new Map<ClusterNode, Exporter>();
  async function run(node: ClusterNode, version: LaunchOptions): Promise<Exporter> {
    await exporters.get(node)?.service.stop();
    const exporter = await startExporter(node, flags, version);
    exporters.set(node, exporter);
    await untilConfigured(exporter);
    await untilJournalIsRead(exporter);
    return exporter;
  }

  for (const node of cluster.nodes) await run(node, from);
  await victim.cut();
  await until("a page and a message", () => pages().length > 0 && titles().length > 0);
  await untilAllKnow(exporters, "outage");

  // The victim is in the middle, so that it has a peer of the other version both before and after its own turn.
  for (const node of cluster.nodes) {
    const { shows } = await run(node, to);
    if (node === victim) {
      await shows("that it sent the alert again", (scrape) => Number(scrape.value("votequorum_alerts_sent_total")) > 0);
    }
    await untilAllKnow(exporters, "outage");
  }
  assert.deepEqual(pages(), ["firing CorosyncQuorumLost node2"]);
  assert.deepEqual(titles(), ["lab: node2 has lost quorum"]);

  await victim.heal();
  await until("both endings", () => pages().length > 1 && titles().length > 1, ALL_CLEAR_TIMEOUT_MS);
  await untilAllKnow(exporters, "all-clear");
  assert.deepEqual(pages(), ["firing CorosyncQuorumLost node2", "resolved CorosyncQuorumLost node2"]);
  assert.deepEqual(titles(), ["lab: node2 has lost quorum", "lab: all 3 nodes are back"]);
}

/** Without the usual waits, so that even a short false "resolved" reaches the webhook. */
function routeEverythingTo(url: string): string {
  return JSON.stringify({
    route: { receiver: "pager", group_by: ["..."], group_wait: "0s", group_interval: "1s" },
    receivers: [{ name: "pager", webhook_configs: [{ url }] }],
  });
}

/** Once a node knows that a message was sent, whether by itself or by a peer, it has no reason to send another. */
async function untilAllKnow(exporters: ReadonlyMap<ClusterNode, Exporter>, topic: string): Promise<void> {
  for (const [{ name }, { get }] of exporters) {
    await until(`${name} knows of the message about the ${topic}`, async () => {
      const answer = await get("/api/v1/status?view=messages");
      const { messages } = (await answer.json()) as { readonly messages: readonly ReceiverReport[] };
      return messages.some(({ sent }) => sent.some((entry) => entry.topic === topic));
    });
  }
}
