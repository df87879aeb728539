// Planned work on one node of a real cluster, in each mode of votequorum and wherever the two programs can run. It may
// raise the counters of quorum losses and of expected votes only by what corosync-quorumtool shows on a running member.
import assert from "node:assert/strict";
import { type Cluster, type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { AS_IN_IMAGE, IN_PID_NAMESPACE } from "../../../lab/container.ts";
import type { QuorumStatus } from "../../../lab/corosync.ts";
import { type Exporter, startExporters, untilConfigured, untilJournalIsRead } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import { type Mode, modes } from "../modes/modes.ts";

interface Placement {
  readonly name: string;
  readonly corosyncWrapper: readonly string[];
  readonly exporterWrapper: readonly string[];
}

interface Work {
  readonly name: string;
  readonly stopsCorosync: boolean;
  readonly stop: (node: ClusterNode, exporter: Exporter) => Promise<unknown>;
  readonly start: (node: ClusterNode, exporter: Exporter) => Promise<void>;
}

interface Counts {
  readonly losses: number;
  readonly expectedVotesChanges: number;
}

interface Stage {
  readonly mode: Mode;
  readonly cluster: Cluster;
  readonly exporterOf: (node: ClusterNode) => Exporter;
}

interface Row {
  readonly name: string;
  readonly play: () => Promise<void>;
}

const onHost: Placement = { name: "host", corosyncWrapper: [], exporterWrapper: [] };
const inContainers: readonly Placement[] = [
  { name: "exporter-in-container", corosyncWrapper: [], exporterWrapper: AS_IN_IMAGE },
  { name: "both-in-containers", corosyncWrapper: IN_PID_NAMESPACE, exporterWrapper: AS_IN_IMAGE },
];

const works: readonly Work[] = [
  { name: "a restart of corosync", stopsCorosync: true, stop: (node) => node.corosync.stop(), start: startCorosync },
  {
    name: "a reboot",
    stopsCorosync: true,
    async stop(node, { service }) {
      await node.corosync.stop();
      await service.stop();
      await node.powerOff();
    },
    async start(node, exporter) {
      await node.bootHost();
      await exporter.service.start();
      await startCorosync(node, exporter);
    },
  },
  {
    name: "a restart of the exporter",
    stopsCorosync: false,
    stop: (_, { service }) => service.stop(),
    start: (_, { service }) => service.start(),
  },
];

/** Each row is one cluster, which goes through all kinds of work on its first and on its last node. */
export const rows: readonly Row[] = modes.flatMap((mode) => {
  const placements = mode.name === "plain" || mode.qdevice !== undefined ? [onHost, ...inContainers] : [onHost];
  return placements.map((placement) => ({ name: `${mode.name}/${placement.name}`, play: () => play(mode, placement) }));
});

async function play(mode: Mode, { corosyncWrapper, exporterWrapper }: Placement): Promise<void> {
  await using cluster = await startCluster({ ...mode, corosyncWrapper, resolveNames: true });
  using receiver = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [`--notify.url=ntfy+${receiver.url}/lab`], {
    wrapper: exporterWrapper,
  });
  await Promise.all(exporters.map(untilConfigured));
  const exporterOf = (node: ClusterNode) => exporters[cluster.nodes.indexOf(node)] ?? assert.fail();
  const stage = { mode, cluster, exporterOf };
  const expected = new Map<ClusterNode, Counts>(
    cluster.nodes.map((node) => [node, { losses: 0, expectedVotesChanges: 0 }]),
  );

  for (const node of [cluster.node(1), cluster.node(mode.nodes)]) {
    for (const work of works) {
      const declared = await perform(stage, work, node);
      for (const [each, before] of expected) {
        const counts = each === node ? before : sum(before, declared);
        expected.set(each, counts);
        const counted = await countsOf(exporterOf(each));
        const problem = `After ${work.name} on ${node.name}, ${each.name} has ${JSON.stringify(counted)} instead of ${JSON.stringify(counts)}`;
        assert.deepEqual(counted, counts, `${problem}:\n${exporterOf(each).service.stderr}`);
      }
    }
  }
  const hasKeptQuorum = [...expected.values()].every(({ losses }) => losses === 0);
  assert.equal(hasKeptQuorum, mode.name !== "pair", "Only a plain pair needs both nodes");
  const messages = receiver.requests.filter(({ method }) => method === "POST").map(({ body }) => body);
  assert.equal(messages.length === 0, hasKeptQuorum, `The phone got ${JSON.stringify(messages)}`);
}

/** Returns what corosync has declared meanwhile on the other nodes. */
async function perform(stage: Stage, work: Work, node: ClusterNode): Promise<Counts> {
  const { mode, cluster, exporterOf } = stage;
  const before = await untilSettled(stage, cluster.nodes);
  await work.stop(node, exporterOf(node));
  const others = cluster.nodes.filter((each) => each !== node);
  const during = work.stopsCorosync ? await untilSettled(stage, others) : before;
  await work.start(node, exporterOf(node));
  const after = await untilSettled(stage, cluster.nodes);
  assert.equal(after.expectedVotes, before.expectedVotes, `The expected votes of ${mode.name} did not return`);
  return {
    losses: Number(!during.quorate),
    expectedVotesChanges: during.expectedVotes === before.expectedVotes ? 0 : 2,
  };
}

/** Every corosync is alone for a moment after its start. The cut makes sure that the exporter sees that moment. */
async function startCorosync(node: ClusterNode, exporter: Exporter): Promise<void> {
  await node.cut();
  await node.corosync.start();
  await exporter.shows("its node alone", (scrape) => scrape.value("votequorum_total_votes") === 1);
  await node.heal();
  // The lab recognises a new corosync by its process ID, so in a container the device would stay off.
  await node.qdevice.start();
}

/** Waits until exactly these nodes are members, and their exporters agree with corosync-quorumtool. */
async function untilSettled({ mode, exporterOf }: Stage, members: readonly ClusterNode[]): Promise<QuorumStatus> {
  const expectsOnlyMembers = members.length === mode.nodes || mode.name === "last_man_standing";
  const [first] = await Promise.all(
    members.map((node) =>
      until(`${node.name} and its exporter show ${members.length} members`, async () => {
        const status = await node.quorumtool();
        assert.equal(status.members.length, members.length);
        assert.equal(status.totalVotes > members.length, mode.qdevice !== undefined, "the vote of the device");
        if (expectsOnlyMembers) assert.equal(status.expectedVotes, status.totalVotes);
        const { value } = await exporterOf(node).scrape();
        assert.deepEqual(
          [value("votequorum_quorate"), value("votequorum_total_votes"), value("votequorum_expected_votes")],
          [Number(status.quorate), status.totalVotes, status.expectedVotes],
        );
        return status;
      }),
    ),
  );
  return first ?? assert.fail("No members");
}

export async function countsOf(exporter: Exporter): Promise<Counts> {
  const changes = "votequorum_expected_votes_changes_total";
  const scrape = await untilJournalIsRead(exporter);
  return {
    losses: Number(scrape.value("votequorum_quorum_changes_total", { to: "inquorate" })),
    expectedVotesChanges: scrape.all(changes).reduce((total, { value }) => total + value, 0),
  };
}

function sum(a: Counts, b: Counts): Counts {
  return { losses: a.losses + b.losses, expectedVotesChanges: a.expectedVotesChanges + b.expectedVotesChanges };
}
