// Expected votes that corosync has only while it starts are no change, and those that settle on another value are one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSavedState } from "../../../src/journal/saved-state.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { resumeFromSavedState, type State } from "../../../src/state/quorum/state.ts";
import { cmap, config, connected, nodelist, poll, quorum, run, saved, started } from "../../helpers/events.ts";

const ALL = [1, 2, 3];

function ring(members: readonly number[], expectedVotes: number, qdeviceVotes = 0): readonly CorosyncEvent[] {
  return [nodelist(0, members), quorum(0, members.length > 1), poll(0, members, { expectedVotes, qdeviceVotes })];
}

const alone = run([connected(0), ...ring([1], 3), cmap(1)]).state;

function changesOf(events: readonly CorosyncEvent[], from: State): readonly string[] {
  return run(events, from).changes.flatMap((change) =>
    change.kind === "expected-votes-changed" ? [`${change.from} to ${change.to}`] : [],
  );
}

for (const { title, events, changes } of [
  { title: "adopts the expected votes of its peers", events: ring(ALL, 4), changes: [] },
  {
    title: "adopts them before any callback",
    events: [poll(0, [1], { totalVotes: 2, expectedVotes: 4 }), ...ring(ALL, 4)],
    changes: [],
  },
  {
    title: "passes through those of last_man_standing",
    events: [nodelist(0, ALL), poll(0, ALL, { expectedVotes: 2 }), ...ring(ALL, 3)],
    changes: [],
  },
  {
    title: "adds the votes of its device as the others boot",
    events: [...ring([1, 2], 4, 2), ...ring(ALL, 5, 2)],
    changes: [],
  },
  {
    title: "reloads a longer node list while it is alone",
    events: [poll(0, [1], { expectedVotes: 4 })],
    changes: ["3 to 4"],
  },
  {
    title: "is forced while it is alone, and then joined",
    events: [quorum(0, true), poll(0, [1], { expectedVotes: 1 }), ...ring(ALL, 3)],
    changes: ["3 to 1", "1 to 3"],
  },
  {
    title: "has quorum, and then meets a new node",
    events: [...ring([1, 2], 3), ...ring(ALL, 4)],
    changes: ["3 to 4"],
  },
  {
    title: "expects its device, and then meets a new node",
    events: [...ring([1, 2], 4, 1), ...ring(ALL, 5, 1)],
    changes: ["4 to 5"],
  },
]) {
  test(`a new corosync that ${title} records ${changes.join(" and ") || "no change"}`, () => {
    assert.deepEqual(changesOf(events, alone), changes);
  });
}

test("a restart of the exporter does not end the start of corosync", () => {
  const { state } = resumeFromSavedState(started(0), parseSavedState(saved(alone), { isStale: false }));
  assert.deepEqual(changesOf([connected(0), ...ring(ALL, 4)], state), []);
});

function countsAfter(events: readonly CorosyncEvent[], from: State): string {
  const { expectedVotesUp, expectedVotesDown } = run(events, from).state.counters;
  return `${expectedVotesUp} up, ${expectedVotesDown} down`;
}

const settled = run(ring(ALL, 3), alone).state;

test("a node that has quorum without expecting its device counts the longer list of a node that it meets", () => {
  assert.equal(countsAfter([...ring([1, 2], 3, 1), ...ring(ALL, 7, 1)], alone), "1 up, 0 down");
});

test("a change that a node has missed counts when it is back, and is no event from which why could make an incident", () => {
  const events = [connected(2, "boot/2"), ...ring([1], 3), cmap(3), ...ring(ALL, 4)];
  assert.equal(countsAfter(events, settled), "1 up, 0 down");
  assert.deepEqual(changesOf(events, settled), []);
});

test("the value that a reload sets before corosync adds the device is no change", () => {
  const reload = [3, 4].map((expectedVotes) => poll(0, ALL, { expectedVotes, qdeviceVotes: 1 }));
  assert.equal(countsAfter([...ring(ALL, 4, 1), ...reload], alone), "0 up, 0 down");
});

test("a move to another cluster counts nothing, even before its name has been read", () => {
  const joined = [connected(2, "boot/2"), ...ring(ALL, 5)];
  const named = { ...cmap(3), config: config([1, 2, 3, 4, 5], "other") };
  assert.equal(countsAfter(joined, settled), "0 up, 0 down");
  assert.equal(countsAfter([...joined, named, ...ring(ALL, 5)], settled), "0 up, 0 down");
});

for (const { title, starting, expectedVotes, counts } of [
  { title: "counts nothing by itself", starting: {}, expectedVotes: 3, counts: "0 up, 0 down" },
  { title: "counts a change that was made meanwhile", starting: {}, expectedVotes: 4, counts: "1 up, 0 down" },
  {
    title: "does not end the start of corosync",
    starting: { membersWhileStarting: 2 },
    expectedVotes: 4,
    counts: "0 up, 0 down",
  },
]) {
  test(`an upgrade from 0.13.0 ${title}`, () => {
    const known = { quorate: true, hadQuorum: true, expectedVotes: 3, members: [1, 2], ...starting };
    const old = parseSavedState({ ...saved(settled), known }, { isStale: false });
    const { state } = resumeFromSavedState(started(0), old);
    assert.equal(countsAfter([connected(0), ...ring(ALL, expectedVotes), cmap(1)], state), counts);
  });
}
