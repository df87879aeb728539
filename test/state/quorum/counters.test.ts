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
  assert.equal(restarted(healthy, 60_000).counters.inquorateMs, 0);
});

test("the counter of time without quorum does not fall if the exporter is killed while the disk writes the next save", () => {
  const saved = run(membership(2_000, [1]), healthy).state;
  // That state is saved just before the poll at 3 s. The save at 13 s has not reached the disk 4 s later.
  const polls = Array.from({ length: 15 }, (_, index) => poll(3_000 + index * 1_000, [1]));
  assert.equal(run(polls, saved).state.counters.inquorateMs, 15_000);
  assert.equal(restarted(saved, 17_500).counters.inquorateMs, 15_500);
});

test("at most 18 s of the time in which the exporter was down count as time without quorum", () => {
  const lost = run(membership(2_000, [1]), healthy).state;
  assert.equal(restarted(lost, 3_600_000).counters.inquorateMs, 18_000);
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
