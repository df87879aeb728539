// Node 1 has quorum with node 2, and asks node 3.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createSplitBrainWatch } from "../../../src/alerting/delivery/split-brain-watch.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { statusOf } from "../../commands/cluster/statuses.ts";
import { findingOf } from "../../commands/doctor/views.ts";
import { at, healthy, membership, run } from "../../state/quorum/events.ts";

const forced = { quorate: true, expectedVotes: 1, quorumVotes: 1 };
const forcedAlone = statusOf(3, { members: [3], quorum: forced });

/** Resolves with what the watch says after a round for each answer, a minute apart. undefined is no answer. */
async function afterAnswers(answers: readonly (StatusDocument | undefined)[], members = [1, 2]) {
  const asked: number[] = [];
  let round = 0;
  const watch = createSplitBrainWatch({
    askStatus(nodeId) {
      asked.push(nodeId);
      const answer = answers[round];
      return answer ? Promise.resolve(answer) : Promise.reject(new Error("no answer"));
    },
    nowMs: () => round * 60_000,
    onAnswered: () => undefined,
    onError: assert.ifError,
  });
  const quorum = currentQuorumState(run(membership(1_000, members), healthy).state, at(1_000));
  for (; round < answers.length; round += 1) {
    watch.update(quorum);
    watch.update(quorum);
    await nextTurn();
  }
  return { asked, splitBrain: watch.current() };
}

test("a missing node that works is a split brain, which lasts from its first answer to its latest", async () => {
  assert.deepEqual(await afterAnswers([undefined, forcedAlone, forcedAlone]), {
    asked: [3, 3, 3],
    splitBrain: { sides: [[1, 2], [3]], lastedMs: 60_000 },
  });
});

const noSplitBrain: Readonly<Record<string, StatusDocument | undefined>> = {
  "does not answer": undefined,
  "has no quorum": statusOf(3, { members: [3], status: { findings: [findingOf("no-quorum", "critical")] } }),
  "is blocked": { ...forcedAlone, findings: [findingOf("membership-stuck", "critical")] },
  "has not noticed yet that it was dropped": statusOf(3),
};

for (const [what, answer] of Object.entries(noSplitBrain)) {
  test(`a missing node that ${what} is no split brain`, async () => {
    assert.equal((await afterAnswers([forcedAlone, answer])).splitBrain, undefined);
  });
}

test("a node asks nobody if it misses nobody, or has no quorum", async () => {
  for (const members of [[1, 2, 3], [1]]) assert.deepEqual((await afterAnswers([forcedAlone], members)).asked, []);
});
