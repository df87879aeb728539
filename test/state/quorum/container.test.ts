// In a container, corosync's process ID repeats, and its PID file is not visible.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  hasCorosyncFailed,
  noCorosyncFailures,
  updateCorosyncFailures,
} from "../../../src/alerting/rules/corosync-failures.ts";
import { parseSavedState } from "../../../src/journal/saved-state.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { lastExit } from "../../../src/state/quorum/current.ts";
import { resumeFromSavedState, type State } from "../../../src/state/quorum/state.ts";
import { at, connected, disconnected, healthy, membership, run, saved, started } from "../../helpers/events.ts";

function connectTo(socketInode: number | undefined, members: readonly number[], from?: State): State {
  return run([{ ...connected(5_000), ...(socketInode && { socketInode }) }, ...membership(5_000, members)], from).state;
}

function throughJournal(state: State, bootId = "boot"): State {
  return resumeFromSavedState(started(4_000, bootId), parseSavedState(saved(state), { isStale: false })).state;
}

for (const { title, earlier, next, losses } of [
  { title: "another socket is a start", earlier: [10], next: 11, losses: 0 },
  { title: "a third socket is a start", earlier: [10, 11], next: 12, losses: 0 },
  { title: "the same socket is a loss", earlier: [10], next: 10, losses: 1 },
  { title: "the same socket as after the last start is a loss", earlier: [10, 11], next: 11, losses: 1 },
  { title: "a journal that has no socket is a loss", earlier: [undefined], next: 10, losses: 1 },
  { title: "a socket that cannot be seen is a loss", earlier: [10], next: undefined, losses: 1 },
  { title: "another socket than after an upgrade is a start", earlier: [undefined, 10], next: 11, losses: 0 },
]) {
  test(`no quorum with the same process ID and ${title}`, () => {
    let state = started(0);
    for (const inode of earlier) state = throughJournal(connectTo(inode, [1, 2, 3], state));
    assert.equal(connectTo(next, [1], state).counters.quorumLost, losses);
  });
}

const absent = { ...disconnected(2_000), hasPidFile: false };
const exited = (hasLeftSharedMemory: boolean): CorosyncEvent => ({
  kind: "exited",
  at: absent.at,
  hasLeftSharedMemory,
});
const crashed = run([absent, exited(true), absent], healthy).state;

function hasCrashedAfter(events: readonly CorosyncEvent[], from: State): boolean | undefined {
  return lastExit(run(events, from).state)?.hasCrashed;
}

test("without a PID file, shared memory that stays is a crash, and one that is removed is a clean stop", () => {
  assert.equal(hasCrashedAfter([], crashed), true);
  assert.equal(hasCrashedAfter([absent, exited(false), absent], healthy), false);
  assert.equal(hasCrashedAfter([absent, absent], healthy), undefined);
});

test("without a PID file, a crash is an outage for alerting, and a clean stop is not", () => {
  assert.equal(hasCorosyncFailed(crashed), true);
  assert.equal(hasCorosyncFailed(run([absent, exited(false)], healthy).state), false);
});

test("a PID file that stays shows a crash late in a stop, although the shared memory was removed", () => {
  const left = (ms: number) => ({ ...disconnected(ms), hasPidFile: true });
  assert.equal(hasCrashedAfter([left(2_000), exited(false), left(20_000)], healthy), true);
});

test("a crash is remembered after a restart of the exporter, but not after a boot or a later run of corosync", () => {
  assert.equal(hasCrashedAfter([absent], throughJournal(crashed)), true);
  assert.equal(hasCrashedAfter([absent], throughJournal(crashed, "next boot")), undefined);
  assert.equal(hasCrashedAfter([absent], throughJournal(connectTo(11, [1], crashed))), undefined);
});

test("a crash stays one if the next corosync refuses the exporter and dies, but a clean stop is forgotten", () => {
  const refusedAndGone = [{ ...absent, code: "CS_ERR_ACCESS" }, absent];
  assert.equal(hasCrashedAfter(refusedAndGone, crashed), true);
  assert.equal(hasCrashedAfter([absent, exited(false), ...refusedAndGone], healthy), undefined);
});

test("a crash counts once, also after a restart of the exporter, and a slow clean stop does not count", () => {
  const left = (ms: number) => ({ ...disconnected(ms), hasPidFile: true });
  const crashesAfter = (events: readonly CorosyncEvent[], from = healthy) => run(events, from).state.counters.crashes;
  assert.equal(crashesAfter([absent], throughJournal(crashed)), 1);
  assert.equal(crashesAfter([left(2_000), exited(true), left(20_000)]), 1);
  assert.equal(crashesAfter([left(2_000), left(20_000), left(21_000)]), 1);
  assert.equal(crashesAfter([left(2_000), exited(false), left(20_000)]), 0);
});

test("a clean stop does not count if it is so slow that the exporter gives up waiting for the socket to go", () => {
  const events = [6_000, 17_000].map((ms) => ({ ...disconnected(ms), hasPidFile: true }));
  assert.equal(run(events, connectTo(10, [1, 2, 3])).state.counters.crashes, 0);
});

test("a hang that ends with a kill is one failure, and one that ends with an unexplained exit does not last", () => {
  const hung: State = { ...healthy, connection: { kind: "timeout" } };
  const begun = updateCorosyncFailures(noCorosyncFailures, hung, at(5_000));
  const counted = updateCorosyncFailures(begun, hung, at(20_000));
  const gone = run([{ ...absent, at: at(21_000) }], hung).state;
  const undecided = updateCorosyncFailures(counted, gone, at(21_000));
  const killed = run([{ ...exited(true), at: at(21_100) }], gone).state;
  assert.equal(updateCorosyncFailures(undecided, killed, at(21_100)).inARow, 1);
  assert.equal(updateCorosyncFailures(undecided, gone, at(60_000)).present, undefined);
});
