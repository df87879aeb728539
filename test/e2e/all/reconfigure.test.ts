// What an administrator changes by a reload, in the order of steps that pcs, crmsh and pvecm use. The rows build on each
// other.
// @needs lab prometheus
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { corosyncConf, type CorosyncOptions } from "../../../lab/corosync.ts";
import { type Exporter, startExporters, untilConfigured } from "../../../lab/exporter.ts";
import { createService, type Service } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import type { Cause, IncidentDocument } from "../../../src/api/incidents.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import type { RecordedEvent } from "../../../src/state/quorum/recorded-event.ts";
import { RECORDING_LAG_MS } from "../../../src/why/tolerances.ts";
import { replayIncidents } from "../../robustness/chains/replay.ts";

interface Settings extends CorosyncOptions {
  readonly nodes: number;
  readonly links: number;
  /** An edit of the finished file. */
  readonly replace?: readonly [string, string] | undefined;
}

interface EventList {
  readonly events: readonly RecordedEvent[];
}

type Answer = Awaited<ReturnType<typeof askExporters>>[number];
type Step = () => Promise<unknown>;
type Row = readonly [what: string, steps: readonly Step[], told: string];

const HOUR_MS = 3_600_000;
/** While node4 is listed, its own journal shows how its corosync ended. */
const CAUSES: readonly Cause[] = ["reconfigured", "removed", "stopped"];

let cluster: Cluster;
let exporters: readonly Exporter[];
let qdevices: readonly Service[];
let settings: Settings = { nodes: 3, links: 1 };

const stop4: Step = () => cluster.node(4).corosync.stop();
const kill4: Step = () => cluster.node(1).run("corosync-cfgtool -k 4");
// `why` tells of nodes that leave within seconds in one sentence, and a fast host removes the second node4 that soon.
const outlastRemoval: Step = () => sleep(2 * RECORDING_LAG_MS);
const startDevice: Step = () => Promise.all(qdevices.map((each) => each.start()));
// Like systemctl, this accepts a corosync-qdevice that has exited, as it can after a reload without its device.
const stopDevice: Step = () => Promise.all(qdevices.filter(({ pid }) => pid !== undefined).map((each) => each.stop()));
const priority = ["linknumber: 1", "linknumber: 1\nknet_link_priority: 5"] as const;

const rows: readonly Row[] = [
  ["a node is added", [reload({ nodes: 4 }), start4], "node4 was added"],
  ["pcs or crmsh removes a node", [stop4, reload({ nodes: 3 })], "node4 left, and was removed"],
  ["its ID is used again", [reload({ nodes: 4 }), start4], "node4 was added"],
  ["pvecm removes a node", [outlastRemoval, kill4, reload({ nodes: 3 })], "node4 left, and was removed"],
  ["a link is added", [reload({ links: 2 })], "link 1 was added"],
  ["a link gets a priority", [reload({ replace: priority })], "link 1 was changed"],
  ["a link is removed", [reload({ links: 1, replace: undefined })], "link 1 was removed"],
  ["a node gets more votes", [reload({ votes: [1, 1, 2] })], "quorum_votes of node3 was set to 2"],
  ["a node loses its votes", [reload({ votes: [1, 1, 0] })], "quorum_votes of node3 was set to 0"],
  ["an option is added", [reload({ votes: [], quorum: { expected_votes: 4 } })], "expected_votes was set to 4"],
  ["an option is changed", [reload({ quorum: { expected_votes: 3 } })], "expected_votes was set to 3"],
  ["an option is removed", [reload({ quorum: {} })], "expected_votes was removed"],
  ["a quorum device is added", [reload({ qdevice: true }), startDevice], "the quorum device was added"],
  ["pcs or crmsh removes it", [stopDevice, reload({ qdevice: false })], "the quorum device was removed"],
  ["it is added again", [reload({ qdevice: true }), startDevice], "the quorum device was added"],
  [
    "pcs updates it",
    [reload({ replace: ["timeout: 3000", "timeout: 4000"] }), stopDevice, startDevice],
    "the quorum device was changed",
  ],
  ["pvecm removes it", [reload({ qdevice: false }), stopDevice], "the quorum device was removed"],
  ["a node is renamed", [reload({ replace: ["node3", "third"] })], "a node was renamed to third"],
];

