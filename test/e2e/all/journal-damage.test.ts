// No content of the journal and no full disk ends the service or raises a false alert.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import fc from "fast-check";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter, untilBootIsRecorded } from "../../../lab/exporter.ts";
import { startAlertmanager } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";

const JOURNAL = "/var/lib/corosync/journal.jsonl";

let cluster: Cluster;
let alertmanagerUrl: string;
before(async () => {
  cluster = await startCluster({ nodes: 3, timers: "default" });
  const config = { route: { receiver: "none" }, receivers: [{ name: "none" }] };
  alertmanagerUrl = (await startAlertmanager(cluster, JSON.stringify(config))).url;
});
after(() => cluster.end());

async function alertsOf({ name }: ClusterNode): Promise<readonly string[]> {
  const response = await fetch(`${alertmanagerUrl}/api/v2/alerts?filter=node_name=${name}`);
  const alerts = (await response.json()) as { labels: { alertname: string } }[];
  return alerts.map(({ labels }) => labels.alertname);
}

/** Asserts that the exporter works and raises no alert. It is stopped before alerts are checked, to flush them. */
async function assertCalm(node: ClusterNode, exporter: Exporter): Promise<void> {
  await exporter.shows(
    "quorum and no reset",
    (scrape) =>
      scrape.value("votequorum_quorate") === 1 && scrape.value("votequorum_last_reset_timestamp_seconds") === 0,
  );
  for (const path of ["/", "/api/v1/status", "/api/v1/events?kind=all"]) {
    assert.equal((await exporter.get(path)).status, 200, path);
  }
  assert.equal(await exporter.service.stop(), 0, exporter.service.stderr);
  assert.deepEqual(await alertsOf(node), []);
}

async function changeBootId(node: ClusterNode): Promise<void> {
  await node.run("cd /proc/sys/kernel/random && cat uuid >boot_id");
}

test("a clean reboot with a full disk does not raise CorosyncNodeReset, but an unclean one does once there is space again", async () => {
  const node = cluster.node(1);
  await node.run("mkdir /run/disk && mount -t tmpfs -o size=64k tmpfs /run/disk");
  const journal = "/run/disk/journal";
  const flags = [`--journal.path=${journal}`, `--alertmanager.url=${alertmanagerUrl}`];
  const exporter = await startExporter(node, flags);
  await untilBootIsRecorded(node, journal);
  await node.run("cat /dev/zero >/run/disk/filler || true");
  await until("a write has failed", async () => {
    await node.run("corosync-quorumtool -e 4 && corosync-quorumtool -e 3");
    return Number((await exporter.scrape()).value("votequorum_journal_errors_total")) > 0;
  });
  await exporter.service.stop();

  await changeBootId(node);
  for (let starts = 0; starts < 2; starts += 1) {
    await exporter.service.start();
    await assertCalm(node, exporter);
  }

  await node.run("rm /run/disk/filler");
  await exporter.service.start();
  await untilBootIsRecorded(node, journal);
  await exporter.service.kill();
  await changeBootId(node);
  await exporter.service.start();
  await until("the reset is reported", async () => (await alertsOf(node)).includes("CorosyncNodeReset"));
});

test("after a clean reboot, a damaged or oversized journal raises no alert and the next quorum loss still pages", async () => {
  const node = cluster.node(2);
  const exporter = await startExporter(node, [`--alertmanager.url=${alertmanagerUrl}`]);
  await assertCalm(node, exporter);
  const intact = readFileSync(node.path(JOURNAL), "utf8");
  const headerEnd = intact.indexOf("\n");
  const [header, body] = [intact.slice(0, headerEnd), intact.slice(headerEnd)];
  const event = { id: 1, time: "2026-01-01T00:00:00Z", kind: "node-repainted" };
  const line = (entry: unknown) => `\n${JSON.stringify(entry)}`;
  const bodies = [
    ...[1, 2, 3, 4, 5, 6].map((seed) => damage(body, seed)),
    body.replace('"isStopping":true', '"isStopping":trve'),
    `${body}${line({ saved: 5 })}`,
    `\n${"x".repeat(100e6)}${body}`,
    `\n{"events":[${"{},".repeat(2e6)}{}]}${body}`,
    line({ events: [{ ...event, colour: "x".repeat(1e6) }] }).repeat(60) + body,
    line({ events: [event] }) + body.replaceAll('"kind"', '"kimd"'),
  ];
  for (const each of bodies) {
    await node.writeFile(JOURNAL, header + each);
    await changeBootId(node);
    await exporter.service.start();
    await assertCalm(node, exporter);
  }

  await exporter.service.start();
  await exporter.shows("quorum", (each) => each.value("votequorum_quorate") === 1);
  await node.cut();
  await until("a page", async () => (await alertsOf(node)).includes("CorosyncQuorumLost"));
});

/** Removes one field in seven, or gives it a value that it cannot have. */
function damage(body: string, seed: number): string {
  const choice = fc.record({ chance: fc.nat(6), wrong: fc.constantFrom(undefined, null, -1e300, [null], {}) });
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- sample() ignores the plugin that replaces this option
  const choices = fc.sample(choice, { seed, numRuns: 5000, unbiased: true });
  return body.replace(/^.+$/gm, (line) =>
    JSON.stringify(JSON.parse(line), (key, value: unknown) => {
      const next = choices.pop();
      return key !== "" && next?.chance === 0 ? structuredClone(next.wrong) : value;
    }),
  );
}
