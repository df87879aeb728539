// What is done to the votes of a cluster. Which findings are right follows from what corosync does then.
import assert from "node:assert/strict";
import { until } from "../../../lab/until.ts";
import {
  assertFindingsOfCompleteCluster,
  assertNeverForced,
  canSplit,
  FORCED,
  haveQuorum,
  observe,
  type Row,
  votesText,
} from "./judge.ts";
import { type Mode, qdeviceVotesOf } from "./modes.ts";
import { type Settings, type Stage, untilMembers } from "./stage.ts";

export const actionRows: readonly Row[] = [
  {
    name: "nothing",
    async play(stage) {
      const seen = await assertFindingsOfCompleteCluster(stage);
      assert.equal(await canSplit(stage), false);
      await assertNeverForced(stage);
      return votesText(seen);
    },
  },
  {
    name: "clean-stop",
    async play(stage) {
      await stage.stop(stage.listed().slice(-1));
      const seen = await observe(stage);
      assert.deepEqual(seen.codes, [], votesText(seen));
      await assertNeverForced(stage);
      return votesText(seen);
    },
  },
  { name: "expected-down", play: (stage) => forceWhileCutOff(stage, "corosync-quorumtool -e 1") },
  {
    name: "votes-up",
    async play(stage) {
      const { quorum } = await stage.first.quorumtool();
      return forceWhileCutOff(stage, `corosync-quorumtool -v ${Math.max(2, quorum)} -n ${stage.idOf(stage.first)}`);
    },
  },
  {
    // corosync keeps the number that was typed, which must not make a later stop look forced.
    name: "stop-after-expected-down",
    async play(stage) {
      const { first, listed, stop } = stage;
      await cutOffFirst(stage);
      await observe(stage);
      await first.run("corosync-quorumtool -e 1");
      await first.heal();
      await untilMembers(first, listed().length);
      if (stage.mode.qdevice) await stage.startQdevices([first]);
      await assertFindingsOfCompleteCluster(stage);
      await stop(listed().slice(-1));
      const seen = await observe(stage);
      assert.deepEqual(seen.codes, [], votesText(seen));
      return votesText(seen);
    },
    // With allow_downscale the number stays in force, as the lowest to which quorum follows the nodes that stop.
    appliesTo: ({ name }) => name !== "allow_downscale",
  },
  {
    name: "expected-up",
    async play(stage) {
      await raiseExpectedVotes(stage);
      return votesText(await assertFindingsOfCompleteCluster(stage));
    },
  },
  {
    name: "low-in-file",
    appliesTo: canExpectTooFew,
    settings: withLowExpectedVotes,
    async play(stage) {
      const seen = await observe(stage);
      const isPossible = await canSplit(stage);
      assert.deepEqual(seen.codes, isPossible ? ["expected-votes-overridden"] : [], votesText(seen));
      return `${votesText(seen)}; ${isPossible ? "both halves get quorum" : "no split brain"}`;
    },
  },
  {
    name: "node-added",
    settings: () => ({ spareHosts: 1 }),
    async play(stage) {
      const { first, listed } = stage;
      await addNode(stage);
      const seen = await observe(stage);
      await assertNeverForced(stage);
      // With wait_for_all, which two_node implies, only halves that were together can both have quorum.
      const last = listed().at(-1) ?? assert.fail();
      await last.cut();
      await untilMembers(last, 1);
      assert.deepEqual(seen.codes, (await haveQuorum([first, last])) ? ["two-node-misused"] : [], votesText(seen));
      return votesText(seen);
    },
  },
  {
    name: "node-removed",
    appliesTo: ({ nodes }) => nodes > 2,
    async play(stage) {
      await stage.stop(stage.listed().slice(-1));
      await stage.change({ nodes: stage.mode.nodes - 1 });
      const seen = await assertFindingsOfCompleteCluster(stage);
      await assertNeverForced(stage);
      return votesText(seen);
    },
  },
];

/** Quorum is forced if the command changes the votes, and there is a split brain if both sides have quorum then. */
async function forceWhileCutOff(stage: Stage, command: string): Promise<string> {
  const { first, second: other, status, exporterOf } = stage;
  await exporterOf(other);
  await cutOffFirst(stage);
  const before = await observe(stage);
  assert.deepEqual(before.codes, [], votesText(before));
  await first.run(command);
  const after = await observe(stage);
  const [was, is] = [before.corosync, after.corosync];
  const hasChanged = is.expectedVotes < was.expectedVotes || is.totalVotes > was.totalVotes;
  assert.deepEqual(after.codes, hasChanged ? [FORCED] : [], votesText(after));
  const isSplit = is.quorate && (await other.quorumtool()).quorate;
  for (const node of [first, other]) {
    await until(`${node.name} agrees with corosync about a split brain`, async () => {
      return (await status(node)).findings.some(({ code }) => code === "split-brain") === isSplit;
    });
  }
  return votesText(after) + (isSplit ? "; split-brain" : "");
}

/** The node also loses the quorum device, whose vote it could otherwise win. */
export async function cutOffFirst({ first, stopQdevices }: Stage): Promise<void> {
  await stopQdevices([first]);
  await first.cut();
  await untilMembers(first, 1);
}

/** corosync refuses a number that would cost quorum. */
export async function raiseExpectedVotes({ first }: Stage): Promise<void> {
  await first.run(`corosync-quorumtool -e ${(await first.quorumtool()).totalVotes + 1}`);
}

/** corosync wants at least two expected votes besides those of a quorum device. */
function lowExpectedVotes(mode: Mode): number {
  return mode.qdevice ? qdeviceVotesOf(mode) + 2 : mode.nodes - 1;
}

export function canExpectTooFew(mode: Mode): boolean {
  return lowExpectedVotes(mode) < mode.nodes + qdeviceVotesOf(mode);
}

export function withLowExpectedVotes(mode: Mode): Partial<Settings> {
  return { quorum: { ...mode.quorum, expected_votes: lowExpectedVotes(mode) } };
}

export async function addNode(stage: Stage): Promise<void> {
  const { mode, change, listed, start } = stage;
  await change({ nodes: mode.nodes + 1 });
  // The time between the reload and the start of the node is part of the action.
  await observe(stage);
  await start(listed().slice(-1), mode.nodes + 1);
}
