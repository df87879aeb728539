// It misses nothing: events carry what cannot be worked out later.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toJournalEvent } from "../../../src/state/quorum/recorded-event.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import {
  at,
  cmap,
  connected,
  disconnected,
  healthy,
  nodelist,
  poll,
  run,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";

const sampled = run([cmap(1000), tokenArrived(1100, 1000)], healthy).state;
const lost = tokenAway(2200, 1100);
const back = tokenArrived(2400, 1100, { memberships: 2 });

function departure(events: readonly CorosyncEvent[], from = sampled, ms = 3000) {
  const { changes } = run([...events, { ...nodelist(ms, [1, 2]), ringSequence: 44 }], from);
  return changes.find((change) => change.kind === "node-left") ?? assert.fail();
}

test("node-left has isTokenLost set whether the token's return or the new membership is reported first", () => {
  assert.equal(departure([lost]).isTokenLost, true);
  assert.equal(departure([lost, back]).isTokenLost, true);
});

test("node-left has isTokenLost false after a clean stop, even just after a token loss in which no node left", () => {
  assert.equal(departure([]).isTokenLost, false);
  assert.equal(departure([lost, back, poll(2500, [1, 2, 3])]).isTokenLost, false);
});

test("a departure does not record whether the token was lost if the token was overdue, not sampled or not watched", () => {
  assert.equal(departure([tokenAway(1900, 1100)]).isTokenLost, undefined);
  assert.equal(departure([], healthy).isTokenLost, undefined);
  assert.equal(departure([], sampled, 60_000).isTokenLost, undefined);
});

test("node-left has a ring ID only if the exporter was watching when the membership formed", () => {
  assert.equal(departure([]).ringId, "1.2c");
  assert.equal(departure([], sampled, 60_000).ringId, undefined);
});

test("observation-started has a ring ID only if corosync has just started", () => {
  function ringId(events: readonly CorosyncEvent[], ms: number) {
    const joined = { ...nodelist(ms, [1, 2, 3]), ringSequence: 44 };
    const { changes } = run([...events, joined, poll(ms, [1, 2, 3])], healthy);
    const first = changes.find(({ kind }) => kind === "observation-started");
    assert.ok(first?.kind === "observation-started");
    return first.ringId;
  }
  const restarted = (ms: number) => connected(ms, "boot/2");
  const refused = { ...disconnected(9000), code: "CS_ERR_ACCESS" };

  assert.equal(ringId([disconnected(2000), restarted(3000)], 3000), "1.2c");
  // The same corosync.
  assert.equal(ringId([disconnected(2000), connected(3000)], 3000), undefined);
  // It may have run for a while.
  assert.equal(ringId([disconnected(2000), restarted(9000)], 9000), undefined);
  assert.equal(ringId([disconnected(2000), refused, restarted(9250)], 9250), undefined);
});

test("a new ring with the same members is recorded, because others may have dropped the node meanwhile", () => {
  const renewals = (ms: number) =>
    run([{ ...nodelist(ms, [1, 2, 3]), ringSequence: 44 }], sampled).changes.filter(
      (change) => change.kind === "ring-renewed",
    );
  assert.deepEqual(renewals(3000), [{ kind: "ring-renewed", at: at(3000), ringId: "1.2c" }]);
  assert.deepEqual(renewals(60_000), []);
});

test("a wall clock step between an event's `since` and its `time` does not change the recorded duration", () => {
  const stepped = { ...at(9000), realtimeMs: at(9000).realtimeMs - 3_600_000 };
  const {
    time,
    since = "",
    monotonicSeconds,
  } = toJournalEvent({ kind: "token-lost", at: stepped, since: at(6000) }, 1);
  assert.equal(Date.parse(time) - Date.parse(since), 3000);
  assert.equal(monotonicSeconds, 9);
});

test("a PID file that stays after corosync's exit is recorded as a crash, one that is soon removed as a clean stop, and other cases as neither", () => {
  /** @param pidFile whether it is there at the exit, and then every 4 s */
  function verdicts(...pidFile: readonly boolean[]): readonly (boolean | undefined)[] {
    const attempts = pidFile.map((hasPidFile, index) => ({ ...disconnected(2000 + 4000 * index), hasPidFile }));
    return run([...attempts, connected(60_000, "boot/2"), poll(60_000, [1])], healthy)
      .changes.filter((change) => change.kind === "corosync-exited")
      .map(({ hasCrashed }) => hasCrashed);
  }
  assert.deepEqual(verdicts(true, true, true, true, true), [true]);
  assert.deepEqual(verdicts(true, false, false, true), [false]);
  assert.deepEqual(verdicts(true, true), []);
  assert.deepEqual(verdicts(false, false, false, true), []);
  assert.deepEqual(verdicts(true, true, true, true, false), [true, undefined]);
});

test("a PID file that is already gone at the exit shows a clean stop, if it was there before", () => {
  const verdicts = (hasPidFile: boolean) =>
    run([{ ...connected(0), hasPidFile }, poll(0, [1]), { ...disconnected(2000), hasPidFile: false }])
      .changes.filter((change) => change.kind === "corosync-exited")
      .map(({ hasCrashed }) => hasCrashed);
  assert.deepEqual(verdicts(true), [false]);
  assert.deepEqual(verdicts(false), []);
});
