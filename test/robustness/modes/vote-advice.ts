// Advice about votes, followed as the manual gives it. It must have its effect, and cost nothing that it does not announce.
import assert from "node:assert/strict";
import { until } from "../../../lab/until.ts";
import type { Finding } from "../../../src/state/health/finding.ts";
import { addNode, canExpectTooFew, cutOffFirst, raiseExpectedVotes, withLowExpectedVotes } from "./actions.ts";
import { assertNormal, canSplit, FORCED, haveQuorum, keepingQuorum, observe, type Row, votesText } from "./judge.ts";
import { type Mode, qdeviceVotesOf, wordsFor } from "./modes.ts";
import { type Stage, untilComplete, untilCorosync, untilMembers } from "./stage.ts";
import { commandIn, runbookAfter, sectionOf, withInlineCommands } from "../../helpers/texts.ts";

const CLUSTER_DOWN = "runbooks/CorosyncClusterDown.md";
const WITHOUT_DEAD_NODE = "Go on without a dead node";
const QUORUM_FORCED = "runbooks/CorosyncQuorumForced.md";
const PAIR_WITH_FFSPLIT = sectionOf(QUORUM_FORCED, "Two nodes with ffsplit and raised votes");

const isPairWithFfsplit = ({ nodes, qdevice }: Mode) => nodes === 2 && qdevice === "ffsplit";

