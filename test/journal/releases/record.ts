// record.ts NAME [LAUNCHER]: lets this checkout, or the program of another start.sh, write a journal on a real cluster.
// It needs root.
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { format, resolveConfig } from "prettier";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, JOURNAL, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import {
  FOLDER,
  type ReceivedAlert,
  receivedBy,
  RECEIVER_HOST,
  RECEIVER_PORT,
  receiverUrls,
  type Recording,
} from "./recording.ts";

/** Other counters begin anew with each process. */
const KEPT_SERIES =
  /^(votequorum_(node_\w+|\w+_changes|inquorate_seconds|unobserved_seconds|alerts_missed)_total|votequorum_last_\w+|\w+_crashes_total)\b.*$/gm;

const [name, launcher] = process.argv.slice(2);
if (name === undefined) throw new Error("Expected record.ts NAME [LAUNCHER]");

await using cluster = await startCluster({ nodes: 3 });
const node = cluster.node(1);
using receiver = await startRecorder(cluster.hostAddress, undefined, RECEIVER_PORT);
await appendFile(node.path("/etc/hosts"), `${cluster.hostAddress} ${RECEIVER_HOST}\n`);
const flags = [
  `--alertmanager.url=${receiverUrls.alertmanager}`,
  `--webhook.url=${receiverUrls.webhook}`,
  `--notify.url=${receiverUrls.phone}`,
];
const exporter = await startExporter(node, flags, launcher === undefined ? {} : { launcher });
await untilConfigured(exporter);
await playFaults(cluster, exporter);
await exporter.shows("that each receiver has the page", ({ samples }) =>
  samples.filter(({ name }) => /^votequorum_(alerts|receiver)_sent_total$/.test(name)).every(({ value }) => value > 0),
);
await until("Alertmanager has the page", () => receivedBy(receiver).alertmanager.length > 0);

const counters = (await exporter.scrape()).text.match(KEPT_SERIES) ?? [];
const { events } = (await (await exporter.get("/api/v1/events?kind=all&limit=1000")).json()) as Recording;
await exporter.service.stop();
const { alertmanager, webhook, phone } = receivedBy(receiver);
const recording: Recording = {
  stoppedAt: new Date().toISOString(),
  events: events.toReversed(),
  counters,
  received: { alertmanager: alertmanager.filter(isLastOfItsName), webhook, phone },
};
const filepath = `${FOLDER}/${name}.json`;
await writeFile(filepath, await format(JSON.stringify(recording), { ...(await resolveConfig(filepath)), filepath }));
await writeFile(`${FOLDER}/${name}.jsonl.gz`, gzipSync(await readFile(node.path(JOURNAL))));

/** Alertmanager gets an alert again and again. */
function isLastOfItsName({ labels }: ReceivedAlert, index: number, all: readonly ReceivedAlert[]): boolean {
  return index === all.findLastIndex((each) => each.labels["alertname"] === labels["alertname"]);
}

/** Raises the counters, and leaves the first node without quorum. */
async function playFaults({ node }: Cluster, { shows }: Exporter): Promise<void> {
  const has = (metric: string, value: number) => shows(`${metric} ${value}`, (each) => each.value(metric) === value);
  await has("votequorum_total_votes", 3);
  await node(1).corosync.kill();
  await has("votequorum_up", 0);
  await node(1).corosync.start();
  await has("votequorum_total_votes", 3);
  for (const votes of [4, 3]) {
    await node(1).run(`corosync-quorumtool -e ${votes}`);
    await has("votequorum_expected_votes", votes);
  }
  await node(1).cut();
  await has("votequorum_total_votes", 1);
  await node(1).heal();
  await has("votequorum_total_votes", 3);
  await node(1).cut();
  await has("votequorum_total_votes", 1);
  await shows("its links as down", ({ all }) => all("corosync_knet_link_connected").every(({ value }) => value === 0));
}
