// Node 1 has quorum with node 2, and asks node 3.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createSplitBrainWatch } from "../../../src/alerting/delivery/split-brain-watch.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import { type CurrentQuorum, currentQuorumState } from "../../../src/state/quorum/current.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";
import { findingOf } from "../../helpers/views.ts";
import { at, healthy, membership, run } from "../../helpers/events.ts";

const forced = { quorate: true, expectedVotes: 1, quorumVotes: 1 };
const forcedAlone = statusOf(3, { members: [3], quorum: forced });

const SIDES = [[1, 2], [3]];
const ROUND_MS = 15_000;

function quorumWith(members: readonly number[]): CurrentQuorum {
  return currentQuorumState(run(membership(1_000, members), healthy).state, at(1_000)) ?? assert.fail();
}

const majority = quorumWith([1, 2]);

/** What node 3 answers, if anything, and what node 1 has meanwhile. */
interface Round {
  readonly answer: StatusDocument | undefined;
  readonly own?: CurrentQuorum;
}

const seen: Round = { answer: forcedAlone };
const lost: Round = { answer: undefined };

/** Resolves with what the watch says after these rounds, of which five span a minute. */
async function after(...rounds: readonly Round[]) {
  const asked: number[] = [];
  const recorded: unknown[] = [];
  let round = 0;
  const watch = createSplitBrainWatch({
    askStatus(nodeId) {
      asked.push(nodeId);
      const answer = rounds[round]?.answer;
      return answer ? Promise.resolve(answer) : Promise.reject(new Error("no answer"));
    },
    nowMs: () => round * ROUND_MS,
    onAnswered: () => undefined,
    onConfirmed: (sides) => recorded.push(sides),
    onError: assert.ifError,
  });
  for (const { own = majority } of rounds) {
    watch.update(own);
    watch.update(own);
    await nextTurn();
    round += 1;
  }
  return { asked, recorded, splitBrain: watch.current() };
}

test("a missing node that works is a split brain at once, which does not last before a minute is over", async () => {
  const { asked, splitBrain } = await after(lost, seen, seen, seen, seen);
  assert.deepEqual(asked, [3, 3, 3, 3, 3]);
  assert.deepEqual(splitBrain, { sides: SIDES, isLasting: false, ageMs: ROUND_MS });
});

test("a node that notices a split brain two queries late has recorded it when the other side reports it", async () => {
  assert.equal((await after(seen, seen, seen, seen, seen)).splitBrain?.isLasting, true);
  assert.deepEqual((await after(lost, lost, seen, seen, seen)).recorded, [SIDES]);
});

test("a split that fencing settles within half a minute is not recorded", async () => {
  assert.deepEqual((await after(seen, seen, lost, lost, lost)).recorded, []);
});

test("a split brain that has lasted is recorded once, even if an answer is lost", async () => {
  const { recorded, splitBrain } = await after(seen, seen, seen, seen, seen, lost, seen);
  assert.deepEqual(recorded, [SIDES]);
  assert.equal(splitBrain?.isLasting, true);
});

const syncing: Round = { ...seen, own: { ...majority, isSyncing: true } };
const stuck: Round = { ...seen, own: { ...majority, isBlocked: true, blockedSince: at(0) } };

const interruptions: readonly (readonly [what: string, rounds: readonly Round[], isLasting: boolean])[] = [
  ["a lost answer", [lost], true],
  ["a sync on this side", [syncing], true],
  ["45 s without an answer", [lost, lost, lost], false],
  ["45 s in which this side is blocked", [stuck, stuck, stuck], false],
  ["a moment in which all nodes are members", [{ ...seen, own: quorumWith([1, 2, 3]) }], false],
  ["a loss of quorum on this side", [{ ...seen, own: quorumWith([1]) }], false],
];

for (const [what, rounds, isLasting] of interruptions) {
  test(`the minute of a split brain ${isLasting ? "goes on through" : "starts again after"} ${what}`, async () => {
    assert.equal((await after(seen, seen, ...rounds, seen, seen)).splitBrain?.isLasting, isLasting);
  });
}

test("there is no split brain while this side is in a sync or blocked", async () => {
  for (const round of [syncing, stuck]) assert.equal((await after(seen, round)).splitBrain, undefined);
});

const noSplitBrain: Readonly<Record<string, StatusDocument | undefined>> = {
  "does not answer": undefined,
  "has no quorum": statusOf(3, { members: [3], status: { findings: [findingOf("no-quorum", "critical")] } }),
  "is blocked": { ...forcedAlone, findings: [findingOf("membership-stuck", "critical")] },
  "shows its old votes in a sync": statusOf(3, { members: [3], quorum: { ...forced, syncInProgress: true } }),
  "has not noticed yet that it was dropped": statusOf(3),
};

for (const [what, answer] of Object.entries(noSplitBrain)) {
  test(`a missing node that ${what} is no split brain`, async () => {
    assert.equal((await after(seen, { answer })).splitBrain, undefined);
  });
}

test("a node asks nobody if it misses nobody, or has no quorum", async () => {
  for (const members of [[1, 2, 3], [1]])
    assert.deepEqual((await after({ ...seen, own: quorumWith(members) })).asked, []);
});