export const voteAdviceRows: readonly Row[] = [
  {
    name: "force-quorum",
    async play(stage) {
      const { first } = stage;
      await leaveWithoutQuorum(stage);
      await forceQuorum(stage);
      const announced = sectionOf(CLUSTER_DOWN, "Force quorum");
      const forced = await observe(stage);
      assert.deepEqual([forced.corosync.quorate, forced.codes], [true, [FORCED]], votesText(forced));
      assert.match(await runbookAfter(first, "status", /quorum is forced/), /^# CorosyncQuorumForced\n/);
      await keepingQuorum([first], () => restoreVotes(stage));
      const end = isAnnouncedFor(stage.mode, announced, "stay too high") ? followFindings : assertNormal;
      return `${votesText(forced)}; then ${await end(stage)}`;
    },
  },
  {
    name: "end-forced-votes-without-qdevice",
    appliesTo: isPairWithFfsplit,
    async play(stage) {
      const { first, cluster, listed } = stage;
      await leaveWithoutQuorum(stage);
      await forceQuorum(stage);
      await stage.stopQdevices(listed());
      await observe(stage);
      const [steps] =
        /If corosync-qdevice has exited.*restart corosync-qdevice.*Quorum is lost in between/.exec(PAIR_WITH_FFSPLIT) ??
        assert.fail();
      await cluster.qnetd.start();
      await stage.reload(commandIn(steps, "corosync-cfgtool"));
      await stage.startQdevices([first]);
      await untilCorosync(first, "quorum", ({ quorate }) => quorate);
      await stage.start(listed().slice(1), 2);
      return assertNormal(stage);
    },
  },
  {
    name: "cancel-wait-for-all",
    appliesTo: ({ name }) => ["two_node", "wait_for_all"].includes(name),
    async play(stage) {
      const { first, listed, stop, start } = stage;
      const majority = listed().slice(0, -1);
      await stop(listed());
      await start(majority, majority.length);
      assert.equal(await haveQuorum([first]), false);
      const section = await runbookAfter(first, "status", /wait_for_all: quorum returns/);
      assert.match(section, /^## A majority is connected/);
      await first.run(commandIn(sectionOf(CLUSTER_DOWN, WITHOUT_DEAD_NODE), "corosync-cmapctl"));
      assert.equal(await haveQuorum(majority), true);
      await keepingQuorum(majority, () => start(listed().slice(-1), listed().length));
      return assertNormal(stage);
    },
  },
  {
    name: "end-split-brain",
    // Two nodes without two_node cannot both have quorum, unless it is forced on both.
    appliesTo: ({ name }) => name !== "pair",
    async play(stage) {
      const { first, second, listed, start, stop } = stage;
      const others = listed().slice(1);
      await stage.exporterOf(second);
      await cutOffFirst(stage);
      if (!(await haveQuorum([first]))) await forceQuorum(stage);
      assert.equal(await haveQuorum([first, second]), true);
      const sides = `(${first.name} / [^/]*${second.name}|${second.name}[^/]* / ${first.name})`;
      const warning = new RegExp(`split brain.* ${sides}.* - Do not reconnect the partitions yet\\.`);
      assert.match(
        await runbookAfter(first, "status --cluster", warning),
        /Power off each node of the side that you give up/,
      );
      await keepingQuorum(others, async () => {
        await stop([first]);
        await first.heal();
        await start([first], listed().length);
      });
      return assertNormal(stage);
    },
  },
  {
    name: "lower-raised-votes",
    async play(stage) {
      await raiseExpectedVotes(stage);
      return followFindings(stage);
    },
  },
  {
    name: "remove-high-expected-votes",
    settings: (mode) => ({ quorum: { ...mode.quorum, expected_votes: mode.nodes + qdeviceVotesOf(mode) + 1 } }),
    // With wait_for_all such a cluster never gets quorum.
    appliesTo: ({ name }) => !["two_node", "wait_for_all"].includes(name),
    play: followFindings,
  },
  {
    name: "remove-low-expected-votes",
    appliesTo: canExpectTooFew,
    settings: withLowExpectedVotes,
    async play(stage) {
      const followed = await followFindings(stage);
      assert.equal(await canSplit(stage), false);
      return followed;
    },
  },
  {
    name: "remove-two-node",
    settings: () => ({ spareHosts: 1 }),
    appliesTo: ({ name }) => name === "two_node",
    async play(stage) {
      await addNode(stage);
      return followFindings(stage);
    },
  },
  {
    name: "remove-dead-node",
    async play(stage) {
      const { mode, listed, first } = stage;
      const section = sectionOf("operate/cluster-setup.md", "Add or remove a node");
      await listed().at(-1)?.powerOff();
      await untilMembers(first, mode.nodes - 1);
      await observe(stage);
      await keepingQuorum([first], async () => {
        await stage.change({ nodes: mode.nodes - 1 });
        await observe(stage);
      });
      return isAnnouncedFor(mode, section, "still expected") ? followFindings(stage) : assertNormal(stage);
    },
  },
  {
    name: "spare-without-vote",
    appliesTo: (mode) => mode.nodes > 2 && wordsFor(mode).length === 0,
    async play(stage) {
      const { listed, first } = stage;
      const section = sectionOf("operate/maintenance.md", "A node in maintenance for longer than 10 minutes");
      assert.match(
        section,
        /`quorum_votes: 0`.* only with more than two nodes .* no quorum device, and nothing but `provider`/,
      );
      await keepingQuorum([first], async () => {
        await stage.change({ votes: listed().map((node) => Number(node !== listed().at(-1))) });
        await assertNormal(stage);
        await stage.stop(listed().slice(-1));
      });
      const seen = await observe(stage);
      assert.deepEqual([seen.corosync.totalVotes, seen.codes], [seen.corosync.expectedVotes, []]);
      return votesText(seen);
    },
  },
];

/** Stops all other nodes and qnetd. A restart takes the quorum that two_node and last_man_standing would keep. */
async function leaveWithoutQuorum({ first, listed, cluster, stop, start }: Stage): Promise<void> {
  await cluster.qnetd.stop();
  const [, ...others] = listed();
  for (const node of others) await node.corosync.kill();
  await untilMembers(first, 1);
  if (await haveQuorum([first])) {
    await stop([first]);
    await start([first], 1);
  }
}

/** Follows the item of the runbook that names the mode, or else the last. */
async function forceQuorum({ mode, first, status, idOf }: Stage): Promise<void> {
  const items = withInlineCommands(sectionOf(CLUSTER_DOWN, WITHOUT_DEAD_NODE)).match(/^ +- .*/gm) ?? [];
  const item =
    items.find((each) => wordsFor(mode).some((word) => each.includes(word))) ?? items.at(-1) ?? assert.fail();
  const quorum = await until("status shows no quorum", async () => {
    const { quorum } = await status(first);
    return quorum?.quorate === false && !quorum.syncInProgress && quorum;
  });
  const { totalVotes, quorumVotes } = quorum;
  const VOTES = item.includes("lacking") ? 1 + (quorumVotes - totalVotes) : totalVotes;
  await first.run(commandIn(item, "corosync-quorumtool", { VOTES, NODEID: idOf(first) }));
}

/** Brings qnetd and the other nodes back, and reloads when the runbook says so. */
async function restoreVotes(stage: Stage): Promise<void> {
  const { mode, first, listed, cluster, startQdevices } = stage;
  const steps = isPairWithFfsplit(mode) ? PAIR_WITH_FFSPLIT : sectionOf(QUORUM_FORCED, "End it");
  const reload = commandIn(steps, "corosync-cfgtool");
  const isReloadFirst = steps.indexOf(reload) < steps.indexOf("CorosyncNodeLost.md#start-a-node");
  const areQdevicesLast = mode.qdevice === "ffsplit" && steps.includes("start corosync-qdevice` on all nodes");
  await cluster.qnetd.start();
  if (isReloadFirst) {
    await untilCorosync(first, "the device votes", ({ members }) => members[0]?.qdevice?.startsWith("A,V") === true);
    await stage.reload(reload);
    await observe(stage);
  }
  for (const [index, node] of listed().slice(1).entries()) {
    await node.corosync.start();
    await untilMembers(node, index + 2);
    if (mode.qdevice && !areQdevicesLast) await startQdevices([node]);
  }
  await observe(stage);
  if (!isReloadFirst) await stage.reload(reload);
  if (areQdevicesLast) {
    await observe(stage);
    await startQdevices(listed());
  }
  await observe(stage);
}

/** Whether a text has this warning, in a line that names an option of the mode. */
function isAnnouncedFor({ quorum = {} }: Mode, text: string, warning: string): boolean {
  const lines = text.split("\n").filter((line) => line.includes(warning));
  return Object.keys(quorum).some((option) => lines.some((line) => line.includes(option)));
}

/** Follows the runbook to which `status` leads for each finding about votes, one after the other. */
async function followFindings(stage: Stage): Promise<string> {
  const followed: string[] = [];
  for (;;) {
    const [finding] = (await observe(stage)).findings;
    if (finding === undefined) return `${followed.join(", then ") || "no advice"}; ${await assertNormal(stage)}`;
    const steps = stepsFor(finding, await runbookAfter(stage.first, "status", /^VOTEQUORUM WARNING/));
    const VOTES = Number(/have only (\d+)/.exec(finding.message)?.[1]);
    const command = commandIn(steps, "(?:corosync-\\w+|rm)", { VOTES });
    assert.ok(!followed.includes(command), `"${command}" did not help`);
    await follow(stage, finding, steps, command);
    followed.push(command);
  }
}

/** The case that quotes the finding, or else the one for all others, or else the step that removes a setting. */
function stepsFor({ message }: Finding, runbook: string): string {
  const lines = runbook.split("\n");
  const quotesFinding = (line: string) => message.includes(/^- \*\*"(.*?)"/.exec(line)?.[1] ?? "\n");
  return (
    lines.find(quotesFinding) ??
    lines.find((line) => /^(- \*\*Otherwise|\d\. Remove)/.test(line)) ??
    assert.fail(`No step for "${message}" in: ${runbook}`)
  );
}

async function follow(stage: Stage, { message }: Finding, steps: string, command: string): Promise<void> {
  const { first, listed, settings } = stage;
  if (steps.includes("stop the cluster on all nodes")) {
    await stage.stop(listed());
    for (const node of listed()) await node.run(command);
    await stage.start(listed(), listed().length);
    return untilComplete(stage);
  }
  const removed = /remove/i.test(steps) ? /expected_votes|two_node/.exec(message)?.[0] : undefined;
  await keepingQuorum(listed(), async () => {
    if (removed === undefined) {
      await first.run(command);
    } else {
      const options = Object.entries(settings().quorum ?? {}).filter(([option]) => option !== removed);
      await stage.write({ quorum: Object.fromEntries(options) });
      await stage.reload(command);
    }
    await observe(stage);
  });
}
