import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSavedState, parseSavedParts } from "../../src/journal/saved-state.ts";
import { cmap, config, healthy, membership, run, saved } from "../helpers/events.ts";

test("everything that the exporter saves is read back", () => {
  const discoveredNodes = [{ nodeId: 2, addresses: ["10.0.0.2"] }];
  const read = { ...cmap(1_100), config: { ...config([]), discoveredNodes } };
  const entry = saved(run([read, ...membership(2_000, [1])], healthy).state);
  assert.deepEqual(parseSavedState(entry, { isStale: false }), entry);
});

test("an oversized part of the saved state is dropped, and the other is kept", () => {
  const { state, alert } = parseSavedParts({ state: 1, alert: "x".repeat(10_000_000) });
  assert.deepEqual([state, typeof alert], [1, "undefined"]);
});

test("the last poll stands in for the reading of expected votes only in the state of a version before 0.14.0", () => {
  const readingOf = (known: object) =>
    parseSavedState({ ...saved(healthy), known }, { isStale: false }).known?.expectedVotesReading;
  const lastPoll = { expectedVotes: 3, members: [1, 2], hadQuorum: true };
  const expectedVotesReading = { votes: 5, memberCount: 1, isSettled: false };
  assert.deepEqual(readingOf(lastPoll), { votes: 3, memberCount: 2, isSettled: true });
  assert.deepEqual(readingOf({ ...lastPoll, expectedVotesReading }), expectedVotesReading);
  assert.equal(readingOf({ ...lastPoll, settledExpectedVotes: 5 }), undefined);
  assert.equal(readingOf({ hadQuorum: true }), undefined);
});
