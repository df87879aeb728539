import assert from "node:assert/strict";
import { test } from "node:test";
import { zeroCounters, rebaseCounters } from "../../../src/state/quorum/counters.ts";
import { healthy, membership, poll, restarted, run } from "../../helpers/events.ts";

test("increases and decreases of expected and total votes are counted separately", () => {
  const polls = [5, 7, 6].map((votes, index) =>
    poll(2_000 + index, [1, 2, 3], { expectedVotes: votes, totalVotes: 7 - votes }),
  );
  const { counters } = run(polls, healthy).state;
  assert.deepEqual([counters.expectedVotesUp, counters.expectedVotesDown], [2, 1]);
  assert.deepEqual([counters.totalVotesUp, counters.totalVotesDown], [1, 2]);
});

test("the counter of time without quorum does not fall below its last scraped value when the exporter restarts", () => {
  const lost = run(membership(2_000, [1]), healthy).state;
  assert.equal(restarted(lost, 6_000).counters.inquorateMs, 4_000);
  assert.equal(restarted(lost, 60_000).counters.inquorateMs, 10_000);
  assert.equal(restarted(healthy, 60_000).counters.inquorateMs, 0);
});

test("what was counted before the journal was read is added to what the journal holds", () => {
  const start = { ...zeroCounters, unobservedMs: 5 };
  const since = {
    ...start,
    quorumLost: 1,
    lastQuorumLossMs: 900,
    unobservedMs: 8,
    nodes: { 2: { joins: 1, leaves: 2 } },
  };
  const journal = {
    ...zeroCounters,
    quorumLost: 4,
    lastQuorumLossMs: 100,
    lastResetMs: 50,
    unobservedMs: 20,
    nodes: { 2: { joins: 3, leaves: 3 }, 3: { joins: 7, leaves: 8 } },
  };
  assert.deepEqual(rebaseCounters(since, start, journal), {
    ...journal,
    quorumLost: 5,
    lastQuorumLossMs: 900,
    unobservedMs: 23,
    nodes: { 2: { joins: 4, leaves: 5 }, 3: { joins: 7, leaves: 8 } },
  });
});