before(async () => {
  cluster = await startCluster({ nodes: 4, twoRings: true, start: false, mayFail: true });
  await writeConfiguration();
  await cluster.hub.run("mkdir /run/corosync-qnetd");
  await cluster.qnetd.start();
  const nodes = cluster.nodes.slice(0, 3);
  qdevices = nodes.map((node) =>
    createService(node, ["corosync-qdevice", "-f"], async () => {
      const { members } = await node.quorumtool();
      return members.some(({ name, qdevice }) => name === node.name && qdevice?.startsWith("A,V"));
    }),
  );
  await Promise.all(nodes.map((node) => node.boot()));
  await until("three members", async () => (await cluster.node(1).quorumtool()).totalVotes === 3);
  exporters = await startExporters(cluster);
  await Promise.all(exporters.slice(0, 3).map((exporter) => untilConfigured(exporter)));
});
after(() => cluster.end());

for (const [index, [what, steps, told]] of rows.entries()) {
  test(`why names the change, and leaves nothing open an hour later: ${what}`, async () => {
    const startMs = Date.now();
    for (const step of steps) await step();
    await until("all nodes have read the change", async () => {
      const answers = (await askExporters()).slice(0, 3);
      const isNew = ({ kind, time }: RecordedEvent) => kind === "config-changed" && Date.parse(time) > startMs;
      return answers.every(({ events, status }) => events.some(isNew) && status.quorum?.missing.length === 0);
    });
    const answers = await askExporters();
    const incidents = await incidentsAnHourLater(answers);
    const faults = incidents.flatMap((incident) => incident.faults);
    const messages = faults.map(({ message }) => message).join("\n");
    const evidence = [messages, ...answers.flatMap((answer) => journalLines(answer, startMs))].join("\n");
    const timesDone = rows.slice(0, index + 1).filter((row) => row[2] === told).length;
    assert.equal(messages.split(told).length - 1, timesDone, evidence);
    assert.ok(
      faults.every(({ cause }) => CAUSES.includes(cause)),
      evidence,
    );
    assert.ok(
      incidents.every(({ isOngoing }) => !isOngoing),
      evidence,
    );
  });
}

/** The answers are replayed as if nothing changed for an hour, so a join that they lack would look like a lasting cut. */
async function start4(): Promise<void> {
  const startMs = Date.now();
  await cluster.node(4).corosync.start();
  const isNewJoin = ({ kind, time }: RecordedEvent) => kind === "node-joined" && Date.parse(time) > startMs;
  await until("the first three nodes have recorded the join", async () =>
    (await askExporters()).slice(0, 3).every(({ events }) => events.some(isNewJoin)),
  );
}

function reload(changes: Partial<Settings>): Step {
  return async () => {
    settings = { ...settings, ...changes };
    await writeConfiguration();
    // corosync refuses a reload while membership changes.
    await until("the reload", async () => (await cluster.node(1).run("corosync-cfgtool -R")).includes("Done"));
  };
}

async function writeConfiguration(): Promise<void> {
  const { nodes, links, replace: [from, to] = ["", ""] } = settings;
  const addresses = cluster.nodes.slice(0, nodes).map(({ ringAddresses }) => ringAddresses.slice(0, links));
  const conf = corosyncConf(settings, addresses, cluster.hubAddress).replace(from, to);
  for (const node of cluster.nodes) await writeFile(node.configFile, conf);
}

async function askExporters() {
  return Promise.all(
    exporters.slice(0, settings.nodes).map(async ({ get }, index) => ({
      nodeId: index + 1,
      clockAheadMs: 0,
      status: (await (await get("/api/v1/status")).json()) as StatusDocument,
      events: ((await (await get("/api/v1/events?kind=all&limit=1000")).json()) as EventList).events.toReversed(),
    })),
  );
}

/** The cluster is gone when a failure is read, so only these lines show whether corosync or `why` was at fault. */
function journalLines({ nodeId, events }: Answer, sinceMs: number): readonly string[] {
  return events
    .filter(({ time }) => Date.parse(time) >= sinceMs)
    .map((event) => `node${nodeId}: ${JSON.stringify(event)}`);
}

async function incidentsAnHourLater(answers: readonly Answer[]): Promise<readonly IncidentDocument[]> {
  const times = { startMs: Date.now(), askedMs: HOUR_MS, detectionMs: 0 };
  const truth = { cluster: "", nodes: settings.nodes, ...times, injections: [], views: [] };
  return replayIncidents({ truth, answers });
}
